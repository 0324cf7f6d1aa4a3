package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.etcd.AllVersions;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdOperator;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.ModelContainerRuntime;
import io.operatorlib.etcd.model.ModelEtcdClient;
import io.operatorlib.etcd.model.Writer;
import io.operatorlib.etcd.sim.kubernetes.FixedRandom;
import io.operatorlib.etcd.sim.kubernetes.StorageControllers;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Program;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.cluster.controllers.ClusterControllers;
import io.operatorlib.testing.cluster.kubelet.Kubelet;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/**
 * A simulated Kubernetes cluster with the etcd operator, a kubelet and the model of etcd. It checks the invariants after every
 * step, and has the actions and expectations from which scenarios are composed.
 */
public final class TestCluster {
    public static final String NAME = "db";
    public static final KubeletSettings NODE = KubeletSettings.ofNode("node").events(false);

    public static final String PODS = "/api/v1/namespaces/default/pods";
    public static final String CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims";
    static final String VOLUMES = "/api/v1/persistentvolumes";
    static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/etcd-operator/leases/etcd-operator";
    public static final String CLUSTERS = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdclusters";

    /** Longer than a delayed restart, a back-off and a replacement together. */
    public static final Duration CONVERGED = Duration.ofMinutes(10);

    /** Longer than what follows the last change by itself: an observation, a status, a label. */
    private static final Duration AFTER_LAST_WRITE = Duration.ofSeconds(15);

    /** Twice the interval in which the operator observes an unchanged cluster. */
    private static final Duration STABLE = Duration.ofSeconds(30);

    /** Longer than a plan that began before its resource was deleted. */
    private static final Duration DELETION_NOTICED = Duration.ofSeconds(5);

    private final Sim sim;
    private final SimCluster kubernetes;
    private final EtcdModel model;
    private final ModelContainerRuntime runtime;
    private final InvariantChecks checkRequest;
    private final ClusterState state;
    private final MemberFaults faults;
    private final Map<String, String> specEdits = new TreeMap<>();
    private boolean persistent;
    private boolean safeDefaults;
    private boolean wanted;
    private boolean refusesExpansion;
    private boolean refusesPods;
    private boolean refusesDeployments;
    private EtcdRelease release = ModelEtcdClient.RELEASE;
    private Optional<Duration> deletedAt = Optional.empty();
    private int size;

    public static InstallManifestRbac shippedRole() {
        return InstallManifestRbac.read("etcd-operator", Path.of("deploy/install.yaml"));
    }

    public TestCluster(Sim sim, InstallManifestRbac role) {
        this(sim, role, NODE);
    }

    TestCluster(Sim sim, InstallManifestRbac role, KubeletSettings node) {
        this(sim, role, node, TestCluster::runOperator);
    }

    private void runOperator() {
        kubernetes.operator(program((etcd, _) -> EtcdOperator.ofClusters(etcd)));
    }

    /** A cluster with all versions of the custom resources, and their conversion webhook. */
    public static TestCluster converting(Sim sim, InstallManifestRbac role) {
        return new TestCluster(sim, role, NODE, test -> {
            test.kubernetes.server().webhooks(AllVersions.webhooks());
            test.kubernetes.operator(test.program((etcd, _) -> AllVersions.operator(etcd)));
        });
    }

    /** A cluster whose members have the same names with every seed. */
    public static TestCluster withFixedNames(Sim sim, InstallManifestRbac role) {
        return new TestCluster(
                sim,
                role,
                NODE,
                test -> test.kubernetes.operator(ports -> EtcdOperator.ofClusters(
                                new ModelEtcdClient(test.model, ports))
                        .start(OperatorEnvironment.of(ports.kubeApi(), new FixedRandom(ports.scheduler()))
                                .tracing(ports.environment().tracing()))));
    }

    /** A cluster with two replicas of the operator, as it is installed. */
    static TestCluster elected(Sim sim, InstallManifestRbac role) {
        return new TestCluster(sim, role, NODE, test -> test.kubernetes.replicas(test.program(AllVersions::elected)));
    }

    /** A cluster whose operator sees etcd through a client that is wrong. */
    static TestCluster deceived(Sim sim, InstallManifestRbac role, UnaryOperator<Etcd> deception) {
        return of(sim, role, etcd -> EtcdOperator.ofClusters(deception.apply(etcd)));
    }

    public static TestCluster of(Sim sim, InstallManifestRbac role, Function<Etcd, Operator> operator) {
        return of(sim, role, NODE, operator);
    }

