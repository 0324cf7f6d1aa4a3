package io.operatorlib.internal.log;

import java.util.function.UnaryOperator;

/**
 * Conceals texts in all that the library logs from the current thread while a body runs. It is bound to the thread so that it also
 * covers the log statements that know nothing of the resource for which they run.
 */
public final class LogScope {
    private static final ScopedValue<UnaryOperator<String>> CONCEALER = ScopedValue.newInstance();

    /** The code that runs in a scope. */
    @FunctionalInterface
    public interface Body<X extends Exception> {
        void run() throws X;
    }

    private LogScope() {}

    /** Runs the body in a scope that takes the place of the present one. A simulation calls a webhook in the thread of a reconcile. */
    public static <X extends Exception> void run(UnaryOperator<String> concealer, Body<X> body) throws X {
        var _ = ScopedValue.where(CONCEALER, concealer).<Boolean, X>call(() -> {
            body.run();
            return true;
        });
    }

    static String conceal(String text) {
        return CONCEALER.isBound() ? CONCEALER.get().apply(text) : text;
    }
}
