package io.operatorlib.etcd.internal.reconcile;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Condition;
import io.operatorlib.ExternalState;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.backup.SnapshotRequest;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.placement.NodeView;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.JoinFlags;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.coreos.CoreOsOperator;
import io.operatorlib.etcd.internal.integrity.Comparison;
import io.operatorlib.etcd.internal.maintenance.Databases;
import io.operatorlib.etcd.internal.restore.RestoreRequest;
import io.operatorlib.etcd.internal.restore.RestoreSpec;
import io.operatorlib.etcd.internal.restore.seed.SnapshotData;
import io.operatorlib.etcd.internal.takeback.FirstCluster;
import io.operatorlib.internal.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The observed state of a cluster named db. Tests start from a running cluster of three members and change it. */
public final class ClusterFixture {
    public static final List<String> SEEDS = List.of("db-a", "db-b", "db-c");

    /** Renders the init containers from the bootstrap record, which has the image. */
    public static final InitialData INITIAL_DATA = new SnapshotData(Optional.empty(), Instant.EPOCH);

    public static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private ClusterSpec spec;
    private final MemberTemplate template;
    public final Map<String, V1Pod> pods = new TreeMap<>();
    public final Map<String, V1PersistentVolumeClaim> claims = new TreeMap<>();
    public final List<V1ConfigMap> maps = new ArrayList<>();
    public ExternalState<Comparison> comparison = ExternalState.unknown("the members were not compared");
    public Databases databases = Databases.NONE;
    public @Nullable ClusterStatus status;
    public Survivors survivors = Survivors.NONE;
    public final List<RestoreRequest> requests = new ArrayList<>();
    final List<CoreOsOperator> coreOsOperators = new ArrayList<>();
    public final List<V1PodDisruptionBudget> budgets = new ArrayList<>();
    public final Map<String, String> releases = new TreeMap<>();
    final List<NodeView> nodes = new ArrayList<>();
    public long generation = 1;
    public final Map<String, String> annotations = new TreeMap<>();
    public Instant now = NOW;
    public List<String> alarms = List.of();
    public ExternalState<Membership> membership = ExternalState.unknown("no member serves");
    private ExternalState.Cause whyNoMembership = ExternalState.Cause.of(ExternalState.Cause.Type.TIMEOUT);
    public ExternalState<ClusterVersion> version = ExternalState.known(new ClusterVersion(6, false));
    public Outcome lastOutcome = new Outcome.None();
    public final List<IssuedSecret> secrets = new ArrayList<>();
    ExternalState.Cause whyNoSecrets = ExternalState.Cause.of(ExternalState.Cause.Type.FORBIDDEN);
    public ExternalState<NamedSecrets> named = ExternalState.unknown("no Secret was read");

    public ClusterFixture(String spec) {
        this(spec, Optional.empty());
    }

    /** @param trust identifies the authorities that the members trust */
    public ClusterFixture(String spec, Optional<String> trust) {
        this.spec = parse(spec);
        this.template = MemberTemplate.of(this.spec, trust);
    }

    /**
     * A spec as a user writes it, with single quotation marks. The fixture plans without {@code EffectiveSpec}, so plain text and the
     * deletion of volumes are stated unless the spec says otherwise. {@code SafeDefaultsTest} has the defaults.
     */
    private static ClusterSpec parse(String json) {
        var spec = Json.parse(json.replace('\'', '"'));
        if (!spec.has("tls") && !Json.object(spec, "legacy").has("TLS")) {
            spec.add("tls", Json.parse("{\"clients\":\"Disabled\"}"));
        }
        var volumes = Json.object(spec, "storage", "persistent");
        if (volumes.has("size") && !volumes.has("retention")) {
            volumes.addProperty("retention", "Delete");
        }
        return new Gson().fromJson(spec, ClusterSpec.class);
    }

    public ClusterFixture edited(String json) {
        spec = parse(json);
        return this;
    }

