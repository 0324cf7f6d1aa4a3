package io.operatorlib.spring.test;

import io.operatorlib.RunningOperator;
import io.operatorlib.spring.OperatorAutoConfiguration;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.ContextConfiguration;

/**
 * A test slice: loads only the operator's beans, and runs the operator in a new simulated cluster for each test. Tests and
 * their {@code @BeforeEach} methods can have parameters of the types {@link Sim}, {@link SimCluster} and
 * {@link RunningOperator}.
 *
 * <p>The slice has the application's main class, and the scanned classes with a {@code @Bean} method that returns a part of
 * an operator. Provide other beans with {@code @Import}, {@code @TestConfiguration} or {@code @MockitoBean}.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {"spring.boot.enableautoconfiguration=false", "operatorlib.enabled=true"})
@ImportAutoConfiguration(OperatorAutoConfiguration.class)
@ContextConfiguration(initializers = OperatorSlice.class)
@ExtendWith(SimulatedOperator.class)
public @interface OperatorTest {}
