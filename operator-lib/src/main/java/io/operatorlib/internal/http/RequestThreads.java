package io.operatorlib.internal.http;

import com.sun.net.httpserver.HttpHandler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one HTTP server, with a limit for how long a client can hold one.
 *
 * <p><b>Flow.</b> A thread has a limited time to receive the head of a request. The handler then sets the next
 * limit. At a limit the client may get a last reply; then the thread is interrupted, which closes the connection.
 *
 * <p>The JDK has such limits, too ({@code sun.net.httpserver.maxReqTime}), but they apply to all servers of the JVM, also
 * to those of the program that embeds this library, and they disconnect a client whose request waits in a handler.
 */
final class RequestThreads implements Executor, AutoCloseable {
    /** A head has a few lines. */
    private static final Duration LONGEST_HEAD = Duration.ofSeconds(7);

    /** There may be many metrics and a slow reader. An API server waits for a webhook for 30 seconds at most. */
    static final Duration LONGEST_REPLY = Duration.ofSeconds(30);

    /** A connection that is closed while the client is still sending may lose the last reply. */
    private static final Duration LINGER = Duration.ofSeconds(2);

    /** The threads of a burst end soon after it. */
    private static final Duration IDLE_THREAD = Duration.ofSeconds(30);

    private final Duration longestHead;
    private final ExecutorService threads;
    private final ScheduledThreadPoolExecutor timer;
    private final ConcurrentMap<Thread, Limit> limits = new ConcurrentHashMap<>();

    /** A few threads, for which further requests wait. */
    RequestThreads(String name, int number) {
        this(name, number, LONGEST_HEAD);
    }

    RequestThreads(String name, int number, Duration longestHead) {
        this(name, Executors.newFixedThreadPool(number, daemons(name)), longestHead);
    }

    /** A thread for each request. Beyond the limit, the server closes the connection. */
    static RequestThreads onDemand(String name, int most, Duration longestHead) {
        var threads = new ThreadPoolExecutor(
                0, most, IDLE_THREAD.toSeconds(), TimeUnit.SECONDS, new SynchronousQueue<>(), daemons(name));
        return new RequestThreads(name, threads, longestHead);
    }

    private static ThreadFactory daemons(String name) {
        return Thread.ofPlatform().name(name).daemon().factory();
    }

    private RequestThreads(String name, ExecutorService threads, Duration longestHead) {
        this.longestHead = longestHead;
        this.threads = threads;
        // A request may set a limit after close(). It needs no alarm then, because the server has closed its
        // connection.
        timer = new ScheduledThreadPoolExecutor(1, daemons(name), new ThreadPoolExecutor.DiscardPolicy());
        timer.setRemoveOnCancelPolicy(true);
    }

    private final class Limit {
        private final Thread thread = Thread.currentThread();
        private final Future<?> alarm;
        private boolean reached;
        private boolean over;

        Limit(Duration atMost, @Nullable Runnable lastReply) {
            // without a last reply, a connection that lingered would look usable, and lose the next request
            Runnable action = lastReply == null ? this::interrupt : () -> reach(lastReply);
            alarm = timer.schedule(action, atMost.toNanos(), TimeUnit.NANOSECONDS);
        }

        private void reach(Runnable lastReply) {
            synchronized (this) {
                if (over) {
                    return;
                }
                reached = true;
            }
            lastReply.run();
            var _ = timer.schedule(this::interrupt, LINGER.toNanos(), TimeUnit.NANOSECONDS);
        }

        /** Repeated, because the thread may wait for several things. */
        private synchronized void interrupt() {
            if (!over) {
                reached = true;
                thread.interrupt();
                var _ = timer.schedule(this::interrupt, LINGER.toNanos(), TimeUnit.NANOSECONDS);
            }
        }

        /** Ends this limit unless it has been reached. */
        synchronized boolean kept() {
            over = !reached;
            alarm.cancel(false);
            return over;
        }

        synchronized void end() {
            over = true;
            alarm.cancel(false);
        }
    }

    @Override
    public void execute(Runnable exchange) {
        threads.execute(() -> {
            limit(longestHead);
            try {
                exchange.run();
            } finally {
                Optional.ofNullable(limits.remove(Thread.currentThread())).ifPresent(Limit::end);
                Thread.interrupted(); // was meant for this exchange
            }
        });
    }

    /** Sets a limit at which the connection is closed at once. */
    boolean limit(Duration atMost) {
        return limit(atMost, null);
    }

    /**
     * Limits what this thread does from now on; the limit before ends.
     *
     * @param lastReply runs at the limit, in another thread; the connection is closed a moment later
     * @return false if the limit before has been reached, so that the client has had its last reply, or its connection is closed
     */
    boolean limit(Duration atMost, @Nullable Runnable lastReply) {
        Limit before = limits.get(Thread.currentThread());
        if (before != null && !before.kept()) {
            return false;
        }
        limits.put(Thread.currentThread(), new Limit(atMost, lastReply));
        return true;
    }

    /** A handler of requests without a body, whose reply is limited. */
    HttpHandler limited(HttpHandler handler) {
        return exchange -> {
            if (limit(LONGEST_REPLY)) {
                try (exchange) {
                    handler.handle(exchange);
                }
            }
        };
    }

    @Override
    public void close() {
        threads.shutdownNow();
        timer.shutdownNow();
    }
}