    public static TestCluster of(
            Sim sim, InstallManifestRbac role, KubeletSettings node, Function<Etcd, Operator> operator) {
        return new TestCluster(
                sim, role, node, test -> test.kubernetes.operator(test.program((etcd, _) -> operator.apply(etcd))));
    }

    /** @param operator starts the operator */
    private TestCluster(Sim sim, InstallManifestRbac role, KubeletSettings node, Consumer<TestCluster> operator) {
        this.sim = sim;
        kubernetes = role.cluster(sim);
        model = new EtcdModel(sim.scheduler(), sim::changed);
        runtime = new ModelContainerRuntime(model, sim.scheduler());
        checkRequest = new InvariantChecks(kubernetes, model);
        state = new ClusterState(kubernetes, model, runtime, checkRequest);
        faults = new MemberFaults(sim, kubernetes, model, runtime, state);
        kubernetes.server().observe(this::checkRequest);
        sim.describing(new ClusterReport(kubernetes, model, runtime)::text);
        sim.always(
                "the invariants of etcd-invariants.md hold",
                () -> assertThat(model.violations()).isEmpty());
        sim.always(
                "one cluster ID for ever",
                () -> assertThat(checkRequest.oneClusterEach())
                        .as("the clusters %s were bootstrapped with the tokens %s", model.clusters(), model.tokens())
                        .isTrue());
        sim.always(
                "the shipped role suffices",
                () -> assertThat(kubernetes.roleUse().forbidden())
                        .filteredOn(request -> !(refusesExpansion
                                && request.verb().equals("patch")
                                && request.resource().equals("persistentvolumeclaims")))
                        .filteredOn(request ->
                                !(refusesDeployments && request.resource().equals("deployments")))
                        .filteredOn(request -> !(refusesPods
                                && request.verb().equals("create")
                                && request.resource().equals("pods")))
                        .isEmpty());
        kubernetes.program(
                "kubelet", ports -> new Kubelet(ports.kubeApi(), ports.scheduler(), runtime.containers(), node).run());
        operator.accept(this);
        sim.scheduler().fork("writer", new Writer(sim, model)::run);
    }

    /** @param operator creates an operator for an etcd client and an incarnation ID */
    private Program program(BiFunction<Etcd, String, Operator> operator) {
        return ports -> {
            var _ = operator.apply(new ModelEtcdClient(model, ports), ports.incarnation())
                    .start(ports.environment());
        };
    }

    /** Adds the controller that computes the status of PodDisruptionBudgets. */
    public TestCluster withBudgets() {
        kubernetes.program("budgets", ports -> {
            var _ = ClusterControllers.ofBudgets(ports.kubeApi(), ports.scheduler());
        });
        return this;
    }

    /** Adds the controllers for volumes and garbage collection. */
    public TestCluster withStorage() {
        StorageControllers.start(kubernetes, runtime);
        return this;
    }

    /** Lets omitted fields have their defaults: required TLS, volumes that outlive the cluster, and compaction. Each pod must have them. */
    public TestCluster withSafeDefaults() {
        safeDefaults = true;
        persistent = true;
        sim.always(
                "each member requires TLS, has a volume and compacts",
                () -> assertThat(kubernetes.list(PODS))
                        .map(pod ->
                                MemberTemplate.parse(Json.text(pod, "metadata", "annotations", Annotations.TEMPLATE)))
                        .allMatch(member ->
                                member.encryptsClients() && member.persistent() != null && member.compacts()));
        return this;
    }

    /** Adds the controllers of Jobs and CronJobs. */
    public TestCluster withJobs() {
        kubernetes.program("jobs", ports -> {
            var _ = ClusterControllers.ofJobs(ports.kubeApi(), ports.scheduler());
        });
        return this;
    }

    /** Adds the controllers of Deployments, which run the uploaders of continuous backups. */
    public TestCluster withUploaders() {
        kubernetes.program("deployments", ports -> {
            var _ = ClusterControllers.ofDeployments(ports.kubeApi(), ports.scheduler());
        });
        return this;
    }

    private void checkRequest(LoggedRequest request) {
        boolean creates = request.changed()
                && request.verb().equals("create")
                && !request.resource().equals("events");
        if (creates && kubernetes.isByOperator(request) && hasBeenGone(DELETION_NOTICED)) {
            model.violation(
                    "the operator created " + request.resource() + " " + request.name() + " for a deleted resource");
        }
    }

