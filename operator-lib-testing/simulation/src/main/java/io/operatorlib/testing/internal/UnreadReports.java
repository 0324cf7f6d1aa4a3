package io.operatorlib.testing.internal;

import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.SimulationFailure;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.function.Executable;

/**
 * Fails a test that drops a report with failures. The reports are collected by thread, because static methods such as
 * {@code CrashPoints.of} have no other connection with their test.
 */
public final class UnreadReports {
    private static final ScopedValue<List<FaultReport>> OF_TEST = ScopedValue.newInstance();

    private UnreadReports() {}

    public static void add(FaultReport report) {
        if (OF_TEST.isBound() && SimInternals.hasUnreadFailures(report)) {
            OF_TEST.get().add(report);
        }
    }

    /** Runs a test, and then throws the first failures that it has not read. */
    public static void check(Executable test) throws Throwable {
        List<FaultReport> reports = ScopedValue.where(OF_TEST, new ArrayList<>())
                .call(() -> {
                    test.execute();
                    return OF_TEST.get();
                });
        try {
            reports.stream().filter(SimInternals::hasUnreadFailures).forEach(FaultReport::orThrow);
        } catch (SimulationFailure e) {
            throw new SimulationFailure(
                    e.invariant(),
                    "the test has not read a report with failures: call orThrow() or failures()\n" + e.getMessage(),
                    null);
        }
    }
}
