package io.operatorlib.testing;

import io.operatorlib.testing.internal.api.Network;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.kernel.ProcessRun;
import java.time.Duration;

/** A simulated process, which a test can crash, pause, cut off from the API server, or give a wrong clock. */
public final class SimProcess {
    private final Kernel kernel;
    private final ProcessRun process;
    private final Network network;
    private int freezes;

    SimProcess(Kernel kernel, ProcessRun process, Network network) {
        this.kernel = kernel;
        this.process = process;
        this.network = network;
    }

    /** The process's name, for example {@code operator-2}. */
    public String name() {
        return process.name();
    }

    /** Starts a fault between this process and the API server. */
    public void begin(ApiFault fault) {
        network.add(fault);
    }

    /** Ends a fault. */
    public void end(ApiFault fault) {
        network.remove(fault);
    }

    /** Pauses the process, like {@code SIGSTOP} or a long garbage collection, while time goes on. */
    public void freeze() {
        freezes++;
        kernel.log("freeze of " + name(), 0);
        kernel.freeze(process);
    }

    /** Resumes the process, once it was called as often as {@link #freeze}. */
    public void thaw() {
        freezes--;
        if (freezes == 0 && !process.crashed()) {
            kernel.log("thaw of " + name(), 0);
            kernel.thaw(process);
        }
    }

    /** Moves the wall clock forward, or back for a negative duration. The monotonic clock does not change. */
    public void stepClock(Duration by) {
        kernel.log("clock of " + name() + " by " + by, 0);
        process.stepClock(by);
    }

    /** Runs code in the process, in a new thread. */
    public void run(String what, Runnable body) {
        kernel.fork(process, what, body);
    }

    /** Crashes the process. */
    public void crash() {
        process.crash();
    }

    /** Whether the process has crashed. */
    public boolean crashed() {
        return process.crashed();
    }
}
