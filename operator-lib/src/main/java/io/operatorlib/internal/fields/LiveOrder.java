package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Gives a list in the spec of a built-in kind the order that it has in the cluster, if both orders mean the same. Kubernetes
 * replaces pods for any change of their template, and a list that is built from {@code Map.of} differs from one JVM to the next.
 *
 * <p><b>Limits.</b> A list with a new item keeps the order of the plan, because it changes anyway.
 */
public final class LiveOrder {
    private static final List<String> NAME = List.of("name");

    /** The lists, with the members that tell their items apart. Containers are not among them: they start in order. */
    private static final Map<String, List<String>> KEYS = Map.ofEntries(
            Map.entry("env", NAME),
            Map.entry("ports", List.of("port", "containerPort", "protocol")),
            Map.entry("volumes", NAME),
            Map.entry("volumeMounts", List.of("mountPath")),
            Map.entry("volumeDevices", List.of("devicePath")),
            Map.entry("imagePullSecrets", NAME),
            Map.entry("hostAliases", List.of("ip")),
            Map.entry("resourceClaims", NAME),
            Map.entry("claims", NAME),
            Map.entry("schedulingGates", NAME),
            Map.entry("topologySpreadConstraints", List.of("topologyKey", "whenUnsatisfiable")));

    private static final Set<String> CONTAINERS = Set.of("containers", "initContainers");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^()]*+)\\)");

    private LiveOrder() {}

    /** Reorders the lists of a desired object in place. */
    public static void keep(JsonObject desired, JsonObject live) {
        keepInMembers(Json.object(desired, "spec"), Json.object(live, "spec"));
    }

    /** A copy that is the same for all orders with the same meaning. Its hash is stored, so it must not change between releases. */
    public static JsonObject normalize(JsonObject spec) {
        JsonObject copy = spec.deepCopy();
        sortMembers(copy);
        return copy;
    }

    private static void sortMembers(JsonObject object) {
        for (String name : List.copyOf(object.keySet())) {
            List<String> keys = KEYS.get(name);
            if (object.get(name) instanceof JsonObject inner) {
                sortMembers(inner);
            } else if (keys != null && object.get(name) instanceof JsonArray items) {
                sort(name, keys, items);
            } else if (CONTAINERS.contains(name)) {
                Json.objects(object, name).forEach(LiveOrder::sortMembers);
            }
        }
    }

    private static void sort(String name, List<String> keys, JsonArray items) {
        var byKey = new TreeMap<String, JsonElement>();
        items.forEach(item -> byKey.put(keyOf(item, keys).toString(), item));
        if (byKey.size() == items.size()) {
            Set<List<String>> meaning = findPrecedences(name, items.asList());
            Collections.copy(items.asList(), List.copyOf(byKey.values()));
            if (!meaning.equals(findPrecedences(name, items.asList()))) {
                items.add(Json.array(
                        meaning.stream().map(Object::toString).sorted().toList()));
            }
        }
    }

    private static void keepInMembers(JsonObject desired, JsonObject live) {
        desired.asMap().forEach((name, value) -> {
            List<String> keys = KEYS.get(name);
            if (value instanceof JsonObject inner) {
                keepInMembers(inner, Json.object(live, name));
            } else if (keys != null && value instanceof JsonArray items && items.size() > 1) {
                keepInList(name, keys, items.asList(), Json.list(live, name));
            } else if (CONTAINERS.contains(name)) {
                var byName = new HashMap<String, JsonObject>();
                Json.objects(live, name).forEach(container -> byName.put(Json.text(container, "name"), container));
                for (JsonObject container : Json.objects(desired, name)) {
                    keepInMembers(container, byName.getOrDefault(Json.text(container, "name"), new JsonObject()));
                }
            }
        });
    }

    private static void keepInList(String name, List<String> keys, List<JsonElement> desired, List<JsonElement> live) {
        var byKey = new HashMap<List<String>, JsonElement>();
        desired.forEach(item -> byKey.put(keyOf(item, keys), item));
        List<JsonElement> ordered = live.stream()
                .map(item -> byKey.remove(keyOf(item, keys)))
                .filter(Objects::nonNull)
                .toList();
        if (ordered.size() == desired.size()
                && !ordered.equals(desired)
                && findPrecedences(name, ordered).equals(findPrecedences(name, desired))) {
            Collections.copy(desired, ordered);
        }
    }

    /** The values that tell an item from the others in the list with this name; empty if the list has no keys. */
    public static List<String> findKey(String list, JsonObject item) {
        return keyOf(item, CONTAINERS.contains(list) ? NAME : KEYS.getOrDefault(list, List.of()));
    }

    private static List<String> keyOf(JsonElement item, List<String> keys) {
        return keys.stream()
                .map(key -> Json.at(item, key) instanceof JsonPrimitive value ? value.getAsString() : defaultOf(key))
                .toList();
    }

    private static String defaultOf(String key) {
        return key.equals("protocol") ? "TCP" : "";
    }

    /** What the order of a list means: the pairs of items in which the later one depends on the earlier one. */
    private static Set<List<String>> findPrecedences(String list, List<JsonElement> items) {
        var pairs = new HashSet<List<String>>();
        var providers = new HashMap<String, String>();
        for (JsonElement item : items) {
            Dependencies its = dependenciesOf(list, item);
            for (String name : its.uses()) {
                String provider = providers.get(name);
                if (provider != null) {
                    pairs.add(List.of(provider, its.item()));
                }
            }
            its.provides().forEach(name -> providers.put(name, its.item()));
        }
        return pairs;
    }

    private record Dependencies(String item, List<String> provides, List<String> uses) {}

    private static Dependencies dependenciesOf(String list, JsonElement item) {
        return switch (list) {
            case "env" -> { // the kubelet expands only variables that stand earlier
                String name = Json.text(item, "name");
                var references = REFERENCE.matcher(Json.text(item, "value")).results();
                yield new Dependencies(
                        name,
                        List.of(name),
                        references.map(found -> found.group(1)).toList());
            }
            case "volumeMounts" -> { // a later mount may hide one below it
                String path = Json.text(item, "mountPath").replaceFirst("/$", "");
                var parents = IntStream.range(0, path.length()).filter(end -> path.charAt(end) == '/');
                yield new Dependencies(
                        path,
                        List.of(path),
                        parents.mapToObj(end -> path.substring(0, end)).toList());
            }
            case "hostAliases" -> { // the first address of a name counts
                var hosts = Json.list(item, "hostnames").stream()
                        .map(JsonElement::toString)
                        .toList();
                yield new Dependencies(Json.text(item, "ip"), hosts, hosts);
            }
            default -> new Dependencies("", List.of(), List.of());
        };
    }
}
