package io.operatorlib.etcd.internal.cluster.bootstrap;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's bootstrap, which must happen only once. It is stored in the ConfigMap {@code <cluster>-latch}
 * before the first pod exists, and names the seed members, their token, and the IDs that etcd will give them. The flag
 * {@code --initial-cluster-state=new} is rendered from this record and from nothing else.
 *
 * <p><b>Flow.</b> <em>created</em>: the pods of the seed members are created with a scheduling gate → <em>armed</em>: all of
 * these pods exist, and their UIDs are recorded; only then are the gates removed, so a seed member whose pod is missing from
 * now on has lost its data → <em>formed</em>: etcd answered a quorum read; the names of the voting members are recorded. If
 * the spec is corrected while no quorum can have been reached, the bootstrap is <em>wiped</em>: its pods, then its volumes,
 * then this ConfigMap are deleted, and another bootstrap follows with a new token. <em>hibernating</em> is recorded before
 * the first pod is deleted for hibernation.
 *
 * <p><b>Guarantees.</b> The data cannot change, because the ConfigMap is immutable; later states are annotations. A cluster
 * that has formed is never bootstrapped again.
 *
 * @param token the value of {@code --initial-cluster-token}, unique to this bootstrap
 * @param clusterId the ID that etcd will give the cluster
 * @param seeds the names of the first members, ascending
 * @param template the part of the spec from which the seed members are created
 * @param armed the UIDs of the seed members' pods by their names; empty until the record is armed
 * @param formed the names of the voting members when etcd last answered; empty until it has answered once
 * @param rollouts what changes of the members need to know
 * @param restore the source of the data with which the only seed member starts, in the format of the restore feature;
 *     empty if the cluster starts without data
 */
