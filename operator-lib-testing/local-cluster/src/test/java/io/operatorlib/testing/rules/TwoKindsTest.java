package io.operatorlib.testing.rules;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.Selection;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Neighbour;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** The checks find the bugs of an operator with a server and its users, and pass the operator without them. */
@LargeOnly
class TwoKindsTest {
    enum Bug {
        NONE,
        SENDS_PASSWORD_ONCE,
        TAKES_SERVER_FOR_GRANTED,
        LABELS_PODS_OF_ALL_NAMESPACES,
        KEEPS_PROBLEM,
        FAILS_FOR_REMOVED_USER
    }

    record ServerSpec() {}

    record UserSpec() {}

    record Status(String problem) {}

    record Login(String password) {
        @Override
        public String toString() {
            return "a login";
        }
    }

    interface Admin {
        void putUser(Login login);

        void putQuota();

        /** Returns whether the user existed. */
        boolean removeUser();
    }

    private static final class OneUser implements Admin {
        private final AtomicBoolean exists = new AtomicBoolean();

        @Override
        public void putUser(Login login) {
            exists.set(true);
        }

        @Override
        public void putQuota() {}

        @Override
        public boolean removeUser() {
            return exists.getAndSet(false);
        }
    }

    record PutUser() implements ExternalAction {}

    record RemoveUser() implements ExternalAction {}

    record ReleasePods() implements ExternalAction {}

    private static final Kind<ServerSpec, Status> SERVER =
            Kind.of("example.com", "v1", "Server", ServerSpec.class, Status.class);
    private static final Kind<UserSpec, Status> USER =
            Kind.of("example.com", "v1", "User", UserSpec.class, Status.class);

    private static Controller<ServerSpec, Status> servers(Bug bug) {
        return Controller.of(SERVER)
                .owns(V1Deployment.class)
                .handles(ReleasePods.class, (_, seen, context) -> {
                    var pods = Selection.of(V1Pod.class)
                            .withLabel("server", seen.meta().name());
                    String namespace = bug == Bug.LABELS_PODS_OF_ALL_NAMESPACES
                            ? ""
                            : seen.meta().namespace();
                    for (V1Pod pod : context.client().list(pods, namespace)) {
                        context.client().patch(pod, Map.of("metadata", Map.of("labels", Map.of("released", "true"))));
                    }
                })
                .cleanup("example.com/pods", _ -> Plan.<Status>withoutStatus().run(new ReleasePods()))
                .reconcile(seen -> {
                    var pod = new V1PodTemplateSpec()
                            .spec(new V1PodSpec()
                                    .addContainersItem(
                                            new V1Container().name("server").image("server:1")));
                    var web = Rollout.of(
                            seen,
                            Resources.deployment(
                                    seen.childMeta("web"),
                                    Map.of("server", seen.meta().name()),
                                    1,
                                    pod));
                    return Plan.of(new Status("none")).apply(web).condition(web.readyCondition());
                });
    }

    private static Controller<UserSpec, Status> users(Admin admin, Bug bug) {
        return Controller.of(USER)
                .referencesLocal(SERVER, _ -> Set.of("a"))
                .referencesLocal(V1Secret.class, _ -> Set.of("login"))
                .handles(PutUser.class, (_, seen, _) -> {
                    byte[] password =
                            seen.watched(V1Secret.class).get(0).getData().get("password");
                    admin.putUser(new Login(new String(password, StandardCharsets.UTF_8)));
                    admin.putQuota();
                })
                .handles(RemoveUser.class, (_, _, _) -> {
                    if (!admin.removeUser() && bug == Bug.FAILS_FOR_REMOVED_USER) {
                        throw new IOException("not found");
                    }
                })
                .cleanup("example.com/user", TwoKindsTest::removeUser)
                .reconcile(seen -> reconcileUser(seen, bug));
    }

    /** A user goes with its server. */
    private static Plan<Status> removeUser(Observed<UserSpec, Status> seen) {
        boolean hasServer = seen.watched(SERVER).stream()
                .anyMatch(server -> server.metadata().getDeletionTimestamp() == null);
        return hasServer ? Plan.<Status>withoutStatus().run(new RemoveUser()) : Plan.withoutStatus();
    }

