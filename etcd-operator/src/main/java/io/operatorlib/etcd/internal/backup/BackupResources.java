package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1CronJobSpec;
import io.kubernetes.client.openapi.models.V1EmptyDirVolumeSource;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobTemplateSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSchedulingGate;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Observed;
import io.operatorlib.Pods;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.Containers;
import io.operatorlib.etcd.internal.cluster.pods.InheritedSettings;
import io.operatorlib.etcd.internal.cluster.pods.PodOverrides;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders the objects of a backup: a Job or a CronJob, its ServiceAccount, and a ConfigMap with the EtcdCluster.
 *
 * <p>The pods get no token for the API server, so that they have no permissions there. Their result is their termination
 * message.
 */
public final class BackupResources {
    public static final String CONTAINER = "snapshot";

    /** The key of the EtcdCluster in the ConfigMap. */
    static final String CLUSTER_FILE = "etcdcluster.json";

    private static final String CLUSTER = "cluster";
    private static final String CLUSTER_MOUNT = "/etc/etcd-cluster";
    private static final String SCRATCH = "tmp";

    /** A new pod helps where a node or the network fails; Kubernetes waits 10, 20 and 40 seconds between them. */
    private static final int RETRIES = 3;

    /** Several gigabytes take minutes. A Job that hangs, for example without its image, must not block the next one. */
    private static final Duration LONGEST_SNAPSHOT = Duration.ofHours(1);

    /** What the pods of a Job need besides their snapshots: a node, the image, and the pauses between them. */
    private static final Duration STARTS = Duration.ofMinutes(10);

    /**
     * How late a snapshot may begin, for example after a failure of the control plane. A CronJob without this limit stops
     * for good after a hundred missed times.
     */
    private static final long LATEST_START_SECONDS = 3_600;

    /** The proxy of a service mesh starts within seconds, and until then the pod has no network. */
    private static final String NETWORK_WAIT_SECONDS = "20";

    private final Observed<BackupSpec, BackupStatus> seen;
    private final SnapshotSource source;
    private final String image;

    BackupResources(Observed<BackupSpec, BackupStatus> seen, SnapshotSource source, String image) {
        this.seen = seen;
        this.source = source;
        this.image = image;
    }

    V1ServiceAccount serviceAccount() {
        return new V1ServiceAccount().metadata(meta()).automountServiceAccountToken(false);
    }

    /** The EtcdCluster as it is now, which is stored beside each snapshot. */
    V1ConfigMap cluster(String json) {
        return new V1ConfigMap().metadata(meta().name(clusterMap())).data(Map.of(CLUSTER_FILE, json));
    }

    /** With encryption, the {@link PlainTextGuard} has the usual name. */
    private String clusterMap() {
        return seen.spec().encryption() == null
                ? BackupNames.common(seen.meta())
                : BackupNames.clusterCopy(seen.meta());
    }

    /** The pod of a Job, with the command of an uploader. It names neither members nor other backups, whose changes would restart it. */
    public static V1PodTemplateSpec uploader(
            Observed<BackupSpec, BackupStatus> seen, SnapshotSource source, String image) {
        var service = new SnapshotSource(
                source.name(), source.endpoints(), List.of(), source.resource(), source.certificate());
        var resources = new BackupResources(seen, service, image);
        return resources.template("follow", resources.ownRetention());
    }

    V1Job job(String name) {
        return new V1Job()
                .metadata(seen.ownedMeta(name).labels(BackupNames.labels()).annotations(jobAnnotations()))
                .spec(jobSpec(retention()));
    }

    private Map<String, String> jobAnnotations() {
        var annotations = new TreeMap<>(BackupNames.annotations(seen.meta()));
        annotations.put(FirstSnapshot.STORE, FirstSnapshot.identifyStore(seen.spec(), source));
        return annotations;
    }

    /** Like {@link #job}, but its pod is never scheduled. */
    V1Job trialJob(String name) {
        var job = job(name);
        var annotations = new TreeMap<>(BackupNames.annotations(seen.meta()));
        annotations.put(BackupNames.TRIAL, "true");
        Objects.requireNonNull(job.getMetadata()).annotations(annotations);
        Objects.requireNonNull(
                        Objects.requireNonNull(job.getSpec()).getTemplate().getSpec())
                .addSchedulingGatesItem(new V1PodSchedulingGate().name(BackupNames.TRIAL));
        return job;
    }

