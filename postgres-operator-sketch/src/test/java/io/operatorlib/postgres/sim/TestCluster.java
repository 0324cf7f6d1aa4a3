package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.postgres.Operators;
import io.operatorlib.postgres.PostgresCluster;
import io.operatorlib.postgres.PostgresOperator;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.cluster.kubelet.Kubelet;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import io.operatorlib.testing.cluster.kubelet.ModelContainers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * A simulated cluster with the PostgreSQL operator, a kubelet, and instances on the model of PostgreSQL; the rules that
 * must hold after every step; and the words in which scenarios are told.
 */
final class TestCluster {
    static final String NAME = ModelInstances.CLUSTER;
    static final String PODS = "/api/v1/namespaces/default/pods";
    static final String CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims";
    static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/postgres-operator/leases/postgres-operator";
    static final String CLUSTERS = "/apis/postgres.operatorlib.io/v1beta1/namespaces/default/postgresclusters";

    /** Longer than a delayed restart, a Lease, a back-off and a copy one after the other. */
    private static final Duration CONVERGED = Duration.ofMinutes(10);

    /** Longer than what follows a last act by itself: an observation, a status, a label. */
    private static final Duration SETTLED = Duration.ofSeconds(4);

    /** Five times as long as the operator goes without looking at the instances. */
    private static final Duration AT_REST = Duration.ofSeconds(5);

    /** A Lease's duration, and then some. */
    private static final Duration PAST_THE_LEASE = Duration.ofSeconds(9);

    private final Sim sim;
    private final SimCluster cluster;
    private final PostgresModel world;
    private final ModelInstances instances;
    private final ModelContainers<ModelData> containers;
    private int desired;
    private String preferred = "";
    private String storage = "{\"emptyDir\": {}}";
    private Optional<String> image = Optional.empty();
    private Optional<String> pods = Optional.empty();
    private Map<String, String> parameters = Map.of();

    static InstallManifestRbac shippedRole() {
        return InstallManifestRbac.read("postgres-operator", Path.of("deploy/install.yaml"));
    }

    TestCluster(Sim sim, InstallManifestRbac role) {
        this(sim, role, UnaryOperator.identity());
    }

    /** @param kubeletsView lets a test hide pods from the kubelet */
    TestCluster(Sim sim, InstallManifestRbac role, UnaryOperator<KubeApi> kubeletsView) {
        this(
                sim,
                role,
                kubeletsView,
                (cluster, instances) -> cluster.operator(ports ->
                        PostgresOperator.create(instances.asking(ports)).start(ports.environment())));
    }

    /** A cluster with two replicas of the operator. */
    static TestCluster elected(Sim sim, InstallManifestRbac role) {
        var election = LeaderElection.lease("postgres-operator").namespace("postgres-operator");
        return new TestCluster(
                sim,
                role,
                (cluster, instances) -> cluster.replicas(ports -> PostgresOperator.create(instances.asking(ports))
                        .leaderElection(election.identity(ports.incarnation()))
                        .start(ports.environment())));
    }

    /** A cluster whose API server converts between the versions of the resource. */
    static TestCluster converting(Sim sim, InstallManifestRbac role) {
        return new TestCluster(sim, role, (cluster, instances) -> {
            var reviews = ConversionReviews.of(List.of(PostgresCluster.CONVERSION));
            cluster.server().webhooks((_, review) -> reviews.answer(review));
            cluster.operator(
                    ports -> Operators.withBothVersions(instances.asking(ports)).start(ports.environment()));
        });
    }

    /** @param operator starts the operator */
    private TestCluster(Sim sim, InstallManifestRbac role, BiConsumer<SimCluster, ModelInstances> operator) {
        this(sim, role, UnaryOperator.identity(), operator);
    }

    private TestCluster(
            Sim sim,
            InstallManifestRbac role,
            UnaryOperator<KubeApi> kubeletsView,
            BiConsumer<SimCluster, ModelInstances> operator) {
        this.sim = sim;
        cluster = role.cluster(sim);
        world = new PostgresModel(sim, true);
        cluster.server().observe(this::hear);
        instances = new ModelInstances(sim, world);
        containers = instances.createRuntime(cluster);
        sim.describing(this::report);
        sim.always(
                "clients see one primary, and what they were told",
                () -> assertThat(world.violations()).isEmpty());
        sim.always(
                "the shipped role suffices",
                () -> assertThat(cluster.roleUse().forbidden()).isEmpty());
        var settings =
                KubeletSettings.ofNode("node").events(false).backoff(Duration.ofMillis(500), Duration.ofSeconds(5));
        cluster.program(
                "kubelet",
                ports -> new Kubelet(kubeletsView.apply(ports.kubeApi()), ports.scheduler(), containers, settings)
                        .run());
        operator.accept(cluster, instances);
    }

