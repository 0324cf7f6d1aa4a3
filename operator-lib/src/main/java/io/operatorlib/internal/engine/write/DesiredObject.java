package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Meta;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.fields.OwnAnnotations;
import io.operatorlib.internal.formats.CleanupRecords;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.kube.ObjectRef;

/**
 * An object that a plan creates or applies, as it is sent to the API server.
 *
 * @param version the only resource version to which it may be applied; empty for any
 */
public record DesiredObject(ObjectRef target, JsonObject json, String version) {

    /**
     * Completes an object of a plan.
     *
     * @param kind with the scope at which it is served
     * @param resource the resource whose plan it is
     */
    public static DesiredObject of(KindRef kind, JsonObject json, Meta resource) {
        OwnAnnotations.removeCopies(json, resource);
        json.addProperty("apiVersion", kind.apiVersion());
        json.addProperty("kind", kind.kind());
        JsonObject meta = Json.object(json, "metadata");
        if (!kind.namespaced()) {
            meta.remove("namespace");
        } else if (Json.text(meta, "namespace").isEmpty()) {
            meta.addProperty("namespace", resource.namespace());
        }
        if (kind.group().isEmpty() && kind.kind().equals("Secret")) {
            ObjectCodec.moveStringData(json);
        }
        var target = new ObjectRef(kind, Json.key(json));
        Owners.checkScope(target, json, resource);
        return new DesiredObject(target, json, "");
    }

    /** The same object, which contains a value of the live one, and so must not reach a later version. */
    public DesiredObject onlyFor(JsonObject live) {
        return new DesiredObject(target, json, Json.resourceVersion(live));
    }

    /** The object with a field of its metadata that the server takes as a precondition. */
    public JsonObject requiring(String field, String value) {
        var guarded = new JsonObject();
        guarded.asMap().putAll(json.asMap());
        JsonObject meta = Json.with(Json.object(json, "metadata"), field, new JsonPrimitive(value));
        if (!version.isEmpty()) {
            meta.addProperty("resourceVersion", version);
        }
        guarded.add("metadata", meta);
        return guarded;
    }

    /** Annotates the object as one that the cleanup of a resource has made. */
    public void markCleanup(Meta resource) {
        JsonObject annotations = Json.object(json, "metadata", "annotations");
        annotations.addProperty(CleanupRecords.ANNOTATION, resource.uid());
        Json.object(json, "metadata").add("annotations", annotations);
    }

    /** Tells whether the cleanup of another resource has made an object, for example of an earlier one with the same name. */
    public static boolean isFromOtherCleanup(JsonObject object, Snapshot<?, ?> from) {
        return !Json.text(object, "metadata", "annotations", CleanupRecords.ANNOTATION)
                        .isEmpty()
                && !isFromCleanup(object, from);
    }

    /** Tells whether an earlier plan of the resource's cleanup has made an object. */
    public static boolean isFromCleanup(JsonObject object, Snapshot<?, ?> from) {
        return Json.text(object, "metadata", "annotations", CleanupRecords.ANNOTATION)
                .equals(from.meta().uid());
    }
}
