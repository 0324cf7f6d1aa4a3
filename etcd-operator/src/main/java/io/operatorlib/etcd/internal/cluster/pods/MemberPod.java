package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Affinity;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1EmptyDirVolumeSource;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodAffinityTerm;
import io.kubernetes.client.openapi.models.V1PodAntiAffinity;
import io.kubernetes.client.openapi.models.V1PodSchedulingGate;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.kubernetes.client.openapi.models.V1Toleration;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.kubernetes.client.openapi.models.V1WeightedPodAffinityTerm;
import io.operatorlib.Observed;
import io.operatorlib.Pods;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.Scheduling;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.secrets.TokenKey;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Renders the pod of a member. */
public final class MemberPod {

    public static final String NODE = "kubernetes.io/hostname";
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String DATA_VOLUME = "data";
    private static final String DATA_MOUNT = "/var/lib/etcd";
    private static final String DATA_DIR = DATA_MOUNT + "/data";

    /** Handing leadership over and closing the database take about a second; a busy disk may take many. */
    private static final long GRACE_SECONDS = 60;

    private final Observed<?, ?> seen;
    private final BootstrapRecord record;
    private final MemberTemplate template;
    private final InitialData initialData;

    /** Renders pods from the template with which the cluster started. */
    public MemberPod(Observed<?, ?> seen, BootstrapRecord record, InitialData initialData) {
        this(seen, record, record.template(), initialData);
    }

    public MemberPod(Observed<?, ?> seen, BootstrapRecord record, MemberTemplate template, InitialData initialData) {
        this.seen = seen;
        this.record = record;
        this.template = template;
        this.initialData = initialData;
    }

    /** The pod of a seed member, with a scheduling gate. Only these pods start a new etcd cluster. */
    public V1Pod seed(String name) {
        return pod(name, "new", urls(record.seeds()), true);
    }

    /**
     * The pod of a future member, with a scheduling gate.
     *
     * @param listed the peer URLs in the member list
     */
    public V1Pod candidate(String name, List<String> listed) {
        var members = new TreeMap<String, String>();
        listed.forEach(url -> members.put(Addresses.memberName(seen.meta(), url), url));
        members.put(name, template.peerUrl(seen.meta(), name));
        return pod(name, "existing", members, true);
    }

    /**
     * The pod of a member whose data is on its volume. {@code --initial-cluster} has only the member itself: if the directory
     * is empty nevertheless, etcd can neither join under the old ID nor start a new cluster, and exits.
     */
    public V1Pod restored(String name) {
        return record.hasFormed() || !record.seeds().contains(name)
                ? pod(name, "existing", urls(List.of(name)), false)
                : pod(name, "new", urls(record.seeds()), false);
    }

    /** The peer URLs of new members, by their names. */
    private Map<String, String> urls(List<String> members) {
        var urls = new TreeMap<String, String>();
        members.forEach(member -> urls.put(member, template.peerUrl(seen.meta(), member)));
        return urls;
    }

