package io.operatorlib.etcd.internal.restore.seed;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EmptyDirVolumeSource;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Meta;
import io.operatorlib.Pods;
import io.operatorlib.etcd.internal.backup.BackupResources;
import io.operatorlib.etcd.internal.backup.ClientCertificate;
import io.operatorlib.etcd.internal.backup.SnapshotAccess;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.pods.Containers;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResources;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotEncryption;
import io.operatorlib.etcd.internal.cluster.spec.TemplateRules;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The restore of a snapshot in the pod of a new cluster's only seed member. The other members join it as learners, so all members
 * have the same data.
 *
 * <p><b>Flow.</b> Three init containers run before etcd: {@code fetch-snapshot} stores the snapshot beside the future data
 * directory and checks it → {@code restore-snapshot} makes a data directory of it, with etcd's own tool → {@code
 * finish-restore} raises its revision and moves it to its place. All three can be repeated at any time: Kubernetes runs them again when a pod gets a new
 * sandbox. A data directory that exists is kept.
 *
 * @param image that of the operator, whose program fetches the snapshot
 * @param member the member of the same cluster of which a snapshot is taken, instead of the source; null if there is none
 * @param userSecret the Secret with the user with which members are asked; null without authentication
 * @param revision with which the cluster goes on, see {@link Revisions}. Null if an earlier release has recorded the restore, whose
 *     image knows neither this nor the following
 * @param clusterId etcd's ID of the cluster whose data is replaced, hexadecimal; null for a new cluster
 * @param present the members of which a snapshot is stored before they are replaced
 * @param backup the EtcdBackup among whose snapshots the newest one is chosen; null for all snapshots
 * @param removesSeed whether {@code SeedRemoval} applies to a new cluster. Null for those of earlier releases, because an upgrade of
 *     the operator replaces no member
 * @param undoKeys for the snapshot of the present members, if the source has no keys
 * @param scheduled true if an earlier release has begun a restore that names only a {@code backup} with a schedule; otherwise null
 * @param replacesData true if an earlier release has begun the restore, and its image must not fall back from {@code latest} to an
 *     earlier state; otherwise null
 */
