package io.operatorlib.testing.internal.trials.edits;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A user makes an edit whose value Kubernetes refuses in a child, such as an invalid label. Then a pod is lost.
 *
 * <p><b>Flow.</b> Writes of one kind that contain a new text of the edit are refused, also as dry runs → the edit is made → a pod is
 * deleted → the refusal ends → the scenario's expectations must become true.
 *
 * <p><b>Guarantees.</b> The operator gives up nothing that runs for a successor that is refused. The lost pod is replaced,
 * unless the new pod itself is refused and a condition says so.
 */
public final class RefusedEdits {
    private static final int INVALID = 422;

    /** Of the operator's own pods: a leader and a follower can take different paths. */
    private static final int MOST_PODS = 3;

    private final Stage stage;
    private final String kind;
    private final List<String> texts;
    private Optional<ObjectKey> refused = Optional.empty();
    private boolean newPodRefused;

    private RefusedEdits(Stage stage, String kind, List<String> texts) {
        this.stage = stage;
        this.kind = kind;
        this.texts = texts;
    }

    /** One run for each edit, each kind of child that gets a new text from it, and each pod. */
    public static List<Trial> trials(Survey survey) {
        var trials = new ArrayList<Trial>();
        for (int i = 1; i < survey.phases().size(); i++) {
            Phase before = survey.phases().get(i - 1);
            Phase after = survey.phases().get(i);
            String known = before.children().values().toString();
            List<String> texts = before.resources().keySet().stream()
                    .flatMap(id -> listTexts(Json.diff(before.spec(id), after.spec(id))))
                    .filter(text -> !known.contains(text))
                    .distinct()
                    .toList();
            List<String> kinds = after.children().entrySet().stream()
                    .filter(child -> texts.stream().anyMatch(child.getValue().toString()::contains))
                    .map(child -> child.getKey().resource())
                    .distinct()
                    .toList();
            long own = before.pods().stream()
                    .filter(before.children()::containsKey)
                    .count();
            long victims = Math.min(before.pods().size(), Math.clamp(own, 1, MOST_PODS));
            for (String kind : kinds) {
                for (int pod = 0; pod < victims; pod++) {
                    int victim = pod;
                    trials.add(new Trial(
                            "Kubernetes refuses " + kind + " with " + texts + " " + after.describe() + ", and then pod "
                                    + (pod + 1) + " of " + before.pods().size() + " is lost",
                            stage -> new RefusedEdits(stage, kind, texts).play(before, after, victim)));
                }
            }
        }
        return trials;
    }

    private static Stream<String> listTexts(JsonElement value) {
        if (value instanceof JsonObject object) {
            return object.asMap().values().stream().flatMap(RefusedEdits::listTexts);
        }
        if (value instanceof JsonArray array) {
            return array.asList().stream().flatMap(RefusedEdits::listTexts);
        }
        return value instanceof JsonPrimitive text && text.isString() ? Stream.of(text.getAsString()) : Stream.empty();
    }

    private void play(Phase before, Phase after, int victim) {
        stage.playUntil(before);
        stage.leaveScenario();
        var refusal = new ApiFault.Refuse(
                this::refuses, INVALID, "Invalid", "a simulated policy refuses the values " + texts, Duration.ZERO);
        stage.sim.begin(refusal);
        stage.scenario.edit(after.lastEdit());
        Duration began = stage.sim.elapsed();
        stage.awaitNoProblem(() -> findGivenUp(before, after));
        if (refused.isEmpty()) {
            stage.impossible("the operator wrote no " + kind + " with " + texts);
            return;
        }
        losePod(before, Math.min(before.pods().size(), after.pods().size()), victim);
        stage.sim.end(refusal);
        stage.sim.pass(stage.sim.elapsed().minus(began)); // a back-off that doubles is at most that long by now
        stage.awaitNoProblem(() -> stage.findUnmet().map(problem -> "after the end of the refusal: " + problem));
    }

    private Optional<String> findGivenUp(Phase before, Phase after) {
        Phase now = Phase.of(stage);
        return before.findMissingIn(now)
                .filter(id -> (id.isPod() || id.isWorkload() || id.isClaim())
                        && id.resource().equals(kind)
                        && now.count(kind) < after.count(kind))
                .findFirst()
                .map(
                        id -> "the operator deleted " + id
                                + ", although its successor is refused\nadvice: try the successor with Plan.dryRun before the delete");
    }

    private void losePod(Phase before, int desired, int victim) {
        Phase held = Phase.of(stage);
        Optional<ObjectKey> lost = held.pods().stream()
                .filter(id -> held.count("pods") == 0 || held.children().containsKey(id))
                .skip(victim)
                .findFirst();
        if (lost.isEmpty()) {
            stage.impossible("no pod is left to lose while " + kind + " are refused");
            return;
        }
        newPodRefused = false;
        stage.api.delete(lost.get(), "Background");
        BooleanSupplier replaced = () ->
                Phase.of(stage).pods().size() >= Math.min(desired, held.pods().size());
        Supplier<Optional<Phase.Report>> hold = () -> Phase.of(stage)
                .findNewReports(before)
                .filter(_ -> newPodRefused)
                .findFirst();
        stage.awaitNoProblem(() -> replaced.getAsBoolean() || hold.get().isPresent()
                ? Optional.empty()
                : Optional.of(lost.get() + " is lost and not replaced while a write of " + refused.orElseThrow()
                        + " is refused"
                        + "\nadvice: a failed step stops the steps after it. Put it into Plan.independently"));
        if (!replaced.getAsBoolean()) {
            stage.passByReporting(hold.get().orElseThrow().summary());
        }
    }

    private boolean refuses(ApiRequest request) {
        if (!request.method().mutating()
                || request.method() == ApiRequest.Method.DELETE
                || texts.stream().noneMatch(request.body()::contains)) {
            return false;
        }
        Optional<ObjectKey> target = Call.of(request)
                .filter(call -> call.subresource().isEmpty())
                .map(call -> new ObjectKey(
                        call.resource() + (call.group().isEmpty() ? "" : "." + call.group()),
                        call.namespace(),
                        call.name().isEmpty()
                                ? Json.text(Json.parse(request.body()), "metadata", "name")
                                : call.name()))
                .filter(id -> id.resource().equals(kind));
        if (target.isPresent()) {
            refused = target;
            // a patch from a stale cache is no attempt to create the pod
            boolean whole = request.body().contains("\"kind\":\"Pod\"") || request.method() == ApiRequest.Method.POST;
            newPodRefused |= whole
                    && target.get().isPod()
                    && stage.history.get(target.get()).isEmpty();
        }
        return target.isPresent();
    }
}
