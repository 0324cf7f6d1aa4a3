/** Tests of the operator with Immutables values. */
@org.jspecify.annotations.NullMarked
package com.example.cache;
