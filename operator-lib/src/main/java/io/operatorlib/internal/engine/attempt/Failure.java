package io.operatorlib.internal.engine.attempt;

import io.operatorlib.ActionRejectedException;
import io.operatorlib.KubeApiException;
import io.operatorlib.Outcome;
import io.operatorlib.Outcome.Cause;
import io.operatorlib.PodClientException;
import io.operatorlib.ValueInternals;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.engine.observe.UndecodableException;
import io.operatorlib.internal.json.SpecialCharacters;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.IncompleteCrdException;
import io.operatorlib.internal.kube.Texts;
import io.operatorlib.internal.leader.LeaseLimitException;
import io.operatorlib.internal.steps.StepFailure;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Why a reconcile attempt failed, and when it is repeated.
 *
 * @param atLeast the least time until the next attempt; the back-off applies where it is longer
 */
public record Failure(StepFailure what, Duration atLeast) {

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

    /** The reason for a kind whose installed CRD lacks fields. */
    public static final String CRD_INCOMPLETE = "CrdIncomplete";

    /** A failure whose reason is a word; any other text becomes a part of the message. */
    public static Failure of(StepName step, Cause cause, String reason, String message) {
        boolean word = Texts.isReason(reason);
        String text = word || reason.isEmpty() ? message : reason + ": " + message;
        // a status with a lone surrogate is refused, which would hide the failure
        var what = new StepFailure(
                step, cause, word ? reason : "Failed", SpecialCharacters.escapeLoneSurrogates(text), /* alone= */ true);
        return new Failure(what, Duration.ZERO);
    }

    /** A resource that cannot be observed until something has changed. */
    public static Failure ofUndecodable(StepName step, String reason, String message) {
        return of(step, Cause.UNDECODABLE, reason, message).notBefore(UPON_CHANGE);
    }

    /** A plan that has stopped to wait for a step. */
    public static Failure ofWait(StepName step, String message) {
        return of(step, findCause(step, Cause.OTHER), StepFailure.WAITING, message);
    }

    public StepName step() {
        return what.step();
    }

    public Cause cause() {
        return what.cause();
    }

    public String reason() {
        return what.reason();
    }

    public String message() {
        return what.message();
    }

    /** Tells whether a retry is useless until something observed has changed. */
    public boolean terminal() {
        return atLeast.compareTo(UPON_CHANGE) >= 0;
    }

    /** What the reconciler and the status get to see of this failure. */
    public Outcome.Failed toOutcome(Instant since, int times) {
        return ValueInternals.toOutcome(what, since, times);
    }

    /** The first of several failures of one plan. Its message counts the others, and the earliest retry of all applies. */
    public static Failure first(List<Failure> all) {
        Failure first = all.get(0);
        if (all.size() == 1) {
            return first;
        }
        String others = "; also failed: " + all.get(1).step() + " with "
                + all.get(1).reason() + (all.size() > 2 ? ", and " + (all.size() - 2) + " more" : "");
        return new Failure(
                new StepFailure(
                        first.step(), first.cause(), first.reason(), first.message() + others, /* alone= */ false),
                all.stream().map(Failure::atLeast).min(Duration::compareTo).orElseThrow());
    }

    /** The same failure with a longer message. */
    public Failure append(String more) {
        return new Failure(new StepFailure(step(), cause(), reason(), message() + more, what.alone()), atLeast);
    }

    /** The same failure without the values of Secrets. */
    public Failure conceal(SeenSecrets secrets) {
        StepName step = step().conceal(secrets::conceal);
        return new Failure(new StepFailure(step, cause(), reason(), secrets.conceal(message()), what.alone()), atLeast);
    }

    /** The same failure, to be retried after the back-off alone. */
    public Failure soon() {
        return notBefore(Duration.ZERO);
    }

    private Failure notBefore(Duration time) {
        return new Failure(what, time);
    }

