package io.operatorlib.testing.chaos;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.formats.DataRecords;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.pods.Revision;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.internal.ClusterDiagnosis;
import io.operatorlib.testing.internal.state.Consensus;
import io.operatorlib.testing.internal.state.Difference;
import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.Flattener;
import io.operatorlib.testing.internal.state.ObjectId;
import io.operatorlib.testing.internal.state.Passwords;
import io.operatorlib.testing.internal.state.SettingsHistory;
import io.operatorlib.testing.internal.state.StalePods;
import io.operatorlib.testing.internal.state.State;
import io.operatorlib.testing.internal.state.Value;
import io.operatorlib.testing.internal.trials.Marks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The objects of a cluster at the end of a run, without Events, Leases, and objects whose owners were deleted. It is
 * compared with the {@link Consensus} of runs without faults; objects with other names are compared by their number.
 *
 * @param state has each object's resource in the place of its kind
 * @param created how many objects of each resource were created in the run, without the replacements of objects that users
 *     deleted
 * @param recreated the names that the operator created more than once, by resource
 */
record EndState(
        State state,
        Map<String, Integer> created,
        Map<String, Set<String>> recreated,
        Passwords passwords,
        StalePods pods,
        PolledState polled) {
    /** Resources that change all the time. */
    static final Set<String> IGNORED = Set.of("events", "leases");

    private static final String ANNOTATIONS = "metadata.annotations.";
    private static final Value TRUE = new Value("\"True\"", "True");

    private static final Comparator<Difference> BY_FIELD = Comparator.comparing(
                    (Difference difference) -> difference.field().object().toString())
            .thenComparing(difference -> difference.field().path());

    /** The current state of a cluster. */
    static EndState of(SimCluster cluster, Exclusions excluded, SettingsHistory history, PolledState polled) {
        var objects = new HashMap<ObjectId, Map<String, Value>>();
        var uids = new HashSet<String>();
        var owners = new HashMap<ObjectId, Set<String>>();
        for (ServedKind kind : cluster.server().served()) {
            if (!IGNORED.contains(kind.plural()) && kind.version().equals(kind.storageVersion())) {
                for (JsonObject object : cluster.list(ClusterDiagnosis.collection(kind))) {
                    ResourceKey key = Json.key(object);
                    if (!excluded.hasObject(kind.resource(), key.name())
                            && !SimInternals.isByWorkloads(cluster, kind.resource(), key)) {
                        var id = new ObjectId(kind.group(), kind.resource(), key.namespace(), key.name(), 1);
                        Map<String, Value> fields = Flattener.simulated(id, object);
                        fields.keySet().removeIf(path -> excluded.hasField(id.kind(), path) || isRecordOfId(path));
                        objects.put(id, fields);
                        owners.put(id, owners(object));
                    }
                    uids.add(Json.uid(object));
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
        return new EndState(
                new State(objects), created, recreated(cluster), history.passwords(), history.pods(), polled);
    }

    /** An external system chooses the IDs of its objects, as the API server chooses UIDs. */
    private static boolean isRecordOfId(String path) {
        String prefix = ANNOTATIONS + Remembered.PREFIX;
        return path.startsWith(prefix) && DataRecords.isKeyOfId(path.substring(prefix.length()));
    }

    private static Map<String, Set<String>> recreated(SimCluster cluster) {
        var once = new HashSet<String>();
        var again = new HashMap<String, Set<String>>();
        cluster.mutationsByOperator().stream().filter(LoggedRequest::made).forEach(request -> {
            String name = new ResourceKey(request.namespace(), request.name()).toString();
            if (!once.add(request.qualifiedResource() + " " + name)) {
                again.computeIfAbsent(request.qualifiedResource(), _ -> new TreeSet<>())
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

    /** The differences from the values that are the same in all runs without faults. */
    List<String> differences(List<EndState> faultFree) {
        var consensus = new Consensus(faultFree.stream().map(EndState::state).toList());
        List<Difference> found =
                consensus.differences(state).stream().sorted(BY_FIELD).toList();
        var texts = new ArrayList<String>();
        for (Difference one : found) {
            if (!one.leftOver() && !Marks.areIn(one.actual()) && !consensus.hasVaryingKey(one.field())) {
                texts.add(
                        one.field().path().isEmpty()
                                ? one.toString()
                                : one.field() + " is " + formatValue(one.actual()) + " instead of "
                                        + formatValue(one.expected()));
            }
        }
        counts(faultFree, EndState::remaining, (expected, actual) -> !expected.equals(actual))
                .forEach((resource, counts) ->
                        texts.add((counts.found() == 1 ? "there is 1 object in " : "there are " + counts.found() + " ")
                                + resource + " instead of " + counts.expected() + unexpected(resource, found)));
        return texts;
    }

    /** The selected fields that differ from the values on which other states agree. The values of Secrets are not shown. */
    List<String> findChangedFields(List<EndState> others, Predicate<Field> selected) {
        var consensus = new Consensus(others.stream().map(EndState::state).toList());
        return consensus.differences(state).stream()
                .filter(one -> !one.field().path().isEmpty()
                        && selected.test(one.field())
                        && !consensus.hasVaryingKey(one.field()))
                .sorted(BY_FIELD)
                .map(one -> one.field().object().kind().equals("secrets")
                        ? one.field() + " has changed"
                        : formatValue(one.toString()))
                .toList();
    }

    /** The fields that differ from the expected states, because they are still as in a former state. */
    List<String> findOutdatedFields(List<EndState> expected, EndState former) {
        return new Consensus(expected.stream().map(EndState::state).toList())
                .differences(state).stream()
                        .sorted(BY_FIELD)
                        .map(Difference::field)
                        .filter(field -> find(field).isPresent() && find(field).equals(former.find(field)))
                        .map(field -> field + " has kept its former value")
                        .toList();
    }

    private Optional<Value> find(Field field) {
        return Optional.ofNullable(state.objects().get(field.object())).map(fields -> fields.get(field.path()));
    }

    /** Whether another state has as many objects, and its conditions have the same statuses. */
    boolean worksLike(EndState other) {
        return remaining().equals(other.remaining())
                && findChangedFields(
                                List.of(other), field -> field.path().matches("status[.]conditions\\[.*][.]status"))
                        .isEmpty();
    }

    /** The objects with the condition {@code Ready=True}. */
    Set<ObjectId> findReady() {
        return state.objects().keySet().stream()
                .filter(id ->
                        find(new Field(id, "status.conditions[Ready].status")).equals(Optional.of(TRUE)))
                .collect(Collectors.toSet());
    }

    /** This state without what a fresh start cannot have: remembered values, marks, the details of Jobs that run once, and volumes, which their claims stand for. */
    EndState withoutHistory() {
        var objects = new HashMap<ObjectId, Map<String, Value>>();
        state.objects().forEach((id, fields) -> {
            var kept = new HashMap<>(fields);
            kept.keySet().removeIf(EndState::isRemembered);
            if (isDoneOnce(id, fields)) {
                kept.keySet().removeIf(EndState::mayDependOnFirstSpec);
            }
            if (!id.kind().equals("persistentvolumes") || !fields.containsKey("spec.claimRef.name")) {
                objects.put(id, kept);
            }
        });
        return new EndState(new State(objects), created, recreated, passwords, pods, polled);
    }

    /** Whether an object is a Job of {@code oncePer} or {@code onceOn} that has succeeded. */
    private static boolean isDoneOnce(ObjectId id, Map<String, Value> fields) {
        return id.kind().equals("jobs.batch")
                && fields.containsKey(ANNOTATIONS + Revision.ANNOTATION)
                && fields.containsKey(ANNOTATIONS + Revision.SUBMITTED)
                && TRUE.equals(fields.get("status.conditions[Complete].status"));
    }

    /** Such a Job rightly ignores later edits. Its text and its images show whether it should have run again. */
    private static boolean mayDependOnFirstSpec(String path) {
        return !path.equals(ANNOTATIONS + Revision.ANNOTATION) && !path.endsWith("].image");
    }

    private static boolean isRemembered(String path) {
        return path.startsWith("status.conditions[" + RememberedValues.CONDITION + "]")
                || path.startsWith(ANNOTATIONS + Remembered.MARK_PREFIX)
                // lists the claims that a StatefulSet had when its Secret was first used
                || path.equals(ANNOTATIONS + "operatorlib.io/used-with")
                || (path.startsWith(ANNOTATIONS)
                        && RememberedValues.isAnnotation(path.substring(ANNOTATIONS.length())));
    }

    /** Names the objects of a resource that no run without faults has. */
    private static String unexpected(String resource, List<Difference> differences) {
        List<String> names = differences.stream()
                .filter(Difference::leftOver)
                .map(difference -> difference.field().object())
                .filter(id -> id.kind().equals(resource))
                .map(id -> new ResourceKey(id.namespace(), id.name()).toString())
                .toList();
        return names.isEmpty() ? "" : "; unexpected: " + String.join(", ", names);
    }

    /** The resources of which more or fewer objects were created than in all runs without faults. */
    List<String> createdOtherwise(List<EndState> faultFree) {
        return describeCounts(faultFree, (expected, found) -> !expected.equals(found));
    }

    /** The resources of which more objects were created than in all runs without faults. */
    List<String> createdTooMany(List<EndState> faultFree) {
        return describeCounts(faultFree, (expected, found) -> found > expected);
    }

    private List<String> describeCounts(List<EndState> faultFree, Wrong wrong) {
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

    private static String formatValue(String value) {
        return value.isEmpty() ? "unset" : value.replace("\n", "\\n").replace("\r", "\\r");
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
        state.objects().keySet().forEach(id -> counts.merge(id.kind(), 1, Integer::sum));
        return counts;
    }
}
