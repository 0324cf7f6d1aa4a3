package io.operatorlib.crashtest.internal.process;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs code of the user, which may throw anything or never return, on a daemon thread. */
final class UserThread<T> {
    /** Enough to get from a lock through a client library to the user's line. */
    private static final int FRAMES = 25;

    private final FutureTask<T> task;
    private final Thread thread;

    UserThread(ThreadGroup group, Callable<T> code) {
        task = new FutureTask<>(code);
        thread = Thread.ofPlatform().group(group).daemon().name("crash-test").start(task);
    }

    /** Interrupts the code if it has not returned by then. The message of the timeout is its stack. */
    T await(Duration limit) throws ExecutionException, TimeoutException, InterruptedException {
        try {
            return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw new TimeoutException(stack());
        } finally {
            if (!task.isDone()) {
                thread.interrupt();
            }
        }
    }

    /** Waits for the code's end, but not longer than this. */
    void join(Duration limit) throws InterruptedException {
        TimeUnit.NANOSECONDS.timedJoin(thread, limit.toNanos());
    }

    /** Where the code is, with a line break before each frame. */
    String stack() {
        return Stream.of(thread.getStackTrace())
                .limit(FRAMES)
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining());
    }
}
