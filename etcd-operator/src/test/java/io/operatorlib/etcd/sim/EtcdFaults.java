package io.operatorlib.etcd.sim;

import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.model.ModelEtcdClient;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Fault;
import io.operatorlib.testing.chaos.Fault.Kind;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The faults of an etcd cluster: of its members, of the objects that it consists of, and of its spec. */
public final class EtcdFaults {
    private static final String DEFAULT = "/api/v1/namespaces/default";
    private static final String HEADLESS_SERVICE = DEFAULT + "/services/" + TestCluster.NAME;
    private static final String CLIENT_SERVICE = DEFAULT + "/services/" + TestCluster.NAME + "-client";
    private static final String BUDGET = "/apis/policy/v1/namespaces/default/poddisruptionbudgets/" + TestCluster.NAME;
    private static final String BOOTSTRAP_RECORD = DEFAULT + "/configmaps/" + TestCluster.NAME + "-latch";

    /** Longer than a start is waited for before anybody thinks that it failed. */
    private static final int SLOWEST_START_SECONDS = 90;

    /** The number of entries that are written in a minute and a half. */
    private static final int MAX_LOST_ENTRIES = 40;

    private EtcdFaults() {}

    /** Faults of processes and connections, and lost history of the API server. */
    public static ChaosScenario<TestCluster> ofProcesses(ChaosScenario<TestCluster> scenario) {
        return scenario.fault(Fault.once("a process dies", Kind.PODS, EtcdFaults::kill))
                .fault(Fault.lasting("a member stands still", Kind.PODS, EtcdFaults::pause))
                .fault(Fault.lasting("two members are cut off", Kind.NETWORK, EtcdFaults::cut))
                .fault(Fault.once(
                        "history is forgotten",
                        Kind.API_SERVER,
                        (_, cluster, _) -> cluster.kubernetes().server().compact()));
    }

    /** Slow and failing starts, and missing images. */
    static ChaosScenario<TestCluster> ofStarts(ChaosScenario<TestCluster> scenario) {
        return scenario.fault(Fault.lasting("starts are slow", Kind.PODS, EtcdFaults::slowStarts))
                .fault(Fault.lasting("a member cannot start", Kind.PODS, EtcdFaults::crashLoop))
                .fault(Fault.lasting("no image can be pulled", Kind.PODS, (_, cluster, _) -> {
                    cluster.runtime().pulls(false);
                    return () -> cluster.runtime().pulls(true);
                }));
    }

    /** Edits and deletions of the objects that the operator created. */
    static ChaosScenario<TestCluster> ofThirdParties(ChaosScenario<TestCluster> scenario) {
        return scenario.fault(
                        edit("somebody deletes the members' Service", cluster -> delete(cluster, HEADLESS_SERVICE)))
                .fault(edit("somebody deletes the clients' Service", cluster -> delete(cluster, CLIENT_SERVICE)))
                .fault(edit("somebody deletes the budget", cluster -> delete(cluster, BUDGET)))
                .fault(edit("somebody deletes the bootstrap record", cluster -> {
                    if (cluster.canLoseOne()) { // before the cluster has formed, nothing else has this data
                        delete(cluster, BOOTSTRAP_RECORD);
                    }
                }))
                .fault(edit(
                        "somebody edits the members' Service",
                        cluster -> patch(cluster, HEADLESS_SERVICE, "{\"spec\":{\"selector\":{\"app\":\"other\"}}}")))
                .fault(edit(
                        "somebody edits the clients' Service",
                        cluster -> patch(cluster, CLIENT_SERVICE, "{\"spec\":{\"selector\":{\"app\":\"other\"}}}")))
                .fault(edit(
                        "somebody edits the budget",
                        cluster -> patch(cluster, BUDGET, "{\"spec\":{\"minAvailable\":0}}")))
                .fault(Fault.once(
                        "somebody takes a member's role away",
                        Kind.CONFIGURATION,
                        (_, cluster, choice) -> label(cluster, choice, "etcd.database.coreos.com/role", "null")))
                .fault(Fault.once(
                        "somebody takes a member's labels away",
                        Kind.CONFIGURATION,
                        (_, cluster, choice) -> label(cluster, choice, "etcd_cluster", "\"another\"")));
    }