    /** @param members the peer URLs of all members, by their names */
    private V1Pod pod(String name, String state, Map<String, String> members, boolean gated) {
        var defaults = new V1ObjectMeta()
                .labels(Labels.recommended(seen.meta().name(), "member"))
                .putAnnotationsItem(Containers.DEFAULT, Containers.ETCD);
        if (record.restores(name)) {
            PodOverrides.NATIVE_SIDECAR.forEach(defaults::putAnnotationsItem);
        }
        var settings = template.podSettings();
        if (settings.ids() == null && PlatformIds.areNoted(seen.meta())) {
            settings = PlatformIds.addTo(settings);
            defaults.putAnnotationsItem(PlatformIds.ANNOTATION, "true");
        }
        var pod =
                PodOverrides.applied(new V1PodTemplateSpec().metadata(defaults).spec(spec(name)), settings);
        var merged = Objects.requireNonNull(pod.getSpec());
        var resources = DefaultRequests.complete(seen, merged);
        Containers.findEtcd(merged).ifPresent(etcd -> etcd.resources(resources));
        if (record.restores(name)) {
            String source = record.restore().orElseThrow();
            initialData.addTo(merged, source, seen.meta(), template.version(), seedOf(name, resources));
            pod = PodOverrides.applied(pod, initialData.pod(source));
            initialData.podLabels(source).forEach(Objects.requireNonNull(pod.getMetadata())::putLabelsItem);
        }
        var given = Objects.requireNonNull(pod.getMetadata());
        var labels = new TreeMap<>(Objects.requireNonNull(given.getLabels()));
        labels.putAll(Labels.of(seen.meta(), name));
        var annotations = new TreeMap<>(Objects.requireNonNull(given.getAnnotations()));
        annotations.putAll(Map.of(
                Annotations.TOKEN, record.token(),
                Annotations.CLUSTER_ID, Long.toHexString(record.clusterId()),
                Annotations.TEMPLATE, template.json(),
                Annotations.INITIAL_CLUSTER, String.join(" ", members.keySet())));
        if (template.tls() != null) {
            annotations.put(Annotations.PEER_PORT, "members-only");
        }
        if (template.signsTokens()) {
            TokenKey.findFingerprint(seen).ifPresent(key -> annotations.put(TokenKey.FINGERPRINT, key));
        }
        // without the restored data, a member must not start an empty cluster
        annotations.putAll(JoinFlags.annotations(record.restores(name) ? "existing" : state, members));
        if (record.restores(name)) {
            annotations.put(Annotations.HAS_SOURCE, "true");
        }
        var spec = Objects.requireNonNull(pod.getSpec());
        if (gated) {
            spec.addSchedulingGatesItem(new V1PodSchedulingGate().name(PodView.GATE));
        }
        return new V1Pod()
                .metadata(seen.ownedMeta(name).labels(labels).annotations(annotations))
                .spec(spec);
    }

    /** The pod without the settings of {@code spec.pod}. */
    private V1PodSpec spec(String name) {
        var scheduling = template.schedule();
        var spec = new V1PodSpec()
                .hostname(name)
                .subdomain(seen.meta().name())
                .restartPolicy("Always")
                .terminationGracePeriodSeconds(GRACE_SECONDS)
                .automountServiceAccountToken(false)
                .enableServiceLinks(false)
                .securityContext(PodOverrides.podSecurity())
                .affinity(affinity(scheduling))
                .tolerations(tolerations(scheduling))
                .addContainersItem(container(name))
                .addVolumesItem(volume(name));
        new MemberTlsFiles(template, seen.meta(), name).volumes(seen).forEach(spec::addVolumesItem);
        if (template.signsTokens()) {
            MemberTokens.addTo(spec, spec.getContainers().get(0), seen.meta(), template);
        }
        if (!scheduling.nodeSelector().isEmpty()) {
            spec.nodeSelector(scheduling.nodeSelector());
        }
        if (!scheduling.topologySpreadConstraints().isEmpty()) {
            spec.topologySpreadConstraints(scheduling.topologySpreadConstraints());
        }
        if (scheduling.priorityClassName() != null) {
            spec.priorityClassName(scheduling.priorityClassName());
        }
        return spec;
    }

    private InitialData.Seed seedOf(String name, @Nullable V1ResourceRequirements resources) {
        return new InitialData.Seed(
                name,
                template.peerUrl(seen.meta(), name),
                record.token(),
                template.imageName(),
                DATA_VOLUME,
                DATA_MOUNT,
                DATA_DIR,
                resources,
                template.options(),
                template.tls() == null || !template.encryptsClients()
                        ? null
                        : TlsSpec.of(template.tls().clients(), template.tls().secrets()));
    }

    private V1Container container(String name) {
        var probes = new MemberProbes(template);
        var tls = new MemberTlsFiles(template, seen.meta(), name);
        var container = new V1Container()
                .name(Containers.ETCD)
                .image(template.imageName())
                .terminationMessagePolicy("FallbackToLogsOnError") // etcd writes the cause of a failure to its log only
                .addCommandItem("etcd")
                .args(arguments(tls, name))
                .addEnvItem(Pods.envFromField("POD_IP", "status.podIP"))
                .addPortsItem(port("client", EtcdCluster.CLIENT_PORT))
                .addPortsItem(port("peer", EtcdCluster.PEER_PORT))
                .addPortsItem(port("metrics", EtcdCluster.METRICS_PORT))
                .addVolumeMountsItem(new V1VolumeMount().name(DATA_VOLUME).mountPath(DATA_MOUNT))
                .startupProbe(probes.startup())
                .readinessProbe(probes.readiness())
                .livenessProbe(probes.liveness())
                .securityContext(Pods.restrictedContainer());
        JoinFlags.addVariables(container);
        if (template.isBefore(5)) {
            // without it, etcd 3.4 exits on arm64; on amd64 it has no effect
            container.addEnvItem(new V1EnvVar().name("ETCD_UNSUPPORTED_ARCH").value("arm64"));
        }
        tls.mount(container);
        if (template.resources() != null) {
            container.resources(template.resources());
        }
        return container;
    }

