package io.operatorlib.testing.internal;

import com.google.gson.JsonObject;
import io.operatorlib.Outcome;
import io.operatorlib.ValueInternals;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.steps.StepFailure;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.ApiRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The last exception and the last refused write of an operator in one run. Reports show them early, because they are often the cause. */
public final class OperatorErrors {
    /** How the line with the exception begins. */
    public static final String EXCEPTION = "last exception: ";

    private static final String REFUSAL = "last refused write: ";
    private static final int CONFLICT = 409;
    private static final int FIRST_ERROR = 400;
    private static final int NOT_FOUND = 404;
    private static final int INVALID = 422;

    /** The API server can quote a whole pod template, and gives its reason after that. */
    private static final int WIDEST = 600;

    private final GeneratedValues generated;
    private final Map<String, Predicate<Outcome.Failed>> harmless = new HashMap<>();
    private final Map<String, String> immutable = new TreeMap<>();
    private String exception = "";
    private boolean overcome;
    private String refusedWrite = "";
    private String refusal = "";
    private int reconciles;
    private int thrown;

    OperatorErrors(GeneratedValues generated) {
        this.generated = generated;
    }

    public void addStep(String step) {
        if (step.equals(StepName.PLAN.text())) {
            reconciles++;
        }
    }

    public void addException(String where, Throwable e) {
        boolean inReconciler = where.startsWith("the reconciler of ");
        if (inReconciler) {
            thrown++;
        }
        overcome = false;
        exception = where + " threw " + e + (inReconciler ? BugExceptions.place(e) : "");
    }

    /** Records that the operator has done what was expected despite its last exception, which is then no cause of a later failure. */
    public void markOvercome() {
        overcome = true;
    }

    /** Records the answer to a write. Refusals that every operator meets are left out. */
    public void addAnswer(ApiRequest request, int status, String answer) {
        boolean usual = request.path().contains("/events")
                || (status == NOT_FOUND && request.method() == ApiRequest.Method.DELETE)
                || (status == CONFLICT
                        && (request.path().endsWith("/status") || request.path().contains("/leases")));
        if (status >= FIRST_ERROR && !usual) {
            refusedWrite = request.method() + " " + request.path() + " with " + status;
            refusal = answer;
        }
        if (status == INVALID && ApiException.namesImmutableField(answer)) {
            immutable.put(request.path(), answer);
        }
    }

    /** Records a write that the API server has accepted. */
    public void addSuccess(ApiRequest request) {
        immutable.remove(request.path());
    }

    /** The API server's reason for each object whose last write would have changed an immutable field. */
    public List<String> listImmutable() {
        return immutable.values().stream().map(this::readMessage).toList();
    }

    private String readMessage(String answer) {
        return shorten(answer.startsWith("{") ? Json.text(Json.parse(answer), "message") : answer);
    }

    public void setHarmless(String kind, Predicate<Outcome.Failed> readyDespite) {
        harmless.merge(kind, readyDespite, Predicate::or);
    }

    /** Whether the operator has declared that a resource of this kind is ready although the rollout of this workload fails. */
    public boolean isReadyDespite(String kind, JsonObject workload) {
        var step = new StepName(
                StepName.Type.APPLY,
                Json.text(workload, "kind"),
                Json.key(workload).name());
        String reason = Json.text(workload, "kind").equals("Job") ? StepFailure.JOB_FAILED : "RolloutFailed";
        var failure = new StepFailure(step, Outcome.Cause.OTHER, reason, "no pod is ready", /* alone= */ true);
        return harmless.getOrDefault(kind, _ -> false).test(ValueInternals.toOutcome(failure, Instant.EPOCH, 1));
    }

    public boolean hasException() {
        return !exception.isEmpty();
    }

    /** Whether a reconciler was called, and has never returned. */
    public boolean hasEveryReconcileThrown() {
        return thrown > 0 && thrown >= reconciles;
    }

    /** The errors that the first line of a failure does not name: at most two lines. */
    public List<String> describe(String headline) {
        var lines = new ArrayList<String>();
        if (hasException() && !overcome && !headline.contains(exception)) {
            lines.add(EXCEPTION + shorten(exception));
        }
        if (!refusedWrite.isEmpty()) {
            lines.add(REFUSAL + LongNames.shortenIn(refusedWrite) + ": " + readMessage(refusal));
        }
        return lines;
    }

    /** The lines of a failure with the errors after the first line, in a new list. */
    public List<String> addTo(String message) {
        var lines = new ArrayList<>(List.of(message.stripTrailing().split("\\R", -1)));
        lines.subList(1, lines.size())
                .removeIf(line -> (hasException() && line.startsWith(EXCEPTION))
                        || (!refusedWrite.isEmpty() && line.startsWith(REFUSAL)));
        lines.addAll(1, describe(lines.get(0)));
        return lines;
    }

    private String shorten(String text) {
        String line = LongNames.shortenIn(generated.conceal(text)).replace('\n', ' ');
        return line.length() > WIDEST
                ? line.substring(0, WIDEST / 2) + " ... " + line.substring(line.length() - WIDEST / 2)
                : line;
    }
}
