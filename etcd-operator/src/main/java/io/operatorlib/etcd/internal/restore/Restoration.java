package io.operatorlib.etcd.internal.restore;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.ExcludedMembers;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.restore.seed.RestoreAttempt;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A restore of a cluster that exists. It is an annotation of the ConfigMap of the {@link BootstrapRecord}.
 *
 * <p><b>Flow.</b> <em>begun</em>: a new member restores the data beside the old members, which serve on → <em>replaced</em>: the
 * new member serves, and one write has made it the only member of the record. The old members' names are kept here → the
 * annotation is removed when all members of the restored cluster serve. {@link ExcludedMembers} reads {@code seed},
 * {@code replaced} and {@code source} from the same JSON.
 *
 * @param request UID of the request for it
 * @param restore name of the EtcdRestore
 * @param restoreUid UID of the EtcdRestore
 * @param seed name of the member that restores the data
 * @param token the value of its {@code --initial-cluster-token}
 * @param template of the members, in JSON
 * @param how the source of the data, in JSON
 * @param replaced the names of the old members' pods and volume claims; empty until they are replaced
 * @param source what was restored, for people; null until then
 * @param decision see {@link RestoreSpec#decision}; null if an earlier release began the restore
 * @param undo the way back; null until the members are replaced, and if there is none
 * @param origin the source that the operator has chosen for an undo or a recovery, for people; null for other restores
 * @param reached null until the members are replaced, and without {@code spec.to}
 * @param clients those that must be restarted; null until the members are replaced, and if there are none
 */
public record Restoration(
        String request,
        String restore,
        String restoreUid,
        String seed,
        String token,
        String template,
        String how,
        boolean keepVolumes,
        List<String> replaced,
        @Nullable String source,
        @Nullable String decision,
        @Nullable Undo undo,
        @Nullable String origin,
        RestoreStatus.@Nullable Reached reached,
        @Nullable String clients) {
    public static final String ANNOTATION = ExcludedMembers.ANNOTATION;

    /** UIDs and decisions of EtcdRestores that have been carried out, separated by spaces; the newest is the last. */
    private static final String FINISHED = BootstrapRecord.FINISHED_RESTORES;

    /** The request of an EtcdRestore says the same, so only a deleted one makes this list necessary. */
    private static final int MOST_FINISHED = 1_000;

    /** The revision with which the last restore went on. */
    private static final String REVISION = BootstrapRecord.RESTORED_REVISION;

    private static final Gson GSON = new Gson();

    /** The restore that is under way; empty if there is none. */
    public static Optional<Restoration> find(V1ConfigMap map) {
        return Optional.ofNullable(annotations(map).get(ANNOTATION))
                .map(json -> GSON.fromJson(json, Restoration.class));
    }

    private static Map<String, String> annotations(V1ConfigMap map) {
        return Objects.requireNonNullElse(
                Objects.requireNonNull(map.getMetadata()).getAnnotations(), Map.of());
    }

    /** Tells whether an EtcdRestore has been carried out for this cluster. */
    public static boolean isFinished(V1ConfigMap map, RestoreRequest request) {
        return finished(map).contains(request.restoreUid())
                || finished(map).contains(request.decision())
                || finished(map).contains(request.spec().decisionWithoutClusterId(request.restore()));
    }

    /** The revision with which the last restore of the cluster went on; 0 if there was none, or if it is not known. */
    static long lastRevision(V1ConfigMap map) {
        return Optional.ofNullable(annotations(map).get(REVISION))
                .map(Long::valueOf)
                .or(() -> BootstrapRecord.read(map)
                        .restore()
                        .map(SeedRestore::parse)
                        .map(SeedRestore::revision))
                .orElse(0L);
    }

    /** The UIDs and decisions of the EtcdRestores that have been carried out. */
    public static List<String> finished(V1ConfigMap map) {
        return List.of(annotations(map).getOrDefault(FINISHED, "").trim().split(" +"));
    }

    public boolean isReplaced() {
        return source != null;
    }

    /** Tells whether the old volumes stay until the user deletes them. */
    boolean keepsVolumes(ClusterSpec spec) {
        return keepVolumes || MemberVolume.isRetained(spec);
    }

    /** The record of the cluster that begins with the restored data. */
    public BootstrapRecord next(Observed<?, ?> seen) {
        return BootstrapRecord.of(seen, List.of(seed), token, MemberTemplate.parse(template), Optional.of(how));
    }

    /** A merge patch that records the beginning. */
    public Map<String, ?> begin() {
        return BootstrapRecord.annotate(ANNOTATION, GSON.toJson(this));
    }

    /**
     * A merge patch with which the cluster has the new member only.
     *
     * @param pod that of the new member
     * @param old the names of the old members' pods and volume claims
     */
    public Map<String, ?> replace(Observed<ClusterSpec, ?> seen, PodView pod, List<String> old, @Nullable Undo back) {
        String what = describeSource(pod);
        var data =
                new TreeMap<>(Objects.requireNonNull(next(seen).configMap(seen).getData()));
        data.remove(BootstrapRecord.RESTORE);
        var after = new Restoration(
                request,
                restore,
                restoreUid,
                seed,
                token,
                template,
                how,
                keepVolumes,
                old,
                what,
                decision,
                back,
                origin,
                findReached(pod).orElse(null),
                RestoreWarnings.describeClients(seen.spec(), MemberTemplate.parse(template))
                        .orElse(null));
        var annotations = new LinkedHashMap<String, Object>();
        annotations.put(ANNOTATION, GSON.toJson(after));
        annotations.put(BootstrapRecord.RESTORED_DATA, GSON.toJson(data));
        annotations.put(BootstrapRecord.ARMED, GSON.toJson(Map.of(seed, pod.uid())));
        annotations.put(BootstrapRecord.FORMED, seed);
        Optional.ofNullable(SeedRestore.parse(how).revision())
                .map(new RestoreAttempt(pod)::revision)
                .ifPresent(revision -> annotations.put(REVISION, revision.toString()));
        annotations.put(BootstrapRecord.HIBERNATING, null);
        annotations.put(BootstrapRecord.CLUSTER_VERSION, null);
        annotations.put(BootstrapRecord.REFUSED, null);
        return Map.of("metadata", Map.of("annotations", annotations));
    }

    private Optional<RestoreStatus.Reached> findReached(PodView pod) {
        return new RestoreAttempt(pod)
                .findFetched()
                .filter(_ -> SeedRestore.parse(how).source().to() != null)
                .map(result ->
                        new RestoreStatus.Reached(result.revision(), result.restoredTo(), result.provenRevision()));
    }

    /** The database has the same path on the volume of each member, so the claim is named instead. */
    private String describeSource(PodView pod) {
        String fetched = pod.restored().orElse("the EtcdRestore " + restore);
        var volume = SeedRestore.parse(how).source().volume();
        String rest = fetched.replaceFirst("^/snapshots/+" + Undo.DATABASE, "");
        if (volume != null && !rest.equals(fetched)) {
            return Objects.requireNonNullElse(origin, "the volume " + volume.claimName()) + rest;
        }
        return (origin == null ? "" : origin + ": ") + fetched;
    }

    /** A merge patch that records the end, so that this EtcdRestore is never carried out again. */
    public Map<String, ?> finish(V1ConfigMap map) {
        var annotations = new LinkedHashMap<String, Object>();
        annotations.put(
                FINISHED, finishedWith(map, decision == null ? List.of(restoreUid) : List.of(restoreUid, decision)));
        annotations.put(ANNOTATION, null);
        return Map.of("metadata", Map.of("annotations", annotations));
    }

    /** A merge patch that records decisions which an earlier release has carried out. */
    static Map<String, ?> remember(V1ConfigMap map, List<String> decisions) {
        return BootstrapRecord.annotate(FINISHED, finishedWith(map, decisions));
    }

    private static String finishedWith(V1ConfigMap map, List<String> more) {
        var all = new ArrayList<>(finished(map));
        all.removeAll(more);
        all.addAll(more);
        return String.join(" ", all.subList(Math.max(0, all.size() - MOST_FINISHED), all.size()))
                .trim();
    }
}