    private List<String> arguments(MemberTlsFiles tls, String name) {
        var meta = seen.meta();
        var arguments = new ArrayList<>(List.of(
                "--name=" + name,
                "--data-dir=" + DATA_DIR,
                "--listen-metrics-urls=http" + Addresses.ALL_ADDRESSES + EtcdCluster.METRICS_PORT,
                "--advertise-client-urls=" + Addresses.clientUrl(meta, name, template.encryptsClients()),
                "--initial-advertise-peer-urls=" + template.peerUrl(meta, name),
                JoinFlags.STATE,
                "--initial-cluster-token=" + record.token(),
                JoinFlags.MEMBERS,
                "--strict-reconfig-check=true",
                "--logger=zap"));
        arguments.addAll(tls.arguments());
        if (template.isGuarded()) {
            arguments.add("--enable-v2=false"); // the default; etcd 3.6 does not know the flag, and exits
        }
        if (template.savesSnapshotsRarely()) {
            arguments.add("--snapshot-count=10000"); // the default of 3.6, before which members must save one
        }
        if (template.options() != null) {
            arguments.addAll(template.options().flags());
        }
        arguments.addAll(template.extraFlags());
        return arguments;
    }

    private static V1ContainerPort port(String name, int number) {
        return new V1ContainerPort().name(name).containerPort(number).protocol("TCP");
    }

    private V1Volume volume(String name) {
        if (template.persistent() != null) {
            return Pods.claimVolume(DATA_VOLUME, name);
        }
        var storage = template.storage();
        var emptyDir = new V1EmptyDirVolumeSource();
        if (storage != null && storage.emptyDir() != null && storage.emptyDir().sizeLimit() != null) {
            emptyDir.sizeLimit(Quantity.fromString(storage.emptyDir().sizeLimit()));
        }
        return new V1Volume().name(DATA_VOLUME).emptyDir(emptyDir);
    }

    private @Nullable V1Affinity affinity(Scheduling scheduling) {
        if (scheduling.affinity() != null) {
            return scheduling.affinity();
        }
        var strength =
                scheduling.antiAffinity() == null ? Scheduling.AntiAffinity.PREFERRED : scheduling.antiAffinity();
        var apart = new V1PodAntiAffinity().addPreferredDuringSchedulingIgnoredDuringExecutionItem(avoids(ZONE, 50));
        return switch (strength) {
            case NONE -> null;
            case PREFERRED ->
                new V1Affinity()
                        .podAntiAffinity(
                                apart.addPreferredDuringSchedulingIgnoredDuringExecutionItem(avoids(NODE, 100)));
            case REQUIRED ->
                new V1Affinity()
                        .podAntiAffinity(apart.addRequiredDuringSchedulingIgnoredDuringExecutionItem(others(NODE)));
        };
    }

    private V1WeightedPodAffinityTerm avoids(String topologyKey, int weight) {
        return new V1WeightedPodAffinityTerm().weight(weight).podAffinityTerm(others(topologyKey));
    }

    /** Selects all members of the cluster, within one value of the topology key. */
    private V1PodAffinityTerm others(String topologyKey) {
        return new V1PodAffinityTerm()
                .topologyKey(topologyKey)
                .labelSelector(new V1LabelSelector().matchLabels(Labels.of(seen.meta())));
    }

    private static List<V1Toleration> tolerations(Scheduling scheduling) {
        var tolerations = new ArrayList<>(scheduling.tolerations());
        for (String taint : List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")) {
            tolerations.add(new V1Toleration()
                    .key(taint)
                    .operator("Exists")
                    .effect("NoExecute")
                    .tolerationSeconds((long) scheduling.nodeGoneAfter()));
        }
        return tolerations;
    }
}
