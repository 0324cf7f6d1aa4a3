package io.operatorlib.crashtest.internal.process;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import org.jspecify.annotations.Nullable;

/**
 * Diverts what some threads print to {@code System.out} and {@code System.err}. Thread-safe. Its state is static because
 * those streams are.
 *
 * <p><b>Guarantees.</b> Other threads print as before. After {@link #close}, so do the diverted ones, which may belong to a
 * pool that later tests use.
 *
 * <p><b>Limits.</b> A logging backend that has stored {@code System.out} earlier still prints to the console, unless
 * {@link ConsoleLoggers} knows it.
 */
public final class ThreadOutput implements AutoCloseable {
    private static final InheritableThreadLocal<Route> ROUTE = new InheritableThreadLocal<>();

    /** For threads that inherit their group but no thread-local value, such as those of the JDK's HTTP client. */
    private static final Map<ThreadGroup, Route> GROUPS = new ConcurrentHashMap<>();

    private static final ConsoleLoggers LOGGERS = new ConsoleLoggers();
    private static int open;

    private volatile boolean closed;

    private record Route(ThreadOutput owner, OutputStream destination) {}

    private ThreadOutput() {}

    public static synchronized ThreadOutput open() {
        if (open++ == 0) {
            LOGGERS.filterHandlers(Router::take);
            LOGGERS.wrapAppenders(own -> new Router(new PrintStream(own, false, Charset.defaultCharset())));
        }
        if (!(System.out instanceof Router)) {
            System.setOut(new Router(System.out));
        }
        if (!(System.err instanceof Router)) {
            System.setErr(new Router(System.err));
        }
        return new ThreadOutput();
    }

    /** Diverts this thread, and the threads that it creates from now on. */
    public void divert(OutputStream destination) {
        ROUTE.set(new Route(this, destination));
    }

    /** Gives this thread and its whole group another destination, if the thread is diverted. */
    static void redirectGroup(OutputStream destination) {
        Route route = ROUTE.get();
        if (route != null) {
            route.owner().divert(destination);
            GROUPS.put(Thread.currentThread().getThreadGroup(), new Route(route.owner(), destination));
        }
    }

    /** Lets this thread print to the console again. */
    public static void release() {
        ROUTE.remove();
    }

    /** The destination of this thread. If the thread is not diverted, the stream discards its input. */
    static OutputStream destination() {
        Route route = route();
        return route == null ? OutputStream.nullOutputStream() : route.destination();
    }

    private static @Nullable Route route() {
        Route route = GROUPS.getOrDefault(Thread.currentThread().getThreadGroup(), ROUTE.get());
        boolean shared = ForkJoinPool.commonPool().equals(ForkJoinTask.getPool());
        return route == null || route.owner().closed || shared ? null : route;
    }

    @Override
    public void close() {
        closed = true;
        GROUPS.values().removeIf(route -> route.owner().closed);
        restoreAfterLast();
    }

    private static synchronized void restoreAfterLast() {
        if (--open > 0) {
            return;
        }
        LOGGERS.restore();
        if (System.out instanceof Router router) {
            System.setOut(router.console);
        }
        if (System.err instanceof Router router) {
            System.setErr(router.console);
        }
    }

    /** A standard stream. It keeps working after it has been replaced, because a logging backend may have stored it. */
    private static final class Router extends PrintStream {
        private final PrintStream console;

        Router(PrintStream console) {
            super(console, false, Charset.defaultCharset());
            this.console = console;
        }

        /** Passes text on as text, because the console may have another encoding. */
        @Override
        public void print(@Nullable String text) {
            if (!take(String.valueOf(text))) {
                console.print(text);
            }
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (!take(bytes, offset, length)) {
                console.write(bytes, offset, length);
            }
        }

        private static boolean take(String text) {
            byte[] bytes = text.getBytes(Charset.defaultCharset());
            return take(bytes, 0, bytes.length);
        }

        /** Writes to the thread's destination, and returns whether it has one. */
        private static boolean take(byte[] bytes, int offset, int length) {
            Route route = route();
            if (route == null) {
                return false;
            }
            try {
                route.destination().write(bytes, offset, length);
                return true;
            } catch (IOException _) {
                return false;
            }
        }
    }
}
