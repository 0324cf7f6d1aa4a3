/** Runs an operator in a Spring Boot application. */
@NullMarked
package io.operatorlib.spring;

import org.jspecify.annotations.NullMarked;
