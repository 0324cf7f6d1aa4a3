/** Tests of the Portal example. */
@org.jspecify.annotations.NullMarked
package com.example.portal;
