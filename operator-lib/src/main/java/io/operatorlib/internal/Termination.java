package io.operatorlib.internal;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the request to end this process: SIGTERM, SIGINT, or a call of {@code System.exit}. The process then ends
 * only after {@link #close}, or after a time limit.
 */
public final class Termination implements AutoCloseable {
    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook;

    private Termination(Duration patience) {
        this.hook = Thread.ofPlatform().name("termination").unstarted(() -> hold(patience));
    }

    /**
     * Registers a shutdown hook.
     *
     * @param patience the longest time for which the hook delays the end of the process
     */
    public static Termination watch(Duration patience) {
        var termination = new Termination(patience);
        Runtime.getRuntime().addShutdownHook(termination.hook);
        return termination;
    }

    /** Waits until the process is asked to end. */
    public void await() throws InterruptedException {
        asked.await();
    }

    private void hold(Duration patience) {
        asked.countDown();
        try {
            boolean _ = closed.await(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets the process end, if it was asked to. */
    @Override
    public void close() {
        closed.countDown();
        if (asked.getCount() > 0) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException _) {
                // the process is ending: the hook has just been released
            }
        }
    }
}
