package io.operatorlib.internal.pods;

import com.google.gson.JsonPrimitive;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.engine.markers.ActionOnClaims;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.kube.Remembered;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The observed claims of one {@link io.operatorlib.ClaimMark}, and the steps that change their mark.
 *
 * <p><b>Flow.</b> No annotation → an empty one, before the work begins → the text, when the work has succeeded. The empty mark proves
 * that the operator may patch the claim, and that the observation is current.
 *
 * <p><b>Guarantees.</b> A record on the resource counts only for the claims beside which it was first seen. So the record of
 * {@code oncePer} or {@code runOnce} moves to the present claims, and never to their successors.
 */
public final class MarkedClaims {
    /** One of these UIDs identifies the data. All of a large StatefulSet would not fit into a remembered value. */
    private static final int MOST_UIDS = 10;

    private final Observed<?, ?> seen;
    private final String key;
    private final Set<String> names;
    /** By name, without those that are being deleted. */
    private final Map<String, V1PersistentVolumeClaim> present = new TreeMap<>();

    private final Set<String> deleting = new TreeSet<>();

    public MarkedClaims(Observed<?, ?> seen, String key, Set<String> names, List<V1PersistentVolumeClaim> observed) {
        Names.requireWord("a mark", key);
        if (names.isEmpty() || seen.meta().namespace().isEmpty()) {
            throw new IllegalArgumentException(
                    "the mark " + key + " needs at least one claim in the namespace of its resource");
        }
        this.seen = seen;
        this.key = key;
        this.names = new TreeSet<>(names);
        for (V1PersistentVolumeClaim claim : observed) {
            V1ObjectMeta meta = metaOf(claim);
            String name = Objects.requireNonNull(meta.getName());
            if (this.names.contains(name) && seen.meta().namespace().equals(meta.getNamespace())) {
                if (meta.getDeletionTimestamp() == null) {
                    present.put(name, claim);
                } else {
                    deleting.add(name);
                }
            }
        }
    }

    /** Returns the text if a mark can have it. */
    public String checkText(String text) {
        if (text.isEmpty() || text.length() > Remembered.LONGEST_VALUE) {
            throw new IllegalArgumentException(
                    "the text for " + this + " needs 1 to " + Remembered.LONGEST_VALUE
                            + " characters: leave the step out while there is no work, and pass a hash in place of a long text");
        }
        return text;
    }

