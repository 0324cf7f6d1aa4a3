package io.operatorlib.enginetests.engine.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import io.operatorlib.Condition;
import io.operatorlib.ExternalAction;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.SimulationFailure;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An {@code Error} of the author's code is reported as an exception is. */
class ErrorsTest {
    record Register() implements ExternalAction {}

    private static final String TEXT = "dns/Driver";

    private final Apps apps = new Apps();
    private boolean fails;

    @AfterEach
    void close() {
        apps.close();
    }

    static Stream<Error> errors() {
        return Stream.of(
                new NoClassDefFoundError(TEXT),
                new StackOverflowError(TEXT),
                new AssertionError(TEXT),
                new ServiceConfigurationError(TEXT, new IOException("no such file")));
    }

    private void start(Error error) {
        apps.start(Apps.controller()
                .handles(Register.class, (_, _, _) -> {
                    if (fails) {
                        throw error;
                    }
                })
                .cleanup(Apps.FINALIZER, _ -> {
                    if (fails) {
                        throw error;
                    }
                    return Plan.withoutStatus();
                })
                .reconcile(_ -> Plan.of(new Apps.Status(0))
                        .run(new Register())
                        .condition(Condition.ready(true, "Registered", ""))));
        apps.declare("a", "one");
        fails = true;
    }

    /** A simulation ends when it hears of an {@code Error} in an action. A real scheduler lets the operator go on. */
    private static OperatorEnvironment ignoreCaughtErrors(OperatorEnvironment environment) {
        Scheduler simulated = environment.scheduler();
        return OperatorEnvironment.of(
                environment.kubeApi(), Reflection.newProxy(Scheduler.class, (_, method, arguments) -> {
                    try {
                        return method.getName().equals("caught") ? null : method.invoke(simulated, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private void assertThatStepFails(Error error) {
        apps.surroundings = ErrorsTest::ignoreCaughtErrors;
        start(error);

        apps.declare("a", "two");

        assertThat(apps.reconciled("a"))
                .startsWith("False " + error.getClass().getSimpleName())
                .contains("Perform Register", TEXT);
        assertThat(apps.condition("a", "Ready")).doesNotStartWith("True");

        fails = false;
        apps.settle();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @ParameterizedTest
    @MethodSource("errors")
    void anErrorInAnActionEndsASimulation(Error error) {
        start(error);

        assertThatThrownBy(() -> apps.declare("a", "two"))
                .isInstanceOf(SimulationFailure.class)
                .hasMessageContaining("Perform Register")
                .hasCause(error);
    }

    @ParameterizedTest
    @MethodSource("errors")
    void anErrorInAnActionFailsItsStep(Error error) {
        assertThatStepFails(error);
    }

    @ParameterizedTest
    @MethodSource("errors")
    void anErrorInACleanupIsReportedAndKeepsTheResource(Error error) {
        start(error);

        apps.delete("a");
        assertThat(apps.reconciled("a")).startsWith("False").contains(TEXT);

        fails = false;
        apps.settle();
        assertThat(apps.exists("a")).isFalse();
    }
}
