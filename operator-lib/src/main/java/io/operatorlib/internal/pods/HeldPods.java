package io.operatorlib.internal.pods;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.steps.Step;
import java.util.Optional;

/**
 * Makes the resource a second owner of the pods of a StatefulSet while that is replaced. Otherwise they would run for ever if the
 * resource were deleted before the new StatefulSet has adopted them.
 */
public final class HeldPods {
    /** The annotation with the UID of the StatefulSet that is replaced. */
    private static final String REPLACING = "operatorlib.io/replacing";

    private HeldPods() {}

    /** The merge patch that adds the owner; empty if the pod needs none. */
    public static Optional<JsonObject> hold(JsonObject pod, JsonObject set, V1OwnerReference resource) {
        if (!PodChecks.belongsTo(pod, set) || replaced(pod).equals(Json.uid(set))) {
            return Optional.empty();
        }
        JsonArray owners = ownersBut(pod, resource.getUid());
        JsonObject owner = Codec.SHARED.encodeObject(resource);
        owner.remove("controller");
        owner.remove("blockOwnerDeletion");
        owners.add(owner);
        return Optional.of(patch(pod, owners, new JsonPrimitive(Json.uid(set))));
    }

    static boolean isAdopted(JsonObject pod, JsonObject set) {
        return !replaced(pod).isEmpty() && !replaced(pod).equals(Json.uid(set)) && PodChecks.belongsTo(pod, set);
    }

    /** The step that removes the owner again. */
    public static Step release(JsonObject pod, String resource) {
        return new Step.Patch(
                new Step.Target(V1Pod.class, Json.key(pod), Json.uid(pod)),
                patch(pod, ownersBut(pod, resource), JsonNull.INSTANCE).asMap(),
                /* mergesItems= */ false);
    }

    private static String replaced(JsonObject pod) {
        return Json.text(pod, "metadata", "annotations", REPLACING);
    }

    private static JsonArray ownersBut(JsonObject pod, String uid) {
        var owners = new JsonArray();
        Json.objects(pod, "metadata", "ownerReferences").stream()
                .filter(owner -> !Json.text(owner, "uid").equals(uid))
                .forEach(owners::add);
        return owners;
    }

    private static JsonObject patch(JsonObject pod, JsonArray owners, JsonElement annotation) {
        var meta = new JsonObject();
        meta.addProperty("resourceVersion", Json.resourceVersion(pod)); // the patch replaces the whole list
        meta.add("ownerReferences", owners);
        meta.add("annotations", Json.with(new JsonObject(), REPLACING, annotation));
        return Json.with(new JsonObject(), "metadata", meta);
    }
}
