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
        return list(crd, /* blocks= */ true);
    }

    /** The other fields that may be omitted: scalars and lists. */
    static List<String> listValues(Crd crd) {
        return list(crd, /* blocks= */ false);
    }

    private static List<String> list(Crd crd, boolean blocks) {
        var hub = Json.objects(Json.parse(crd.json()), "spec", "versions").getFirst();
        return list("", Json.object(hub, "schema", "openAPIV3Schema", "properties", "spec"), blocks)
                .toList();
    }

    private static Stream<String> list(String prefix, JsonObject schema, boolean blocks) {
        var required = Json.list(schema, "required").stream()
                .map(name -> name.getAsString())
                .toList();
        return Json.object(schema, "properties").entrySet().stream().flatMap(field -> {
            String name = field.getKey();
            var type = field.getValue().getAsJsonObject();
            boolean isBlock = Json.text(type, "type").equals("object")
                    || (Json.flag(type, "x-kubernetes-preserve-unknown-fields") && !QUANTITIES.contains(name));
            return Stream.concat(
                    isBlock == blocks && !required.contains(name) ? Stream.of(prefix + name) : Stream.empty(),
                    isBlock && !OF_KUBERNETES.contains(name)
                            ? list(prefix + name + ".", type, blocks)
                            : Stream.empty());
        });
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
