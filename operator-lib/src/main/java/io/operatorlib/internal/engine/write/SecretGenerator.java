package io.operatorlib.internal.engine.write;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.fields.ManagedFields;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.kube.Remembered;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a Secret with random values once.
 *
 * <p><b>Flow.</b> Create the Secret, or add the keys that it lacks → remember its keys on the resource. Only then can later
 * steps start pods that use the values.
 *
 * <p><b>Guarantees.</b> No value is overwritten. A remembered key is never generated again: if it is missing, the step fails.
 * A Secret that a user has supplied is used, and not changed.
 */
final class SecretGenerator<S, T> {
    private static final Logger LOG = LoggerFactory.getLogger(SecretGenerator.class);

    private final StepRunner<S, T> runner;
    private final Writer writer;
    private final Supplier<RandomGenerator> random;

    SecretGenerator(StepRunner<S, T> runner, Writer writer, Supplier<RandomGenerator> random) {
        this.runner = runner;
        this.writer = writer;
        this.random = random;
    }

    /** Carries out the step, and tells whether it changed something. */
    boolean generate(ReconcileAttempt attempt, GeneratedSecret secret, Snapshot<S, T> from) {
        if (from.meta().deleting()) {
            return false;
        }
        DesiredObject desired = runner.desired(secret.template(), from);
        ObjectRef target = desired.target();
        String memory = memoryOf(target, from);
        var known = new TreeSet<String>();
        runner.remembered(attempt, memory, from).ifPresent(keys -> known.addAll(List.of(keys.split(",", -1))));
        // a cache is good enough only to confirm that there is nothing to do
        Optional<JsonObject> live = runner.live(attempt, target)
                .filter(cached -> known.containsAll(secret.keys())
                        && missing(secret, cached).isEmpty())
                .or(() -> writer.client().find(target.kind(), target.key()));
        var foreign = live.flatMap(object -> Owners.controlledByAnother(target, object, from.meta()));
        if (foreign.isPresent()) {
            throw foreign.get();
        }
        List<String> missing = missing(secret, live.orElseGet(JsonObject::new));
        if (!Collections.disjoint(missing, known)) {
            throw new StepRefusedException(
                    StepRefusedException.SECRET_LOST,
                    target + (live.isEmpty() ? " has been deleted" : " has lost " + String.join(", ", missing))
                            + ", and the application may still need the values: restore them, or remove the annotation "
                            + Remembered.annotation(memory) + " from this resource to generate new ones");
        }
        if (live.isEmpty()) {
            desired.json().add("data", Json.merged(desired.json().get("data"), drawn(secret, missing)));
            if (!runner.create(attempt, secret.template(), desired, from)) {
                return false;
            }
        } else if (!missing.isEmpty()) {
            add(attempt, target, live.get(), drawn(secret, missing));
        } else {
            updateOwnerVersion(attempt, desired, live.get());
        }
        known.addAll(secret.keys());
        return runner.remember(attempt, memory, String.join(",", known), from) || !missing.isEmpty();
    }

    /** A Secret that a plan deletes is not lost. This comes first, because after the deletion no plan names it any more. */
    void retire(ReconcileAttempt attempt, ObjectRef target, Snapshot<S, T> from) {
        if (target.kind().group().isEmpty() && target.kind().kind().equals("Secret")) {
            runner.remember(attempt, memoryOf(target, from), null, from);
        }
    }

    private String memoryOf(ObjectRef secret, Snapshot<S, T> from) {
        return runner.keyOf("secret", secret.key(), from);
    }

    private void add(ReconcileAttempt attempt, ObjectRef target, JsonObject live, JsonObject values) {
        if (ManagedFields.entries(live).stream()
                        .noneMatch(entry -> writer.managers().ours(Json.text(entry, "manager")))
                && Owners.references(live).isEmpty()) {
            throw new StepRefusedException(
                    StepRefusedException.NOT_OWNED,
                    target + " exists already, and is not the operator's to change: add the keys " + values.keySet());
        }
        var meta = new JsonObject();
        meta.addProperty("resourceVersion", Json.resourceVersion(live));
        var patch = new JsonObject();
        patch.add("metadata", meta);
        patch.add("data", values);
        writer.mergePatch(attempt, target, patch);
    }

    /** Keeps the version in the owner references current, also for a Secret that the controller does not watch. */
    private void updateOwnerVersion(ReconcileAttempt attempt, DesiredObject desired, JsonObject live) {
        var references = new JsonArray();
        for (JsonObject reference : Owners.references(live)) {
            references.add(Owners.references(desired.json()).stream()
                    .filter(wanted -> Json.text(wanted, "uid").equals(Json.text(reference, "uid")))
                    .map(wanted ->
                            Json.with(reference, "apiVersion", new JsonPrimitive(Json.text(wanted, "apiVersion"))))
                    .findFirst()
                    .orElse(reference));
        }
        if (references.asList().equals(Json.list(live, "metadata", "ownerReferences"))) {
            return;
        }
        JsonObject meta = Json.with(new JsonObject(), "ownerReferences", references);
        meta.addProperty("resourceVersion", Json.resourceVersion(live));
        try {
            writer.mergePatch(attempt, desired.target(), Json.with(new JsonObject(), "metadata", meta));
        } catch (ApiException e) {
            if (e.conflict() || e.notFound()) {
                writer.unknown(attempt, desired.target());
                throw new StaleObservationException(e.status());
            }
            if (e.code() != 403) {
                throw e;
            }
            // the step itself needs only get and create
            LOG.warn(
                    "an owner reference keeps its former version object={} problem=\"{}\"",
                    desired.target(),
                    e.status());
        }
    }

    private static List<String> missing(GeneratedSecret secret, JsonObject live) {
        return secret.keys().stream()
                .filter(key -> Json.at(live, "data", key) == null)
                .toList();
    }

    private JsonObject drawn(GeneratedSecret secret, List<String> keys) {
        var data = new JsonObject();
        keys.forEach(key -> data.addProperty(key, Base64.getEncoder().encodeToString(secret.draw(key, random.get()))));
        return data;
    }
}
