package io.operatorlib.internal.engine.attempt;

import io.operatorlib.ActionRejectedException;
import io.operatorlib.KubeApiException;
import io.operatorlib.PodClientException;
import io.operatorlib.internal.engine.observe.UndecodableException;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.IncompleteCrdException;
import io.operatorlib.internal.kube.Texts;
import io.operatorlib.internal.leader.LeaseLimitException;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.List;

/**
 * Why a reconcile attempt failed.
 *
 * @param step the step that failed, as text
 * @param reason one word in CamelCase, as in the reason of a condition
 * @param message for people
 * @param atLeast the least time until the next attempt; the back-off applies where it is longer
 */
public record Failure(String step, String reason, String message, Duration atLeast) {
    /** The step that fails where the reconciler itself throws. */
    public static final String PLAN = "Plan";

    /** The reason of a reconcile that took too long. */
    public static final String DEADLINE = "DeadlineExceeded";

    /** The reason for a spec that sets fields of a later schema revision. */
    public static final String UNKNOWN_FIELDS = "UnknownFields";

    /** The reason for a spec that has lost fields without an edit. */
    public static final String SPEC_PRUNED = "SpecPruned";

    /**
     * For a refusal that would be repeated in the same words until something changes. A change of an observed object
     * starts an attempt earlier than this. The cause of the refusal may also change without an event, for example in a
     * CRD or an admission webhook: one request in ten minutes notices that.
     */
    static final Duration UPON_CHANGE = Duration.ofMinutes(10);

    /** The most that a server's Retry-After counts: the server may recover earlier without telling its clients. */
    private static final Duration LONGEST_RETRY_AFTER = Duration.ofMinutes(5);

    private static final String OTHERS = "; also failed: ";

    /** A failure whose reason is a word; any other text becomes a part of the message. */
    public Failure {
        if (!Texts.isReason(reason)) {
            message = reason.isEmpty() ? message : reason + ": " + message;
            reason = "Failed";
        }
    }

    public Failure(String step, String reason, String message) {
        this(step, reason, message, Duration.ZERO);
    }

    /** A failure that lasts until something observed has changed. */
    public static Failure untilChanged(String step, String reason, String message) {
        return new Failure(step, reason, message, UPON_CHANGE);
    }

    /** Tells whether a retry is useless until something observed has changed. */
    public boolean terminal() {
        return atLeast.compareTo(UPON_CHANGE) >= 0;
    }

    /** The first of several failures of one plan. Its message counts the others, and the earliest retry of all applies. */
    public static Failure first(List<Failure> all) {
        Failure first = all.get(0);
        if (all.size() == 1) {
            return first;
        }
        String others = OTHERS + all.get(1).step + " with " + all.get(1).reason
                + (all.size() > 2 ? ", and " + (all.size() - 2) + " more" : "");
        Duration atLeast =
                all.stream().map(Failure::atLeast).min(Duration::compareTo).orElseThrow();
        return new Failure(first.step, first.reason, first.message + others, atLeast);
    }

    /** Tells whether {@link #first} has made this message from several failures. An outcome keeps only the texts of a failure. */
    public static boolean countsOthers(String message) {
        return message.contains(OTHERS);
    }

    /** The same failure, to be retried after the back-off alone. */
    Failure soon() {
        return new Failure(step, reason, message, Duration.ZERO);
    }

    public static Failure of(String step, Throwable why) {
        if (why instanceof ActionError wrapped) {
            return of(step, wrapped.error());
        }
        if (why instanceof KubeApiException && why.getCause() instanceof ApiException cause) {
            return of(step, cause);
        }
        if (why instanceof ApiException refused && refused.unmergeable()) {
            return new Failure(step, "Invalid", refused.status(), UPON_CHANGE);
        }
        if (why instanceof ApiException refused) {
            // an admission webhook can put a sentence there, which the API server repeats in its message
            String reason = Texts.isReason(refused.reason()) ? refused.reason() : "Http" + refused.code();
            String said = reason.equals(refused.reason()) || refused.status().contains(refused.reason())
                    ? refused.status()
                    : refused.reason() + ": " + refused.status();
            return new Failure(step, reason, said, atLeast(refused));
        }
        if (why instanceof KubeApi.NoReplyException) {
            String message =
                    why.getCause() instanceof LeaseLimitException limit ? text(limit) : "the API server did not answer";
            return new Failure(step, "NoReply", message);
        }
        if (why instanceof PodClientException failed) {
            return switch (failed.reason()) {
                case COMMAND_FAILED -> new Failure(step, "CommandFailed", text(why));
                case REQUEST_REFUSED -> new Failure(step, "RequestRefused", text(why));
                case RESULT_UNKNOWN -> new Failure(step, "ResultUnknown", text(why));
                case OUTPUT_TOO_LARGE -> new Failure(step, "OutputTooLarge", text(why));
            };
        }
        if (why instanceof ActionRejectedException refused) {
            return new Failure(step, refused.reason(), text(refused));
        }
        if (why instanceof UndecodableException unobserved) {
            return untilChanged(step, unobserved.reason(), text(why));
        }
        if (why instanceof IncompleteCrdException) {
            return new Failure(step, "CrdIncomplete", text(why));
        }
        if (why instanceof KindNotServedException) {
            return new Failure(step, "KindNotServed", text(why));
        }
        if (why instanceof StepRefusedException refused) {
            return new Failure(step, refused.reason(), text(why));
        }
        return new Failure(step, why.getClass().getSimpleName(), text(why));
    }

    static Failure deadline(String step, Duration allowed) {
        return new Failure(step, DEADLINE, "took longer than " + allowed.toMillis() + " ms");
    }

    /**
     * An object that the API server itself finds invalid stays invalid. A forbidden request does not stay forbidden:
     * quotas and roles change and namespaces end, all without an event for us. So does the state that an admission
     * webhook or a proxy looks at: their refusals have the code 400 too, but not the API server's reason.
     */
    private static Duration atLeast(ApiException refused) {
        if ((refused.code() == 422 && refused.reason().equals("Invalid"))
                || (refused.code() == 400 && refused.reason().equals("BadRequest"))) {
            return UPON_CHANGE;
        }
        Duration asked = refused.retryAfter().orElse(Duration.ZERO);
        return asked.compareTo(LONGEST_RETRY_AFTER) < 0 ? asked : LONGEST_RETRY_AFTER;
    }

    private static String text(Throwable why) {
        return why.getMessage() == null ? why.toString() : why.getMessage();
    }
}