public record BootstrapRecord(
        String token,
        long clusterId,
        List<String> seeds,
        MemberTemplate template,
        Map<String, String> armed,
        List<String> formed,
        boolean wiping,
        boolean hibernating,
        RolloutState rollouts,
        Optional<String> restore) {

    public static final String ARMED = EtcdCluster.GROUP + "/armed";
    public static final String FORMED = EtcdCluster.GROUP + "/formed";
    public static final String WIPING = EtcdCluster.GROUP + "/wiping";
    public static final String HIBERNATING = EtcdCluster.GROUP + "/hibernating";

    /** The cluster version on which all members last agreed, for example {@code 3.6}. A claim gets a copy with unproven settings. */
    public static final String CLUSTER_VERSION = EtcdCluster.GROUP + "/cluster-version";

    /** The generation of a spec whose edits an earlier release of the operator has refused. */
    public static final String REFUSED = EtcdCluster.GROUP + "/refused-generation";

    /** On a record of an earlier format: a release that carries out edits of the storage has seen the cluster. */
    public static final String STORAGE_EDITS = EtcdCluster.GROUP + "/storage-edits";

    /** The key of the format. Releases that refused all edits of the members wrote none. */
    private static final String FORMAT = "format";

    /** The format of releases that refused edits of the storage. */
    private static final String FIXED_STORAGE = "2";

    /** The key of {@link #restore} in the data. */
    public static final String RESTORE = "restore";

    /** The data of the record after a restore or a change of its template, instead of that in the ConfigMap, which cannot change. */
    public static final String RESTORED_DATA = EtcdCluster.GROUP + "/restored-data";

    /** UIDs and decisions of EtcdRestores that have been carried out, separated by spaces; the newest is the last. */
    public static final String FINISHED_RESTORES = EtcdCluster.GROUP + "/finished-restores";

    /** The revision with which the last restore went on. */
    public static final String RESTORED_REVISION = EtcdCluster.GROUP + "/restored-revision";

    /** The resources for which new pods get a default request, separated by commas. Earlier releases did not write it. */
    public static final String DEFAULT_REQUESTS = EtcdCluster.GROUP + "/default-requests";

    private static final String FIRST_DEFAULT_REQUESTS = "cpu,memory";

    private static final String VERSION_PREFIX = "3.";

    private static final Gson GSON = new Gson();

    /**
     * What changes of the members need to know while etcd does not answer.
     *
     * @param known whether this release of the operator, or a later one, has seen the cluster before
     * @param minor the minor version on which all members last agreed: 6 for version 3.6
     * @param refusedGeneration the generation of a spec whose edits an earlier release of the operator has refused. See
     *     {@code RefusedEdits}
     * @param storageEdits whether a release that carries out edits of the storage has seen the cluster before
     */
    public record RolloutState(
            boolean known, Optional<Integer> minor, Optional<Long> refusedGeneration, boolean storageEdits) {
        /** The state of a new cluster. */
        public static final RolloutState NEW = new RolloutState(true, Optional.empty(), Optional.empty(), true);
    }

    /** The name of the ConfigMap of a cluster with this name. */
    public static String configMapName(String cluster) {
        return cluster + "-latch";
    }

    /** The record of a bootstrap that is about to begin. */
    public static BootstrapRecord of(Observed<?, ?> seen, List<String> seeds, String token, MemberTemplate template) {
        return of(seen, seeds, token, template, Optional.empty());
    }

    /** The record of a bootstrap that is about to begin, with the data of a snapshot. */
    public static BootstrapRecord of(
            Observed<?, ?> seen, List<String> seeds, String token, MemberTemplate template, Optional<String> restore) {
        var sorted = seeds.stream().sorted().toList();
        var ids = sorted.stream()
                .map(seed -> MemberIds.member(template.peerUrl(seen.meta(), seed), token))
                .toList();
        return new BootstrapRecord(
                token,
                MemberIds.cluster(ids),
                sorted,
                template,
                Map.of(),
                List.of(),
                false,
                false,
                RolloutState.NEW,
                restore);
    }

    /** The ConfigMap of the observed cluster; empty if there is none, or if it is being deleted. */
    public static Optional<V1ConfigMap> find(Observed<?, ?> seen) {
        return seen.owned(V1ConfigMap.class, configMapName(seen.meta().name()))
                .filter(map -> Objects.requireNonNull(map.getMetadata()).getDeletionTimestamp() == null);
    }

    /** The value of {@link #DEFAULT_REQUESTS}. The first pods are planned together with their record. */
    public static List<String> listDefaultRequests(Observed<?, ?> seen) {
        String names = find(seen)
                .map(map -> annotations(map).getOrDefault(DEFAULT_REQUESTS, ""))
                .orElse(FIRST_DEFAULT_REQUESTS);
        return names.isEmpty() ? List.of() : List.of(names.split(",", -1));
    }

    public static BootstrapRecord read(V1ConfigMap map) {

        var annotations = annotations(map);
        var data = data(map);
        return new BootstrapRecord(
                text(data, "token"),
                Long.parseUnsignedLong(text(data, "clusterId"), 16),
                names(text(data, "seeds")),
                MemberTemplate.parse(text(data, "template")),
                parseMap(annotations.get(ARMED)),
                names(annotations.getOrDefault(FORMED, "")),
                annotations.containsKey(WIPING),
                annotations.containsKey(HIBERNATING),
                rollouts(data, annotations),
                Optional.ofNullable(data.get(RESTORE)));
    }

    private static Map<String, String> annotations(V1ConfigMap map) {
        return Objects.requireNonNullElse(
                Objects.requireNonNull(map.getMetadata()).getAnnotations(), Map.of());
    }

    private static Map<String, String> data(V1ConfigMap map) {
        return annotations(map).containsKey(RESTORED_DATA)
                ? parseMap(annotations(map).get(RESTORED_DATA))
                : Objects.requireNonNull(map.getData(), "the ConfigMap of the bootstrap record has no data");
    }

    /** Tells whether the recorded IDs of the seed members are those that they have at the addresses of this cluster. */
    public static boolean hasMemberIdsOf(V1ConfigMap map, Meta cluster) {
        var record = read(map);
        return record.seeds.stream()
                .allMatch(
                        seed -> record.seedEntry(cluster, seed).equals(data(map).get(seed)));
    }

    private String seedEntry(Meta cluster, String seed) {
        String url = template.peerUrl(cluster, seed);
        return url + " " + Long.toHexString(MemberIds.member(url, token));
    }

    /** The annotations about past restores. Volume claims have a copy, because they may outlive the record. */
    public static Map<String, String> history(Map<String, String> annotations) {
        var history = new TreeMap<>(annotations);
        history.keySet().retainAll(List.of(FINISHED_RESTORES, RESTORED_REVISION));
        return history;
    }

    private static RolloutState rollouts(Map<String, String> data, Map<String, String> annotations) {
        var minor = Optional.ofNullable(annotations.get(CLUSTER_VERSION))
                .map(version -> Integer.valueOf(version.substring(VERSION_PREFIX.length())));
        return new RolloutState(
                data.containsKey(FORMAT) || minor.isPresent(),
                // an earlier release recorded 3.0, which etcd shows until it has decided
                minor.filter(decided -> decided > 0),
                Optional.ofNullable(annotations.get(REFUSED)).map(Long::valueOf),
                annotations.containsKey(STORAGE_EDITS)
                        || !data.getOrDefault(FORMAT, FIXED_STORAGE).equals(FIXED_STORAGE));
    }

    /**
     * A merge patch that records the cluster version.
     *
     * @param refused the annotations of {@code RefusedEdits}, which need the same write
     */
    public static Map<String, ?> clusterVersion(int minor, Map<String, String> refused) {
        var annotations = new TreeMap<>(refused);
        annotations.put(CLUSTER_VERSION, VERSION_PREFIX + minor);
        return Map.of("metadata", Map.of("annotations", annotations));
    }

    /** The ConfigMap to create. It has the annotations of later states only if it describes a cluster that exists already. */
    public V1ConfigMap configMap(Observed<?, ?> seen) {
        var data = new TreeMap<String, String>();
        data.put("cluster-uid", seen.meta().uid());
        data.put("token", token);
        data.put("clusterId", Long.toHexString(clusterId));
        data.put("seeds", String.join(" ", seeds));
        data.put("template", template.json());
        data.put(FORMAT, "3");
        restore.ifPresent(source -> data.put(RESTORE, source));
        for (String seed : seeds) {
            data.put(seed, seedEntry(seen.meta(), seed));
        }
        var meta = seen.ownedMeta(configMapName(seen.meta().name())).labels(Labels.of(seen.meta()));
        meta.putAnnotationsItem(DEFAULT_REQUESTS, FIRST_DEFAULT_REQUESTS);
        if (!armed.isEmpty()) {
            meta.putAnnotationsItem(ARMED, GSON.toJson(armed));
        }
        if (!formed.isEmpty()) {
            meta.putAnnotationsItem(FORMED, String.join(" ", formed));
        }
        if (hibernating) {
            meta.putAnnotationsItem(HIBERNATING, "true");
        }
        return new V1ConfigMap().metadata(meta).immutable(true).data(data);
    }

    /** A merge patch that sets an annotation of the ConfigMap. */
    public static Map<String, ?> annotate(String name, String text) {
        return Map.of("metadata", Map.of("annotations", Map.of(name, text)));
    }

    /** A merge patch that removes an annotation of the ConfigMap. */
    public static Map<String, ?> removeAnnotation(String name) {
        var none = new LinkedHashMap<String, Object>();
        none.put(name, null);
        return Map.of("metadata", Map.of("annotations", none));
    }

    /** The annotation after which a record has another template. */
    public static Map<String, String> replaceTemplate(V1ConfigMap map, MemberTemplate template) {
        var data = new TreeMap<>(data(map));
        data.put("template", template.json());
        return Map.of(RESTORED_DATA, GSON.toJson(data));
    }

    /** A merge patch that records the UIDs of the seed members' pods. */
    public static Map<String, ?> arm(Map<String, String> uids) {
        return annotate(ARMED, GSON.toJson(new TreeMap<>(uids)));
    }

    public BootstrapRecord asFormed(Map<String, String> uids, List<String> voters) {
        return new BootstrapRecord(
                token, clusterId, seeds, template, new TreeMap<>(uids), voters, wiping, hibernating, rollouts, restore);
    }

    public boolean isArmed() {
        return !armed.isEmpty() || hasFormed(); // a record that is recreated from volumes knows no pods
    }

    /**
     * Tells whether a new pod of this member has to restore the snapshot first. After the cluster has formed, a member without
     * data must not get that of the snapshot again.
     */
    public boolean restores(String member) {
        return restore.isPresent() && !hasFormed() && seeds.contains(member);
    }

    public boolean hasFormed() {
        return !formed.isEmpty();
    }

    private static Map<String, String> parseMap(@Nullable String json) {
        return json == null ? Map.of() : GSON.fromJson(json, new TypeToken<TreeMap<String, String>>() {}.getType());
    }

    private static String text(Map<String, String> data, String key) {
        return Objects.requireNonNull(data.get(key), () -> "the ConfigMap of the bootstrap record has no " + key);
    }

    private static List<String> names(String text) {
        return text.isBlank() ? List.of() : List.of(text.trim().split(" +"));
    }
}