    /** Requests a restore; the spec has single quotation marks, and gets the ID of this cluster. */
    public void restored(String fields) {
        String spec = "{'clusterId':'" + Long.toHexString(view().clusterId()) + "'," + fields.substring(1);
        requests.add(new RestoreRequest(
                "ns",
                "r-restore",
                "uid-r",
                "r",
                "restore-uid",
                "db",
                "uid-1",
                new Gson().fromJson(spec.replace('\'', '"'), RestoreSpec.class),
                seen().now(),
                false,
                Map.of(),
                null,
                null,
                null));
    }

    /** Three members that have formed a cluster. */
    public ClusterFixture formed() {
        SEEDS.forEach(seed -> pods.put(seed, running(pod().seed(seed))));
        if (template.persistent() != null) {
            SEEDS.forEach(seed -> claims.put(seed, observed(MemberVolume.claim(seen(), record(), template, seed))));
        }
        var uids = new TreeMap<String, String>();
        SEEDS.forEach(seed -> uids.put(seed, "uid-" + seed));
        var map = observed(record().asFormed(uids, SEEDS).configMap(seen()));
        int minor = template.release().orElseThrow().minor();
        map.getMetadata().putAnnotationsItem(BootstrapRecord.CLUSTER_VERSION, "3." + minor);
        maps.add(map);
        version = ExternalState.known(new ClusterVersion(minor, false));
        return this;
    }

    /** etcd answers: the members that have a pod serve, and the others are silent. */
    public ClusterFixture known() {
        var members = SEEDS.stream()
                .map(seed -> new Membership.Member(
                        MemberIds.member(url(seed), "token"),
                        seed,
                        url(seed),
                        true,
                        false,
                        pods.containsKey(seed)
                                ? new Membership.Serving(releases.getOrDefault(seed, template.version()), alarms)
                                : new Membership.Silent("it has no address")))
                .toList();
        membership = ExternalState.known(
                new Membership(record().clusterId(), members.get(2).id(), members));
        return this;
    }

    ClusterFixture notReady(String member) {
        Objects.requireNonNull(pods.get(member))
                .getStatus()
                .getConditions()
                .get(0)
                .setStatus("False");
        return this;
    }

    public BootstrapRecord record() {
        return BootstrapRecord.of(seen(), SEEDS, "token", template);
    }

    public MemberPod pod() {
        return new MemberPod(seen(), record(), INITIAL_DATA);
    }

    public String url(String member) {
        return template.peerUrl(seen().meta(), member);
    }

    public Observed<ClusterSpec, ClusterStatus> seen() {
        var meta = new Meta(
                "ns",
                "db",
                "uid-1",
                "1",
                generation,
                Map.of(),
                annotations,
                List.of(),
                List.of(),
                NOW.minusSeconds(60),
                null);
        return FirstCluster.observe(new Resource<ClusterSpec, ClusterStatus>(meta, spec, status))
                .owned(PodView.class, pods.values().stream().map(PodView::of).toList())
                .owned(V1ConfigMap.class, maps)
                .owned(SnapshotRequest.class, List.of())
                .owned(V1Service.class, List.of())
                .owned(V1PodDisruptionBudget.class, budgets)
                .owned(IssuedSecret.class, secrets)
                .watched(V1PersistentVolumeClaim.class, List.copyOf(claims.values()))
                .watched(CoreOsOperator.class, coreOsOperators)
                .watched(RestoreRequest.class, requests)
                .externalState(Membership.class, membership, whyNoMembership)
                .externalState(ClusterVersion.class, version)
                .externalState(NamedSecrets.class, named, whyNoSecrets)
                .externalState(Comparison.class, comparison)
                .externalState(Databases.class, ExternalState.known(databases))
                .externalState(Survivors.class, ExternalState.known(survivors))
                .lastOutcome(lastOutcome)
                .now(now)
                .nonce(42)
                .build();
    }

