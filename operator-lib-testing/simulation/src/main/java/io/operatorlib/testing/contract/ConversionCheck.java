package io.operatorlib.testing.contract;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.KindSchema;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks a law with many random objects, and reduces the first one that violates it to a minimal one.
 *
 * @param objects the number of objects
 * @param seed selects the objects
 * @param manifest the CRD with their schemas; empty if those are generated from the types
 */
record ConversionCheck(int objects, long seed, Optional<String> manifest) {
    ConversionCheck(int objects, long seed) {
        this(objects, seed, Optional.empty());
    }

    private JsonObject findSchema(Kind<?, ?> hub, Kind<?, ?> kind) {
        return manifest.map(json -> new CrdManifest(Json.parse(json)).schema(kind.version()))
                .orElseGet(() ->
                        new KindSchema(kind, kind.version().equals(hub.version()), false, false).treeOfWrittenValues());
    }

    /** A law. The seed is for its own random choices. */
    @FunctionalInterface
    interface Law {
        Optional<String> broken(JsonObject object, long seed);
    }

    /** Throws an {@link AssertionError} with a minimal object if the law is violated. */
    void hold(Kind<?, ?> hub, Kind<?, ?> kind, Law law) {
        hold(hub, kind, false, law);
    }

    /** The same for objects that lack some of their fields. Each is converted several times, so there are fewer. */
    void holdIfIncomplete(Kind<?, ?> hub, Kind<?, ?> kind, Law law) {
        new ConversionCheck(Math.max(Math.min(objects, 100), objects / 20), seed, manifest).hold(hub, kind, true, law);
    }

    /** Checks that another version expresses all fields. The failure lists those of all objects, so one run is enough. */
    void holdExpressed(Kind<?, ?> hub, Kind<?, ?> kind, String other, ConversionLaws laws, Set<String> inexpressible) {
        var fields = new TreeSet<String>();
        hold(hub, kind, (object, _) -> {
            laws.undeclared(object, kind.version(), other, inexpressible).forEach(fields::add);
            return Optional.empty();
        });
        if (!fields.isEmpty()) {
            var source = new RandomObjects(kind, findSchema(hub, kind), new SplittableRandom(seed));
            String all = fields.stream()
                    .map(source::fieldOf)
                    .distinct()
                    .map(field -> "\n  " + field + " of " + kind.version() + " in " + other)
                    .collect(Collectors.joining("", "\nall such fields:", ""));
            hold(
                    hub,
                    kind,
                    (object, _) -> laws.isExpressed(object, kind.version(), other, inexpressible)
                            .map(first -> first + all));
        }
    }

    private void hold(Kind<?, ?> hub, Kind<?, ?> kind, boolean incomplete, Law law) {
        var random = new SplittableRandom(seed);
        var source = new RandomObjects(kind, findSchema(hub, kind), random);
        for (int i = 0; i < objects; i++) {
            JsonObject whole = i == 0 ? source.bare() : source.next();
            JsonObject object = incomplete ? source.incomplete(whole) : whole;
            long drawn = random.nextLong();
            Function<JsonObject, Optional<String>> tried =
                    candidate -> ConversionLaws.broken(it -> law.broken(it, drawn), candidate);
            Optional<String> broken = tried.apply(object);
            // what fails for the whole object, too, is reported by the other checks
            if (broken.isPresent() && !(incomplete && tried.apply(whole).isPresent())) {
                JsonObject smallest = smallest(object, broken.get(), tried);
                throw new AssertionError(tried.apply(smallest).orElseThrow()
                        + "\nthe smallest object that shows it, reduced from object "
                        + (i + 1) + " of -Doperatorlib.conversion.seed=" + seed + ":\n"
                        + new GsonBuilder()
                                .setPrettyPrinting()
                                .disableHtmlEscaping()
                                .create()
                                .toJson(smallest));
            }
        }
    }

    private static JsonObject smallest(JsonObject object, String broken, Function<JsonObject, Optional<String>> tried) {
        JsonObject smallest = object;
        while (true) {
            JsonObject now = smallest;
            Optional<JsonObject> next = RandomEdits.smaller(now)
                    .filter(candidate -> tried.apply(candidate)
                            .filter(again -> alike(again, broken))
                            .isPresent())
                    .findFirst();
            if (next.isEmpty()) {
                return now;
            }
            smallest = next.get();
        }
    }

    /**
     * A smaller object counts only if it violates the law in the same way: the text before the colon is the same. If it
     * cannot be converted, the reason must be the same but for list indices: otherwise it may just lack a required field.
     */
    private static boolean alike(String again, String broken) {
        if (broken.startsWith(ConversionLaws.NOT_CONVERTED)) {
            return again.replaceAll("\\[\\d+]", "").equals(broken.replaceAll("\\[\\d+]", ""));
        }
        return again.substring(0, again.indexOf(':') + 1).equals(broken.substring(0, broken.indexOf(':') + 1));
    }
}
