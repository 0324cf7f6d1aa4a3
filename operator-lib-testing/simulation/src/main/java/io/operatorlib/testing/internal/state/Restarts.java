package io.operatorlib.testing.internal.state;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds lost restarts. An operator that restarts pods by deleting them changes no field, so only their UIDs tell.
 *
 * <p><b>Guarantees.</b> A restart counts as lost if every fault-free run replaces pods of an owner, and a trial keeps
 * more of its old pods than any of them. Further restarts are allowed: a correct operator repeats one after a crash.
 *
 * <p><b>Limits.</b> Only the pods that existed at the start of the step are followed.
 */
public final class Restarts {

    /** All pods of the cluster at the start and at the end of a step. */
    public record Pods(List<JsonObject> before, List<JsonObject> after) {
        static final Pods NONE = new Pods(List.of(), List.of());
    }

    private record Count(int before, int kept, int after) {
        /** Scaling alone keeps as many pods as it can. */
        boolean isRestart() {
            return kept < Math.min(before, after);
        }
    }

    private final List<Ignore> ignored;
    private final RandomNames names;
    private final List<Map<ObjectId, Count>> faultFree;

    Restarts(List<Snapshot> faultFree, List<Ignore> ignored, RandomNames names) {
        this.ignored = ignored;
        this.names = names;
        this.faultFree = faultFree.stream().map(run -> count(run.pods())).toList();
    }

    List<Difference> findLost(Pods pods) {
        var lost = new ArrayList<Difference>();
        count(pods).forEach((owner, actual) -> {
            List<Count> usual = usual(owner);
            int mostKept = usual.stream().mapToInt(Count::kept).max().orElseThrow();
            if (usual.stream().allMatch(Count::isRestart) && actual.kept() > mostKept) {
                lost.add(
                        new Difference(new Field(owner, Difference.PODS), describe(mostKept), describe(actual.kept())));
            }
        });
        return lost;
    }

    /** The pods that only some fault-free runs restart. */
    List<Field> varying() {
        return faultFree.stream()
                .flatMap(run -> run.keySet().stream())
                .filter(owner ->
                        usual(owner).stream().map(Count::isRestart).distinct().count() > 1)
                .map(owner -> new Field(owner, Difference.PODS))
                .toList();
    }

    private List<Count> usual(ObjectId owner) {
        return faultFree.stream()
                .map(run -> run.getOrDefault(owner, new Count(0, 0, 0)))
                .toList();
    }

    private static String describe(int kept) {
        return kept + Difference.KEPT;
    }

    private Map<ObjectId, Count> count(Pods pods) {
        Map<ObjectId, Set<String>> after = groupByOwner(pods.after());
        var counts = new HashMap<ObjectId, Count>();
        groupByOwner(pods.before()).forEach((owner, old) -> {
            Set<String> now = after.getOrDefault(owner, Set.of());
            counts.put(
                    owner,
                    new Count(
                            old.size(), (int) old.stream().filter(now::contains).count(), now.size()));
        });
        return counts;
    }

    private Map<ObjectId, Set<String>> groupByOwner(List<JsonObject> pods) {
        var uids = new HashMap<ObjectId, Set<String>>();
        for (JsonObject pod : pods) {
            if (isFollowed(pod, ignored)) {
                ObjectId owner = owner(pod);
                uids.computeIfAbsent(
                                names.pattern(owner.with(ObjectId.namePattern(owner.name()), 1)), _ -> new HashSet<>())
                        .add(Json.uid(pod));
            }
        }
        return uids;
    }

    /** Whether a pod is meant to keep running, and the user has not excluded it. */
    public static boolean isFollowed(JsonObject pod, List<Ignore> ignored) {
        ObjectId owner = owner(pod);
        return !owner.group().equals("batch")
                && Json.text(pod, "metadata", "deletionTimestamp").isEmpty()
                && !Json.text(pod, "status", "phase").matches("Succeeded|Failed")
                && ignored.stream()
                        .noneMatch(ignore -> ignore.covers(owner.kind(), owner.name(), Difference.PODS)
                                || ignore.covers("Pod", Json.key(pod).name(), ""));
    }

    /** The workload or custom resource to which a pod belongs, or else the pod itself. */
    private static ObjectId owner(JsonObject pod) {
        List<JsonObject> owners = Json.objects(pod, "metadata", "ownerReferences");
        if (owners.isEmpty()) {
            return ObjectId.of(pod);
        }
        JsonObject owner = owners.stream()
                .filter(each -> Json.flag(each, "controller"))
                .findFirst()
                .orElse(owners.get(0));
        ObjectId type = ObjectId.of(owner);
        String namespace = Json.key(pod).namespace();
        String name = Json.text(owner, "name");
        String hash = "-" + Json.text(pod, "metadata", "labels", "pod-template-hash");
        return type.kind().equals("ReplicaSet") && name.endsWith(hash)
                ? new ObjectId("apps", "Deployment", namespace, name.substring(0, name.length() - hash.length()), 1)
                : new ObjectId(type.group(), type.kind(), namespace, name, 1);
    }
}