    /** Invalid edits of the spec that are reverted later. */
    static ChaosScenario<TestCluster> ofUsers(ChaosScenario<TestCluster> scenario) {
        return scenario.fault(Fault.lasting("paused", Kind.CONFIGURATION, (_, cluster, _) -> {
                    cluster.editSpec("paused", "true");
                    return () -> cluster.editSpec("paused", "null");
                }))
                .fault(specMistake(
                        "an image that does not exist",
                        "image",
                        "\"nonexistent/etcd:v" + ModelEtcdClient.VERSION + "\""))
                .fault(specMistake(
                        "a node that does not exist",
                        "scheduling",
                        "{\"nodeSelector\":{\"kubernetes.io/hostname\":\"nowhere\"}}"))
                .fault(specMistake("other resources", "resources", "{\"requests\":{\"cpu\":\"100m\"}}"));
    }

    /** The loss of a pod with its data. */
    public static Fault<TestCluster> aPodAndItsData() {
        return Fault.once("a pod and its data are lost", Kind.PODS, EtcdFaults::losePod)
                .destructive();
    }

    /** The loss of a pod whose volume stays. */
    public static Fault<TestCluster> aPod() {
        return Fault.once(
                "a pod is deleted",
                Kind.PODS,
                (_, cluster, choice) -> any(cluster, choice)
                        .ifPresent(
                                member -> cluster.kubernetes().delete(TestCluster.PODS + "/" + member.flags.name())));
    }

    /** The loss of a volume. */
    static Fault<TestCluster> aVolume() {
        return Fault.<TestCluster>once(
                        "a volume is lost",
                        Kind.PODS,
                        (_, cluster, choice) -> dispensable(cluster, choice).ifPresent(cluster.faults()::loseVolume))
                .destructive();
    }

    /** The loss of a volume's content, which Kubernetes does not notice. */
    static Fault<TestCluster> theContentOfAVolume() {
        return Fault.<TestCluster>once(
                        "a volume is emptied",
                        Kind.PODS,
                        (_, cluster, choice) -> dispensable(cluster, choice).ifPresent(cluster.faults()::emptyVolume))
                .destructive();
    }

    /** The deletion of a claim in use, which takes effect when its pod is gone. */
    static Fault<TestCluster> aClaim() {
        return Fault.<TestCluster>once(
                        "somebody deletes a claim",
                        Kind.CONFIGURATION,
                        (_, cluster, choice) -> dispensable(cluster, choice)
                                .ifPresent(member -> cluster.faults().deleteClaim(member.flags.name())))
                .destructive();
    }

    /** The deletion of all claims in use, while no pod is about to be deleted. The pods stay. */
    static Fault<TestCluster> allClaims() {
        return Fault.<TestCluster>once("somebody deletes all claims", Kind.CONFIGURATION, (_, cluster, _) -> {
                    if (cluster.size() > 0
                            && cluster.isComplete()
                            && cluster.state().isObserved()) {
                        cluster.faults().deleteAllClaims();
                    }
                })
                .destructive();
    }

    /** A volume reverts to an older copy. If the member cannot run on it, an administrator deletes the claim later. */
    static Fault<TestCluster> anOlderVolume() {
        return Fault.<TestCluster>lasting("a volume is set back", Kind.PODS, (_, cluster, choice) -> {
                    var chosen =
                            dispensable(cluster, choice).filter(member -> member.dir.length() > 3 * MAX_LOST_ENTRIES);
                    chosen.ifPresent(member -> cluster.faults().setBack(member, choice.nextInt(1, MAX_LOST_ENTRIES)));
                    return () -> chosen.map(member -> member.flags.name())
                            .filter(name ->
                                    cluster.state().serves() && !cluster.state().serves(name))
                            .ifPresent(cluster.faults()::deleteClaim);
                })
                .destructive();
    }

    /** The loss of a node, which returns later. */
    static Fault<TestCluster> aNode() {
        return Fault.<TestCluster>lasting("a node is lost", Kind.PODS, (_, cluster, choice) -> {
                    var chosen = dispensable(cluster, choice);
                    chosen.ifPresent(cluster.faults()::loseNode);
                    return () -> chosen.ifPresent(member -> cluster.runtime().returns(member.flags.name()));
                })
                .destructive();
    }

