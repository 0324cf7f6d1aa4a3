package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.Selection;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Problems with owners, watches and leaders that users of other operators and frameworks have reported. */
class ReportedElsewhereTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final World world = new World();
    private final List<RunningOperator> running = new ArrayList<>();

    @AfterEach
    void end() {
        world.close();
    }

    private static Operator operator(Kind<GreetingSpec, GreetingStatus> kind) {
        return Operator.named("greeter")
                .crd(Crd.hub(kind))
                .controller(Controller.of(kind)
                        .owns(Selection.of(V1ConfigMap.class).withLabel("app", "greeter"))
                        .reconcile(seen -> Plan.of(new GreetingStatus(1))
                                .apply(new V1ConfigMap()
                                        .metadata(seen.childMeta("page")
                                                .namespace("default")
                                                .putLabelsItem("app", "greeter"))
                                        .data(Map.of(
                                                "text",
                                                String.valueOf(seen.spec().text()))))));
    }

    private SimProcess start(String name, Operator operator, ApiFault... faults) {
        var process = world.sim.process(
                name,
                () -> world.server.as(Caller.user(name, Caller.MASTERS)),
                ports -> running.add(
                        operator.leaderElection(LeaderElection.lease("greeter")).start(ports.environment())));
        List.of(faults).forEach(process::begin);
        world.sim.pass(Duration.ofSeconds(10));
        return process;
    }

    private void awaitPage(String name, String text) {
        world.sim.eventually(
                MINUTE,
                name + " has the text " + text,
                () -> world.map(name + "-page")
                        .filter(page -> Json.text(page, "data", "text").equals(text)
                                && Json.text(page, "metadata", "labels", "app").equals("greeter"))
                        .isPresent());
    }

    /** https://github.com/kubernetes-sigs/controller-runtime/issues/228 */
    @Test
    void aClusterScopedOwnerNoticesTheLossOfANamespacedChild() {
        start(
                "first",
                operator(Kind.of("demo.operatorlib.io", "v1", "Banner", GreetingSpec.class, GreetingStatus.class)
                        .clusterScoped()));
        world.post(
                "/apis/demo.operatorlib.io/v1/banners",
                "{'apiVersion':'demo.operatorlib.io/v1','kind':'Banner','metadata':{'name':'top'},'spec':{'text':'a'}}");
        awaitPage("top", "a");
        world.sim.pass(MINUTE);

        world.deleteMap("top-page");

        awaitPage("top", "a");
    }

    /** https://github.com/kubevirt/hyperconverged-cluster-operator/pull/1813 */
    @Test
    void aChildThatHasLostTheLabelOfItsCacheIsRepaired() {
        world.greet("hello", "a");
        start("first", operator(World.GREETING));

        world.patchMap("hello-page", "{'metadata':{'labels':{'app':null}}}");

        awaitPage("hello", "a");
    }

    /** https://github.com/linkerd/linkerd2/pull/12021, https://github.com/kubernetes-sigs/controller-runtime/issues/869 */
    @Test
    void changesWhileNoReplicaLeadsAreReconciledAlsoByOneThatLeadsASecondTime() {
        world.greet("hello", "a");
        var replicas = List.of(start("first", operator(World.GREETING)), start("second", operator(World.GREETING)));

        for (int turn = 0; turn < 4; turn++) {
            var cut = new ApiFault.Partition();
            replicas.get(turn % 2).begin(cut);
            world.patchGreeting("hello", "{'spec':{'text':'turn " + turn + "'}}");
            awaitPage("hello", "turn " + turn);
            replicas.get(turn % 2).end(cut);
            world.sim.pass(MINUTE);
        }
    }

    /** https://github.com/operator-framework/java-operator-sdk/issues/1419 */
    @ParameterizedTest
    @ValueSource(ints = {401, 403})
    void itWorksAgainAfterItsPermissionsWereRevokedForAnHour(int code) {
        world.greet("hello", "a");
        var process = start("first", operator(World.GREETING));
        var revoked = new ApiFault.Refuse(_ -> true, code, "Revoked", Duration.ZERO);

        process.begin(revoked);
        world.sim.pass(Duration.ofHours(1));
        assertThat(running.get(0).ready()).isFalse();
        world.patchGreeting("hello", "{'spec':{'text':'b'}}");
        process.end(revoked);

        awaitPage("hello", "b");
        assertThat(running.get(0).ready()).isTrue();
    }

    /** https://github.com/operator-framework/java-operator-sdk/issues/1405 */
    @Test
    void anOperatorThatCanWatchNoneOfItsNamespacesNamesThemUntilItCan() {
        world.greet("hello", "a");
        var forbidden = new ApiFault.Refuse(
                request -> request.path().matches(".*/namespaces/\\w+/.*"), 403, "Forbidden", Duration.ZERO);
        world.sim.begin(forbidden);
        world.start(operator(World.GREETING).namespaces(List.of("default", "other")));

        world.sim.pass(MINUTE);
        assertThat(world.running.get(0).ready()).isFalse();
        assertThat(world.running.get(0).problems()).anyMatch(problem -> problem.contains("/other/"));
        world.sim.end(forbidden);

        awaitPage("hello", "a");
    }

    private static ApiFault.Refuse forbidden(String namespace) {
        return new ApiFault.Refuse(
                request -> request.path().contains("/namespaces/" + namespace + "/greetings"),
                403,
                "Forbidden",
                Duration.ZERO);
    }

    private static Operator skipping() {
        return operator(World.GREETING).namespaces(List.of("default", "other"));
    }

    @Test
    void aSkippedNamespaceStopsNeitherTheStartNorTheNextLeader() {
        world.greet("hello", "a");
        var first = start("first", skipping(), forbidden("other"));
        start("second", skipping(), forbidden("other"));
        awaitPage("hello", "a");

        world.sim.pass(MINUTE);
        assertThat(running).allMatch(RunningOperator::ready);
        assertThat(running.get(0).problems()).singleElement().asString().contains("/other/");
        first.crash();
        world.patchGreeting("hello", "{'spec':{'text':'b'}}");

        awaitPage("hello", "b");
    }

    @Test
    void aSkippedNamespaceIsNotReconciledFromWhatTheStandbySawBeforeItWasForbidden() {
        world.greet("hello", "a");
        var first = start("first", skipping());
        var second = start("second", skipping());
        awaitPage("hello", "a");
        first.crash();
        var forbidden = forbidden("default");
        second.begin(forbidden);
        world.sim.pass(MINUTE);

        world.patchGreeting("hello", "{'spec':{'text':'b'}}");
        world.deleteMap("hello-page");
        world.sim.pass(MINUTE);
        assertThat(world.map("hello-page")).isEmpty();
        second.end(forbidden);

        awaitPage("hello", "b");
    }

    @Test
    void aSelectionOfOneNamespaceIsWatchedThereAlsoOutsideTheOperatorsNamespaces() {
        var settings = Selection.of(V1ConfigMap.class).withField("metadata.namespace", "kube-system");
        var operator = Operator.named("greeter")
                .crd(Crd.hub(World.GREETING))
                .namespaces(List.of("default"))
                .controller(Controller.of(World.GREETING)
                        .watches(settings, (_, _) -> true)
                        .reconcile(seen -> Plan.of(new GreetingStatus(
                                seen.watched(V1ConfigMap.class).size()))));
        assertThat(operator.rbacManifests().split("---", -1))
                .filteredOn(role -> role.contains("configmaps"))
                .singleElement()
                .asString()
                .contains("kind: Role", "namespace: kube-system");
        world.greet("hello", "a");
        start("first", operator);
        world.post("/api/v1/namespaces/kube-system/configmaps", "{'metadata':{'name':'settings'}}");
        world.post("/api/v1/namespaces/default/configmaps", "{'metadata':{'name':'other'}}");

        world.settle("hello");
        assertThat(Json.number(0, world.greeting("hello").orElseThrow(), "status", "pages"))
                .isOne();
    }
}