    private void hear(LoggedRequest request) {
        if (request.changed() && request.resource().equals("postgresclusters")) {
            world.announced(cluster.get(CLUSTERS + "/" + NAME)
                    .map(found -> found.getAsJsonObject("status"))
                    .filter(status -> status.has("maximumLossBytes"))
                    .map(status ->
                            OptionalLong.of(status.get("maximumLossBytes").getAsLong()))
                    .orElse(OptionalLong.empty()));
        }
    }

    Set<String> unusedGrants() {
        return cluster.roleUse().unused();
    }

    SimCluster cluster() {
        return cluster;
    }

    ModelInstances instances() {
        return instances;
    }

    PostgresModel world() {
        return world;
    }

    // ---- what users and fate do ----

    void create(int size) {
        create(size, false);
    }

    void create(int size, boolean synchronous) {
        declare(size, ", \"synchronous\": " + synchronous + ", \"storage\": " + storage);
    }

    /** @param fields further fields of the spec as JSON, each after a comma */
    void declare(int size, String fields) {
        desired = size;
        sim.eventually(
                CONVERGED, "clusters are served", () -> cluster.get(CLUSTERS).isPresent());
        cluster.create(CLUSTERS, """
                {"apiVersion": "postgres.operatorlib.io/v1beta1", "kind": "PostgresCluster", "metadata": {"name": "%s"},
                 "spec": {"instances": %d, "failover": {"leaseSeconds": 5}%s}}
                """.formatted(NAME, size, fields));
    }

    void provideVolumes() {
        ModelVolumes.provide(cluster, containers);
    }

    /** Creates a cluster whose data is on volumes, and whose commits wait for a replica. */
    void createOnVolumes(int size) {
        createOnVolumes(size, true);
    }

    void createOnVolumes(int size, boolean synchronous) {
        provideVolumes();
        storage = "{\"size\": \"1Gi\"}";
        create(size, synchronous);
    }

    void edit(String spec) {
        cluster.patch(CLUSTERS + "/" + NAME, "{\"spec\":" + spec + "}");
    }

    void resize(int size) {
        desired = size;
        edit("{\"instances\":" + size + "}");
    }

    /** Another instance is to be the primary, if there is another one. */
    void switchOver() {
        String primary = world.primary().map(server -> server.name).orElse("");
        preferred = names().stream()
                .filter(name -> !name.equals(primary))
                .findFirst()
                .orElse("");
        edit("{\"primary\":\"" + preferred + "\"}");
    }

    /** Declares another image: it runs unless its name contains {@code nonexistent}. */
    void changeImage(String name) {
        image = Optional.of(name);
        edit("{\"image\":\"" + name + "\"}");
    }

    /** Declares other resources, for which each instance needs another pod, and a label. */
    void changePods(String memory) {
        pods = Optional.of(memory);
        edit("{\"resources\":{\"requests\":{\"memory\":\"" + memory + "\"}},\"pod\":{\"labels\":{\"size\":\"" + memory
                + "\"}}}");
    }

    /** A value with which PostgreSQL does not start affects one instance only, until the user corrects it. */
    void mistakeAParameter() {
        setParameter(ModelServer.NEEDS_RESTART, ModelParameters.TOO_MUCH);
        sim.eventually(
                CONVERGED,
                "the condition tells what to do",
                () -> status().filter(status -> status.toString().contains("does not start")
                                && status.toString().contains("correct it"))
                        .isPresent());
        assertThat(world.servers().stream().filter(server -> server.running()).count())
                .isEqualTo(desired - 1L);
        setParameter(ModelServer.NEEDS_RESTART, "64MB");
    }

    /** An image that cannot be pulled affects one instance only, until the user corrects it. */
    void mistakeTheImage() {
        changeImage("postgres:nonexistent");
        sim.eventually(
                CONVERGED,
                "the condition names the image",
                () -> status().filter(status -> status.toString().contains("correct it"))
                        .isPresent());
        long others = cluster.list(PODS).stream()
                .filter(pod -> !pod.toString().contains("postgres:nonexistent"))
                .count();
        assertThat(others).isEqualTo(desired - 1L);
        changeImage("postgres:15.9");
    }

