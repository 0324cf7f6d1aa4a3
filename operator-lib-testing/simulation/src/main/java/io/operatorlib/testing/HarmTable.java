package io.operatorlib.testing;

import io.operatorlib.testing.internal.Findings;
import java.time.Duration;
import java.util.List;

/**
 * The earlier name of {@link FaultReport}.
 *
 * @deprecated use {@link FaultReport}
 */
@Deprecated(since = "0.1.0")
public record HarmTable(
        String scenario,
        long seed,
        String what,
        List<String> moments,
        int ways,
        int runs,
        List<Failure> failures,
        long steps,
        Duration virtualTime,
        Duration realTime)
        implements FaultReport {

    public HarmTable {
        moments = List.copyOf(moments);
        failures = new Findings<>(failures);
    }

    @Override
    public List<Failure> failures() {
        findings().markRead();
        return failures;
    }

    Findings<Failure> findings() {
        return (Findings<Failure>) failures;
    }

    /**
     * A run that failed.
     *
     * @hidden
     */
    public record Failure(HarmPoint point, String moment, String message) implements FaultReport.Failure {}

    /** The same as {@link FaultReport#summary}. */
    public static String report(List<HarmTable> tables) {
        return FaultReport.summary(tables);
    }

    @Override
    public HarmTable orThrow() {
        FaultReport.super.orThrow();
        return this;
    }
}
