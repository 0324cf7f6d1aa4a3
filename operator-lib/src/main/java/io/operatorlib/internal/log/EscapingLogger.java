package io.operatorlib.internal.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LocationAwareLogger;

/** Passes each entry on as one line, and the stack trace of its exception. {@link LogText} has the escapes. */
@SuppressWarnings("deprecation") // an application may have SLF4J 1.7, which lacks the successor of this superclass
final class EscapingLogger extends org.slf4j.helpers.MarkerIgnoringBase {
    private static final long serialVersionUID = 1;

    private final transient Logger target;

    EscapingLogger(Logger target) {
        this.target = target;
    }

    private void write(Level level, String pattern, @Nullable Object... arguments) {
        if (!isEnabled(level)) {
            return;
        }
        int count = arguments.length;
        Throwable thrown = null;
        if (count > 0 && arguments[count - 1] instanceof Throwable last) {
            thrown = LogText.escapeMessages(last);
            count--;
        }
        String line = LogText.escape(String.valueOf(pattern), false);
        @Nullable Object[] values = LogText.escapeArguments(line, arguments, count);
        if (target instanceof LocationAwareLogger aware) { // its layout may show the caller, which is not this class
            aware.log(null, EscapingLogger.class.getName(), level.toInt(), line, values, thrown);
            return;
        }
        if (thrown != null) {
            values = Arrays.copyOf(values, count + 1);
            values[count] = thrown;
        }
        switch (level) {
            case TRACE -> target.trace(line, values);
            case DEBUG -> target.debug(line, values);
            case INFO -> target.info(line, values);
            case WARN -> target.warn(line, values);
            case ERROR -> target.error(line, values);
        }
    }

    private boolean isEnabled(Level level) {
        return switch (level) {
            case TRACE -> isTraceEnabled();
            case DEBUG -> isDebugEnabled();
            case INFO -> isInfoEnabled();
            case WARN -> isWarnEnabled();
            case ERROR -> isErrorEnabled();
        };
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isTraceEnabled() {
        return target.isTraceEnabled();
    }

    @Override
    public void trace(String message) {
        write(Level.TRACE, message);
    }

    @Override
    public void trace(String pattern, @Nullable Object argument) {
        write(Level.TRACE, pattern, argument);
    }

    @Override
    public void trace(String pattern, @Nullable Object first, @Nullable Object second) {
        write(Level.TRACE, pattern, first, second);
    }

    @Override
    public void trace(String pattern, @Nullable Object... arguments) {
        write(Level.TRACE, pattern, arguments);
    }

    @Override
    public void trace(String message, Throwable thrown) {
        write(Level.TRACE, message, thrown);
    }

    @Override
    public boolean isDebugEnabled() {
        return target.isDebugEnabled();
    }

    @Override
    public void debug(String message) {
        write(Level.DEBUG, message);
    }

    @Override
    public void debug(String pattern, @Nullable Object argument) {
        write(Level.DEBUG, pattern, argument);
    }

    @Override
    public void debug(String pattern, @Nullable Object first, @Nullable Object second) {
        write(Level.DEBUG, pattern, first, second);
    }

    @Override
    public void debug(String pattern, @Nullable Object... arguments) {
        write(Level.DEBUG, pattern, arguments);
    }

    @Override
    public void debug(String message, Throwable thrown) {
        write(Level.DEBUG, message, thrown);
    }

    @Override
    public boolean isInfoEnabled() {
        return target.isInfoEnabled();
    }

    @Override
    public void info(String message) {
        write(Level.INFO, message);
    }

    @Override
    public void info(String pattern, @Nullable Object argument) {
        write(Level.INFO, pattern, argument);
    }

    @Override
    public void info(String pattern, @Nullable Object first, @Nullable Object second) {
        write(Level.INFO, pattern, first, second);
    }

    @Override
    public void info(String pattern, @Nullable Object... arguments) {
        write(Level.INFO, pattern, arguments);
    }

    @Override
    public void info(String message, Throwable thrown) {
        write(Level.INFO, message, thrown);
    }

    @Override
    public boolean isWarnEnabled() {
        return target.isWarnEnabled();
    }

    @Override
    public void warn(String message) {
        write(Level.WARN, message);
    }

    @Override
    public void warn(String pattern, @Nullable Object argument) {
        write(Level.WARN, pattern, argument);
    }

    @Override
    public void warn(String pattern, @Nullable Object first, @Nullable Object second) {
        write(Level.WARN, pattern, first, second);
    }

    @Override
    public void warn(String pattern, @Nullable Object... arguments) {
        write(Level.WARN, pattern, arguments);
    }

    @Override
    public void warn(String message, Throwable thrown) {
        write(Level.WARN, message, thrown);
    }

    @Override
    public boolean isErrorEnabled() {
        return target.isErrorEnabled();
    }

    @Override
    public void error(String message) {
        write(Level.ERROR, message);
    }

    @Override
    public void error(String pattern, @Nullable Object argument) {
        write(Level.ERROR, pattern, argument);
    }

    @Override
    public void error(String pattern, @Nullable Object first, @Nullable Object second) {
        write(Level.ERROR, pattern, first, second);
    }

    @Override
    public void error(String pattern, @Nullable Object... arguments) {
        write(Level.ERROR, pattern, arguments);
    }

    @Override
    public void error(String message, Throwable thrown) {
        write(Level.ERROR, message, thrown);
    }
}
