package io.operatorlib.enginetests.engine.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.Shard;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Of several installations one acts on a resource at a time, and the last one that did cleans it up. */
class OtherInstallationsTest {
    private static final String FINALIZER = "example.com/account";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final LeaderElection LEASE = LeaderElection.lease("greeter");
    private static final Operator PLAIN = Operator.named("greeter").withoutHttpServer();
    private static final Operator ELECTED = PLAIN.leaderElection(LEASE.namespace("default"));
    private static final Operator INSTALLED = PLAIN.leaderElection(LEASE.namespace("kube-system"));
    private static final Operator SHARD = ELECTED.shard(Shard.named("rest").withLabels("!region"));

    private final World world = new World();
    private final Map<String, RunningOperator> running = new HashMap<>();

    /** The processes that have acted, without immediate repetitions. */
    private final List<String> turns = new ArrayList<>();

    private final Set<String> cleaners = new HashSet<>();
    private int edits;

    record Act(long generation) implements ExternalAction {}

    @BeforeEach
    void greet() {
        world.greet("hello", "a");
    }

    @AfterEach
    void end() {
        world.close();
    }

    private SimProcess start(String name, Operator operator) {
        return start(name, operator, Caller.user(name, Caller.MASTERS));
    }

    private SimProcess start(String name, Operator operator, Caller caller) {
        var whole = operator.controller(Controller.of(World.GREETING)
                .handles(Act.class, (_, seen, _) -> {
                    if (seen.deleting()) {
                        cleaners.add(name);
                    } else if (turns.isEmpty() || !turns.get(turns.size() - 1).equals(name)) {
                        turns.add(name);
                    }
                })
                .reconcile(OtherInstallationsTest::act)
                .cleanup(FINALIZER, OtherInstallationsTest::act));
        return world.sim.process(
                name, () -> world.server.as(caller), ports -> running.put(name, whole.serve(ports.environment())));
    }

    private static Plan<World.GreetingStatus> act(Observed<World.GreetingSpec, World.GreetingStatus> seen) {
        assertThat(seen.meta().annotations().keySet()).noneMatch(key -> key.startsWith("cleanup."));
        return Plan.<World.GreetingStatus>withoutStatus()
                .run(new Act(seen.meta().generation()));
    }

    private void keepEditing(int seconds) {
        for (int i = 0; i < 2 * seconds; i++) {
            edits++;
            world.patchGreeting("hello", "{'spec':{'text':'" + edits + "'}}");
            world.sim.pass(Duration.ofMillis(500));
        }
    }

    private List<String> problems(String process) {
        return Objects.requireNonNull(running.get(process)).problems();
    }

    @Test
    void aShardStopsBeforeAnOperatorWithoutShardsBeginsAndContinuesAfterIt() {
        start("shard", SHARD);
        keepEditing(5);
        var whole = start("whole", ELECTED);
        keepEditing(25);
        assertThat(turns).containsExactly("shard", "whole");
        assertThat(problems("shard")).singleElement().asString().contains("default/greeter");

        whole.crash();
        keepEditing(25);
        assertThat(turns).containsExactly("shard", "whole", "shard");
        assertThat(problems("shard")).isEmpty();
    }

    @Test
    void anOperatorWithoutAnElectionLeavesAResourceToItsShardWhileThatRuns() {
        var shard = start("shard", SHARD);
        keepEditing(5);
        start("whole", PLAIN);
        keepEditing(25);
        assertThat(turns).containsExactly("shard");
        assertThat(problems("whole")).singleElement().asString().contains("shards");

        shard.crash();
        world.sim.pass(MINUTE);
        assertThat(turns).containsExactly("shard", "whole");
    }

    private Caller allowOnGreetings(String verbs) {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/";
        world.post(
                rbac + "clusterroles",
                "{'metadata':{'name':'few'},'rules':[{'apiGroups':['demo.operatorlib.io'],"
                        + "'resources':['greetings','greetings/status'],'verbs':[" + verbs + "]}]}");
        world.post(
                rbac + "clusterrolebindings",
                "{'metadata':{'name':'few'},'subjects':[{'kind':'User','name':'few'}],"
                        + "'roleRef':{'apiGroup':'rbac.authorization.k8s.io','kind':'ClusterRole','name':'few'}}");
        return Caller.user("few");
    }

