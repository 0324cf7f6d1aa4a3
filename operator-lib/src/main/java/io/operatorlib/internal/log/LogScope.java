package io.operatorlib.internal.log;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Conceals texts in all that the library logs from the current thread, until it is closed. It is bound to the thread so that it also
 * covers the log statements that know nothing of the resource for which they run.
 */
public final class LogScope implements AutoCloseable {
    private static final ThreadLocal<@Nullable UnaryOperator<String>> CONCEALER = new ThreadLocal<>();

    private final @Nullable UnaryOperator<String> outer;

    private LogScope(@Nullable UnaryOperator<String> outer) {
        this.outer = outer;
    }

    /** Begins a scope, in place of the present one until it is closed. A simulation calls a webhook in the thread of a reconcile. */
    public static LogScope open(UnaryOperator<String> concealer) {
        var scope = new LogScope(CONCEALER.get());
        CONCEALER.set(concealer);
        return scope;
    }

    static String conceal(String text) {
        UnaryOperator<String> concealer = CONCEALER.get();
        return concealer == null ? text : concealer.apply(text);
    }

    @Override
    public void close() {
        if (outer == null) {
            CONCEALER.remove();
        } else {
            CONCEALER.set(outer);
        }
    }
}
