package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.ValueInternals;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.access.AccessCheck;
import io.operatorlib.internal.access.RequiredPermissions;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** The roles that an operator's wiring gives, and the check that it has them. */
class AccessTest {
    private static final Caller GREETER = Caller.user("greeter");
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";

    private static final Controller<GreetingSpec, GreetingStatus> CONTROLLER = Controller.of(World.GREETING)
            .owns(V1ConfigMap.class)
            .watches(V1Secret.class, _ -> Set.of())
            .reconcile(seen -> Plan.of(new GreetingStatus(1))
                    .event("Greeted", "hello")
                    .apply(new V1ConfigMap().metadata(seen.childMeta("page")).data(Map.of("a", "b"))))
            .cleanup("demo.operatorlib.io/pages", seen -> {
                var plan = Plan.of(new GreetingStatus(1));
                for (V1ConfigMap page : seen.owned(V1ConfigMap.class)) {
                    plan = plan.delete(page);
                }
                return plan;
            });

    private static final Operator OPERATOR =
            Operator.named("greeter").crd(Crd.hub(World.GREETING)).controller(CONTROLLER);

    private static Map<?, ?> metadata(Object role) {
        return (Map<?, ?>) Objects.requireNonNull(((Map<?, ?>) role).get("metadata"));
    }

    private static void grant(World world, String roles) {
        for (Object role : new Yaml().loadAll(roles)) {
            String name = String.valueOf(metadata(role).get("name"));
            Object namespace = metadata(role).get("namespace");
            String path = RBAC + (namespace == null ? "/cluster" : "/namespaces/" + namespace + "/");
            world.post(path + "roles", new Gson().toJson(role));
            world.post(
                    path + "rolebindings",
                    "{'metadata':{'name':'" + name + "'},'roleRef':{'apiGroup':'rbac.authorization.k8s.io',"
                            + "'kind':'" + ((Map<?, ?>) role).get("kind") + "','name':'" + name
                            + "'},'subjects':[{'kind':'User','name':'greeter',"
                            + "'apiGroup':'rbac.authorization.k8s.io'}]}");
        }
    }

    @Test
    void withTheRolesOfItsWiringAnOperatorDoesAllItsWork() {
        try (var world = new World()) {
            grant(world, OPERATOR.rbacManifests());
            world.sim.operator(() -> world.server.as(GREETER), ports -> {
                var _ = OPERATOR.start(ports.environment());
            });
            world.greet("hello", "a");
            world.settle("hello");
            assertThat(world.items("/apis/events.k8s.io/v1/namespaces/default/events"))
                    .hasSize(1);
            world.deleteGreeting("hello");
            world.sim.eventually(
                    World.SOON, "it is gone", () -> world.greeting("hello").isEmpty());
        }
    }

    @Test
    void aNamespaceThatLooksLikeANumberOrAFlagStaysText() {
        var namespaces = new ArrayList<Object>();
        new Yaml()
                .loadAll(OPERATOR.namespaces(List.of("123", "on")).rbacManifests())
                .forEach(role -> namespaces.add(metadata(role).get("namespace")));
        assertThat(namespaces).contains("123", "on");
    }

