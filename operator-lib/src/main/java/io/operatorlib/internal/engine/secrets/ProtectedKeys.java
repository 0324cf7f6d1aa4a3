package io.operatorlib.internal.engine.secrets;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.observe.UnownedSecrets;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.Step;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Keeps applies and pruning from destroying a generated value. A key is protected if the resource remembers it or the
 * Secret records it, so also after a release has dropped the {@code generate} step.
 */
public final class ProtectedKeys {
    /** Other names are left to the API server to refuse. */
    private static final Pattern NAME = Pattern.compile("[-.a-z0-9]+");

    private final ObjectWriter objects;
    private final Writer writer;

    public ProtectedKeys(ObjectWriter objects, Writer writer) {
        this.objects = objects;
        this.writer = writer;
    }

    String memoryOf(ObjectRef secret, Snapshot<?, ?> from) {
        return objects.keyOf("secret", secret.key(), from);
    }

    /** The keys that the resource has generated or accepted, whether or not they still exist. */
    Set<String> remembered(ReconcileAttempt attempt, ObjectRef secret, Snapshot<?, ?> from) {
        return NAME.matcher(secret.key().name()).matches()
                ? SecretDocument.split(objects.remembered(attempt, memoryOf(secret, from), from)
                        .orElse(""))
                : new TreeSet<>();
    }

    /**
     * Forgets that a Secret was generated, so that its deletion is not reported as {@code SecretLost}. This comes first, because
     * after the deletion no plan names the Secret any more. A cleanup keeps the record, or its next plan would generate the Secret again.
     */
    public void retire(ReconcileAttempt attempt, ObjectRef target, Snapshot<?, ?> from) {
        if (UnownedSecrets.isSecret(target.kind()) && !from.meta().deleting()) {
            objects.memory().remember(attempt, memoryOf(target, from), null, from);
        }
    }

    /** The protected keys that an object has. */
    public Set<String> of(ReconcileAttempt attempt, ObjectRef target, JsonObject live, Snapshot<?, ?> from) {
        var keys = new TreeSet<String>();
        if (UnownedSecrets.isSecret(target.kind())) {
            keys.addAll(remembered(attempt, target, from));
            keys.addAll(SecretDocument.generatedKeys(live));
            keys.retainAll(Json.object(live, "data").keySet());
        }
        return keys;
    }

    /** Tells whether the operator has made a Secret with these keys, perhaps before a restore. */
    boolean isOurs(JsonObject live, Collection<String> keys, String owner) {
        return Owners.include(live, owner)
                || !SecretDocument.generatedKeys(live).isEmpty()
                || ourEntries(live).stream()
                        .map(ManagedFields::fields)
                        .anyMatch(fields ->
                                keys.stream().allMatch(key -> Json.at(fields, "f:data", "f:" + key) != null));
    }

    List<JsonObject> ourEntries(JsonObject live) {
        return ManagedFields.entries(live).stream()
                .filter(entry -> writer.managers().ours(Json.text(entry, "manager")))
                .toList();
    }

    /** The object to apply so that no generated value is removed, and no retained Secret gets its owner back. */
    public DesiredObject protect(
            ReconcileAttempt attempt,
            DesiredObject desired,
            Optional<JsonObject> found,
            List<Step> plan,
            Snapshot<?, ?> from) {
        ObjectRef target = desired.target();
        if (!UnownedSecrets.isSecret(target.kind())) {
            return desired;
        }
        JsonObject live = found.orElseGet(JsonObject::new);
        Set<String> keys = of(attempt, target, live, from);
        for (GeneratedSecret secret : SecretGenerator.plannedFor(target.key(), plan, from.meta())) {
            secret.keys().stream().filter(Json.object(live, "data")::has).forEach(keys::add);
            if (secret.isRetained()) {
                SecretDocument.removeOwner(desired.json(), from.meta().uid());
            }
        }
        if (keys.isEmpty()) {
            return desired;
        }
        requireKept(target, keys, live, Json.merged(live, desired.json()));
        keys.stream()
                .filter(key -> isApplied(live, key))
                .forEach(key -> SecretDocument.put(desired.json(), "data", key, Json.text(live, "data", key)));
        return Collections.disjoint(keys, Json.object(desired.json(), "data").keySet())
                ? desired
                : desired.onlyFor(live);
    }

    /** Tells whether an apply without this key could remove it. */
    private boolean isApplied(JsonObject live, String key) {
        return ManagedFields.entries(live).stream()
                .filter(entry -> writer.replaced().contains(Json.text(entry, "manager"))
                        || (writer.managers().ours(Json.text(entry, "manager"))
                                && Json.text(entry, "operation").equals("Apply")))
                .map(ManagedFields::fields)
                .anyMatch(fields -> Json.at(fields, "f:data", "f:" + key) != null
                        || Json.at(fields, "f:stringData", "f:" + key) != null);
    }

    /** Warns of a merge patch that changes or removes a generated value, and refuses it if a user has supplied the Secret. */
    public void checkPatch(
            ReconcileAttempt attempt, ObjectRef target, JsonObject live, JsonObject patch, Snapshot<?, ?> from) {
        Set<String> keys = of(attempt, target, live, from);
        if (keys.isEmpty()) {
            return;
        }
        JsonObject after = Json.merged(live, patch).getAsJsonObject().deepCopy();
        ObjectCodec.moveStringData(after);
        List<String> changed = findChanged(keys, live, after);
        if (changed.isEmpty()) {
            return;
        }
        if (new SuppliedSecrets(objects, writer).include(attempt, target, Json.uid(live), from)) {
            throw new StepRefusedException(
                    StepRefusedException.SECRET_PROTECTED,
                    "the step would destroy the values " + changed + " that a user has supplied in " + target
                            + ": leave out these keys, or change them by hand");
        }
        objects.warnings()
                .warnOnce(
                        "a patch changes or removes a generated value, which existing data may need",
                        target + " " + changed);
    }

    private static List<String> findChanged(Set<String> keys, JsonObject before, JsonElement after) {
        return keys.stream()
                .filter(key -> !Json.equal(Json.at(before, "data", key), Json.at(after, "data", key)))
                .toList();
    }

    static void requireKept(ObjectRef target, Set<String> keys, JsonObject before, JsonElement after) {
        List<String> changed = findChanged(keys, before, after);
        if (!changed.isEmpty()) {
            throw new StepRefusedException(
                    StepRefusedException.SECRET_PROTECTED,
                    "the step would destroy the generated values " + changed + " of " + target
                            + ": leave out these keys, or delete the Secret in an earlier step");
        }
    }
}
