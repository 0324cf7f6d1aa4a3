package io.operatorlib.internal.engine.crds.migration;

import com.google.common.hash.Hashing;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionException;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.crds.InstalledCrds;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Stores the result of {@link Conversion#refresh} before a resource is reconciled. The webhook cannot do that, because the API server
 * does not call it for an object that is stored in the hub and read in the hub.
 *
 * <p><b>Flow.</b> The cached resource is outdated → read it → patch it in a dry run → patch it → give the patched fields back to their
 * managers, so that their next apply has no conflict, and can remove a field.
 *
 * <p><b>Guarantees.</b> One patch moves the values and updates the annotation. If the API server refuses or prunes a value, the
 * annotation keeps it, a Warning Event says so, and the resource is reconciled without it.
 *
 * <p><b>Limits.</b> After a crash between the two patches, {@link #MANAGER} manages the patched fields.
 */
public final class PreservedValues {
    private static final String MANAGER = "operatorlib-conversion";

    /** By validation, admission or permissions. The same patch would be refused again. */
    private static final Set<Integer> REFUSALS = Set.of(400, 403, 413, 422);

    /** A resource that others write more often than this between a read and a patch waits for the next attempt. */
    private static final int CONFLICTS = 5;

    private final Writer writer;
    private final InstalledCrds crds;
    private final KubeClient client;

    /** A fingerprint of the spec and the annotation that were last looked at, so that a converged resource costs nothing. */
    private final Map<ResourceKey, Long> checked = new ConcurrentHashMap<>();

    /** The resources as they were before a patch whose fields have not been given back yet, with the resource version after it. */
    private final Map<ResourceKey, JsonObject> unrestored = new ConcurrentHashMap<>();

    public PreservedValues(Writer writer, InstalledCrds crds) {
        this.crds = crds;
        this.writer = writer;
        this.client = writer.client();
    }

    /** Returns true if the cached resource is outdated now. */
    public boolean moveToHub(ReconcileAttempt attempt, Conversion<?, ?> conversion, JsonObject cached) {
        var target = new ObjectRef(KindRef.of(conversion.hub()), attempt.key());
        JsonObject before = unrestored.get(attempt.key());
        if (before != null) {
            restoreManagers(attempt, target, before);
        }
        String preserved = Json.text(cached, "metadata", "annotations", conversion.annotation());
        if (preserved.isEmpty()) {
            return false;
        }
        Long fingerprint = Hashing.farmHashFingerprint64()
                .hashUnencodedChars(Json.uid(cached) + preserved + cached.get("spec"))
                .asLong();
        if (fingerprint.equals(checked.get(attempt.key()))) {
            return false;
        }
        boolean outdated = false;
        try {
            outdated = !makePatch(conversion, cached).isEmpty()
                    && crds.reread(target.kind()).mayStore(target.kind().version())
                    && move(attempt, target, conversion, Json.uid(cached));
        } catch (ConversionException e) {
            warn(attempt, conversion, String.valueOf(e.getMessage()));
        }
        if (!outdated) {
            checked.put(attempt.key(), fingerprint);
        }
        return outdated;
    }

    private static JsonObject makePatch(Conversion<?, ?> conversion, JsonObject resource) {
        JsonObject patch = Json.diff(resource, Json.parse(conversion.refresh(resource.toString())));
        patch.remove("status"); // the reconciler writes it
        return patch;
    }

    private boolean move(ReconcileAttempt attempt, ObjectRef target, Conversion<?, ?> conversion, String uid) {
        for (int conflicts = 0; ; conflicts++) {
            Optional<JsonObject> live = writer.find(target, uid); // a cached resource lacks some managed fields
            JsonObject patch = live.map(found -> makePatch(conversion, found)).orElseGet(JsonObject::new);
            if (patch.isEmpty()) {
                writer.unknown(attempt, target);
                return true;
            }
            try {
                JsonObject before = live.orElseThrow();
                JsonObject sent = requireVersion(patch, before);
                attempt.checkMayWrite();
                JsonObject tried = client.dryRun().mergePatch(target.kind(), target.key(), sent, MANAGER);
                if (!patch.has("spec") && !Json.equal(tried.get("spec"), before.get("spec"))) {
                    return false; // an admission webhook would edit the spec
                }
                if (!contains(tried, patch)) {
                    warn(attempt, conversion, "the API server would prune or change them");
                    return false;
                }
                unrestored.put(attempt.key(), before);
                JsonObject patched = writer.mergePatch(attempt, target, sent, MANAGER);
                if (Json.resourceVersion(patched).equals(Json.resourceVersion(before))) {
                    return patch.has("spec"); // a dry run of the operator shows the plan, unless it needs the values
                }
                Json.object(before, "metadata").addProperty("resourceVersion", Json.resourceVersion(patched));
                restoreManagers(attempt, target, before);
                return true;
            } catch (ApiException e) {
                if (!patch.has("spec") && !e.conflict()) {
                    return false; // the reconciler needs nothing of this patch
                }
                if (REFUSALS.contains(e.code())) {
                    warn(attempt, conversion, e.status());
                    return false;
                }
                if (!e.conflict() || conflicts == CONFLICTS) {
                    throw e;
                }
            }
        }
    }

    /** The API server ignores new managed fields while it cannot reach the webhook, so only a read tells that this is done. */
    private void restoreManagers(ReconcileAttempt attempt, ObjectRef target, JsonObject before) {
        for (int tries = 0; tries < CONFLICTS; tries++) {
            JsonObject live = writer.find(target, Json.uid(before)).orElseGet(JsonObject::new);
            if (listOtherManagers(live).size()
                    == Json.list(live, "metadata", "managedFields").size()) {
                unrestored.remove(attempt.key());
                return;
            }
            // after another client's write, the former entries are outdated
            boolean unedited = Json.resourceVersion(live).equals(Json.resourceVersion(before));
            JsonObject meta = Json.with(new JsonObject(), "managedFields", listOtherManagers(unedited ? before : live));
            try {
                writer.mergePatch(
                        attempt, target, requireVersion(Json.with(new JsonObject(), "metadata", meta), live), MANAGER);
            } catch (ApiException e) {
                if (!e.conflict() && !REFUSALS.contains(e.code())) {
                    throw e;
                }
            }
        }
    }

    private static JsonArray listOtherManagers(JsonObject resource) {
        var others = new JsonArray();
        Json.objects(resource, "metadata", "managedFields").stream()
                .filter(entry -> !Json.text(entry, "manager").equals(MANAGER))
                .forEach(others::add);
        return others;
    }

    private static JsonObject requireVersion(JsonObject patch, JsonObject read) {
        JsonObject meta = Json.object(patch, "metadata").deepCopy();
        meta.addProperty("resourceVersion", Json.resourceVersion(read));
        return Json.with(patch, "metadata", meta);
    }

    /** Tells whether a result has all values of a patch. It may also have defaults. */
    private static boolean contains(JsonElement result, JsonElement patch) {
        if (patch instanceof JsonObject members) {
            return members.keySet().stream()
                    .allMatch(name -> contains(
                            Objects.requireNonNullElse(Json.at(result, name), JsonNull.INSTANCE), members.get(name)));
        }
        if (patch instanceof JsonArray items && result instanceof JsonArray found && items.size() == found.size()) {
            return IntStream.range(0, items.size()).allMatch(i -> contains(found.get(i), items.get(i)));
        }
        return patch.isJsonNull() || Json.equal(result, patch);
    }

    private static void warn(ReconcileAttempt attempt, Conversion<?, ?> conversion, String problem) {
        String hub = conversion.hub().version();
        attempt.warn(
                "ValuesNotConverted",
                "values in the annotation " + conversion.annotation() + " have no effect, because they cannot be"
                        + " moved to " + hub + ". Correct the resource's manifest, and apply it again: " + problem);
    }

    public void forget(ResourceKey key) {
        checked.remove(key);
        unrestored.remove(key);
    }
}
