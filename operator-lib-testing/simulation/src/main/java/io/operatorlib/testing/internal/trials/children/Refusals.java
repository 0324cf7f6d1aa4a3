package io.operatorlib.testing.internal.trials.children;

import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * A quota that refuses the creation of one kind of object, or a policy that refuses its changes.
 *
 * <p><b>Flow.</b> The scenario runs until the operator's first such write is refused → {@link #LASTS} later a condition
 * must have the refusal's message → the refusal ends → the scenario must end as it does without the refusal.
 */
public final class Refusals {
    /** Long enough for several attempts, and for a reconciler that gives up after some. */
    public static final Duration LASTS = Duration.ofMinutes(3);

    /** The part of the message that a condition must have. */
    private static final String CAUSE = "simulated-limits";

    private final Stage stage;
    private final Survey.Write refused;
    private final Scheduler.Gate begun;
    private boolean injected;
    private boolean repeated;

    private Refusals(Stage stage, Survey.Write refused) {
        this.stage = stage;
        this.refused = refused;
        this.begun = stage.sim.scheduler().gate();
    }

    /** One run for each kind of object that the operator creates, and one for each that it changes. */
    public static List<Trial> trials(Survey survey) {
        return survey.writes().stream()
                .filter(write -> !write.verb().equals("deleted"))
                .map(write -> new Trial(
                        (creates(write) ? "a quota refuses new " : "a policy refuses changes of ") + write.resource()
                                + " for " + LASTS.toMinutes() + " minutes",
                        stage -> new Refusals(stage, write).play()))
                .toList();
    }

    private static boolean creates(Survey.Write write) {
        return write.verb().equals("created");
    }

    private void play() {
        var fault = creates(refused)
                ? new ApiFault.Refuse(this::refuses, 403, "Forbidden", "exceeded quota: " + CAUSE, Duration.ZERO)
                : new ApiFault.Refuse(
                        this::refuses,
                        400,
                        "BadRequest",
                        "admission webhook denied the request: " + CAUSE,
                        Duration.ZERO);
        stage.sim.begin(fault);
        long ticket = begun.ticket();
        var ended = new AtomicBoolean();
        stage.sim.scheduler().fork("refusal", () -> {
            try {
                boolean _ = begun.await(ticket, Duration.ofDays(1));
                stage.sim.scheduler().sleep(LASTS);
            } catch (InterruptedException e) {
                throw new IllegalStateException("this thread is never interrupted", e);
            }
            requireReport();
            stage.sim.end(fault);
            ended.set(true);
        });
        stage.history.listen(change -> repeated |=
                ended.get() && change.byOperator() && Survey.Write.of(change).equals(refused));
        var awaited = new AtomicBoolean();
        // the expectations need not depend on the refused object, and the next edit must not overtake it
        stage.playAndCompare(() -> {
            if (injected && !awaited.getAndSet(true)) {
                Duration end = stage.sim.elapsed().plus(stage.scenario.convergence());
                while (!repeated && stage.sim.elapsed().compareTo(end) < 0) {
                    stage.sim.pass(Stage.STARTUP);
                }
                stage.sim.pass(Stage.SETTLED);
            }
        });
        stage.requireInjected(injected);
    }

    private boolean refuses(ApiRequest request) {
        if (!request.method().mutating() || request.method() == ApiRequest.Method.DELETE || !stage.history.isSetUp()) {
            return false;
        }
        boolean refuses = Call.of(request)
                .filter(call -> call.subresource().isEmpty())
                .map(call -> new ObjectKey(
                        call.resource() + (call.group().isEmpty() ? "" : "." + call.group()),
                        call.resource().equals("namespaces") ? "" : call.namespace(),
                        call.name()))
                .filter(id -> id.resource().equals(refused.resource())
                        && stage.history.get(id).isEmpty() == creates(refused))
                .isPresent();
        if (refuses && !request.query().containsKey("dryRun")) {
            injected = true;
            begun.open();
        }
        return refuses;
    }

    private void requireReport() {
        var resources = stage.history.resources();
        var conditions = resources.stream()
                .flatMap(id -> Json.objects(stage.history.get(id).orElseThrow(), "status", "conditions").stream())
                .toList();
        // Kubernetes defines the conditions of built-in kinds, so an Event has to do there
        boolean eventSuffices = conditions.isEmpty()
                || resources.stream()
                        .anyMatch(id ->
                                !stage.api.kind(id.resource()).orElseThrow().custom());
        if (conditions.stream()
                        .noneMatch(condition -> Json.text(condition, "message").contains(CAUSE))
                && !(eventSuffices && stage.warnings().anyMatch(event -> event.contains(CAUSE)))) {
            stage.violated("the API server has refused " + refused.resource() + " for " + LASTS.toMinutes()
                    + " minutes, and no condition has its message\n"
                    + resources.stream()
                            .map(id -> id + " has " + stage.history.conditions(id))
                            .collect(Collectors.joining("; ")));
        }
    }
}
