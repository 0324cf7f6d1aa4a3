package io.operatorlib.testing.internal.upgrade;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.SecretValues;
import io.operatorlib.testing.internal.upgrade.Disruption.Kind;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the objects that a release has left with what the next release makes of them.
 *
 * <p><b>Guarantees.</b> Objects are followed by their UIDs, and a replaced workload by its name.
 * A change counts even if it is taken back. Pods that Kubernetes
 * replaces because of a reported disruption are not reported again.
 *
 * <p><b>Limits.</b> A refused CRD is not visible in objects: the caller adds it.
 */
public final class UpgradeComparison {
    /** Kubernetes creates and deletes these as a consequence of others. */
    private static final Set<String> DERIVED =
            Set.of("Event", "Lease", "Endpoints", "EndpointSlice", "ControllerRevision");

    private static final Set<String> WORKLOADS =
            Set.of("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController");

    private static final String RECREATED = "it was deleted and created again";

    private final Map<String, JsonObject> old = new LinkedHashMap<>();
    private final Map<String, JsonObject> created = new LinkedHashMap<>();
    private final Set<String> disrupted = new HashSet<>();
    private final Map<String, Disruption> found = new TreeMap<>();

    private final SecretValues secrets;

    private UpgradeComparison(SecretValues secrets) {
        this.secrets = secrets;
    }

    /**
     * The disruptions, ordered by their keys, with {@link Disconnections} first. Every object needs its {@code kind} and its UID.
     *
     * @param before all objects when the old release had stopped
     * @param changes the states of objects in between, oldest first, as watches report them
     * @param after all objects when the new release has come to rest
     */
    public static List<Disruption> compare(
            Collection<JsonObject> before, Collection<JsonObject> changes, Collection<JsonObject> after) {
        var comparison = new UpgradeComparison(new SecretValues(
                Stream.of(before, changes, after).flatMap(Collection::stream).toList()));
        before.forEach(object -> comparison.old.put(Json.uid(object), object));
        Stream.concat(changes.stream(), after.stream()).forEach(comparison::checkState);
        var gone = new LinkedHashMap<>(comparison.old);
        gone.values().removeIf(Json::deleting);
        after.stream().filter(object -> !Json.deleting(object)).forEach(object -> gone.remove(Json.uid(object)));
        comparison.disrupted.addAll(gone.keySet());
        gone.values().forEach(comparison::checkDeletion);
        comparison.created.values().forEach(comparison::checkCreation);
        return Stream.concat(Disconnections.find(before, after).stream(), comparison.found.values().stream())
                .toList();
    }

    /** An object's name in reports, such as {@code Secret default/login}. */
    static String title(JsonObject object) {
        return kind(object) + " " + Json.key(object);
    }

    static String kind(JsonObject object) {
        return Json.text(object, "kind");
    }

    private void checkState(JsonObject now) {
        JsonObject before = old.get(Json.uid(now));
        if (before == null) {
            created.put(Json.uid(now), now);
        } else if (kind(now).equals("Secret")) {
            checkValues(before, now);
        } else if (kind(now).equals("Pod")) {
            var fields = FieldChanges.between(secrets, before, now, "spec");
            fields.keySet().removeIf(field -> !field.endsWith(".image"));
            add(Kind.RESTARTED, before, fields);
        } else if (isWorkload(before)) {
            add(Kind.RESTARTED, before, findRestarts(before, now));
        }
    }

    private Map<String, String> findRestarts(JsonObject before, JsonObject now) {
        var fields = FieldChanges.between(secrets, before, now, "spec", "template");
        if (Json.number(1, now, "spec", "replicas") < Json.number(1, before, "spec", "replicas")) {
            fields.putAll(FieldChanges.between(secrets, before, now, "spec", "replicas"));
        }
        return fields;
    }

    private void checkReplacement(JsonObject before, JsonObject now) {
        var restarts = findRestarts(before, now);
        if (!Json.equal(Json.at(before, "spec", "selector"), Json.at(now, "spec", "selector"))) {
            // another selector means other labels and new pods, which a test accepts with the replacement
            restarts.keySet().removeIf(field -> field.startsWith("spec.template.metadata.labels."));
        }
        add(Kind.RESTARTED, before, restarts);
        var others = FieldChanges.between(secrets, before, now, "spec").keySet();
        others.removeAll(restarts.keySet());
        add(
                Kind.DELETED,
                before,
                Map.of(
                        "metadata.uid",
                        RECREATED + (others.isEmpty() ? "" : ", with changes in " + String.join(", ", others))));
    }

    /** Also a child of another project's kind that has a pod template. */
    static boolean isWorkload(JsonObject object) {
        return WORKLOADS.contains(kind(object))
                ? !isRevision(object)
                : !kind(object).equals("Job")
                        && !owners(object).isEmpty()
                        && Json.at(object, "spec", "template", "spec", "containers") != null;
    }

