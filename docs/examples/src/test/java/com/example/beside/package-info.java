/** Parts of the library beside an operator on the Java Operator SDK, and recipes for operators that come from there. */
@NullMarked
package com.example.beside;

import org.jspecify.annotations.NullMarked;
