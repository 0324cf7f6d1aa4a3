package io.operatorlib.etcd;

import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.internal.injection.CrashPoints;
import io.operatorlib.testing.internal.injection.Scenario;
import testsupport.Samples;

/**
 * The crash points of a scenario that a build tries. {@code -Doperatorlib.sim.every=1} injects all faults at all writes.
 *
 * <p>A run has one fault at one write. The three kinds of fault take turns.
 *
 * @param small the small sample takes one write in so many
 * @param large the same for the large sample
 */
public record CrashSample(int small, int large) {
    /** Runs the scenario once for each point of the sample. */
    public FaultReport run(String name, long seed, Scenario scenario) {
        return CrashPoints.sample(name, seed, Samples.size(small, large), scenario);
    }
}
