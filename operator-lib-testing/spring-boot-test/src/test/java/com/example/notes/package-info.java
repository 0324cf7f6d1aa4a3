/** A Spring Boot application with an operator, and its tests. */
@NullMarked
package com.example.notes;

import org.jspecify.annotations.NullMarked;
