package io.operatorlib.enginetests.engine.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.CommandResult;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.PodClient;
import io.operatorlib.PodClientException;
import io.operatorlib.PodCommand;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How commands in pods meet the fence, crash points, the dry run and the permissions. */
class PodCommandsTest {
    record Spec(int size) {}

    record Status(boolean done) {}

    record Promote() implements ExternalAction {}

    private static final Kind<Spec, Status> KIND = Kind.of("example.com", "v1", "Server", Spec.class, Status.class);
    private static final String POD = "/api/v1/namespaces/default/pods/db";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<String> ran = new ArrayList<>();
    private final Map<String, PodClient> clients = new HashMap<>();
    private final List<String> failures = new ArrayList<>();
    private UnaryOperator<PodCommand> setWait = command -> command.waitAtMost(MINUTE);
    private Sim sim = Sim.seeded(1);
    private Runnable betweenCommands = () -> {};

    @AfterEach
    void endSimulation() {
        sim.close();
    }

    @Test
    void eachCommandOfAnActionIsACrashPointAndThoseOfPollsAreNone() {
        SimCluster cluster = run(declared());
        List<String> effects = sim.effects();
        String second = "POST " + POD + "/exec?{command=promote, container=main}";
        assertThat(effects)
                .filteredOn(each -> each.contains("/exec"))
                .containsExactly(second.replace("promote", "prepare"), second);
        assertThat(cluster.mutationsByOperator())
                .filteredOn(each -> each.subresource().equals("exec"))
                .hasSize(2);
        sim.quiet(MINUTE);

        sim.close();
        ran.clear();
        sim = Sim.crashing(1, CrashPoint.of(effects.indexOf(second) + 1, CrashPoint.Moment.BEFORE));
        run(declared());
        assertThat(ran).filteredOn(each -> !each.equals("role")).containsExactly("prepare", "prepare", "promote");
    }

    @Test
    void aLeaderThatLosesItsLeaseStartsNoFurtherCommand() {
        betweenCommands = () -> {
            sim.begin(new ApiFault.Refuse(
                    request -> request.path().contains("/leases"), 503, "ServiceUnavailable", Duration.ZERO));
            ignoreInterruptsFor(LeaderElection.DURATION);
            ran.add("the Lease has expired");
            try {
                Objects.requireNonNull(clients.get("poll")).exec(command("role"));
            } catch (LeadershipLostException _) {
                ran.add("the poll is fenced");
            }
        };
        run(elected());
        assertThat(ran).contains("prepare").endsWith("the Lease has expired", "the poll is fenced");
    }

    @Test
    void underAnElectionAPollWaitsUntilTheTimeoutOfItsCommand() {
        setWait = command -> command.waitAtMost(Duration.ofSeconds(40));
        SimCluster cluster = run(elected());
        var timeouts = new HashSet<Duration>();
        cluster.onExec((_, command) -> {
            timeouts.add(command.timeout());
            return Optional.empty();
        });
        sim.pass(MINUTE.multipliedBy(3));

        assertThat(timeouts).containsExactly(Duration.ofSeconds(40));
        assertThat(printServer(cluster))
                .contains("it did not end within its timeout")
                .doesNotContain("Lease");
    }

    @Test
    void underAnElectionAnActionWaitsUntilItsDeadline() {
        SimCluster cluster = run(elected());
        var timeouts = new HashSet<Duration>();
        cluster.onExec((_, command) -> {
            if (command.arguments().get(0).equals("role")) {
                return Optional.of(new CommandResult(0, "replica", ""));
            }
            timeouts.add(command.timeout());
            return Optional.empty();
        });
        sim.pass(MINUTE.multipliedBy(3));

        assertThat(timeouts).containsExactly(Controller.ACT_DEADLINE.minusMillis(500));
        assertThat(printServer(cluster)).contains("it did not end within the deadline of its action");
    }

    @Test
    void aLostLeaseEndsTheWaitOfAPoll() {
        SimCluster cluster = run(elected());
        cluster.onExec((_, _) -> Optional.empty());
        sim.pass(Duration.ofSeconds(20));
        assertThat(failures).isEmpty();

        sim.begin(new ApiFault.Refuse(
                request -> request.path().contains("/leases"), 503, "ServiceUnavailable", Duration.ZERO));
        sim.pass(LeaderElection.DURATION);

        assertThat(failures).singleElement().asString().endsWith("this replica has lost its Lease");
    }

