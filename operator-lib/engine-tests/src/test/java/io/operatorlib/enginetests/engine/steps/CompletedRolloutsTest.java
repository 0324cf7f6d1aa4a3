package io.operatorlib.enginetests.engine.steps;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.controller;
import static io.operatorlib.enginetests.engine.Apps.job;
import static io.operatorlib.enginetests.engine.Apps.map;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static io.operatorlib.enginetests.engine.Apps.pods;
import static io.operatorlib.enginetests.engine.Apps.server;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the step of a rollout counts as done. */
class CompletedRolloutsTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    @ParameterizedTest
    @CsvSource({"Deployment, false, false", "StatefulSet, false, false", "Deployment, true, true"})
    void aPodThatFailsAfterItsRolloutHoldsNothingBack(String kind, boolean awaited, boolean stays) {
        var controller = controller().owns(V1StatefulSet.class).reconcile(seen -> {
            var labels = Map.of("app", "web");
            var web = Rollout.of(
                    seen,
                    kind.equals("Deployment")
                            ? Resources.deployment(seen.childMeta("web"), labels, 3, pods("web:1", "Always"))
                            : Resources.statefulSet(seen.childMeta("web"), labels, 3, pods("web:1", "Always")));
            var plan = awaited ? plan().applyAndWait(web) : plan().apply(web);
            return (seen.spec().text().equals("open") ? plan.apply(map(seen, "public")) : plan)
                    .prune()
                    .condition(web.readyCondition());
        });
        apps.start(controller);
        apps.declare("a", "open");
        apps.brokenImages.add("web:1");
        apps.cluster.delete(
                V1Pod.class,
                Json.key(apps.cluster.list("/api/v1/namespaces/default/pods").get(2))
                        .name());
        apps.start(controller);

        apps.declare("a", "closed");

        assertThat(apps.has(V1ConfigMap.class, "a-public")).isEqualTo(stays);
        assertThat(apps.condition("a", "Ready")).startsWith("False").contains("2 of 3 pods are available");
    }

    @Test
    void aRevertedSpecHasToBecomeCompleteAgain() {
        apps.start(controller()
                .reconcile(seen -> plan().apply(map(seen, seen.spec().text()))
                        .apply(server(seen, seen.spec().text()))
                        .prune()));
        apps.declare("a", "one");
        apps.declare("a", "two");
        apps.brokenImages.add("one");

        apps.declare("a", "one");

        assertThat(apps.has(V1ConfigMap.class, "a-two")).isTrue();
        assertThat(apps.reconciled("a")).startsWith("False Waiting");
    }

    @Test
    void aRestoredWorkloadHasToBecomeCompleteAgain() {
        apps.start(controller()
                .reconcile(seen -> plan().apply(server(seen, "web"))
                        .runOnce("dns", seen.spec().text(), new Call("dns"))));
        apps.declare("a", "one");
        JsonObject backup = apps.cluster
                .get("/apis/apps/v1/namespaces/default/deployments/a-server")
                .orElseThrow();
        Json.object(backup, "metadata").keySet().removeAll(List.of("uid", "resourceVersion"));
        apps.brokenImages.add("web");
        apps.cluster.delete(V1Deployment.class, "a-server");
        apps.cluster.create(backup);
        apps.settle();

        apps.declare("a", "two");

        assertThat(apps.calls).hasSize(1);
    }

    @Test
    void aRolloutAlsoCountsIfItCompletesWhileThePlanStopsBeforeIt() {
        apps.start(controller()
                .reconcile(seen -> plan().waitUntil(!seen.spec().text().equals("paused"), "the pause ends")
                        .apply(server(seen, "web"))
                        .runOnce("dns", "yes", new Call("dns"))));
        apps.cluster.create(APP, "a", new Spec(""));
        apps.sim.pass(Duration.ofSeconds(1));
        apps.declare("a", "paused");
        apps.brokenImages.add("web");
        apps.cluster.delete(
                V1Pod.class,
                Json.key(apps.cluster.list("/api/v1/namespaces/default/pods").get(0))
                        .name());
        apps.settle();
        assertThat(apps.calls).isEmpty();

        apps.declare("a", "");

        assertThat(apps.calls).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false"})
    void twoRolloutsOfOneWorkloadAreRefusedUnlessThePlanStopsBetweenThem(boolean alwaysStops, boolean refused) {
        apps.start(controller().reconcile(seen -> {
            var migration = job(seen, "migrate");
            var web = server(seen, "web");
            var plan = alwaysStops || !migration.complete() ? plan().applyAndWait(server(seen, "maintenance")) : plan();
            return plan.applyAndWait(migration).apply(web).applyAndWait(web);
        }));

        apps.cluster.create(APP, "a", new Spec(""));
        apps.sim.eventually(
                Duration.ofMinutes(1),
                "the plan is refused, or goes on after the migration",
                () -> apps.reconciled("a").matches("True.*|.*two different.*")
                        || apps.cluster
                                .get(V1Deployment.class, "a-server")
                                .filter(web -> web.getMetadata().getGeneration() > 4)
                                .isPresent());

        assertThat(apps.reconciled("a").contains("two different rollouts of Deployment default/a-server"))
                .isEqualTo(refused);
        assertThat(apps.reconciled("a").startsWith("True")).isEqualTo(!alwaysStops);
    }
}