    @Test
    void anOperatorThatMayNotReadLeasesRecognisesARunningShardByItsReturningClaim() {
        var shard = start("shard", SHARD);
        keepEditing(5);
        start("whole", PLAIN, allowOnGreetings("'*'"));
        keepEditing(25);
        assertThat(turns).containsExactly("shard");

        shard.crash();
        world.sim.pass(MINUTE.multipliedBy(2));
        assertThat(turns).containsExactly("shard", "whole");
    }

    @Test
    void anOperatorThatMayNotRemoveClaimsStillTakesOverFromAStoppedShard() {
        var shard = start("shard", SHARD);
        keepEditing(5);
        shard.crash();
        start("whole", PLAIN, allowOnGreetings("'get','list','watch'"));
        world.sim.pass(MINUTE);
        assertThat(turns).containsExactly("shard", "whole");
    }

    @Test
    void aLocalRunActsOnlyWhileTheInstalledOperatorHasNoLeader() {
        var installed = start("installed", INSTALLED);
        keepEditing(2);
        start("local", PLAIN.leaderElection(LEASE));
        keepEditing(5);
        assertThat(turns).containsExactly("installed");
        assertThat(problems("local")).singleElement().asString().contains("kube-system/greeter");

        installed.crash();
        world.sim.pass(MINUTE);
        assertThat(turns).containsExactly("installed", "local");

        start("again", INSTALLED);
        world.sim.pass(World.SOON);
        turns.clear();
        keepEditing(5);
        assertThat(turns).containsExactly("again");
    }

    @Test
    void aLocalRunDoesNotWaitForAnInstallationOfOtherNamespaces() {
        start("installed", INSTALLED.namespaces(List.of("kube-public")));
        keepEditing(2);
        start("local", PLAIN.leaderElection(LEASE).namespaces(List.of("default")));
        keepEditing(5);
        assertThat(turns).containsExactly("local");
    }

    private void assertCleanedUpBy(String process) {
        world.deleteGreeting("hello");
        world.sim.pass(MINUTE);
        assertThat(world.greeting("hello")).isEmpty();
        assertThat(cleaners).containsExactly(process);
    }

    @Test
    void theLastHolderCleansUpAResourceThatNoShardSelects() {
        var first = start("rest", SHARD);
        start("east", ELECTED.shard(Shard.named("east").withLabels("region=east")));
        keepEditing(5);
        world.patchGreeting("hello", "{'metadata':{'labels':{'region':'typo'}}}");
        world.sim.pass(World.SOON);
        first.crash();
        start("restarted", SHARD);
        assertCleanedUpBy("restarted");
    }

    private void assign(String team) {
        world.patch("/api/v1/namespaces/default", "{'metadata':{'labels':{'team':" + team + "}}}");
        world.sim.pass(World.SOON);
    }

    @Test
    void theLastOperatorThatSelectedANamespaceCleansUpInIt() {
        start("web", PLAIN.namespacesWithLabel("team", "web"));
        var db = start("db", PLAIN.namespacesWithLabel("team", "db"));
        assign("'web'");
        assign("'db'");
        db.crash();
        assign("null");
        start("restarted", PLAIN.namespacesWithLabel("team", "db"));
        keepEditing(5);
        assertThat(turns).containsExactly("web", "db");
        assertCleanedUpBy("restarted");
    }

    @Test
    void anOperatorThatTakesANamespaceOverByNameCleansUpAlone() {
        start("web", PLAIN.namespacesWithLabel("team", "web"));
        assign("'web'");
        assign("null");
        start("named", PLAIN.namespaces(List.of("default")));
        world.sim.pass(World.SOON);
        assertCleanedUpBy("named");
    }
}
