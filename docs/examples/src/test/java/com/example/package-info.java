/** The tests that the tutorials add to the operator of the first one. */
@org.jspecify.annotations.NullMarked
package com.example;
