package io.operatorlib.etcd;

import io.operatorlib.testing.CrashPoints;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.Scenario;
import testsupport.Samples;

/**
 * The crash points of a scenario that a build tries. {@code -Doperatorlib.sim.every=1} injects all faults at all writes.
 *
 * @param small the small sample injects one fault at one write in so many
 * @param large the large sample injects all three faults at one write in so many; a thin one injects one of them
 */
public record CrashSample(int small, int large) {
    /** Runs the scenario once for each point of the sample. */
    public FaultReport run(String name, long seed, Scenario scenario) {
        return Samples.LARGE && !Samples.THIN
                ? CrashPoints.of(name, seed, large, scenario)
                : CrashPoints.sample(name, seed, Samples.size(small, large), scenario);
    }
}