    /** A condition as {@code STATUS REASON: MESSAGE}; empty if there is none. */
    String condition(String type) {
        return status().stream()
                .flatMap(status -> Json.objects(status, "conditions").stream())
                .filter(found -> Json.text(found, "type").equals(type))
                .map(found -> Json.text(found, "status") + " " + Json.text(found, "reason") + ": "
                        + Json.text(found, "message"))
                .findFirst()
                .orElse("");
    }

    void awaitCondition(String type, String pattern) {
        sim.eventually(CONVERGED, type + " is " + pattern, () -> condition(type).matches(pattern + ".*"));
    }

    /** A client that connects through the Service of the primary gets a commit acknowledged within a minute. */
    void commits() {
        int writes = world.writes();
        sim.eventually(
                Duration.ofMinutes(1),
                "a client commits",
                () -> world.primary()
                                .flatMap(primary -> cluster.get(PODS + "/" + primary.name))
                                .filter(pod -> Json.text(pod, "metadata", "labels", "postgres.operatorlib.io/role")
                                        .equals("primary"))
                                .isPresent()
                        && world.writes() > writes);
    }

    private Optional<JsonObject> status() {
        return cluster.get(CLUSTERS + "/" + NAME).map(found -> found.getAsJsonObject("status"));
    }

    /** Tells whether all containers run the declared image, in pods with the declared resources and label. */
    private boolean isRolledOut() {
        return cluster.list(PODS).stream().allMatch(pod -> {
            String text = pod.toString();
            return pods.stream()
                            .allMatch(memory -> text.contains("\"memory\":\"" + memory + "\"")
                                    && text.contains("\"size\":\"" + memory + "\""))
                    && image.stream().allMatch(containerImage(pod)::equals);
        });
    }

    private static String containerImage(JsonObject pod) {
        return Json.objects(pod, "status", "containerStatuses").stream()
                .map(status -> Json.text(status, "image"))
                .findFirst()
                .orElse("");
    }

    void setParameter(String name, String value) {
        parameters = Map.of(name, value);
        edit("{\"parameters\":{\"" + name + "\":\"" + value + "\"}}");
    }

    ModelServer primary() {
        return world.primary().orElseThrow();
    }

    ModelInstances.Running running(String name) {
        return instances.named(name).orElseThrow();
    }

    /** All processes of the primary end; its data stays. */
    void killPrimary() {
        running(primary().name).kill();
    }

    /** The primary's pod is deleted, and with it its data. */
    void losePrimary() {
        cluster.delete(PODS + "/" + primary().name);
    }

    /** An instance's pod is deleted, and with it its data. */
    void lose(ModelInstances.Running victim) {
        cluster.delete(PODS + "/" + victim.server().name);
    }

    /** Somebody deletes all claims, and leaves the pods. */
    void deleteAllClaims() {
        cluster.list(CLAIMS).forEach(claim -> cluster.delete(CLAIMS + "/" + name(claim)));
    }

    /** The claims that were deleted, and still exist. */
    List<String> terminatingClaims() {
        return cluster.list(CLAIMS).stream()
                .filter(claim ->
                        !Json.text(claim, "metadata", "deletionTimestamp").isEmpty())
                .map(TestCluster::name)
                .toList();
    }

    /** The instances that run. */
    List<ModelInstances.Running> running() {
        return names().stream().flatMap(name -> instances.named(name).stream()).toList();
    }

    /** The primary's processes stand still for longer than its Lease lasts, and go on. */
    void stopPrimaryPastItsLease() {
        var victim = running(primary().name);
        still(victim, true);
        somebodyElseWrites(victim);
        sim.pass(PAST_THE_LEASE);
        still(victim, false);
    }

    void still(ModelInstances.Running victim, boolean whether) {
        victim.server().still = whether;
        if (whether) {
            world.ended(victim.server());
            victim.life().freeze();
        } else {
            victim.life().thaw();
        }
    }

    /** The primary cannot reach the API server for longer than its Lease lasts. */
    void cutPrimaryOff() {
        var victim = running(primary().name);
        var fault = new ApiFault.Partition();
        victim.life().begin(fault);
        somebodyElseWrites(victim);
        victim.life().end(fault);
    }

