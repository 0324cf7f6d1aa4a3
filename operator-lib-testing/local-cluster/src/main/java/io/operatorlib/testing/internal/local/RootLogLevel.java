package io.operatorlib.testing.internal.local;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.Locale;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * The level of the root logger of programs that write to a terminal. It is set where the logging backend is logback; any
 * other backend keeps its own configuration.
 */
public final class RootLogLevel {
    private static final Set<String> LEVELS = Set.of("OFF", "ERROR", "WARN", "INFO", "DEBUG", "TRACE", "ALL");

    private RootLogLevel() {}

    /** Sets the level, such as {@code WARN}; any other word is refused. */
    public static void set(String level) {
        String name = level.toUpperCase(Locale.ROOT);
        if (!LEVELS.contains(name)) {
            throw new IllegalArgumentException(
                    "unknown log level " + level + "; use one of OFF, ERROR, WARN, INFO, DEBUG, TRACE, ALL");
        }
        org.slf4j.Logger root = LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        // compared by name: logback's classes may be absent
        if (root.getClass().getName().equals("ch.qos.logback.classic.Logger")) {
            Logback.set(root, name);
        }
    }

    /** Loaded only when logback is there. */
    private static final class Logback {
        static void set(org.slf4j.Logger root, String level) {
            ((Logger) root).setLevel(Level.valueOf(level));
        }
    }
}
