package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.custom.Quantity;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a server-side apply would change nothing: the entry of our field manager in the live object covers
 * exactly the fields of the desired object, the values are equal, and the items of lists are in the same order. In doubt
 * the answer is no, because an unnecessary request does no damage. No schema is needed: see {@link ManagedFields}.
 */
public final class ServerSideApplyDiff {
    /** Fields that identify the object: the server does not list them as managed fields. */
    private static final Set<String> UNMANAGED = Set.of("apiVersion", "kind");

    private static final Set<String> UNMANAGED_META = Set.of("name", "namespace");

    /** What the server adds inside atomic values of built-in kinds, by the names of the parent and of the member. */
    private static final JsonObject DEFAULTS = Json.parse("""
            {"fieldRef": {"apiVersion": "v1"},
             "resourceFieldRef": {"divisor": "0"},
             "serviceAccountToken": {"expirationSeconds": 3600},
             "ports": {"protocol": "TCP"},
             "roleRef": {"apiGroup": "rbac.authorization.k8s.io"},
             "volumeClaimTemplates": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "status": {"phase": "Pending"}},
             "metadata": {"creationTimestamp": null},
             "spec": {"volumeMode": "Filesystem"}}
            """);

    /**
     * Common values that the server records as applied, but leaves out of the object. Other fields may mean something else when they are
     * missing, as {@code hostUsers} does.
     */
    private static final JsonObject OMITTED = Json.parse("""
            {"[]": {"value": "", "readOnly": false, "subPath": ""},
             "spec": {"hostNetwork": false, "hostPID": false, "hostIPC": false, "paused": false, "minReadySeconds": 0},
             "startupProbe": {"initialDelaySeconds": 0},
             "readinessProbe": {"initialDelaySeconds": 0},
             "livenessProbe": {"initialDelaySeconds": 0}}
            """);

    /** A position in the object: the name of the member and that of its parent. */
    private record Path(boolean builtIn, String parent, String name, int depth) {
        Path to(String member) {
            return new Path(builtIn, name, member, depth + 1);
        }

        boolean root() {
            return depth == 0;
        }

        boolean objectMeta() {
            return depth == 1 && name.equals("metadata");
        }

        boolean hasDefault(JsonElement value) {
            return builtIn && Json.equal(Json.object(DEFAULTS, parent).get(name), value);
        }

        boolean omits(JsonElement value) {
            return builtIn && Json.equal(Json.object(OMITTED, parent).get(name), value);
        }

        boolean quantity() {
            return builtIn && LiveQuantities.isQuantity(parent, name);
        }
    }

    private ServerSideApplyDiff() {}

    /** Compares the live object, with its managed fields, with the one that would be applied. */
    public static boolean test(JsonObject live, JsonObject desired, String manager) {
        String apiVersion = Json.text(desired, "apiVersion");
        boolean builtIn = BuiltInKinds.known(KindRef.assumed(apiVersion, Json.text(desired, "kind")))
                .isPresent();
        return ManagedFields.applied(live, manager)
                .filter(entry -> Json.text(entry, "apiVersion").equals(apiVersion))
                .map(entry -> membersMatch(new Path(builtIn, "", "", 0), desired, live, ManagedFields.fields(entry)))
                .orElse(false);
    }

    private static boolean matches(Path path, JsonElement desired, @Nullable JsonElement live, JsonObject fields) {
        if (live == null) {
            return path.omits(desired);
        }
        if (ManagedFields.leaf(fields)) {
            return same(path, desired, live);
        }
        if (desired instanceof JsonObject object && live instanceof JsonObject liveObject) {
            return membersMatch(path, object, liveObject, fields);
        }
        if (desired instanceof JsonArray array && live instanceof JsonArray liveArray) {
            return itemsMatch(path, array, liveArray, fields);
        }
        return false;
    }

    private static boolean membersMatch(Path parent, JsonObject desired, JsonObject live, JsonObject fields) {
        int managed = 0;
        for (var member : desired.entrySet()) {
            String name = member.getKey();
            if (unmanaged(parent, name)) {
                continue;
            }
            JsonElement inner = fields.get("f:" + name);
            if (inner == null) {
                if (parent.root() && name.equals("metadata") && onlyUnmanagedMeta(member.getValue())) {
                    continue;
                }
                return false;
            }
            managed++;
            if (!(inner instanceof JsonObject innerFields)
                    || !matches(parent.to(name), member.getValue(), live.get(name), innerFields)) {
                return false;
            }
        }
        return managed == children(fields);
    }

    private static boolean unmanaged(Path parent, String name) {
        return (parent.root() && UNMANAGED.contains(name)) || (parent.objectMeta() && UNMANAGED_META.contains(name));
    }

    private static boolean onlyUnmanagedMeta(JsonElement meta) {
        return meta instanceof JsonObject object && UNMANAGED_META.containsAll(object.keySet());
    }

    private static int children(JsonObject fields) {
        return fields.has(ManagedFields.ITSELF) ? fields.size() - 1 : fields.size();
    }

    /** Items of others may stand between ours: an apply leaves them where they are. */
    private static boolean itemsMatch(Path path, JsonArray desired, JsonArray live, JsonObject fields) {
        if (desired.size() != children(fields)) {
            return false;
        }
        var owned = new OwnedItems(fields);
        var matched = new HashSet<String>();
        for (JsonElement item : live) {
            String edge = owned.edgeOf(item);
            if (edge == null) {
                continue;
            }
            int position = matched.size();
            if (!matched.add(edge) || !itemMatches(path, desired.get(position), item, edge, fields)) {
                return false;
            }
        }
        return matched.size() == desired.size();
    }

    private static boolean itemMatches(Path path, JsonElement desired, JsonElement live, String edge, JsonObject list) {
        return edge.startsWith("v:")
                ? Json.equal(desired, live)
                : matches(path.to("[]"), desired, live, list.getAsJsonObject(edge));
    }

    private static boolean same(Path path, JsonElement desired, JsonElement live) {
        if (Json.equal(desired, live)) {
            return true;
        }
        if (desired instanceof JsonObject a && live instanceof JsonObject b) {
            return b.keySet().containsAll(a.keySet())
                    && b.keySet().stream()
                            .allMatch(name -> a.has(name)
                                    ? same(path.to(name), a.get(name), b.get(name))
                                    : path.to(name).hasDefault(b.get(name)));
        }
        if (desired instanceof JsonArray a && live instanceof JsonArray b) {
            return a.size() == b.size() && IntStream.range(0, a.size()).allMatch(i -> same(path, a.get(i), b.get(i)));
        }
        return desired instanceof JsonPrimitive a
                && live instanceof JsonPrimitive b
                && path.quantity()
                && sameQuantity(a.getAsString(), b.getAsString());
    }

    /** The server keeps the kind of suffix, so {@code 1Ki} and {@code 1024} are stored differently. */
    private static boolean sameQuantity(String a, String b) {
        try {
            Quantity one = Quantity.fromString(a);
            Quantity other = Quantity.fromString(b);
            return one.getNumber().compareTo(other.getNumber()) == 0 && one.getFormat() == other.getFormat();
        } catch (RuntimeException _) {
            return false;
        }
    }
}
