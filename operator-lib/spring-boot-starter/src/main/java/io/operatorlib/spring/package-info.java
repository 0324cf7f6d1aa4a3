/** {@link io.operatorlib.spring.OperatorApplication} and the auto-configuration run an operator in a Spring Boot application. */
@NullMarked
package io.operatorlib.spring;

import org.jspecify.annotations.NullMarked;
