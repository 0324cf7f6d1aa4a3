package io.operatorlib.internal.log;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.SubstituteLogger;

/**
 * Creates the loggers of the library: those of SLF4J, or of the JDK if the program has no SLF4J backend. A backend as a
 * dependency of the library would compete with the program's own.
 */
public final class Loggers {
    private Loggers() {}

    /** A logger whose entries are one line each, whatever their values and exceptions contain. */
    public static Logger get(Class<?> type) {
        return new EscapingLogger(getVerbatim(type));
    }

    /** A logger that escapes nothing, for a document that a person copies from the log. It must get no text of a resource. */
    public static Logger getVerbatim(Class<?> type) {
        Logger logger = LoggerFactory.getLogger(type);
        // SLF4J returns a substitute while another thread initializes it
        boolean maybeSilent = logger instanceof NOPLogger || logger instanceof SubstituteLogger;
        return maybeSilent && lacksBackend() ? new JdkLogger(type.getName()) : logger;
    }

    /** A program with slf4j-nop has chosen silence. */
    private static boolean lacksBackend() {
        ClassLoader loader = LoggerFactory.class.getClassLoader();
        return loader != null
                && System.getProperty("slf4j.provider") == null
                && loader.getResource("META-INF/services/org.slf4j.spi.SLF4JServiceProvider") == null;
    }
}
