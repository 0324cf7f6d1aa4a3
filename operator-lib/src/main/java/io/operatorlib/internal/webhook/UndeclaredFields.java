package io.operatorlib.internal.webhook;

import com.google.common.collect.Sets;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DroppedFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Removes fields that a version is known to lack from converted objects. kube-apiserver prunes them itself, except when it converts
 * for a field manager: then a server-side apply fails with "field not declared in schema".
 *
 * <p>These are the dropped fields that an annotation still has, the standard fields of conditions that only the hub's schema adds
 * to a shared status type, and the library's fields of the status where an author's manifest lacks them. Any other unknown field stays, because the CRD of a later release may have it.
 */
final class UndeclaredFields {
    private record Target(JsonObject schema, DroppedFields removable) {}

    /** By API version and kind. */
    private final Map<List<String>, Target> targets = new ConcurrentHashMap<>();

    /** The operator's own CRDs, by name. */
    private final Map<String, CrdManifest> manifests = new HashMap<>();

    UndeclaredFields(List<Crd> crds) {
        for (Crd crd : crds) {
            JsonObject own = Json.parse(crd.json());
            manifests.put(crd.name(), new CrdManifest(own));
            update(crd, own);
        }
    }

    /** Takes note of the installed CRD. There a spoke has the conditions of a hub if it is the hub of another release. */
    void update(Crd crd, JsonObject installed) {
        CrdManifest manifest = Objects.requireNonNull(manifests.get(crd.name()));
        for (CrdVersion version : crd.versions()) {
            var kind = version.kind();
            JsonObject schema = manifest.schema(kind.version());
            var paths = new ArrayList<>(DroppedFields.in(manifest.json()).paths());
            if (!crd.isGenerated() || kind.status().equals(crd.kind().status())) {
                Set<String> declared = Sets.union(
                        listConditionFields(schema),
                        listConditionFields(new CrdManifest(installed).schema(kind.version())));
                Sets.difference(listConditionFields(manifest.schema(crd.kind().version())), declared)
                        .forEach(name -> paths.add(".status.conditions[]." + name));
            }
            Stream.of("observedGeneration", "conditions")
                    .filter(name -> Json.at(schema, "properties", "status", "properties", name) == null)
                    .forEach(name -> paths.add(".status." + name));
            var key = List.of(kind.apiVersion(), kind.kind());
            if (paths.isEmpty()) {
                targets.remove(key);
            } else {
                targets.put(key, new Target(schema, new DroppedFields(paths)));
            }
        }
    }

    private static Set<String> listConditionFields(JsonObject schema) {
        return Json.object(schema, "properties", "status", "properties", "conditions", "items", "properties")
                .keySet();
    }

    /** Changes a converted object in place. */
    void removeFrom(JsonObject object) {
        Target target = targets.get(List.of(Json.text(object, "apiVersion"), Json.text(object, "kind")));
        if (target != null) {
            boolean unreported = Codec.isDefaultStatus(object.get("status"));
            remove("", object, target.schema(), target.removable());
            if (unreported && Json.object(object, "status").isEmpty()) {
                object.remove("status"); // an empty one would be stored in place of the default
            }
        }
    }

    private static void remove(String path, JsonElement value, JsonObject schema, DroppedFields removable) {
        if (value instanceof JsonArray list) {
            list.forEach(item -> remove(path + "[]", item, Json.object(schema, "items"), removable));
        } else if (value instanceof JsonObject map && schema.get("additionalProperties") instanceof JsonObject entry) {
            map.asMap().values().forEach(part -> remove(path + "{}", part, entry, removable));
        } else if (value instanceof JsonObject object && schema.get("properties") instanceof JsonObject fields) {
            if (!Json.flag(schema, "x-kubernetes-preserve-unknown-fields")) {
                object.keySet().removeIf(name -> !fields.has(name) && removable.covers(path + "." + name));
            }
            object.asMap()
                    .forEach((name, part) -> remove(path + "." + name, part, Json.object(fields, name), removable));
        }
    }
}
