/** An operator whose custom resource is made of Immutables values. */
@org.jspecify.annotations.NullMarked
package com.example.cache;