public record SeedRestore(
        String image,
        RestoreSource source,
        @Nullable String member,
        @Nullable String userSecret,
        @Nullable Long revision,
        @Nullable String clusterId,
        @Nullable List<String> present,
        @Nullable String backup,
        @Nullable Boolean removesSeed,
        @Nullable SnapshotEncryption undoKeys,
        @Nullable Boolean scheduled,
        @Nullable Boolean replacesData) {
    private static final Gson GSON = new Gson();

    private static final String SCRATCH_VOLUME = "tmp";

    /** The restore of a stored snapshot into a new cluster. */
    public SeedRestore(String image, RestoreSource source, Instant now) {
        this(image, source, null, null, Revisions.at(now, 0), null, null, null, true, null, null, null);
    }

    /** Why a snapshot cannot be restored, with what to do; empty if it can. */
    public static Optional<String> problem(RestoreSource source, String version) {
        // not a rule of the CRD, which would refuse manifests that earlier releases accept
        if (Boolean.TRUE.equals(source.optional()) && (source.snapshot() != null || source.file() != null)) {
            return Optional.of("spec.restoreFrom.optional is for the latest state: remove it, or snapshot and file."
                    + " For a snapshot with the changes that follow it, replace optional with to: {latest: true}");
        }
        return source.targetProblem("spec.restoreFrom.")
                .or(() -> problem("spec.restoreFrom.", source))
                .or(() -> podProblem("spec.restoreFrom.", source))
                .or(() -> RestoreSource.versionProblem(version))
                .or(
                        () -> source.namesState()
                                ? Optional.empty()
                                : Optional.of(
                                        "spec.restoreFrom names no state: set spec.restoreFrom.to: {latest: true} for the newest"
                                                + " data in the store, or spec.restoreFrom.snapshot to the name of a snapshot"));
    }

    /**
     * Why a place of snapshots cannot be reached, with what to do; empty if it can.
     *
     * @param field the field that contains the store and the volume, with a dot at its end
     */
    public static Optional<String> problem(String field, RestoreSource source) {
        return new SnapshotAccess(source.store(), source.volume(), source.encryption()).problem(field);
    }

    /** What is wrong with the settings of the pod; empty if nothing is. */
    public static Optional<String> podProblem(String field, RestoreSource source) {
        var problems = TemplateRules.RESTORE.problems(
                field + "pod.template", source.ownPod().template());
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }

    public static SeedRestore parse(String json) {
        return GSON.fromJson(json, SeedRestore.class);
    }

    public String json() {
        return GSON.toJson(this);
    }

    public SnapshotAccess access() {
        var access = new SnapshotAccess(source.store(), source.volume(), source.encryption());
        return revision == null ? access.forEarlierRelease() : access;
    }

    /** The place of the snapshot of the present members. The source needs no keys just because that one does. */
    public SnapshotAccess undoAccess() {
        return undoKeys == null || source.encryption() != null || present == null || present.isEmpty()
                ? access()
                : new SnapshotAccess(source.store(), source.volume(), undoKeys);
    }

    /** Adds the init containers to the pod of the seed member, after those of the user. */
    public void addTo(V1PodSpec pod, Meta cluster, String version, InitialData.Seed seed) {
        var own = new V1PodSpec();
        render(own, cluster, version, seed);
        var taken = Objects.requireNonNullElse(pod.getVolumes(), List.<V1Volume>of()).stream()
                .map(V1Volume::getName)
                .toList();
        // the user's template may have a volume with the name of one of these, such as tmp
        var renamed = new HashMap<String, String>();
        for (V1Volume volume : Objects.requireNonNull(own.getVolumes())) {
            if (taken.contains(volume.getName())) {
                renamed.put(volume.getName(), volume.getName() + "-of-restore");
            }
            pod.addVolumesItem(volume.name(renamed.getOrDefault(volume.getName(), volume.getName())));
        }
        for (V1Container step : Objects.requireNonNull(own.getInitContainers())) {
            Objects.requireNonNull(step.getVolumeMounts())
                    .forEach(mount -> mount.name(renamed.getOrDefault(mount.getName(), mount.getName())));
            Containers.likeEtcd(step, pod);
            pod.addInitContainersItem(step);
        }
        if (source.serviceAccountName() != null) {
            pod.serviceAccountName(source.serviceAccountName());
        }
    }

    private void render(V1PodSpec pod, Meta cluster, String version, InitialData.Seed seed) {
        var access = access();
        var fetch = own(InitialData.FETCH, fetchArguments(access, cluster, version, seed), seed);
        access.mount(fetch);
        var finish = own(InitialData.FINISH, finishArguments(undoAccess(), cluster, seed), seed);
        if (member != null) {
            addClient(fetch, pod, cluster, seed);
        } else if (present != null && !present.isEmpty()) {
            undoAccess().mount(finish);
            addClient(finish, pod, cluster, seed);
        }
        pod.addInitContainersItem(fetch)
                .addInitContainersItem(restore(seed))
                .addInitContainersItem(finish)
                .addVolumesItem(new V1Volume().name(SCRATCH_VOLUME).emptyDir(new V1EmptyDirVolumeSource()));
        undoAccess().volumes().forEach(pod::addVolumesItem);
    }

    /** Gives a container the credentials for the members of the cluster. */
    private void addClient(V1Container container, V1PodSpec pod, Meta cluster, InitialData.Seed seed) {
        if (seed.tls() != null) {
            var certificate = ClientCertificate.of(cluster.name(), seed.tls());
            certificate.mount(container);
            pod.addVolumesItem(certificate.volume(false));
        }
        if (userSecret != null) {
            SnapshotAccess.addUser(container, userSecret);
        }
    }

    private List<String> finishArguments(SnapshotAccess access, Meta cluster, InitialData.Seed seed) {
        var arguments = new ArrayList<>(folders("finish", seed));
        if (revision != null) {
            arguments.addAll(List.of("--revision", revision.toString()));
        }
        if (present != null && !present.isEmpty()) {
            arguments.addAll(List.of(
                    "--cluster",
                    cluster.namespace() + "/" + cluster.name() + ObjectKeys.BEFORE_RESTORE,
                    "--cluster-uid",
                    cluster.uid(),
                    "--endpoints",
                    present.stream()
                            .map(name -> Addresses.clientUrl(cluster, name, seed.tls() != null))
                            .collect(Collectors.joining(",")),
                    "--target",
                    access.url()));
            arguments.addAll(access.options());
        }
        return arguments;
    }

    private V1Container own(String name, List<String> arguments, InitialData.Seed seed) {
        return BackupResources.program(name, image, arguments)
                .resources(Objects.requireNonNullElseGet(
                        source.ownPod().resources(),
                        () -> ProgramResources.ofRestore(seed.resources(), seed.options())))
                .addVolumeMountsItem(new V1VolumeMount().name(seed.dataVolume()).mountPath(seed.mount()));
    }

    private static String scratch(InitialData.Seed seed) {
        return seed.mount() + "/restore";
    }

    private static List<String> folders(String command, InitialData.Seed seed) {
        return List.of("restore", command, "--data-dir", seed.dataDir(), "--scratch", scratch(seed));
    }

    private List<String> fetchArguments(SnapshotAccess access, Meta cluster, String version, InitialData.Seed seed) {
        var arguments = new ArrayList<>(folders("fetch", seed));
        if (member != null) {
            arguments.addAll(List.of("--endpoints", Addresses.clientUrl(cluster, member, seed.tls() != null)));
            return arguments;
        }
        String given = Objects.requireNonNullElse(source.cluster(), cluster.name());
        String from = given.contains("/") ? given : cluster.namespace() + "/" + given;
        if (source.file() != null) {
            arguments.addAll(List.of("--from", access.url() + "/" + source.file(), "--without-manifest"));
        } else {
            String object = source.snapshot() == null ? "" : "/" + from + "/" + source.snapshot();
            arguments.addAll(List.of("--from", access.url() + object, "--cluster", from));
            EtcdRelease.parse(version)
                    .ifPresent(release -> arguments.addAll(List.of("--max-version", "3." + release.minor())));
            // an optional restore has the latest state in any case
            if (source.to() != null && !Boolean.TRUE.equals(source.optional())) {
                arguments.addAll(List.of("--to", source.to().argument()));
            } else if (source.snapshot() == null) {
                arguments.add("--or-file"); // the path of the CoreOS operator's manifests is that of a snapshot
            }
            if (source.to() != null && source.to().acceptUnproven() != null) {
                arguments.add("--accept-unproven");
            }
            if (Boolean.TRUE.equals(source.optional())) {
                arguments.add("--or-empty");
                if (revision != null) { // otherwise the recorded image does not know the option
                    arguments.add("--require-marker");
                }
            }
            if (backup != null) {
                arguments.addAll(List.of("--owner", cluster.namespace() + "/" + backup));
                if (Boolean.TRUE.equals(scheduled) && source.to() == null) {
                    arguments.add("--scheduled");
                }
                if (Boolean.TRUE.equals(replacesData)
                        && source.to() != null
                        && source.to().latest() != null) {
                    arguments.add("--no-fallback");
                }
            }
            if (clusterId != null) {
                arguments.addAll(List.of("--own", cluster.uid() + "," + clusterId));
            }
        }
        arguments.addAll(access.options());
        return arguments;
    }

    private V1Container restore(InitialData.Seed seed) {
        return new V1Container()
                .name(InitialData.RESTORE)
                .image(seed.image())
                .command(List.of("etcdutl", "snapshot", "restore"))
                .args(List.of(
                        scratch(seed) + "/snapshot.db",
                        "--data-dir=" + scratch(seed) + "/data",
                        "--name=" + seed.name(),
                        "--initial-cluster=" + seed.name() + "=" + seed.peerUrl(),
                        "--initial-cluster-token=" + seed.token(),
                        "--initial-advertise-peer-urls=" + seed.peerUrl(),
                        "--bump-revision=" + (revision == null ? Revisions.SKIPPED : 1),
                        "--mark-compacted"))
                .terminationMessagePolicy("FallbackToLogsOnError")
                .resources(seed.resources())
                .securityContext(Pods.restrictedContainer())
                .addVolumeMountsItem(new V1VolumeMount().name(seed.dataVolume()).mountPath(seed.mount()));
    }
}
