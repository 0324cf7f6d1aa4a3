package io.operatorlib.testing.internal;

import java.util.List;
import java.util.function.Supplier;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Drops what simulated programs log during fault injection: hundreds of runs would bury the report of a failure. Their
 * threads are marked in the MDC, and a filter of logback denies marked events. Other threads log as before.
 */
public final class MutedLogs {
    /** The system property that lets simulated programs log. */
    static final String SHOW = "operatorlib.sim.log";

    /** The system property with the level in this project's test configurations. It asks for logs, too. */
    private static final String LEVEL = "operatorlib.log";

    private static final String KEY = "operatorlib.muted";
    private static final String MARK = "true";

    private MutedLogs() {}

    /** Runs a simulation in this thread, without logs unless the user has asked for them. */
    public static <R> R during(Supplier<R> run) {
        if (Boolean.getBoolean(SHOW) || System.getProperty(LEVEL) != null) {
            return run.get();
        }
        installFilter();
        if (isMuted()) {
            return run.get();
        }
        MDC.put(KEY, MARK);
        try {
            return run.get();
        } finally {
            MDC.remove(KEY);
        }
    }

    /** The body of a new thread, which is muted if the current thread is. */
    public static Runnable inherited(Runnable body) {
        if (!isMuted()) {
            return body;
        }
        return () -> {
            MDC.put(KEY, MARK);
            body.run();
        };
    }

    private static boolean isMuted() {
        return MDC.get(KEY) != null;
    }

    // by reflection, because the logging backend is the user's choice
    private static synchronized void installFilter() {
        ILoggerFactory context = LoggerFactory.getILoggerFactory();
        Class<?> type = context.getClass();
        if (!type.getName().equals("ch.qos.logback.classic.LoggerContext")) {
            return;
        }
        try {
            Class<?> base = Class.forName("ch.qos.logback.classic.turbo.TurboFilter", true, type.getClassLoader());
            for (Object present : (List<?>) type.getMethod("getTurboFilterList").invoke(context)) {
                if (KEY.equals(base.getMethod("getName").invoke(present))) {
                    return;
                }
            }
            Object filter = Class.forName("ch.qos.logback.classic.turbo.MDCFilter", true, type.getClassLoader())
                    .getConstructor()
                    .newInstance();
            set(filter, "setName", KEY);
            set(filter, "setMDCKey", KEY);
            set(filter, "setValue", MARK);
            set(filter, "setOnMatch", "DENY");
            base.getMethod("start").invoke(filter);
            type.getMethod("addTurboFilter", base).invoke(context, filter);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot mute this version of logback; run with -D" + SHOW + "=true", e);
        }
    }

    private static void set(Object filter, String setter, String value) throws ReflectiveOperationException {
        filter.getClass().getMethod(setter, String.class).invoke(filter, value);
    }
}
