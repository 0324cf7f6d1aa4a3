package io.operatorlib.testing.chaos;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.internal.ClusterDiagnosis;
import io.operatorlib.testing.internal.RandomKeys;
import io.operatorlib.testing.internal.neighbours.Marks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The objects of a cluster at the end of a run, without everything that always differs between runs: UIDs, resource versions,
 * times, Events, Leases, and objects whose owners were deleted. Other random values, for example generated names, are found by a comparison of several runs without
 * faults.
 *
 * @param objects the values of each object by path; the key has the object's resource and name
 * @param created how many objects of each resource were created in the run, without the replacements of objects that users
 *     deleted
 * @param recreated the names that the operator created more than once, by resource
 */
record EndState(
        Map<String, Map<String, String>> objects, Map<String, Integer> created, Map<String, Set<String>> recreated) {
    /** Resources that change all the time. */
    static final Set<String> IGNORED = Set.of("events", "leases");
    /** Fields that differ between runs. */
    private static final Set<String> VARYING = Set.of(
            "uid",
            "resourceVersion",
            "generation",
            "observedGeneration",
            "creationTimestamp",
            "managedFields",
            // the next free one
            "clusterIP",
            "clusterIPs",
            "nodePort");

    /** What the controllers of workloads derive from earlier pod templates, and from sidecars in them. */
    private static final Set<String> REVISIONS = Set.of(
            ".metadata.annotations.deployment.kubernetes.io/revision",
            ".status.currentRevision",
            ".status.updateRevision");

    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d.*");

    /** The current state of a cluster. */
    static EndState of(SimCluster cluster, Exclusions excluded) {
        var objects = new TreeMap<String, Map<String, String>>();
        var uids = new HashSet<String>();
        var owners = new HashMap<String, Set<String>>();
        for (ServedKind kind : cluster.server().served()) {
            if (!IGNORED.contains(kind.plural()) && kind.version().equals(kind.storageVersion())) {
                for (JsonObject object : cluster.list(ClusterDiagnosis.collection(kind))) {
                    if (!excluded.hasObject(kind.resource(), Json.text(object, "metadata", "name"))
                            && !SimInternals.isByWorkloads(cluster, kind.resource(), Json.key(object))) {
                        var leaves = new TreeMap<String, String>();
                        flatten("", object, leaves);
                        leaves.keySet().removeIf(path -> excluded.hasField(kind.resource(), path.substring(1)));
                        if (kind.group().equals("apps")) {
                            leaves.keySet().removeAll(REVISIONS);
                        }
                        objects.put(kind.resource() + " " + name(object), leaves);
                    }
                    uids.add(object.getAsJsonObject("metadata").get("uid").getAsString());
                    owners.put(kind.resource() + " " + name(object), owners(object));
                }
            }
        }
        // the garbage collector deletes these, and a simulated cluster need not have one
        objects.keySet().removeIf(object -> {
            Set<String> all = owners.getOrDefault(object, Set.of());
            return !all.isEmpty() && Collections.disjoint(all, uids);
        });
        var created = cluster.made();
        cluster.takenAway().forEach((resource, count) -> created.merge(resource, -count, Integer::sum));
        created.keySet().removeIf(resource -> IGNORED.contains(resource.replaceFirst("[.].*", "")));
        created.keySet().removeIf(excluded::hasObjectsOf);
        return new EndState(objects, created, recreated(cluster));
    }

    private static Map<String, Set<String>> recreated(SimCluster cluster) {
        var once = new HashSet<String>();
        var again = new HashMap<String, Set<String>>();
        cluster.mutationsByOperator().stream().filter(LoggedRequest::made).forEach(request -> {
            String name = new ResourceKey(request.namespace(), request.name()).toString();
            if (!once.add(request.qualifiedResource() + " " + name)) {
                again.computeIfAbsent(request.qualifiedResource(), any -> new TreeSet<>())
                        .add(name);
            }
        });
        return again;
    }

    /** The UIDs of an object's owners. */
    private static Set<String> owners(JsonObject object) {
        var uids = new HashSet<String>();
        var references = object.getAsJsonObject("metadata").getAsJsonArray("ownerReferences");
        if (references != null) {
            references.forEach(
                    owner -> uids.add(owner.getAsJsonObject().get("uid").getAsString()));
        }
        return uids;
    }

    private static String name(JsonObject object) {
        var meta = object.getAsJsonObject("metadata");
        var name = meta.get("name").getAsString();
        return meta.has("namespace") ? meta.get("namespace").getAsString() + "/" + name : name;
    }

    private static void flatten(String path, JsonElement value, Map<String, String> leaves) {
        if (value.isJsonObject()) {
            value.getAsJsonObject().entrySet().stream()
                    .filter(field -> !VARYING.contains(field.getKey()))
                    .forEach(field -> flatten(path + "." + field.getKey(), field.getValue(), leaves));
        } else if (value.isJsonArray()) {
            for (int i = 0; i < value.getAsJsonArray().size(); i++) {
                var item = value.getAsJsonArray().get(i);
                // the order of conditions tells only which one was set first
                String type = (path.equals(".status.conditions") && item instanceof JsonObject condition)
                        ? Json.text(condition, "type")
                        : "";
                flatten(path + "[" + (type.isEmpty() ? String.valueOf(i) : type) + "]", item, leaves);
            }
        } else if (!value.isJsonNull() && !TIME.matcher(value.getAsString()).matches()) {
            leaves.put(path, value.getAsString());
        }
    }

    /** The differences from the values that are the same in all runs without faults. */
    List<String> differences(List<EndState> faultFree) {
        var differences = new ArrayList<String>();
        for (var object : faultFree.get(0).objects.keySet()) {
            var others = new ArrayList<Map<String, String>>();
            faultFree.stream()
                    .map(run -> run.objects.get(object))
                    .filter(Objects::nonNull)
                    .forEach(others::add);
            if (others.size() == faultFree.size()) {
                var mine = objects.get(object);
                if (mine == null) {
                    differences.add(object + " is missing");
                } else {
                    compare(object, mine, others, differences);
                }
            }
        }
        counts(faultFree, EndState::remaining, (expected, found) -> !expected.equals(found))
                .forEach((resource, counts) -> differences.add("there are " + counts.found() + " " + resource
                        + " instead of " + counts.expected() + unexpected(resource, faultFree)));
        return differences;
    }

    /** Names the objects of a resource that no run without faults has. */
    private String unexpected(String resource, List<EndState> faultFree) {
        List<String> names = objects.keySet().stream()
                .filter(object -> object.startsWith(resource + " "))
                .filter(object -> faultFree.stream().noneMatch(run -> run.objects.containsKey(object)))
                .map(object -> object.substring(resource.length() + 1))
                .toList();
        return names.isEmpty() ? "" : "; unexpected: " + String.join(", ", names);
    }

    /** The resources of which more or fewer objects were created than in all runs without faults. */
    List<String> createdOtherwise(List<EndState> faultFree) {
        return described(faultFree, (expected, found) -> !expected.equals(found));
    }

    /** The resources of which more objects were created than in all runs without faults. */
    List<String> createdTooMany(List<EndState> faultFree) {
        return described(faultFree, (expected, found) -> found > expected);
    }

    private List<String> described(List<EndState> faultFree, Wrong wrong) {
        var texts = new ArrayList<String>();
        counts(faultFree, EndState::created, wrong).forEach((resource, counts) -> {
            int left = remaining().getOrDefault(resource, 0);
            int leftThen = faultFree.get(0).remaining().getOrDefault(resource, 0);
            texts.add(resource + ": created " + counts.found() + " and deleted " + (counts.found() - left)
                    + ", without faults created " + counts.expected() + " and deleted "
                    + (counts.expected() - leftThen)
                    + (recreated.containsKey(resource) ? "; created again: " + recreated.get(resource) : ""));
        });
        return texts;
    }

    private static void compare(
            String object, Map<String, String> mine, List<Map<String, String>> others, List<String> differences) {
        var keys = new RandomKeys(others.stream().map(Map::keySet).toList());
        var paths = new TreeSet<>(mine.keySet());
        paths.addAll(others.get(0).keySet());
        for (var path : paths) {
            var expected = others.get(0).get(path);
            boolean agreed = others.stream().allMatch(other -> Objects.equals(expected, other.get(path)));
            boolean wrong = agreed && !Objects.equals(expected, mine.get(path));
            if (wrong && !Marks.areIn(mine.getOrDefault(path, "")) && !(expected == null && keys.isRandom(path))) {
                differences.add(object + ": " + path.substring(1) + " is " + shown(mine.get(path)) + " instead of "
                        + shown(expected));
            }
        }
    }

    private static String shown(@Nullable String value) {
        return value == null ? "unset" : "\"" + value.replace("\n", "\\n").replace("\r", "\\r") + "\"";
    }

    private record Counts(int expected, int found) {}

    /** Whether a number is wrong. */
    private interface Wrong {
        boolean is(Integer expected, Integer found);
    }

    /** The numbers that are the same in all runs without faults, and wrong in this one. */
    private Map<String, Counts> counts(
            List<EndState> faultFree, Function<EndState, Map<String, Integer>> of, Wrong wrong) {
        var resources = new TreeSet<>(of.apply(this).keySet());
        faultFree.forEach(run -> resources.addAll(of.apply(run).keySet()));
        var counts = new TreeMap<String, Counts>();
        for (var resource : resources) {
            var expected = new HashSet<Integer>();
            faultFree.forEach(run -> expected.add(of.apply(run).getOrDefault(resource, 0)));
            int found = of.apply(this).getOrDefault(resource, 0);
            int agreed = expected.iterator().next();
            if (expected.size() == 1 && wrong.is(agreed, found)) {
                counts.put(resource, new Counts(agreed, found));
            }
        }
        return counts;
    }

    /** How many objects of each resource there are. */
    private Map<String, Integer> remaining() {
        var counts = new TreeMap<String, Integer>();
        objects.keySet().forEach(object -> counts.merge(object.substring(0, object.indexOf(' ')), 1, Integer::sum));
        return counts;
    }
}