    /** The failure of a step that has thrown an exception. */
    public static Failure of(StepName step, Throwable why) {
        if (why instanceof ActionError wrapped) {
            return of(step, wrapped.error());
        }
        if (why instanceof KubeApiException && why.getCause() instanceof ApiException cause) {
            return of(step, cause);
        }
        if (why instanceof ApiException refused && refused.unmergeable()) {
            return inStep(step, Cause.INVALID, "Invalid", refused.status()).notBefore(UPON_CHANGE);
        }
        if (why instanceof ApiException refused) {
            // an admission webhook can put a sentence there, which the API server repeats in its message
            String reason = Texts.isReason(refused.reason()) ? refused.reason() : "Http" + refused.code();
            String said = reason.equals(refused.reason()) || refused.status().contains(refused.reason())
                    ? refused.status()
                    : refused.reason() + ": " + refused.status();
            return inStep(step, classify(refused, reason), reason, said).notBefore(atLeast(refused));
        }
        if (why instanceof KubeApi.NoReplyException) {
            String message =
                    why.getCause() instanceof LeaseLimitException limit ? text(limit) : "the API server did not answer";
            return inStep(step, Cause.UNAVAILABLE, "NoReply", message);
        }
        if (why instanceof PodClientException failed) {
            String reason = switch (failed.reason()) {
                case COMMAND_FAILED -> "CommandFailed";
                case REQUEST_REFUSED -> "RequestRefused";
                case RESULT_UNKNOWN -> "ResultUnknown";
                case OUTPUT_TOO_LARGE -> "OutputTooLarge";
            };
            return inStep(step, Cause.ACTION_FAILED, reason, text(why));
        }
        if (why instanceof ActionRejectedException refused) {
            return inStep(step, Cause.ACTION_FAILED, refused.reason(), text(refused));
        }
        if (why instanceof UndecodableException unobserved) {
            return inStep(step, Cause.UNDECODABLE, unobserved.reason(), text(why))
                    .notBefore(UPON_CHANGE);
        }
        if (why instanceof IncompleteCrdException) {
            return inStep(step, Cause.KIND_NOT_SERVED, CRD_INCOMPLETE, text(why));
        }
        if (why instanceof KindNotServedException) {
            return inStep(step, Cause.KIND_NOT_SERVED, "KindNotServed", text(why));
        }
        if (why instanceof StepRefusedException refused) {
            // an action that an incomplete observation holds back has not run, so it has not failed
            return refused.cause() == Cause.UNDECODABLE
                    ? of(step, Cause.UNDECODABLE, refused.reason(), text(why))
                    : inStep(step, refused.cause(), refused.reason(), text(why));
        }
        return inStep(step, Cause.RECONCILER_FAILED, why.getClass().getSimpleName(), text(why));
    }

    private static Failure inStep(StepName step, Cause ofException, String reason, String message) {
        return of(step, findCause(step, ofException), reason, message);
    }

    /** Whatever an action or the reconciler throws is their failure, even a refusal of the API server. */
    private static Cause findCause(StepName step, Cause otherwise) {
        return switch (step.type()) {
            case ACTION -> Cause.ACTION_FAILED;
            case PLAN -> Cause.RECONCILER_FAILED;
            case CREATE, DRY_RUN, GENERATE, APPLY, PATCH, DELETE, OTHER -> otherwise;
        };
    }

    /** @param reason the API's, or else one from the status code. A reason that the API server does not use is that of an admission webhook */
    private static Cause classify(ApiException refused, String reason) {
        return switch (reason) {
            case "Invalid" -> refused.immutable() ? Cause.IMMUTABLE : Cause.INVALID;
            case "BadRequest", "RequestEntityTooLarge" -> Cause.INVALID;
            case "AlreadyExists" -> Cause.ALREADY_EXISTS;
            case "Conflict" -> Cause.CONFLICT;
            case "Unauthorized",
                    "TooManyRequests",
                    "InternalError",
                    "ServiceUnavailable",
                    "Timeout",
                    "ServerTimeout",
                    "Http401",
                    "Http408",
                    "Http429" -> Cause.UNAVAILABLE;
            case "NotFound", "Http404", "MethodNotAllowed" -> Cause.OTHER;
            default -> !Texts.isReason(refused.reason()) && refused.code() >= 500 ? Cause.UNAVAILABLE : Cause.FORBIDDEN;
        };
    }

    static Failure deadline(StepName step, Duration allowed) {
        return of(step, Cause.DEADLINE_EXCEEDED, DEADLINE, "took longer than " + allowed.toMillis() + " ms");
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