    public ClusterView view() {
        return view(seen());
    }

    public static ClusterView view(Observed<ClusterSpec, ClusterStatus> seen) {
        return ClusterReconciler.view(seen, Optional.empty(), List.of());
    }

    public Plan<ClusterStatus> plan() {
        return plan(Optional.empty());
    }

    public Plan<ClusterStatus> plan(Optional<String> operatorImage) {
        return ClusterReconciler.plan(seen(), operatorImage, nodes);
    }

    /** The plan's steps as text, without those that apply Services and the PodDisruptionBudget. */
    public List<String> steps() {
        return Planned.steps(plan()).stream().flatMap(ClusterFixture::words).toList();
    }

    private static Stream<String> words(Planned step) {
        if (step instanceof Planned.DryRun trial) {
            return Stream.of("try " + trial.object().getMetadata().getName());
        }
        if (step instanceof Planned.Create create) {
            return Stream.of(
                    "create " + create.object().getClass().getSimpleName().substring(2));
        }
        if (step instanceof Planned.Patch patch) {
            return Stream.of("patch " + patch.name() + " " + patch.patch());
        }
        if (step instanceof Planned.Delete delete) {
            return Stream.of("delete " + delete.name());
        }
        return step instanceof Planned.Run run ? Stream.of(run.action().toString()) : Stream.of();
    }

    public String reason(String type) {
        return condition(type)
                .map(condition -> condition.status().text() + " " + condition.reason())
                .orElse("none");
    }

    public String message(String type) {
        return condition(type).map(Condition::message).orElse("none");
    }

    private Optional<Condition> condition(String type) {
        return plan().conditions().stream()
                .filter(condition -> condition.type().equals(type))
                .findFirst();
    }

    /** A rendered pod as the API server returns it once it runs. */
    public static V1Pod running(V1Pod rendered) {
        rendered.getSpec().setSchedulingGates(null);
        rendered.getSpec().setNodeName("node");
        rendered.getMetadata().putLabelsItem(Labels.ROLE, Labels.VOTER);
        String url = arguments(rendered).stream()
                .filter(argument -> argument.startsWith("--initial-advertise-peer-urls="))
                .findFirst()
                .orElseThrow()
                .split("=", -1)[1];
        JoinFlags.joined(rendered.getMetadata().getName(), url).forEach(rendered.getMetadata()::putAnnotationsItem);
        return observed(rendered)
                .status(new V1PodStatus()
                        .phase("Running")
                        .podIP("10.0.0.1")
                        .addConditionsItem(new V1PodCondition().type("Ready").status("True")));
    }

    /** The arguments of etcd, with the annotations to which they refer. */
    public static List<String> arguments(V1Pod pod) {
        var annotations = pod.getMetadata().getAnnotations();
        return pod.getSpec().getContainers().get(0).getArgs().stream()
                .map(argument -> argument.replace("$(JOIN_STATE)", annotations.get(Annotations.JOIN_STATE))
                        .replace("$(JOIN_MEMBERS)", annotations.get(Annotations.JOIN_MEMBERS)))
                .toList();
    }

    public static V1Pod observed(V1Pod rendered) {
        identify(rendered.getMetadata());
        return rendered;
    }

    private static V1ConfigMap observed(V1ConfigMap rendered) {
        identify(rendered.getMetadata());
        return rendered;
    }

    private static V1PersistentVolumeClaim observed(V1PersistentVolumeClaim rendered) {
        identify(rendered.getMetadata());
        return rendered;
    }

    private static void identify(V1ObjectMeta meta) {
        meta.uid("uid-" + meta.getName()).resourceVersion("1");
    }

    /** The last observation of the membership has failed. */
    public void failsWith(EtcdException.Reason reason, String message) {
        membership = ExternalState.unknown(message);
        whyNoMembership = ExternalState.Cause.of(new EtcdException(reason, message));
    }
}