    /** The Job for a {@link SnapshotRequest}. Its snapshot is the way back from an upgrade, so no retention deletes it. */
    V1Job requestedJob(String name) {
        var annotations = new TreeMap<>(BackupNames.annotations(seen.meta()));
        annotations.put(BackupNames.REQUESTED, "true");
        return new V1Job()
                .metadata(seen.ownedMeta(name).labels(BackupNames.labels()).annotations(annotations))
                .spec(jobSpec(List.of("--owner", owner() + "/upgrade")));
    }

    /** By name, so that a backup which is deleted and created again goes on with its retention. */
    private String owner() {
        return seen.meta().namespace() + "/" + seen.meta().name();
    }

    private List<String> ownRetention() {
        var schedule = seen.spec().schedule();
        var options = new ArrayList<>(List.of("--owner", owner()));
        if (schedule != null && schedule.keep() != null) {
            options.addAll(List.of("--keep", schedule.keep().toString()));
        }
        return options;
    }

    private List<String> retention() {
        var schedule = seen.spec().schedule();
        var options = new ArrayList<>(ownRetention());
        if (schedule != null && schedule.maxAgeDays() != null) {
            options.addAll(List.of("--max-age-days", schedule.maxAgeDays().toString()));
            // whatever their specs name now: two spellings may mean one store, and a spec may have been edited
            options.add(seen.watched(BackupSpec.KIND).stream()
                    .map(other ->
                            seen.meta().namespace() + "/" + other.getMetadata().getName())
                    .sorted()
                    .collect(Collectors.joining(",", "--spare=", "")));
            source.resource().ifPresent(cluster -> options.add("--created=" + cluster.created()));
        }
        return options;
    }

    V1CronJob cronJob(String cron, String timeZone, boolean suspended) {
        return new V1CronJob()
                .metadata(meta())
                .spec(new V1CronJobSpec()
                        .schedule(cron)
                        .timeZone(timeZone)
                        .suspend(suspended)
                        .concurrencyPolicy("Forbid")
                        .startingDeadlineSeconds(LATEST_START_SECONDS)
                        .successfulJobsHistoryLimit(1)
                        .failedJobsHistoryLimit(1)
                        .jobTemplate(new V1JobTemplateSpec()
                                .metadata(new V1ObjectMeta()
                                        .labels(BackupNames.labels())
                                        .annotations(jobAnnotations()))
                                .spec(jobSpec(retention()))));
    }

    /** The pod of the Jobs of a CronJob. */
    static Optional<V1PodSpec> readPod(V1CronJob cronJob) {
        return Optional.ofNullable(cronJob.getSpec())
                .map(spec -> spec.getJobTemplate().getSpec())
                .map(job -> job.getTemplate().getSpec());
    }

    /** The arguments of the program in the Jobs of a CronJob. */
    static List<String> readArguments(V1CronJob cronJob) {
        return readPod(cronJob)
                .flatMap(pod -> Pods.container(new V1Pod().spec(pod), CONTAINER))
                .map(V1Container::getArgs)
                .orElse(List.of());
    }

    private V1ObjectMeta meta() {
        return seen.ownedMeta(BackupNames.common(seen.meta())).labels(BackupNames.labels());
    }

    private V1JobSpec jobSpec(List<String> retention) {
        Long timeout = seen.spec().timeoutSeconds();
        var longest = timeout == null || timeout == 0 ? LONGEST_SNAPSHOT : Duration.ofSeconds(timeout);
        return new V1JobSpec()
                .backoffLimit(RETRIES)
                .activeDeadlineSeconds(
                        longest.multipliedBy(RETRIES + 1).plus(STARTS).toSeconds())
                .template(template("save", retention));
    }

    /** The operator's defaults, then the settings of the cluster, then those of the backup. */
    private V1PodTemplateSpec template(String command, List<String> retention) {
        var inherited = source.resource().map(ClusterCopy::inherited).orElse(InheritedSettings.NONE);
        var own = seen.spec().ownPod();
        var spec = pod(command, retention);
        spec.getContainers()
                .forEach(program ->
                        program.resources(Objects.requireNonNullElseGet(own.resources(), inherited::programResources)));
        var defaults = new V1ObjectMeta()
                .labels(Labels.recommended(source.name(), "backup"))
                .putAnnotationsItem(Containers.DEFAULT, CONTAINER);
        PodOverrides.NATIVE_SIDECAR.forEach(defaults::putAnnotationsItem);
        var template = PodOverrides.applied(
                inherited.applied(new V1PodTemplateSpec().metadata(defaults).spec(spec)), own.settings());
        var meta = Objects.requireNonNull(template.getMetadata());
        seen.spec().access().podLabels().forEach(meta::putLabelsItem);
        BackupNames.labels().forEach(meta::putLabelsItem);
        BackupNames.annotations(seen.meta()).forEach(meta::putAnnotationsItem);
        return template;
    }

