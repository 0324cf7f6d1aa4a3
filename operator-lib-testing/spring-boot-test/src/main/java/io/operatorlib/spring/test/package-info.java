/** {@link io.operatorlib.spring.test.OperatorTest} tests the operator of a Spring Boot application in a simulated cluster. */
@NullMarked
package io.operatorlib.spring.test;

import org.jspecify.annotations.NullMarked;
