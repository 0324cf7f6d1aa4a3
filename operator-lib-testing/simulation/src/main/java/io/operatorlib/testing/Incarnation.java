package io.operatorlib.testing;

import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.internal.ProcessRun;

/**
 * One run of a simulated process, from its start to its crash.
 *
 * @deprecated nothing returns one; use {@link SimProcess}
 */
@Deprecated(since = "0.1.0")
public final class Incarnation {
    private final ProcessRun process;

    Incarnation(ProcessRun process) {
        this.process = process;
    }

    public String name() {
        return process.name();
    }

    public boolean crashed() {
        return process.crashed();
    }

    public Scheduler scheduler() {
        return process.scheduler();
    }
}
