package io.operatorlib.etcd.sim.omissions;

import com.google.gson.JsonObject;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The fields of a spec that are objects and may be omitted, as paths such as {@code tls.secrets}. */
final class OptionalBlocks {
    /** A type of Kubernetes counts as one block. */
    private static final Set<String> OF_KUBERNETES = Set.of("resources", "affinity");

    /** Like a free-form object, a quantity has no type in the schema. */
    private static final Set<String> QUANTITIES = Set.of("quotaBackendBytes", "maxRequestBytes");

    private OptionalBlocks() {}

    static List<String> list(Crd crd) {
        var hub = Json.objects(Json.parse(crd.json()), "spec", "versions").getFirst();
        return list("", Json.object(hub, "schema", "openAPIV3Schema", "properties", "spec"))
                .toList();
    }

    private static Stream<String> list(String prefix, JsonObject schema) {
        var required = Json.list(schema, "required").stream()
                .map(name -> name.getAsString())
                .toList();
        return Json.object(schema, "properties").entrySet().stream()
                .filter(field -> Json.text(field.getValue(), "type").equals("object")
                        || (Json.flag(field.getValue(), "x-kubernetes-preserve-unknown-fields")
                                && !QUANTITIES.contains(field.getKey())))
                .flatMap(field -> Stream.concat(
                        required.contains(field.getKey()) ? Stream.empty() : Stream.of(prefix + field.getKey()),
                        OF_KUBERNETES.contains(field.getKey())
                                ? Stream.empty()
                                : list(
                                        prefix + field.getKey() + ".",
                                        field.getValue().getAsJsonObject())));
    }

    static boolean has(JsonObject spec, String block) {
        return Json.at(spec, block.split("[.]", -1)) != null;
    }

    static JsonObject remove(JsonObject spec, String block) {
        var copy = spec.deepCopy();
        var names = List.of(block.split("[.]", -1));
        Json.object(copy, names.subList(0, names.size() - 1).toArray(String[]::new))
                .remove(names.getLast());
        return copy;
    }
}