    private boolean hasBeenGone(Duration time) {
        return deletedAt
                        .filter(at -> sim.elapsed().minus(at).compareTo(time) > 0)
                        .isPresent()
                && state.gone();
    }

    // ---- actions ----

    /**
     * Creates the resource, with all edits of its spec so far. Unless {@link #withSafeDefaults} was called, it has only the TLS and the
     * volumes that a scenario asks for, because both make a simulation slower.
     */
    void create(int size, String storage) {
        this.size = size;
        wanted = true;
        sim.eventually(
                CONVERGED,
                "etcd clusters are served",
                () -> kubernetes.get(CLUSTERS).isPresent());
        var also = new StringBuilder(safeDefaults ? storage : storage + ", \"legacyDefaults\": true");
        specEdits.forEach((field, editSpec) ->
                also.append(", \"").append(field).append("\": ").append(editSpec));
        kubernetes.create(CLUSTERS, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdCluster", "metadata": {"name": "%s"},
                 "spec": {"size": %d, "version": "%s"%s}}""".formatted(NAME, size, release, also));
    }

    /** Edits a field of the spec, which also applies when the resource is created again. {@code null} removes the field. */
    public void editSpec(String field, String json) {
        specEdits.put(field, json);
        if (!state.gone()) {
            kubernetes.patch(CLUSTERS + "/" + NAME, "{\"spec\":{\"" + field + "\":" + json + "}}");
        }
    }

    /** Declares volumes that are deleted with the cluster; a null class is the default one. */
    public void volumes(String size, @Nullable String storageClass) {
        persistent = true;
        String name = storageClass == null ? "null" : "\"" + storageClass + "\"";
        editSpec(
                "storage",
                "{\"emptyDir\":null,\"persistent\":{\"size\":\"" + size + "\",\"storageClassName\":" + name
                        + ",\"retention\":\"Delete\"}}");
    }

    /** Expects that the API server refuses to expand claims, with the same code as for a missing permission. */
    public void expectRefusedExpansion() {
        refusesExpansion = true;
    }

    /** Expects that a policy refuses pods, with the same code as for a missing permission. */
    public void expectRefusedPods() {
        refusesPods = true;
    }

    /** Expects the role of a release that had no Deployments. */
    public void expectRefusedDeployments() {
        refusesDeployments = true;
    }

    /** Declares that members keep their data in their pods. */
    public void noVolumes() {
        persistent = false;
        editSpec("storage", "{\"emptyDir\":{},\"persistent\":null}");
    }

    /** Declares a version of etcd: that of the next cluster, and that to which the current one is upgraded. */
    public TestCluster version(String version) {
        release = EtcdRelease.parse(version).orElseThrow();
        if (!state.gone()) {
            kubernetes.patch(CLUSTERS + "/" + NAME, "{\"spec\":{\"version\":\"" + version + "\"}}");
        }
        return this;
    }

    /** Creates the resource again if it was deleted. */
    void recreate() {
        if (state.gone()) {
            create(size);
        }
    }

    /** Deletes the resource. Garbage collection deletes what it owns. */
    public void deleteResource() {
        wanted = false;
        kubernetes.delete(CLUSTERS + "/" + NAME);
    }

    public void create(int size) {
        create(size, "");
    }

    public void createOnVolumes(int size) {
        persistent = true;
        create(size, ", \"storage\": {\"persistent\": {\"size\": \"1Gi\", \"retention\": \"Delete\"}}");
    }

    /** Creates a cluster that retains the volumes of former members. */
    void createOnRetainedVolumes(int size) {
        persistent = true;
        create(size, ", \"storage\": {\"persistent\": {\"size\": \"1Gi\", \"retention\": \"Retain\"}}");
    }

    /** Creates a cluster with an image that does not exist, and waits until the pull has failed. */
    void createWithoutImage(int size) {
        create(size, ", \"image\": \"nonexistent/etcd:v" + ModelEtcdClient.VERSION + "\"");
        sim.eventually(
                CONVERGED,
                "the image cannot be pulled",
                () -> kubernetes.list(PODS).toString().contains("ErrImagePull"));
    }

    void correctImage() {
        kubernetes.patch(CLUSTERS + "/" + NAME, "{\"spec\":{\"image\":null}}");
    }

    /** Deletes the pod of a seed member before the cluster has formed. */
    void loseSeed() {
        sim.eventually(
                CONVERGED, "a seed member runs", () -> !model.running(_ -> true).isEmpty());
        assertThat(model.clusters()).isEmpty();
        kubernetes.delete(PODS + "/" + model.running(_ -> true).get(0).flags.name());
    }

    /** The desired size. */
    int size() {
        return size;
    }

    /** Changes the desired size; 0 hibernates the cluster. */
    public void resize(int size) {
        this.size = size;
        if (!state.gone()) {
            kubernetes.patch(CLUSTERS + "/" + NAME, "{\"spec\":{\"size\":" + size + "}}");
        }
    }

    void delete() {
        deleteResource();
        deletedAt = Optional.of(sim.elapsed());
    }

    public ModelContainerRuntime runtime() {
        return runtime;
    }

    /** Faults of single members. */
    public MemberFaults faults() {
        return faults;
    }

    public ClusterState state() {
        return state;
    }

    public Sim sim() {
        return sim;
    }

    public EtcdModel model() {
        return model;
    }

    public SimCluster kubernetes() {
        return kubernetes;
    }

    /** Starts fault injection: crash points lie after this call. */
    public void injectFaultsFromHere() {
        sim.startInjectionHere();
    }

    // ---- expectations ----

    public void eventually(Duration atMost, String what, BooleanSupplier holds) {
        sim.eventually(atMost, what, holds);
    }

    /** Waits until there are so many pods, in any state. */
    void hasPods(int count) {
        sim.eventually(CONVERGED, count + " pods", () -> kubernetes.list(PODS).size() == count);
    }

    /** Waits until the cluster has so many voting members, all serving, and nothing else is left. */
    public void converges(int size) {
        sim.eventually(
                CONVERGED,
                size + " serve " + release + " and nothing is left over: " + NAME,
                () -> state.isComplete(size, persistent) && state.runs(release));
    }

    /** Waits until all pods contain a text, and the cluster is complete. */
    public void isChanged(String text) {
        sim.eventually(
                CONVERGED,
                "all pods contain " + text,
                () -> isComplete()
                        && kubernetes.list(PODS).stream()
                                .allMatch(pod -> pod.toString().contains(text)));
    }

    /** Creates the EtcdRestore with which a message ends, as a script does. It must not be able to replace later data. */
    public JsonObject applyAdvice(String message) {
        Object printed = new Yaml().load(message.substring(message.indexOf("{apiVersion")));
        var manifest = new Gson().toJsonTree(printed).getAsJsonObject();
        assertThat(Json.text(manifest, "spec", "clusterId"))
                .isEqualTo(Json.text(kubernetes.list(CLUSTERS).get(0), "status", "clusterId"));
        kubernetes.create(CLUSTERS.replace("etcdclusters", "etcdrestores"), manifest.toString());
        return manifest;
    }

    public void isStable() {
        // writes that were in progress when the last condition became true may still follow
        sim.pass(AFTER_LAST_WRITE);
        // it may have crashed during one of these writes
        sim.eventually(CONVERGED, "the operator is back", sim::operatorRuns);
        sim.pass(AFTER_LAST_WRITE);
        sim.quiet(STABLE);
        if (sim.incarnations() == 1) {
            assertThat(kubernetes.mutationsByOperator().size() + model.requests())
                    .as("crash points are the mutating requests in the API log and the acts in etcd's")
                    .isEqualTo(sim.effects().size());
        }
    }

    /** Waits until nothing of the cluster is left. */
    public void isGone() {
        sim.eventually(CONVERGED, "everything is gone", state::nothingIsLeft);
    }

    /** Waits until there are no pods, and the data of so many members is kept. */
    void isHibernated(int size) {
        sim.eventually(
                CONVERGED,
                "hibernated with " + size + " volumes",
                () -> state.isHibernated() && state.listed().size() == size);
    }

    /** Tells whether the cluster is in its last desired state: all members serve, or it hibernates, or it is deleted. */
    public boolean isComplete() {
        if (!wanted) {
            return state.nothingIsLeft();
        }
        return size == 0 ? state.isHibernated() : state.isComplete(size, persistent) && state.runs(release);
    }

    /** Tells whether all members serve, and the cluster survives the loss of one. */
    boolean canLoseOne() {
        return wanted && size >= 3 && isComplete();
    }

    public static String name(JsonObject object) {
        return object.getAsJsonObject("metadata").get("name").getAsString();
    }

    /** The grants of the shipped role that the operator has not used yet. */
    public Set<String> unusedGrants() {
        return kubernetes.roleUse().unused();
    }
}
