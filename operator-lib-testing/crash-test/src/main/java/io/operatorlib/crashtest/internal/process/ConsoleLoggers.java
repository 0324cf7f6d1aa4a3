package io.operatorlib.crashtest.internal.process;

import java.io.OutputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Logger;

/**
 * Intercepts the logging backends that store a standard stream at their start, and so miss its replacement: Log4j 2,
 * {@code java.util.logging} and JBoss LogManager. Their classes are the user's, hence the reflection. Not thread-safe.
 */
final class ConsoleLoggers {
    private static final String LOG4J = "org.apache.logging.log4j.";

    private final List<Undo> changes = new ArrayList<>();

    private interface Undo {
        void run() throws ReflectiveOperationException;
    }

    /** @param taken gets each formatted record of the console, and returns whether the console is to omit it */
    void filterHandlers(Predicate<String> taken) {
        filter(Logger.getLogger("").getHandlers(), taken);
    }

    private void filter(Handler[] handlers, Predicate<String> taken) {
        for (Handler handler : handlers) {
            if (handler.getClass().getSimpleName().equals("ConsoleHandler") && handler.getFormatter() != null) {
                Filter own = handler.getFilter();
                handler.setFilter(entry -> (own == null || own.isLoggable(entry))
                        && !taken.test(handler.getFormatter().format(entry)));
                changes.add(() -> handler.setFilter(own));
            }
            try {
                if (call(handler, "getHandlers") instanceof Handler[] nested) {
                    filter(nested, taken);
                }
            } catch (ReflectiveOperationException _) {
                // only JBoss nests handlers
            }
        }
    }

    /** Wraps the stream of each of Log4j's console appenders. */
    void wrapAppenders(UnaryOperator<OutputStream> wrapper) {
        try {
            Class<?> managers = Class.forName(LOG4J + "core.appender.OutputStreamManager");
            Method get = managers.getDeclaredMethod("getOutputStream");
            Method set = managers.getDeclaredMethod("setOutputStream", OutputStream.class);
            if (!get.trySetAccessible() || !set.trySetAccessible()) {
                return;
            }
            Object context = Class.forName(LOG4J + "LogManager")
                    .getMethod("getContext", boolean.class)
                    .invoke(null, false);
            for (Object appender : ((Map<?, ?>) call(call(context, "getConfiguration"), "getAppenders")).values()) {
                if (appender.getClass().getSimpleName().equals("ConsoleAppender")) {
                    Object manager = call(appender, "getManager");
                    var own = (OutputStream) get.invoke(manager);
                    set.invoke(manager, wrapper.apply(own));
                    changes.add(() -> set.invoke(manager, own));
                }
            }
        } catch (ReflectiveOperationException | LinkageError _) {
            // Log4j is absent, or of a version that then keeps printing to the console
        }
    }

    private static Object call(Object target, String getter) throws ReflectiveOperationException {
        return target.getClass().getMethod(getter).invoke(target);
    }

    void restore() {
        while (!changes.isEmpty()) {
            try {
                changes.removeLast().run();
            } catch (ReflectiveOperationException _) {
                // a wrapper that stays passes everything on
            }
        }
    }
}