    private static Plan<Status> reconcileUser(Observed<UserSpec, Status> seen, Bug bug) {
        if (seen.watched(V1Secret.class).isEmpty()
                || (seen.watched(SERVER).isEmpty() && bug != Bug.TAKES_SERVER_FOR_GRANTED)) {
            return Plan.of(new Status(seen.watched(V1Secret.class).isEmpty() ? "no Secret" : "none"))
                    .condition(Condition.ready(false, "Missing", "it needs the Secret login and the Server a"));
        }
        String server = seen.watched(SERVER).get(0).metadata().getName();
        String version = bug == Bug.SENDS_PASSWORD_ONCE ? "1" : Resources.contentHash(seen.watched(V1Secret.class));
        String problem =
                bug == Bug.KEEPS_PROBLEM ? seen.status().map(Status::problem).orElse("none") : "none";
        return Plan.of(new Status(problem))
                .runOnce("user", version, new PutUser())
                .condition(Condition.ready(true, "Created", "on " + server));
    }

    private static SimCluster start(Sim sim, Bug bug) {
        var admin = new OneUser();
        return SimCluster.running(
                sim,
                ports -> Operator.named("servers")
                        .crd(Crd.hub(SERVER))
                        .crd(Crd.hub(USER))
                        .controller(servers(bug))
                        .controller(users(ports.proxy(Admin.class, admin), bug))
                        .options(ControllerOptions.of(SERVER).actionsMay(V1Pod.class, "list", "patch")));
    }

    private static ChaosScenario<SimCluster> scenario(Bug bug) {
        return ChaosScenario.ofFixture("servers", sim -> start(sim, bug), cluster -> cluster)
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given("{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: first}}")
                .given(SERVER, "a", new ServerSpec())
                .setup((sim, _, _) -> sim.pass(Duration.ofSeconds(1))) // the operator sees those before the user
                .given(USER, "ann", new UserSpec())
                .eventually("the user is ready", cluster -> cluster.isReady(USER, "ann"));
    }

    private static void runBesideSecondResources(Bug bug) {
        ChaosScenario<SimCluster> scenario = scenario(bug);
        for (Neighbour other : Neighbour.values()) {
            scenario =
                    other == Neighbour.SECOND_RESOURCE ? scenario : scenario.withoutNeighbour(other, "not tested here");
        }
        var _ = Chaos.of(1).neighbours(scenario);
    }

    @Test
    void aChangedPasswordMustBeSentUnlessThatIsDeclared() throws Throwable {
        assertThatThrownBy(() -> Shops.run("sentSecrets", scenario(Bug.SENDS_PASSWORD_ONCE)))
                .hasMessageContainingAll(
                        "the key password of secrets default/login has a new value, and no external write sends it",
                        "scenario.exempt(\"sentSecrets\", \"secrets/login/password\", reason)");

        Shops.run(
                "sentSecrets",
                scenario(Bug.SENDS_PASSWORD_ONCE).exempt("sentSecrets", "secrets/login/password", "intended"));
    }

    @Test
    void aUserMayComeBeforeItsServer() {
        assertThatThrownBy(() -> Shops.run("lateReferences", scenario(Bug.TAKES_SERVER_FOR_GRANTED)))
                .hasMessageContainingAll(
                        "IndexOutOfBounds", "servers.example.com default/a is created after the other resources");
    }

    @Test
    void aCleanupMustSpareThePodsOfAResourceInAnotherNamespace() {
        assertThatThrownBy(() -> runBesideSecondResources(Bug.LABELS_PODS_OF_ALL_NAMESPACES))
                .hasMessageContainingAll(
                        "the operator changed pods default/a-web-", "which belongs to servers.example.com default/a");

        runBesideSecondResources(Bug.NONE);
    }

    @Test
    void theStatusMustDropAProblemThatHasEnded() {
        assertThatThrownBy(() -> Shops.run("lateReferences", scenario(Bug.KEEPS_PROBLEM)))
                .hasMessageContainingAll(
                        "the status still has what it got while secrets default/login was missing", "status.problem");
    }

    @Test
    void theCleanupOfAResourceThatIsDeletedAloneMayRunTwice() {
        var scenario = scenario(Bug.FAILS_FOR_REMOVED_USER);

        assertThatThrownBy(() -> Shops.run("earlyDeletions", scenario)).hasMessageContaining("is deleted alone");
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"sentSecrets", "lateReferences", "earlyDeletions"})
    void theCorrectOperatorPasses(String check) throws Throwable {
        Shops.run(check, scenario(Bug.NONE));
    }
}
