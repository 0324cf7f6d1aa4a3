package io.operatorlib.internal.log;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Conceals texts in all that the library logs from the current thread, until it is closed. It is bound to the thread so that it also
 * covers the log statements that know nothing of the resource for which they run.
 */
public final class LogScope implements AutoCloseable {
    private static final ThreadLocal<@Nullable UnaryOperator<String>> CONCEALER = new ThreadLocal<>();

    private LogScope() {}

    /** Begins a scope. Scopes do not nest. */
    public static LogScope open(UnaryOperator<String> concealer) {
        CONCEALER.set(concealer);
        return new LogScope();
    }

    static String conceal(String text) {
        UnaryOperator<String> concealer = CONCEALER.get();
        return concealer == null ? text : concealer.apply(text);
    }

    @Override
    public void close() {
        CONCEALER.remove();
    }
}
