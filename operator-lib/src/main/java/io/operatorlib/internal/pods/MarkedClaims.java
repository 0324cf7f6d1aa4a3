package io.operatorlib.internal.pods;

import com.google.gson.JsonPrimitive;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.formats.ClaimsOfRecord;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.kube.Names;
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

    /** Kubernetes sets this annotation together with {@code volumeName}, unless the author of the claim has named the volume. */
    private static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

    private final Observed<?, ?> seen;
    private final String key;
    private final Set<String> names;
    /** By name, without those that are being deleted. */
    private final Map<String, V1PersistentVolumeClaim> present = new TreeMap<>();

    private final Map<String, V1PersistentVolumeClaim> deleting = new TreeMap<>();

    /**
     * The work for one text.
     *
     * @param record the key under which {@code oncePer} or {@code runOnce} would remember it
     * @param value what they would remember
     */
    record Work(String text, String record, String value) {}

    public MarkedClaims(Observed<?, ?> seen, String key, Set<String> names, List<V1PersistentVolumeClaim> observed) {
        Names.requireWord("a mark", key);
        if (seen.meta().namespace().isEmpty()) {
            throw new IllegalArgumentException(
                    "the mark " + key + " needs a resource that is in the namespace of its claims");
        }
        this.seen = seen;
        this.key = key;
        this.names = new TreeSet<>(names);
        for (V1PersistentVolumeClaim claim : observed) {
            V1ObjectMeta meta = metaOf(claim);
            String name = Objects.requireNonNull(meta.getName());
            if (this.names.contains(name)
                    && (meta.getNamespace() == null || seen.meta().namespace().equals(meta.getNamespace()))) {
                if (meta.getDeletionTimestamp() == null) {
                    present.put(name, claim);
                } else {
                    deleting.put(name, claim);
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

    public Optional<String> text() {
        return findMark().filter(text -> !text.isEmpty());
    }

    /** The first claim with the annotation decides, because a StatefulSet that was scaled down leaves its last claims behind. */
    private Optional<String> findMark() {
        // a deleted claim serves for as long as its pods run, but its mark must not spread to a successor
        return (present.isEmpty() ? deleting : present)
                .values().stream().flatMap(claim -> read(claim).stream()).findFirst();
    }

    /** Tells whether the claims have the result of the work: by their mark, or by a record that is yet to become their mark. */
    boolean isDone(Work work) {
        if (text().equals(Optional.of(work.text()))) {
            return true;
        }
        if (!seen.remembered(work.record()).equals(Optional.of(work.value()))) {
            return false;
        }
        if (present.isEmpty()) {
            return seen.deleting(); // a cleanup may delete the claims after its work
        }
        return findRecordedUids(work).isEmpty()
                || (wasDoneHere(work) && findMark().isEmpty());
    }

    /** Tells whether the work is the last that this resource has begun on these claims, and has succeeded. */
    boolean wasDoneHere(Work work) {
        return seen.remembered(work.record()).equals(Optional.of(work.value()))
                && findRecordedUids(work).filter(this::includeAny).isPresent();
    }

    /** Why work that is not done cannot begin. */
    Optional<WorkloadProgress> findObstacle(Work work) {
        return findMissing().or(() -> findForeignMark(work)).or(() -> findUnknownData(work.text()));
    }

    /** Two resources with one mark would overwrite each other's data without end. */
    private Optional<WorkloadProgress> findForeignMark(Work work) {
        return text().filter(_ -> wasDoneHere(work))
                .map(other -> WorkloadProgress.NOT_BEGUN.needing("somebody has changed " + this + " to " + other
                        + ". To do the work again, annotate the claim with " + annotation() + "='' (an empty value)"));
    }

    Optional<WorkloadProgress> findMissing() {
        if (names.isEmpty()) {
            return Optional.of(WorkloadProgress.underWay("the mark " + key + " has no claim"));
        }
        return names.stream()
                .filter(name -> !present.containsKey(name))
                .findFirst()
                .map(name -> WorkloadProgress.underWay("the PersistentVolumeClaim " + name
                        + (deleting.containsKey(name)
                                ? " is being deleted"
                                : " does not exist, or the controller neither owns nor references it")));
    }

    /** Doing the work could overwrite restored data, and skipping it could leave an old schema. */
    private Optional<WorkloadProgress> findUnknownData(String text) {
        if (findMark().isPresent()) {
            return Optional.empty();
        }
        return present.values().stream()
                .flatMap(claim -> describeEarlierData(claim).stream())
                .findFirst()
                .map(origin -> WorkloadProgress.NOT_BEGUN.needing("the PersistentVolumeClaim " + origin
                        + ". If that data needs this work, annotate the claim with " + annotation()
                        + "='' (an empty value). Otherwise annotate it with " + annotation() + "=" + text));
    }

    /** Names a claim and the origin of its data; empty if its volume is new, as far as the claim tells. */
    private static Optional<String> describeEarlierData(V1PersistentVolumeClaim claim) {
        V1PersistentVolumeClaimSpec spec =
                Objects.requireNonNullElseGet(claim.getSpec(), V1PersistentVolumeClaimSpec::new);
        String name = metaOf(claim).getName();
        if (spec.getDataSource() != null || spec.getDataSourceRef() != null) {
            return Optional.of(name + " has data from a snapshot or another source");
        }
        return Optional.ofNullable(spec.getVolumeName())
                .filter(volume -> !volume.isEmpty()
                        && Revision.readAnnotation(claim, BOUND_BY_CONTROLLER).isEmpty())
                .map(volume -> name + " was bound by name to the volume " + volume + ", which may have data");
    }

    /** The steps before the work. */
    <T> Plan<T> begin(Plan<T> plan, Work work) {
        Optional<String> former = seen.remembered(work.record());
        if (former.isPresent() && findMark().isPresent()) {
            plan = bind(
                    plan,
                    work,
                    ClaimsOfRecord.format(former.get(), "")); // the next change of the mark is this resource's own
        } else if (former.isPresent()
                && findRecordedUids(work).map(this::includeAny).orElse(true)) {
            return plan; // only the record knows of earlier work, and an empty mark would deny that work
        }
        for (V1PersistentVolumeClaim claim : present.values()) {
            if (read(claim).isEmpty() && text().isEmpty()) {
                String version = Objects.toString(metaOf(claim).getResourceVersion(), "");
                var meta = Map.of("resourceVersion", version, "annotations", Map.of(annotation(), ""));
                plan = plan.patch(claim, Map.of("metadata", meta));
            }
        }
        return plan;
    }

    /** The steps after the work: the marks, and then the record for a rollback, which at no moment lacks its claims. */
    <T> Plan<T> finish(Plan<T> plan, Work work) {
        if (present.isEmpty()) {
            return plan;
        }
        String entry = ClaimsOfRecord.format(work.value(), uids());
        String both = seen.remembered(work.record())
                .filter(former -> !former.equals(work.value()))
                .map(former -> entry + ";" + ClaimsOfRecord.format(former, ""))
                .orElse(entry);
        return bind(bind(mark(plan, work.text()), work, both).remember(work.record(), work.value()), work, entry);
    }

    private <T> Plan<T> mark(Plan<T> plan, String text) {
        for (V1PersistentVolumeClaim claim : present.values()) {
            if (!read(claim).equals(Optional.of(text))) {
                plan = plan.patch(claim, Map.of("metadata", Map.of("annotations", Map.of(annotation(), text))));
            }
        }
        return plan;
    }

    /** Preserves what is known of earlier work: new replicas get its mark, and its record is tied to these claims. */
    Plan<Void> preserve(Work work) {
        Plan<Void> none = Plan.withoutStatus();
        Plan<Void> plan = text().map(text -> mark(none, text)).orElse(none);
        return seen.remembered(work.record())
                .filter(_ -> !present.isEmpty() && findRecordedUids(work).isEmpty())
                .map(value -> bind(plan, work, ClaimsOfRecord.format(value, uids())))
                .orElse(plan);
    }

    /** The claims of the stored record, whichever text that is for. */
    private Optional<String> findRecordedUids(Work work) {
        return ClaimsOfRecord.find(work.record(), seen::remembered);
    }

    private static <T> Plan<T> bind(Plan<T> plan, Work work, String entries) {
        return plan.remember(ClaimsOfRecord.keyOf(work.record()), entries);
    }

    /**
     * What an action that runs once needs now.
     *
     * @param facts the steps that only follow from what has happened already
     * @param obstacle why the action cannot run yet
     */
    public record DueAction(Plan<Void> plan, Plan<Void> facts, Optional<String> obstacle) {}

    /** Plans an action that runs once for a text. */
    public DueAction planAction(String text, ExternalAction action) {
        var work = new Work(checkText(text), key, text);
        boolean done = isDone(work);
        Plan<Void> known = done ? finish(Plan.withoutStatus(), work) : preserve(work);
        Optional<String> obstacle = findObstacle(work).filter(_ -> !done).map(WorkloadProgress::message);
        Plan<Void> plan = known;
        if (!done && obstacle.isEmpty()) {
            // this value is never stored. It tells this run from that of an equal action for other claims or another
            // text
            String run = Remembered.hash(new JsonPrimitive(uids() + text));
            plan = finish(begin(known, work).runOnce(Remembered.hashed("child.mark", key), run, action), work);
        }
        return new DueAction(plan, known, obstacle);
    }

    /** The key and the UIDs of the claims, with commas between them. */
    String uids() {
        return present.values().stream()
                .limit(MOST_UIDS)
                .map(claim -> metaOf(claim).getUid())
                .collect(Collectors.joining(",", key + ",", ""));
    }

    boolean includeAny(String uids) {
        List<String> all = List.of(uids.split(",", -1));
        return all.get(0).equals(key)
                && present.values().stream()
                        .anyMatch(claim -> all.contains(metaOf(claim).getUid()));
    }

    boolean areGone() {
        return present.isEmpty();
    }

    PendingMark toPending(String text) {
        var uids = new TreeMap<String, String>();
        present.forEach((name, claim) ->
                uids.put(name, Objects.requireNonNull(metaOf(claim).getUid())));
        return new PendingMark(key, text, uids);
    }

    public String key() {
        return key;
    }

    /** One text for the mark on each claim. */
    public List<String> describeMarks() {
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