    @Test
    void whatIsMissingIsNamedUntilItIsGranted() {
        try (var world = new World()) {
            var checks = new ArrayList<AccessCheck>();
            world.sim.operator(() -> world.server.as(GREETER), ports -> {
                var check = new AccessCheck(
                        ports.kubeApi(),
                        ports.scheduler(),
                        RequiredPermissions.of(
                                List.of(Crd.hub(World.GREETING)),
                                CrdPolicy.APPLY,
                                List.of(ValueInternals.declarationsOf(CONTROLLER))),
                        List.of());
                checks.add(check);
                check.start();
            });
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(checks.get(0).missing())
                    .contains(
                            "list greetings.demo.operatorlib.io",
                            "patch greetings/status.demo.operatorlib.io",
                            "update greetings/finalizers.demo.operatorlib.io",
                            "watch configmaps",
                            "create events.events.k8s.io",
                            "patch customresourcedefinitions.apiextensions.k8s.io greetings.demo.operatorlib.io")
                    .doesNotContain("delete configmaps");
            grant(world, OPERATOR.rbacManifests());
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(checks.get(0).missing()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "events.k8s.io"})
    void eitherGroupOfEventsIsEnoughToBecomeReady(String group) {
        try (var world = new World()) {
            grant(world, """
                    apiVersion: rbac.authorization.k8s.io/v1
                    kind: ClusterRole
                    metadata: {name: by-hand}
                    rules:
                    - {apiGroups: [demo.operatorlib.io, apiextensions.k8s.io], resources: ["*"], verbs: ["*"]}
                    - {apiGroups: [""], resources: [configmaps, secrets], verbs: ["*"]}
                    - {apiGroups: ["%s"], resources: [events], verbs: [create, patch]}
                    """.formatted(group));
            world.sim.operator(
                    () -> world.server.as(GREETER),
                    ports -> world.running.add(OPERATOR.withoutHttpServer().serve(ports.environment())));
            world.greet("hello", "a");
            world.settle("hello");

            assertThat(world.items("/api/v1/namespaces/default/events")).hasSize(1);
            assertThat(world.running.get(0).problems()).isEmpty();
            assertThat(world.running.get(0).ready()).isTrue();
        }
    }

    /** What the printed roles allow, for example {@code create leases in own}. */
    private static List<String> grants(Operator operator) {
        return grants(operator.rbacManifests());
    }

    private static List<String> grants(String roles) {
        var grants = new ArrayList<String>();
        for (Object document : new Yaml().loadAll(roles)) {
            JsonObject role = new Gson().toJsonTree(document).getAsJsonObject();
            String namespace = Json.text(role, "metadata", "namespace");
            for (JsonObject rule : Json.objects(role, "rules")) {
                for (JsonElement resource : Json.list(rule, "resources")) {
                    Json.list(rule, "verbs")
                            .forEach(verb -> grants.add(verb.getAsString() + " " + resource.getAsString()
                                    + (namespace.isEmpty() ? "" : " in " + namespace)));
                }
            }
        }
        return grants;
    }

    @Test
    void theLeaseAndTheWebhookServerNeedPermissionsInTheirOwnNamespacesOnly() {
        var operator = Operator.named("websites")
                .leaderElection(LeaderElection.lease("websites").namespace("locks"))
                .webhookServer(ConversionServer.behindService("websites")
                        .namespace("own")
                        .converting(Websites.CONVERSION));

        for (List<String> watched : List.of(List.<String>of(), List.of("a"), List.of("a", "own"))) {
            assertThat(grants(operator.namespaces(watched)))
                    .filteredOn(grant -> !grant.contains("events"))
                    .containsExactlyInAnyOrder(
                            "create leases in locks",
                            "get leases in locks",
                            "update leases in locks",
                            "watch leases in locks",
                            "create secrets in own",
                            "get secrets in own",
                            "update secrets in own",
                            "list endpointslices in own",
                            "get services in own",
                            "patch services in own",
                            "create websites in own");
        }
    }

    @Test
    void thePrintedRolesAndTheManifestStayNarrow() {
        var operator = OPERATOR.leaderElection(LeaderElection.lease("greeter"))
                .webhookServer(ConversionServer.behindService("greeter"));
        String[] wide = {
            "create leases", "get leases", "update leases", "update secrets", "patch secrets", "delete secrets"
        };

        assertThat(grants(operator.rbacManifests()))
                .contains("update leases in default")
                .doesNotContain(wide);
        assertThat(grants(operator.namespaces(List.of("a")).rbacManifests()))
                .contains("list secrets in a")
                .doesNotContain("update leases in a", "patch secrets in a")
                .doesNotContain(wide);
        assertThat(grants(operator.installManifest("--image=greeter:1")))
                .contains("list secrets")
                .doesNotContain(wide);
    }

    @Test
    void aKindThatIsOnlyReferencedIsNeverWritten() {
        var controller = Controller.of(World.GREETING)
                .references(V1Secret.class, _ -> Set.of())
                .reconcile(_ -> Plan.withoutStatus());

        assertThat(grants(Operator.named("greeter").controller(controller).rbacManifests()))
                .filteredOn(grant -> grant.contains("secrets"))
                .containsExactly("get secrets", "list secrets", "watch secrets");
    }

    @Test
    void anAssumedNamespaceIsMentioned() {
        var lease = LeaderElection.lease("greeter");

        assertThat(OPERATOR.leaderElection(lease).rbacManifests()).contains("set POD_NAMESPACE");
        assertThat(OPERATOR.leaderElection(lease.namespace("own")).rbacManifests())
                .doesNotContain("POD_NAMESPACE");
    }

    @Test
    void aKindThatIsOnlyWatchedIsNotWrittenUnlessThatIsDeclared() {
        assertThat(grants(OPERATOR))
                .filteredOn(grant -> grant.contains("secrets"))
                .containsExactly("get secrets", "list secrets", "watch secrets");
        assertThat(grants(OPERATOR.options(ControllerOptions.of(World.GREETING).plansMay(V1Secret.class, "patch"))))
                .contains("patch secrets")
                .doesNotContain("delete secrets");
    }

    @Test
    void bindAndEscalateAreExplainedButNotGranted() {
        var operator = Operator.named("greeter").controller(CONTROLLER.owns(V1RoleBinding.class));

        assertThat(operator.rbacManifests()).contains("\"bind\"", "\"escalate\"");
        assertThat(grants(operator)).noneMatch(grant -> grant.startsWith("bind") || grant.startsWith("escalate"));
        assertThat(OPERATOR.rbacManifests()).doesNotContain("escalate");
    }

    @Test
    void migrationAndEventsAboutClusterScopedResourcesReachBeyondTheWatchedNamespaces() {
        var operator = Operator.named("greeter")
                .namespaces(List.of("a"))
                .crd(Crd.hub(Websites.V2).spoke(CrdVersion.of(Websites.V1)))
                .controller(Controller.of(World.GREETING.clusterScoped()).reconcile(_ -> Plan.withoutStatus()));

        assertThat(grants(operator)).contains("list websites", "patch websites", "create events in default");
        assertThat(operator.rbacManifests()).contains("name: greeter-migration");
    }

    @Test
    void theCheckAsksInTheNamespaceOfTheLeaseAndOutlastsABusyServer() {
        try (var world = new World()) {
            var running = new ArrayList<RunningOperator>();
            grant(world, OPERATOR.rbacManifests());
            world.post("/api/v1/namespaces", "{'metadata':{'name':'own'}}");
            var operator = OPERATOR.leaderElection(
                            LeaderElection.lease("greeter").namespace("own"))
                    .withoutHttpServer();
            world.sim.operator(
                    () -> world.server.as(GREETER), ports -> running.add(operator.serve(ports.environment())));
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(running.get(0).problems())
                    .contains("permission is missing: update leases.coordination.k8s.io greeter in own");

            var busy = ApiFault.Refuse.tooManyRequests(Duration.ZERO);
            world.sim.begin(busy);
            world.sim.pass(Duration.ofSeconds(20));
            world.sim.end(busy);
            grant(world, operator.rbacManifests().split("---\n", -1)[1]);

            world.sim.pass(Duration.ofMinutes(1));
            world.sim.eventually(World.SOON, "it is ready", running.get(0)::ready);
        }
    }

    @Test
    void anOperatorOfSomeNamespacesNeedsRolesThere() {
        var roles = OPERATOR.namespaces(List.of("a", "b")).rbacManifests();
        var kinds = new ArrayList<String>();
        for (Object document : new Yaml().loadAll(roles)) {
            var role = (Map<?, ?>) document;
            var meta = metadata(document);
            kinds.add(role.get("kind") + " " + meta.get("name")
                    + (meta.containsKey("namespace") ? " in " + meta.get("namespace") : ""));
        }
        assertThat(kinds)
                .containsExactly(
                        "ClusterRole greeter",
                        "Role greeter in a",
                        "Role greeter in b",
                        "Role greeter-plans in a",
                        "Role greeter-plans in b");
    }
}
