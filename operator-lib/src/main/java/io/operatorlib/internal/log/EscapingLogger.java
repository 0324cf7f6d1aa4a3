package io.operatorlib.internal.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.spi.LocationAwareLogger;

/** Passes each entry on as one line, and the stack trace of its exception. {@link LogText} has the escapes. */
final class EscapingLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;

    private final transient Logger target;

    EscapingLogger(Logger target) {
        this.name = target.getName();
        this.target = target;
    }

    /** The class whose methods the library calls. A layout that shows the caller looks for the frame before it. */
    @Override
    protected String getFullyQualifiedCallerName() {
        return AbstractLogger.class.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String pattern,
            @Nullable Object @Nullable [] given,
            @Nullable Throwable exception) {
        @Nullable Object[] arguments = given == null ? new Object[0] : given;
        int count = arguments.length;
        Throwable thrown = exception == null ? null : LogText.escapeMessages(exception);
        // the superclass does not look for an exception in a single argument
        if (thrown == null && count > 0 && arguments[count - 1] instanceof Throwable last) {
            thrown = LogText.escapeMessages(last);
            count--;
        }
        String line = LogText.escape(String.valueOf(pattern), false);
        @Nullable Object[] values = LogText.escapeArguments(line, arguments, count);
        if (target instanceof LocationAwareLogger aware) {
            aware.log(null, getFullyQualifiedCallerName(), level.toInt(), line, values, thrown);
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

    @Override
    public boolean isTraceEnabled() {
        return target.isTraceEnabled();
    }

    @Override
    public boolean isDebugEnabled() {
        return target.isDebugEnabled();
    }

    @Override
    public boolean isInfoEnabled() {
        return target.isInfoEnabled();
    }

    @Override
    public boolean isWarnEnabled() {
        return target.isWarnEnabled();
    }

    @Override
    public boolean isErrorEnabled() {
        return target.isErrorEnabled();
    }
}
