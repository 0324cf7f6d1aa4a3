package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Refuses to create a custom resource with a null that the API server would drop from a typed map, such as the labels of a selector. The codec
 * cannot know such a map in an untyped object or inside {@code Object}, because only the CRD has its type. An apply needs no such check, because
 * the API server refuses its null.
 *
 * <ol>
 *   <li>A null that a dry run keeps is free-form, and arrives.
 *   <li>Each other null gets a sibling with an unknown name. If a second dry run keeps that sibling or objects to its value, the parent is a map, and
 *       the null is refused.
 *   <li>Otherwise the null is that of a field, where it means the same as an absent field.
 * </ol>
 */
public final class DroppedNulls {
    private static final String SIBLING = "operatorlib-probe";

    private record Member(String parent, String name) {
        boolean isIn(Map<String, JsonObject> objects) {
            JsonObject object = objects.get(parent);
            return object != null && object.has(name);
        }

        Member sibling() {
            return new Member(parent, SIBLING);
        }

        String path() {
            return parent + "." + name;
        }
    }

    private DroppedNulls() {}

    /**
     * Checks an object that is about to be created. One without a null costs no request.
     *
     * @param dryRun creates an object as a dry run, and returns the result
     * @throws CodecException with the path of the null
     * @throws ApiException if the creation itself would be refused
     */
    public static void check(KindRef kind, JsonObject json, UnaryOperator<JsonObject> dryRun) {
        if (BuiltInKinds.known(kind).isPresent() || !Json.hasNull(json)) {
            return;
        }
        JsonObject probe = json.deepCopy();
        Map<String, JsonObject> sent = listObjects(probe);
        Map<String, JsonObject> kept = listObjects(dryRun.apply(json));
        List<Member> dropped = sent.entrySet().stream()
                .flatMap(object -> object.getValue().entrySet().stream()
                        .filter(member -> member.getValue().isJsonNull())
                        .map(member -> new Member(object.getKey(), member.getKey())))
                .filter(member -> !member.isIn(kept))
                .toList();
        if (dropped.isEmpty()) {
            return;
        }
        sent.forEach((path, object) -> {
            if (dropped.stream().anyMatch(member -> member.parent().equals(path))) {
                object.addProperty(SIBLING, "");
            }
        });
        dropped.stream().filter(askWhichAreEntries(probe, dryRun)).findFirst().ifPresent(entry -> {
            throw CodecException.ofNullInMap(entry.path());
        });
    }

    private static Predicate<Member> askWhichAreEntries(JsonObject probe, UnaryOperator<JsonObject> dryRun) {
        try {
            Map<String, JsonObject> kept = listObjects(dryRun.apply(probe));
            return member -> member.sibling().isIn(kept);
        } catch (ApiException e) {
            // the same object has just been accepted without the siblings, so a rule or a webhook has seen one
            if (e.code() != 400 && e.code() != 403 && e.code() != 422) {
                throw e;
            }
            List<String> fields =
                    e.causes().stream().map(cause -> cause.field()).toList();
            boolean isNamed = fields.stream().anyMatch(field -> field.endsWith("." + SIBLING));
            return member -> !isNamed || fields.contains(member.sibling().path());
        }
    }

    /** The objects of a resource by their paths. The codec knows the metadata, and a create ignores the status. */
    private static Map<String, JsonObject> listObjects(JsonObject resource) {
        var objects = new LinkedHashMap<String, JsonObject>();
        resource.asMap().forEach((name, value) -> {
            if (!name.equals("metadata") && !name.equals("status")) {
                collect(name, value, objects);
            }
        });
        return objects;
    }

    private static void collect(String path, JsonElement json, Map<String, JsonObject> found) {
        if (json instanceof JsonArray list) {
            for (int i = 0; i < list.size(); i++) {
                collect(path + "[" + i + "]", list.get(i), found);
            }
        } else if (json instanceof JsonObject object) {
            found.put(path, object);
            object.asMap().forEach((name, value) -> collect(path + "." + name, value, found));
        }
    }
}
