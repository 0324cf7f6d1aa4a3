package io.operatorlib.crashtest.internal.junit;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** After Ctrl-C, keeps the JVM alive until a search has closed its fixtures and clusters, and written its report. */
final class Shutdown implements AutoCloseable {
    /** Code of the user may hang, or may itself have called {@code System.exit}. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook = new Thread(this::awaitClose, "crash-test-shutdown");
    private volatile boolean begun;

    Shutdown() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    boolean hasBegun() {
        return begun;
    }

    private void awaitClose() {
        begun = true;
        if (!Uninterruptibles.awaitUninterruptibly(closed, MAX_DELAY)) {
            System.err.println("crash-test: some runs did not end in time");
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // the JVM is already shutting down
        }
    }
}
