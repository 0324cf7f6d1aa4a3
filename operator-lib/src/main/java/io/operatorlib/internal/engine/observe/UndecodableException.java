package io.operatorlib.internal.engine.observe;

import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.secrets.SecretValues;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if there is no observation, because an object does not fit its type or a function of the controller fails on it. The
 * message names the object.
 */
public final class UndecodableException extends RuntimeException {
    /** An object does not fit its type, or its projection has failed. */
    public static final String UNDECODABLE = "Undecodable";

    /** A predicate, a mapper or a reference has failed. */
    public static final String WATCH_FAILED = "WatchFailed";

    private static final long serialVersionUID = 1;

    private final String subject;
    private final String reason;

    UndecodableException(String object, CodecException why) {
        this(object + " cannot be decoded: ", String.valueOf(why.getMessage()), why, UNDECODABLE);
    }

    /** @param function the argument of {@code watches} that has thrown */
    UndecodableException(String object, String function, Throwable why) {
        this("the " + function + " of watches(...) has failed on " + object + ": ", why.toString(), why, WATCH_FAILED);
    }

    /** The function of {@code references} has thrown. */
    static UndecodableException ofNames(String kind, Throwable why) {
        return new UndecodableException(
                "the function of references(...) for " + kind + " has failed: ", why.toString(), why, WATCH_FAILED);
    }

    /** A resource names an object of which the operator cannot know whether it exists. */
    static UndecodableException ofReference(String object, String problem) {
        return new UndecodableException(object + " cannot be read: ", problem, null, WATCH_FAILED);
    }

    private UndecodableException(String subject, String detail, @Nullable Throwable why, String reason) {
        super(subject + detail, why);
        this.subject = subject;
        this.reason = reason;
    }

    /** The same failure without the values of the Secret on which a function has failed. */
    UndecodableException conceal(SecretValues values) {
        String detail = String.valueOf(getMessage()).substring(subject.length());
        String concealed = values.conceal(detail);
        return concealed.equals(detail) ? this : new UndecodableException(subject, concealed, null, reason);
    }

    /** The beginning of the message, which is the same for each such failure of the object. */
    String subject() {
        return subject;
    }

    /** The reason for the condition {@code Reconciled}. */
    public String reason() {
        return reason;
    }
}