    @Test
    void theClientOfAnActionEndsWithIt() {
        run(declared());
        assertThatThrownBy(() -> Objects.requireNonNull(clients.get("action")).exec(command("late")))
                .hasMessageContaining("the action has ended");
    }

    @Test
    void aDryRunRunsOnlyTheCommandsOfPolls() throws InterruptedException {
        SimCluster cluster = run(Operator.named("crds")
                .crd(Crd.hub(KIND))
                .controller(Controller.of(KIND).reconcile(_ -> Plan.withoutStatus())));
        var environment = OperatorEnvironment.of(sim.client(cluster.server().as(Caller.ADMIN)), sim.scheduler());
        assertThat(declared().dryRun(environment, MINUTE))
                .contains("ACT Server default/db: Promote[]")
                .doesNotContain("exec");
        assertThat(ran).containsOnly("role");
    }

    @Test
    void aMissingPermissionIsNamedInTheStatusAndAtTheStart() {
        SimCluster cluster = run(undeclared());
        assertThat(ran).isEmpty();
        assertThat(cluster.get("/apis/example.com/v1/namespaces/default/servers/db")
                        .orElseThrow()
                        .toString())
                .contains("ControllerOptions.podClientMay");

        KubeApi stranger = sim.client(cluster.server().as(Caller.user("stranger")));
        RunningOperator running =
                declared().withoutHttpServer().serve(OperatorEnvironment.of(stranger, sim.scheduler()));
        sim.pass(Duration.ofSeconds(5));
        assertThat(running.problems().toString()).contains("create pods/exec").doesNotContain("pods/log");
    }

    private void ignoreInterruptsFor(Duration time) {
        Duration end = sim.elapsed().plus(time);
        while (sim.elapsed().compareTo(end) < 0) {
            try {
                sim.scheduler().sleep(Duration.ofSeconds(1));
            } catch (InterruptedException _) {
                sim.note("the handler ignores an interrupt");
            }
        }
    }

    private SimCluster run(Operator operator) {
        SimCluster cluster = SimCluster.running(sim, _ -> operator);
        cluster.apply(POD, """
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": {"containers": [{"name": "main", "image": "db"}]}}""");
        cluster.patch(POD + "/status", """
                {"status": {"containerStatuses": [{"name": "main", "state": {"running": {}}}]}}""");
        cluster.onExec((_, command) -> {
            ran.add(command.arguments().get(0));
            return Optional.of(new CommandResult(0, ran.contains("promote") ? "primary" : "replica", ""));
        });
        cluster.create(KIND, "db", new Spec(1));
        sim.pass(MINUTE);
        return cluster;
    }

    private Operator declared() {
        return undeclared().options(ControllerOptions.of(KIND).podClientMay("exec"));
    }

    private Operator elected() {
        return declared().leaderElection(LeaderElection.lease("server").namespace("default"));
    }

    private static String printServer(SimCluster cluster) {
        return cluster.get("/apis/example.com/v1/namespaces/default/servers/db")
                .orElseThrow()
                .toString();
    }

    private Operator undeclared() {
        var controller = Controller.of(KIND)
                .pollsPods(String.class, Duration.ofSeconds(5), MINUTE, (_, pods) -> {
                    clients.put("poll", pods);
                    try {
                        return pods.exec(command("role")).stdout();
                    } catch (PodClientException e) {
                        failures.add(String.valueOf(e.getMessage()));
                        throw e;
                    }
                })
                .handles(Promote.class, (_, _, context) -> {
                    clients.put("action", context.pods());
                    context.pods().exec(command("prepare"));
                    betweenCommands.run();
                    context.pods().exec(command("promote"));
                })
                .reconcile(seen -> {
                    String role = seen.externalState(String.class).known().orElse("");
                    var plan = Plan.of(new Status(role.equals("primary")));
                    return role.equals("replica") ? plan.run(new Promote()) : plan;
                });
        return Operator.named("server-operator").crd(Crd.hub(KIND)).controller(controller);
    }

    private PodCommand command(String program) {
        return setWait.apply(PodCommand.of(new ResourceKey("default", "db"), "main", program, "s3cret"));
    }
}
