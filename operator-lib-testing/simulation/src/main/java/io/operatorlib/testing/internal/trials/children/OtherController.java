package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.internal.trials.Marks;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A controller that writes to the operator's resources and to their children: a label, an annotation, a field, a field of the status, and a
 * condition that it puts first and updates for each generation. It answers each write of the operator at once.
 */
public final class OtherController {
    private static final String KEY = Marks.MARK + ".test/scanned";
    private static final Set<String> WITH_DATA = Set.of("configmaps", "secrets");

    private final Stage stage;
    private final Scheduler.Gate gate;
    private boolean injected;

    private OtherController(Stage stage) {
        this.stage = stage;
        this.gate = stage.sim.scheduler().gate();
    }

    /** One run, if the operator has a resource. */
    public static List<Trial> trials(Survey survey) {
        return survey.resourceKinds().isEmpty()
                ? List.of()
                : List.of(new Trial(
                        "another controller writes labels, fields and conditions of the resources and their children",
                        stage -> new OtherController(stage).play()));
    }

    private void play() {
        stage.history.listen(change -> {
            if (change.byOperator()) {
                gate.open();
            }
        });
        stage.sim.scheduler().fork("other-controller", this::run);
        stage.playAndCompare(() -> {});
        stage.requireInjected(injected);
        // a restarted operator does not remember which of its writes had no effect
        stage.sim.crash();
        stage.awaitRest(Stage.SETTLED);
        stage.scenario.converge();
    }

    private void run() {
        try {
            while (true) {
                long ticket = gate.ticket();
                stage.history.resources().forEach(id -> mark(id, false));
                stage.history.children().forEach(id -> mark(id, true));
                boolean _ = gate.await(ticket, Duration.ofDays(1));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void mark(ObjectKey id, boolean child) {
        JsonObject object = stage.history.get(id).orElseThrow();
        if (Json.at(object, "metadata", "annotations", KEY) == null) {
            injected |= stage.api.patch(id, "", Json.parse("""
                    {"metadata": {"labels": {"%1$s": "true"}, "annotations": {"%1$s": "true"}}}""".formatted(KEY)));
            if (child) {
                field(id).ifPresent(patch -> stage.api.patch(id, "", Json.parse(patch)));
            }
            // most schemas have no field that is free for it, and the API server prunes this one
            String field = id.resource().equals("pods") ? "message" : Marks.MARK;
            stage.api.patch(id, "/status", Json.parse("{\"status\": {\"" + field + "\": \"" + Marks.MARK + "\"}}"));
        }
        if (stage.api
                .kind(id.resource())
                .filter(kind -> kind.subresources().contains("status"))
                .isPresent()) {
            condition(id, stage.history.get(id).orElseThrow());
        }
    }

    /** A patch as tools make it that add a CA bundle, or that restart a workload. */
    private static Optional<String> field(ObjectKey id) {
        if (WITH_DATA.contains(id.resource())) {
            return Optional.of("{\"data\": {\"" + Marks.MARK + "\": \"dHJ1ZQ==\"}}");
        }
        return Survey.WORKLOADS.contains(id.resource())
                ? Optional.of(
                        "{\"spec\": {\"template\": {\"metadata\": {\"annotations\": {\"" + KEY + "\": \"true\"}}}}}")
                : Optional.empty();
    }

    private void condition(ObjectKey id, JsonObject object) {
        String message = "generation " + Json.number(0, object, "metadata", "generation");
        var conditions = new ArrayList<>(Json.objects(object, "status", "conditions"));
        if (conditions.stream()
                .anyMatch(there -> Json.text(there, "type").equals(KEY)
                        && Json.text(there, "message").equals(message))) {
            return;
        }
        conditions.removeIf(there -> Json.text(there, "type").equals(KEY));
        conditions.add(0, Json.parse("""
                {"type": "%s", "status": "True", "reason": "Scanned", "message": "%s",
                 "lastTransitionTime": "2020-01-01T00:00:00Z"}""".formatted(KEY, message)));
        stage.api.patch(id, "/status", Json.parse("{\"status\": {\"conditions\": " + conditions + "}}"));
    }
}