    /** A DNS failure: existing connections stay, and starting members find no peers. */
    static Fault<TestCluster> noNames() {
        return Fault.lasting("names do not resolve", Kind.NETWORK, (_, cluster, _) -> {
            cluster.model().resolves(false);
            return () -> cluster.model().resolves(true);
        });
    }

    /** A hibernation in the middle of other changes. */
    static Fault<TestCluster> hibernation() {
        return hibernation(_ -> true);
    }

    static Fault<TestCluster> hibernation(Predicate<TestCluster> allowed) {
        return Fault.<TestCluster>lasting("asleep", Kind.CONFIGURATION, (_, cluster, _) -> {
                    int awake = cluster.size();
                    cluster.resize(allowed.test(cluster) ? 0 : awake);
                    return () -> {
                        if (cluster.size() == 0) {
                            cluster.resize(awake);
                        }
                    };
                })
                .destructive();
    }

    private static Fault<TestCluster> edit(String what, Consumer<TestCluster> deed) {
        return Fault.once(what, Kind.CONFIGURATION, (_, cluster, _) -> deed.accept(cluster));
    }

    // destructive, because it may repeat the bootstrap, which creates more objects than a run without the fault
    private static Fault<TestCluster> specMistake(String what, String field, String json) {
        return Fault.<TestCluster>lasting(what, Kind.CONFIGURATION, (_, cluster, _) -> {
                    cluster.editSpec(field, json);
                    return () -> cluster.editSpec(field, "null");
                })
                .destructive();
    }

    private static void delete(TestCluster cluster, String path) {
        cluster.kubernetes().delete(path);
    }

    private static void patch(TestCluster cluster, String path, String patch) {
        if (cluster.kubernetes().get(path).isPresent()) {
            cluster.kubernetes().patch(path, patch);
        }
    }

    private static void label(TestCluster cluster, RandomGenerator choice, String label, String value) {
        any(cluster, choice)
                .ifPresent(member -> patch(
                        cluster,
                        TestCluster.PODS + "/" + member.flags.name(),
                        "{\"metadata\":{\"labels\":{\"" + label + "\":" + value + "}}}"));
    }

    private static Optional<EtcdProcess> any(TestCluster cluster, RandomGenerator choice) {
        var running = cluster.model().running(_ -> true);
        return running.isEmpty() ? Optional.empty() : Optional.of(running.get(choice.nextInt(running.size())));
    }

    // only while the cluster is complete: otherwise the test itself would destroy the quorum
    private static Optional<EtcdProcess> dispensable(TestCluster cluster, RandomGenerator choice) {
        return cluster.canLoseOne() ? any(cluster, choice) : Optional.empty();
    }

    private static void kill(Sim sim, TestCluster cluster, RandomGenerator choice) {
        any(cluster, choice).ifPresent(cluster.model()::kill);
    }

    private static void losePod(Sim sim, TestCluster cluster, RandomGenerator choice) {
        dispensable(cluster, choice)
                .ifPresent(member -> cluster.kubernetes().delete(TestCluster.PODS + "/" + member.flags.name()));
    }

    private static Runnable pause(Sim sim, TestCluster cluster, RandomGenerator choice) {
        var chosen = any(cluster, choice);
        chosen.ifPresent(cluster.model()::pause);
        return () -> chosen.ifPresent(cluster.model()::resume);
    }

    private static Runnable cut(Sim sim, TestCluster cluster, RandomGenerator choice) {
        var running = cluster.model().running(_ -> true);
        if (running.size() > 1) {
            cluster.model()
                    .cut(
                            running.get(choice.nextInt(running.size())).address,
                            running.get(choice.nextInt(running.size())).address);
        }
        return cluster.model()::heal;
    }

    private static Runnable slowStarts(Sim sim, TestCluster cluster, RandomGenerator choice) {
        cluster.model().slowStarts(Duration.ofSeconds(choice.nextInt(1, SLOWEST_START_SECONDS)));
        return () -> cluster.model().slowStarts(Duration.ZERO);
    }

    private static Runnable crashLoop(Sim sim, TestCluster cluster, RandomGenerator choice) {
        var chosen = any(cluster, choice);
        chosen.ifPresent(member -> {
            cluster.model().fails(member.flags.name());
            cluster.model().kill(member);
        });
        return () -> chosen.ifPresent(member -> cluster.model().recovers(member.flags.name()));
    }
}
