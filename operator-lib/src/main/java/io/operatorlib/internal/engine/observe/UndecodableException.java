package io.operatorlib.internal.engine.observe;

import io.operatorlib.internal.json.CodecException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if there is no observation, because an object does not fit its type or a function of the controller fails on it. The
 * message names the object.
 */
public final class UndecodableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String subject;
    private final boolean watchFailed;

    UndecodableException(String object, CodecException why) {
        this(object + " cannot be decoded: ", String.valueOf(why.getMessage()), why, false);
    }

    /** @param function the argument of {@code watches} that has thrown */
    UndecodableException(String object, String function, Throwable why) {
        this("the " + function + " of watches(...) has failed on " + object + ": ", why.toString(), why, true);
    }

    /** The function of {@code references} has thrown. */
    static UndecodableException ofNames(String kind, Throwable why) {
        return new UndecodableException(
                "the function of references(...) for " + kind + " has failed: ", why.toString(), why, true);
    }

    /** A resource names an object of which the operator cannot know whether it exists. */
    static UndecodableException ofReference(String object, String problem) {
        return new UndecodableException(object + " cannot be read: ", problem, null, true);
    }

    private UndecodableException(String subject, String detail, @Nullable Throwable why, boolean watchFailed) {
        super(subject + detail, why);
        this.subject = subject;
        this.watchFailed = watchFailed;
    }

    /** The beginning of the message, which is the same for each such failure of the object. */
    String subject() {
        return subject;
    }

    /** Tells whether the object could be read, and a predicate or mapper has failed on it. */
    public boolean watchFailed() {
        return watchFailed;
    }
}
