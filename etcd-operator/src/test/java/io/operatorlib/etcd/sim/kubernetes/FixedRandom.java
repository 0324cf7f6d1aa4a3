package io.operatorlib.etcd.sim.kubernetes;

import io.operatorlib.internal.engine.monitor.ForwardingScheduler;
import io.operatorlib.spi.Scheduler;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** A scheduler that gives every reconcile the same nonce. */
public record FixedRandom(Scheduler delegate) implements ForwardingScheduler {
    @Override
    public RandomGenerator random() {
        return new SplittableRandom(1);
    }
}