    private static boolean isRevision(JsonObject object) {
        return kind(object).equals("ReplicaSet") && isOwnedBy(object, "Deployment");
    }

    private void checkValues(JsonObject before, JsonObject now) {
        Json.object(before, "data").asMap().forEach((key, value) -> {
            var present = Json.at(now, "data", key);
            if (!value.equals(present)) {
                add(Kind.CHANGED, before, Map.of("data." + key, present == null ? "removed" : "has another value"));
            }
        });
    }

    private void checkDeletion(JsonObject before) {
        if (DERIVED.contains(kind(before)) || isRevision(before) || expires(before)) {
            return;
        }
        Optional<JsonObject> successor = findSimilar(before, created.values());
        if (kind(before).equals("Pod")) {
            if (!isExplained(before)) {
                add(
                        Kind.RESTARTED,
                        before,
                        explain(successor.map(now -> specChanges(before, now)), "the pod was deleted"));
            }
        } else if (successor.isEmpty() || !title(successor.get()).equals(title(before))) {
            add(
                    Kind.DELETED,
                    before,
                    Map.of(
                            "metadata.name",
                            "it is gone"
                                    + successor
                                            .map(now -> ", and " + title(now) + " is new"
                                                    + (Json.list(now, "spec", "volumeClaimTemplates")
                                                                    .isEmpty()
                                                            ? ""
                                                            : ": its pods get other claims, without the data"))
                                            .orElse("")));
        } else if (isWorkload(before)) {
            checkReplacement(before, successor.get());
        } else if (!kind(before).equals("Job")) {
            add(Kind.DELETED, before, Map.of("metadata.uid", RECREATED));
            if (kind(before).equals("Secret")) {
                checkValues(before, successor.get());
            }
        }
    }

    /** Whether an object has done its work, so that nobody misses it. */
    static boolean expires(JsonObject object) {
        return switch (kind(object)) {
            case "Pod" ->
                isOwnedBy(object, "Job")
                        || Set.of("Succeeded", "Failed").contains(Json.text(object, "status", "phase"));
            case "Job" ->
                isOwnedBy(object, "CronJob")
                        || !Json.text(object, "status", "completionTime").isEmpty();
            default -> false;
        };
    }

    private boolean isExplained(JsonObject pod) {
        return oldOwners(pod)
                .flatMap(owner -> isRevision(owner) ? oldOwners(owner) : Stream.of(owner))
                .anyMatch(owner -> isWorkload(owner) && disrupted.contains(Json.uid(owner)));
    }

    private Stream<JsonObject> oldOwners(JsonObject object) {
        return owners(object).stream().flatMap(uid -> Stream.ofNullable(old.get(uid)));
    }

    private void checkCreation(JsonObject now) {
        if (kind(now).equals("Job") && !isOwnedBy(now, "CronJob")) {
            add(
                    Kind.REPEATED,
                    now,
                    explain(
                            findSimilar(now, old.values()).map(before -> specChanges(before, now)),
                            "the upgrade started this Job"));
        }
    }

    private static Map<String, String> explain(Optional<Map<String, String>> fields, String otherwise) {
        return fields.filter(some -> !some.isEmpty()).orElse(Map.of("metadata.uid", otherwise));
    }

    /** The changes from a pod or Job to its successor, without what Kubernetes gives each new one. */
    private Map<String, String> specChanges(JsonObject before, JsonObject now) {
        var fields = FieldChanges.between(secrets, before, now, "spec");
        fields.keySet()
                .removeIf(field -> field.matches(".*(controller-uid|job-name|\\.nodeName|\\[kube-api-access-.*)"));
        return fields;
    }

    /** The object of the same name, or else the sibling whose name has the longest common beginning. */
    private static Optional<JsonObject> findSimilar(JsonObject object, Collection<JsonObject> others) {
        return others.stream()
                .filter(other -> title(other).equals(title(object)))
                .findFirst()
                .or(() -> others.stream()
                        .filter(other -> kind(other).equals(kind(object))
                                && owners(other).stream().anyMatch(owners(object)::contains))
                        .max(Comparator.comparingInt(other -> Arrays.mismatch(
                                title(other).toCharArray(), title(object).toCharArray()))));
    }

    static List<String> owners(JsonObject object) {
        return Json.objects(object, "metadata", "ownerReferences").stream()
                .map(owner -> Json.text(owner, "uid"))
                .toList();
    }

    static boolean isOwnedBy(JsonObject object, String kind) {
        return Json.objects(object, "metadata", "ownerReferences").stream()
                .anyMatch(owner -> kind(owner).equals(kind));
    }

    private void add(Kind kind, JsonObject object, Map<String, String> fields) {
        fields.forEach((field, detail) -> {
            var disruption = new Disruption(kind, title(object), field, detail);
            found.putIfAbsent(disruption.key(), disruption);
            disrupted.add(Json.uid(object));
        });
    }
}