    /**
     * One replica gets nothing any more, and the primary is lost; who takes over stands still, for longer than its Lease
     * lasts, before anybody follows it.
     */
    void stopAPrimaryThatNobodyFollows() {
        var first = running(primary().name);
        String aside = running().stream()
                .map(running -> running.server().name)
                .filter(name -> !name.equals(first.server().name))
                .findFirst()
                .orElseThrow();
        names().forEach(other -> world.cut(aside, other));
        int writes = world.writes();
        sim.eventually(CONVERGED, aside + " lacks what was acknowledged", () -> world.writes() > writes + 3);
        losePrimary();
        somebodyElseWrites(first);
        var second = running(primary().name);
        still(second, true);
        sim.pass(PAST_THE_LEASE.plus(PAST_THE_LEASE));
        still(second, false);
        world.heal();
    }

    /** One replica gets nothing any more; the other one restarts, and the primary is lost with its data. */
    void losePrimaryWhileTheOnlyOtherCopyRestarts() {
        String first = primary().name;
        var replicas = running().stream()
                .filter(running -> !running.server().name.equals(first))
                .toList();
        String aside = replicas.get(0).server().name;
        names().forEach(other -> world.cut(aside, other));
        int writes = world.writes();
        sim.eventually(CONVERGED, aside + " lacks what was acknowledged", () -> world.writes() > writes + 3);
        var lost = running(first);
        replicas.get(1).kill();
        losePrimary();
        somebodyElseWrites(lost);
        world.heal();
    }

    private void somebodyElseWrites(ModelInstances.Running victim) {
        sim.eventually(
                CONVERGED,
                "another than " + victim.server().name + " is primary",
                () -> world.primary().filter(next -> next != victim.server()).isPresent());
    }

    /** What follows is what the scenario is about: the crash points are there. */
    void nowThen() {
        sim.startInjectionHere();
    }

    // ---- what must come ----

    /** There are as many instances as desired, all serve, and clients can write. */
    void converges() {
        sim.eventually(CONVERGED, desired + " instances serve", this::isWhole);
        int writes = world.writes();
        sim.eventually(CONVERGED, "a write is acknowledged", () -> world.writes() > writes);
    }

    boolean isWhole() {
        var primary = world.primary();
        if (primary.isEmpty() || !reportsAllServing()) {
            return false; // before the pods are listed, because this is evaluated after every change
        }
        var names = names();
        return (preferred.isEmpty() || primary.get().name.equals(preferred) || !names.contains(preferred))
                && names.size() == desired
                && isRolledOut()
                && world.servers().stream()
                        .filter(server -> names.contains(server.name))
                        .allMatch(server -> parameters.equals(server.parameters()));
    }

    private boolean reportsAllServing() {
        return cluster.get(CLUSTERS + "/" + NAME)
                .filter(found -> SimCluster.holds(found, "Ready") && SimCluster.holds(found, "Reconciled"))
                .map(found -> found.getAsJsonObject("status"))
                .filter(status -> status.get("phase").getAsString().equals("AllServing")
                        && status.get("ready").getAsInt() == desired)
                .isPresent();
    }

    Set<String> names() {
        var names = new TreeSet<String>();
        cluster.list(PODS).forEach(pod -> names.add(name(pod)));
        return names;
    }

    private static String name(JsonObject object) {
        return object.getAsJsonObject("metadata").get("name").getAsString();
    }

    void isAtRest() {
        sim.pass(SETTLED);
        // where it was killed over one of these
        sim.eventually(CONVERGED, "the operator is back", sim::operatorRuns);
        sim.pass(SETTLED);
        converges();
        sim.quiet(AT_REST);
    }

    /** How it all stands, for the report of what did not come in time. */
    private String report() {
        var text = new StringBuilder();
        cluster.get(CLUSTERS + "/" + NAME)
                .ifPresent(found -> text.append(found.get("status")).append('\n'));
        for (var path : List.of(
                "/api/v1/namespaces/default/configmaps/" + NAME + "-designation",
                "/apis/coordination.k8s.io/v1/namespaces/default/leases/" + NAME + "-primary")) {
            cluster.get(path)
                    .ifPresent(found -> text.append(found.has("data") ? found.get("data") : found.get("spec"))
                            .append('\n'));
        }
        cluster.list(PODS)
                .forEach(pod -> text.append(name(pod))
                        .append(' ')
                        .append(pod.get("status"))
                        .append('\n'));
        world.servers().forEach(server -> text.append(server).append('\n'));
        return text.toString();
    }
}
