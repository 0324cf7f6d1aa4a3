package io.operatorlib.testing.rules;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetOrdinals;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** The rules for members judge an operator by what it does in an undisturbed run, and not by what most operators do. */
@LargeOnly
class UnusualMembersTest {
    record Spec(int size, String version) {}

    record Status() {}

    record Announce() implements ExternalAction {}

    interface Chat {
        void post();
    }

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    private static final Duration GRACE = Duration.ofMinutes(1);

    private static ChaosScenario<SimCluster> scenario(Function<SimPorts, Controller<Spec, Status>> controller) {
        return ChaosScenario.ofFixture(
                        "app",
                        sim -> SimCluster.running(
                                sim,
                                ports ->
                                        Operator.named("apps").crd(Crd.hub(APP)).controller(controller.apply(ports))),
                        cluster -> cluster)
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(APP, "a", new Spec(3, "1"));
    }

    private static V1PodTemplateSpec buildPod(Observed<Spec, Status> seen, String restartPolicy) {
        var container = new V1Container().name("app").image("app:" + seen.spec().version());
        return new V1PodTemplateSpec()
                .spec(new V1PodSpec().restartPolicy(restartPolicy).addContainersItem(container));
    }

    private static V1StatefulSet buildServers(Observed<Spec, Status> seen, int size) {
        return Resources.statefulSet(seen.childMeta("db"), Map.of("app", "a"), size, buildPod(seen, "Always"));
    }

    private static Plan<Status> stopForMigration(Observed<Spec, Status> seen) {
        var job = new V1Job()
                .metadata(seen.childMeta("migration"))
                .spec(new V1JobSpec().template(buildPod(seen, "Never")));
        var migration = Rollout.of(seen, job);
        var servers = Rollout.of(seen, buildServers(seen, seen.spec().size()));
        var plan = Plan.of(new Status()).condition(Rollout.allReady(migration, servers));
        if (!migration.complete()) {
            plan = plan.apply(Rollout.of(seen, buildServers(seen, 0)));
        }
        return plan.applyAndWait(migration).apply(servers);
    }

    private static Plan<Status> numberFromOne(Observed<Spec, Status> seen) {
        V1StatefulSet set = buildServers(seen, seen.spec().size());
        set.getSpec()
                .ordinals(new V1StatefulSetOrdinals().start(1))
                .addVolumeClaimTemplatesItem(
                        Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null));
        var servers = Rollout.of(seen, set);
        return Plan.of(new Status()).apply(servers).condition(servers.readyCondition());
    }

    private static Controller<Spec, Status> announceDeletion(Chat chat) {
        return Controller.of(APP)
                .handles(Announce.class, (_, _, _) -> {
                    try {
                        chat.post();
                    } catch (UncheckedIOException _) {
                        // the message is a courtesy
                    }
                })
                .cleanup(
                        "example.com/grace",
                        seen -> Plan.<Status>withoutStatus()
                                .runOnce("announced", "1", new Announce())
                                .requeueAfter(Duration.ofSeconds(10))
                                .waitUntil(
                                        seen.now()
                                                .isAfter(Objects.requireNonNull(
                                                                seen.meta().deletionTimestamp())
                                                        .plus(GRACE)),
                                        "the clients have left"))
                .reconcile(_ -> Plan.of(new Status()));
    }

    @Test
    void theServersMayStopForAMigrationWhileOneIsUnready() throws Throwable {
        var scenario = scenario(_ -> Controller.of(APP)
                        .owns(V1Job.class)
                        .owns(V1StatefulSet.class)
                        .reconcile(UnusualMembersTest::stopForMigration))
                .edit("upgrade", APP, "a", spec -> new Spec(spec.size(), "2"))
                .eventually("the app is ready", cluster -> cluster.isReady(APP, "a"));

        Shops.run("unreadyPods", scenario);
    }

    @Test
    void theReportNamesTheClaimOfTheRemovedMemberIfTheOrdinalsStartAtOne() {
        var scenario = scenario(
                        _ -> Controller.of(APP).owns(V1StatefulSet.class).reconcile(UnusualMembersTest::numberFromOne))
                .edit("shrink", APP, "a", spec -> new Spec(2, spec.version()))
                .eventually("the app is ready", cluster -> cluster.isReady(APP, "a"));

        assertThatThrownBy(() -> Shops.run("scaleDowns", scenario))
                .hasMessageContaining("default/data-a-db-3 stays after a scale-down");
    }

    @Test
    void aCleanupThatAlwaysWaitsForAMinuteDoesNotGiveUp() throws Throwable {
        Shops.run("longOutages", scenario(ports -> announceDeletion(ports.proxy(Chat.class, () -> {}))));
    }
}
