package io.operatorlib.testing.internal.injection;

import io.operatorlib.testing.FaultReport;
import java.time.Duration;
import java.util.List;

/**
 * What {@link InjectionRuns} have found. The methods of {@link FaultReport} describe the other components.
 *
 * @param endsAtFailure whether the first failure has ended the runs
 */
public record InjectionResults(
        String scenario,
        long seed,
        String what,
        List<String> moments,
        int ways,
        int runs,
        List<FaultReport.Failure> failures,
        boolean endsAtFailure,
        long steps,
        Duration virtualTime,
        Duration realTime) {
    public InjectionResults {
        moments = List.copyOf(moments);
        failures = List.copyOf(failures);
    }
}
