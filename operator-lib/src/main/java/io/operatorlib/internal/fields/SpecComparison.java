package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.custom.Quantity;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the spec of a desired workload with a stored one, which also has the defaults of the API server.
 *
 * <p><b>Limits.</b> A field that only the stored spec has counts as a default, unless it was applied or is among {@link #INPUTS}.
 */
public final class SpecComparison {
    /** Fields without a default that decide what a pod does. */
    private static final Set<String> INPUTS = Set.of(
            "command",
            "args",
            "workingDir",
            "env",
            "envFrom",
            "value",
            "initContainers",
            "volumes",
            "volumeMounts",
            "subPath");

    private static final Set<String> QUANTITY_MAPS = Set.of("limits", "requests", "overhead");
    private static final Set<String> QUANTITIES = Set.of("sizeLimit", "divisor");

    /** The API server omits or replaces these values. */
    private static final Set<String> EMPTY = Set.of("\"\"", "0", "false", "[]", "{}", "null");

    /** A rollout sets it only after the Job has run. */
    private static final String TTL = "ttlSecondsAfterFinished";

    private SpecComparison() {}

    /** Tells whether a stored object has the desired spec. */
    public static boolean matches(JsonObject desired, JsonObject live) {
        JsonObject applied = ManagedFields.entries(live).stream()
                .filter(entry -> Json.text(entry, "operation").equals("Apply"))
                .map(entry -> Json.object(ManagedFields.fields(entry), "f:spec"))
                .reduce(new JsonObject(), ManagedFields::union);
        return matches("", "spec", Json.object(desired, "spec"), Json.object(live, "spec"), applied);
    }

    private static boolean matches(
            String parent, String name, @Nullable JsonElement desired, @Nullable JsonElement live, JsonObject applied) {
        if (desired instanceof JsonObject wanted && live instanceof JsonObject stored) {
            return Stream.concat(
                            wanted.keySet().stream(),
                            stored.keySet().stream().filter(key -> INPUTS.contains(key) || applied.has("f:" + key)))
                    .distinct()
                    .filter(key -> !key.equals(TTL))
                    .allMatch(key ->
                            matches(name, key, wanted.get(key), stored.get(key), Json.object(applied, "f:" + key)));
        }
        if (desired instanceof JsonArray wanted && live instanceof JsonArray stored) {
            var owned = new OwnedItems(applied);
            return wanted.size() == stored.size()
                    && IntStream.range(0, wanted.size()).allMatch(i -> {
                        String edge = Objects.requireNonNullElse(owned.edgeOf(stored.get(i)), "");
                        return matches(name, "", wanted.get(i), stored.get(i), Json.object(applied, edge));
                    });
        }
        if (desired == null || live == null) {
            return EMPTY.contains(String.valueOf(desired == null ? live : desired));
        }
        if (QUANTITY_MAPS.contains(parent) || QUANTITIES.contains(name)) {
            return amount(desired).compareTo(amount(live)) == 0;
        }
        return Json.equal(desired, live);
    }

    /** The number of a quantity; 0 if there is none. */
    public static BigDecimal amount(@Nullable JsonElement quantity) {
        return quantity instanceof JsonPrimitive text
                ? Quantity.fromString(text.getAsString()).getNumber()
                : BigDecimal.ZERO;
    }

    /** A warning if a list of the pod template has the stored items in another order. */
    public static Optional<String> findReordering(JsonObject desired, JsonObject live) {
        return reordered(
                        "spec.template",
                        Json.object(desired, "spec", "template"),
                        Json.object(live, "spec", "template"))
                .findFirst()
                .map(
                        path -> path
                                + " has the same items in another order, which replaces the pods. If the list is built from Map.of or Set.of, sort it");
    }

    private static Stream<String> reordered(String path, JsonElement desired, @Nullable JsonElement live) {
        if (desired instanceof JsonObject wanted && live instanceof JsonObject stored) {
            return wanted.keySet().stream()
                    .flatMap(key -> reordered(path + "." + key, wanted.get(key), stored.get(key)));
        }
        if (!(desired instanceof JsonArray wanted)
                || !(live instanceof JsonArray stored)
                || wanted.size() != stored.size()) {
            return Stream.empty();
        }
        List<String> after = identities(wanted);
        List<String> before = identities(stored);
        if (!after.equals(before)
                && after.stream()
                        .sorted()
                        .toList()
                        .equals(before.stream().sorted().toList())) {
            return Stream.of(path);
        }
        return IntStream.range(0, wanted.size())
                .boxed()
                .flatMap(i -> reordered(path + "[" + i + "]", wanted.get(i), stored.get(i)));
    }

    private static List<String> identities(JsonArray items) {
        return items.asList().stream()
                .map(item -> Json.text(item, "name").isEmpty()
                        ? Long.toString(Fingerprint.of(item))
                        : Json.text(item, "name"))
                .toList();
    }
}