    private V1PodSpec pod(String command, List<String> retention) {
        var access = seen.spec().access();
        var container = program(CONTAINER, image, arguments(command, access, retention));
        container.addEnvItem(new V1EnvVar().name("NETWORK_WAIT_SECONDS").value(NETWORK_WAIT_SECONDS));
        access.mount(container);
        var spec = new V1PodSpec()
                .restartPolicy("Never")
                .serviceAccountName(Objects.requireNonNullElseGet(
                        seen.spec().serviceAccountName(), () -> BackupNames.common(seen.meta())))
                .automountServiceAccountToken(false)
                .enableServiceLinks(false)
                .addVolumesItem(new V1Volume().name(SCRATCH).emptyDir(new V1EmptyDirVolumeSource()));
        access.volumes().forEach(spec::addVolumesItem);
        given(seen.spec().clientTlsSecret())
                .map(secret -> new ClientCertificate(secret, TlsSpec.Files.of("etcd-client")))
                .or(source::certificate)
                .ifPresent(certificate -> {
                    certificate.mount(container);
                    spec.addVolumesItem(certificate.volume(source.acceptsPlainText()));
                });
        given(seen.spec().userSecret()).or(source::userSecret).ifPresent(user -> {
            if (command.equals("follow")) {
                SnapshotAccess.mountUser(container, spec, user);
            } else {
                SnapshotAccess.addUser(container, user);
            }
        });
        if (source.resource().isPresent()) {
            container.addVolumeMountsItem(
                    new V1VolumeMount().name(CLUSTER).mountPath(CLUSTER_MOUNT).readOnly(true));
            spec.addVolumesItem(Pods.configMapVolume(CLUSTER, clusterMap()));
        }
        return spec.addContainersItem(container);
    }

    private static Optional<String> given(@Nullable String secret) {
        return Optional.ofNullable(secret).filter(name -> !name.isBlank());
    }

    /** A container of the operator's image that runs the snapshot program. */
    public static V1Container program(String name, String image, List<String> arguments) {
        return new V1Container()
                .name(name)
                .image(image)
                .args(arguments.stream().map(SnapshotAccess::escape).toList())
                // Java reads arguments, variables and the names of files as ASCII without this
                .addEnvItem(new V1EnvVar().name("LC_CTYPE").value("C.UTF-8"))
                // the image limits Java to its fast compiler, with which hashes and TLS take twice the time
                .addEnvItem(new V1EnvVar().name("JDK_JAVA_OPTIONS").value("-XX:TieredStopAtLevel=4"))
                .terminationMessagePolicy("FallbackToLogsOnError")
                .securityContext(Pods.restrictedContainer())
                .addVolumeMountsItem(new V1VolumeMount().name(SCRATCH).mountPath("/tmp"));
    }

    private List<String> arguments(String command, SnapshotAccess access, List<String> retention) {
        var arguments = new ArrayList<>(List.of(
                "snapshot",
                command,
                "--cluster",
                seen.meta().namespace() + "/" + source.name(),
                "--endpoints",
                String.join(",", source.endpoints()),
                "--target",
                access.url()));
        arguments.addAll(access.options());
        given(seen.spec().compression())
                .filter(name -> !name.equals("none"))
                .ifPresent(name -> arguments.addAll(List.of("--compression", name)));
        arguments.addAll(retention);
        if (!source.members().isEmpty()) {
            arguments.addAll(List.of("--members", String.join(",", source.members())));
        }
        Long timeout = seen.spec().timeoutSeconds();
        if (timeout != null && timeout > 0) {
            arguments.addAll(List.of("--timeout", timeout.toString()));
        }
        if (source.resource().isPresent()) {
            arguments.addAll(List.of("--resource", CLUSTER_MOUNT + "/" + CLUSTER_FILE));
            arguments.addAll(List.of("--cluster-uid", source.resource().get().uid()));
        }
        return arguments;
    }
}