    /** The first claim decides, because a StatefulSet that was scaled down leaves its last claims behind. */
    public Optional<String> text() {
        return present.values().stream()
                .flatMap(claim -> read(claim).stream())
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** Tells whether the claims have the result for a text: by their mark, or because the resource remembers this value for them. */
    boolean isDone(String text, String record, String value) {
        if (text().equals(Optional.of(text))) {
            return true;
        }
        return !present.isEmpty()
                && seen.remembered(record).equals(Optional.of(value))
                && seen.remembered(Remembered.keyOfClaims(record, value))
                        .map(uids -> includeAny(uids) && text().isEmpty())
                        .orElse(true);
    }

    /** Why the work cannot begin yet. */
    Optional<WorkloadProgress> findObstacle(String text) {
        return findMissing().or(() -> findUnknownData(text));
    }

    Optional<WorkloadProgress> findMissing() {
        return names.stream()
                .filter(name -> !present.containsKey(name))
                .findFirst()
                .map(name -> WorkloadProgress.underWay("the PersistentVolumeClaim " + name
                        + (deleting.contains(name)
                                ? " is being deleted"
                                : " does not exist, or the controller neither owns nor references it")));
    }

    /** Doing the work could overwrite restored data, and skipping it could leave an old schema. */
    private Optional<WorkloadProgress> findUnknownData(String text) {
        if (present.values().stream().anyMatch(claim -> read(claim).isPresent())) {
            return Optional.empty();
        }
        return present.values().stream()
                .filter(claim -> claim.getSpec() != null
                        && (claim.getSpec().getDataSource() != null
                                || claim.getSpec().getDataSourceRef() != null))
                .findFirst()
                .map(claim -> WorkloadProgress.NOT_BEGUN.needing(
                        "the PersistentVolumeClaim " + metaOf(claim).getName()
                                + " has data from a snapshot or another source. If that data needs this work, annotate the claim with "
                                + annotation() + "='' (an empty value). Otherwise annotate it with " + annotation()
                                + "=" + text));
    }

    /** Adds the empty mark where there is none. */
    <T> Plan<T> begin(Plan<T> plan) {
        for (V1PersistentVolumeClaim claim : present.values()) {
            if (read(claim).isEmpty()) {
                String version = Objects.toString(metaOf(claim).getResourceVersion(), "");
                plan = plan.patch(
                        claim,
                        Map.of(
                                "metadata",
                                Map.of("resourceVersion", version, "annotations", Map.of(annotation(), ""))));
            }
        }
        return plan;
    }

    <T> Plan<T> mark(Plan<T> plan, String text) {
        for (V1PersistentVolumeClaim claim : present.values()) {
            if (!read(claim).equals(Optional.of(text))) {
                plan = plan.patch(claim, Map.of("metadata", Map.of("annotations", Map.of(annotation(), text))));
            }
        }
        return plan;
    }

    /** Ties a record of the resource to these claims, unless it has its claims already. */
    <T> Plan<T> bind(Plan<T> plan, String record) {
        return seen.remembered(record)
                .map(value -> Remembered.keyOfClaims(record, value))
                .filter(binding ->
                        !present.isEmpty() && seen.remembered(binding).isEmpty())
                .map(binding -> plan.remember(binding, uids()))
                .orElse(plan);
    }

    /** Writes the record that {@code oncePer} would find after a rollback. At no moment does the record lack its claims. */
    <T> Plan<T> record(Plan<T> plan, String record, String value) {
        Plan<T> recorded =
                plan.remember(Remembered.keyOfClaims(record, value), uids()).remember(record, value);
        return seen.remembered(record)
                .filter(former -> !former.equals(value))
                .map(former -> recorded.forget(Remembered.keyOfClaims(record, former)))
                .orElse(recorded);
    }

    /** The statement that runs an action once for a text. */
    public ActionOnClaims planAction(String text, ExternalAction action) {
        Plan<Void> none = Plan.withoutStatus();
        if (isDone(checkText(text), key, text)) {
            return new ActionOnClaims(
                    action, places(), bind(mark(none, text), key).steps(), Optional.empty());
        }
        Optional<String> obstacle = findObstacle(text).map(WorkloadProgress::message);
        Plan<Void> plan = bind(none, key);
        if (obstacle.isEmpty()) {
            // this value is never stored. It tells this run from that of an equal action for other claims or another
            // text
            String run = Remembered.hash(new JsonPrimitive(uids() + text));
            plan = mark(begin(plan).runOnce(Remembered.hashed("child.mark", toString()), run, action), text);
        }
        return new ActionOnClaims(action, places(), plan.steps(), obstacle);
    }

    /** The UIDs of the claims, with commas between them. */
    String uids() {
        return present.values().stream()
                .limit(MOST_UIDS)
                .map(claim -> metaOf(claim).getUid())
                .collect(Collectors.joining(","));
    }

    boolean includeAny(String uids) {
        List<String> all = List.of(uids.split(",", -1));
        return present.values().stream()
                .anyMatch(claim -> all.contains(metaOf(claim).getUid()));
    }

    PendingMark toPending(String text) {
        var uids = new TreeMap<String, String>();
        present.forEach((name, claim) ->
                uids.put(name, Objects.requireNonNull(metaOf(claim).getUid())));
        return new PendingMark(key, text, uids);
    }

    /** One text for each annotation that belongs to this mark. */
    public List<String> places() {
        return names.stream()
                .map(name -> "the mark " + key + " of the claim " + name)
                .toList();
    }

    private String annotation() {
        return Remembered.MARK_PREFIX + key;
    }

    private Optional<String> read(KubernetesObject claim) {
        return Revision.readAnnotation(claim, annotation());
    }

    private static V1ObjectMeta metaOf(KubernetesObject claim) {
        return claim.getMetadata();
    }

    @Override
    public String toString() {
        return "the mark " + key + " of " + String.join(", ", names);
    }
}
