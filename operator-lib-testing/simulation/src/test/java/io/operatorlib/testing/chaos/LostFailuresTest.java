package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Plan;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.internal.injection.CrashPoints;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;

/** No failed run ends in a green test. */
class LostFailuresTest {

    /** Inverts the result of a test. It must be registered before {@link ChaosTest}. */
    static final class MustFail implements InvocationInterceptor {
        @Override
        public void interceptTestMethod(
                Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            assertThatThrownBy(test::proceed)
                    .hasMessageStartingWith("the test has not read a report with failures")
                    .hasMessageContainingAll("orThrow()", "replay: ");
        }
    }

    private static FaultReport failsAfterCrash(Error error) {
        return CrashPoints.of("fragile", 1, sim -> {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.operator(Shops.program(_ -> Shops.controller().reconcile(_ -> Plan.withoutStatus())));
            sim.pass(Duration.ofMinutes(1));
            if (sim.incarnations() > 1) {
                throw error;
            }
        });
    }

    @LargeOnly
    @ExtendWith(MustFail.class)
    @ChaosTest
    void aReportThatIsDroppedFailsTheTest(Chaos chaos) {
        chaos.every(2).crashPoints(BuggyOperator.TAKES_FOR_GRANTED.scenario());
    }

    @ExtendWith(MustFail.class)
    @ChaosTest
    void printingAReportIsNotReadingIt() {
        FaultReport report = failsAfterCrash(new AssertionError());
        System.out.println(FaultReport.summary(List.of(report)) + report.runs());
    }

    @ChaosTest
    void aTestMayExpectFailuresOrDropAReportWithoutAny(Chaos chaos) {
        assertThat(failsAfterCrash(new AssertionError()).failures()).isNotEmpty();
        assertThatThrownBy(failsAfterCrash(new AssertionError())::orThrow).hasMessageContaining("fragile");
        chaos.every(100).missedEvents(Shops.sound("shop"));
    }

    @Test
    void anErrorAtACrashPointIsAFailure() {
        var error = new StackOverflowError();
        error.setStackTrace(new StackTraceElement[0]);
        FaultReport report = failsAfterCrash(error);
        assertThat(report.failures())
                .hasSize(2 * report.moments().size())
                .allMatch(failure -> failure.message().contains("StackOverflowError"));
    }

    @Test
    void anErrorInARandomRunFailsTheTest(@TempDir Path folder) {
        var scenario = Shops.sound("shop").cleanup(_ -> {
            throw new StackOverflowError();
        });
        assertThatThrownBy(() -> Chaos.of(1).faults(0).edits(0).into(folder).play(scenario))
                .hasStackTraceContaining("StackOverflowError");
    }

    @Test
    void aReportSaysWhatItHasNotChecked() {
        var scenario = Shops.sound("shop").ignoreField("shops", "status.themes").destructiveEdit("rebuild", _ -> {});
        assertThat(Chaos.of(1).every(100).crashPoints(scenario).orThrow().line())
                .contains("not checked: ", "ignoreField(shops, status.themes)", "external systems");
        assertThat(Chaos.of(1).faults(0).edits(20).play(scenario).line())
                .contains("not checked: ", "ignoreField(shops, status.themes)", "the final state of 1 of 1 runs");
    }
}
