package io.operatorlib.enginetests.rules;

import static io.operatorlib.enginetests.rules.Apps.APP;
import static io.operatorlib.enginetests.rules.Apps.FINALIZER;
import static io.operatorlib.enginetests.rules.Apps.claim;
import static io.operatorlib.enginetests.rules.Apps.controller;
import static io.operatorlib.enginetests.rules.Apps.job;
import static io.operatorlib.enginetests.rules.Apps.login;
import static io.operatorlib.enginetests.rules.Apps.map;
import static io.operatorlib.enginetests.rules.Apps.plainJob;
import static io.operatorlib.enginetests.rules.Apps.plan;
import static io.operatorlib.enginetests.rules.Apps.pods;
import static io.operatorlib.enginetests.rules.Apps.server;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Defaults;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.rules.Apps.Call;
import io.operatorlib.enginetests.rules.Apps.Spec;
import io.operatorlib.enginetests.rules.Apps.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each difference between {@link Defaults#V0_3} and {@link Defaults#V0_4} in how a plan runs, under both. */
class LaterDefaultsTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    @ParameterizedTest
    @CsvSource({
        "V0_3, Deployment, false, true",
        "V0_4, Deployment, false, false",
        "V0_4, StatefulSet, false, false",
        "V0_4, Deployment, true, true"
    })
    void aPodThatFailsAfterItsRolloutHoldsNothingBack(Defaults defaults, String kind, boolean awaited, boolean stays) {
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
        apps.start(defaults, controller);
        apps.declare("a", "open");
        apps.brokenImages.add("web:1");
        apps.cluster.delete(
                V1Pod.class,
                Json.key(apps.cluster.list("/api/v1/namespaces/default/pods").get(2))
                        .name());
        apps.start(defaults, controller);

        apps.declare("a", "closed");

        assertThat(apps.has(V1ConfigMap.class, "a-public")).isEqualTo(stays);
        assertThat(apps.condition("a", "Ready")).startsWith("False").contains("2 of 3 pods are available");
    }

    @Test
    void aRevertedSpecHasToBecomeCompleteAgain() {
        apps.start(
                Defaults.V0_4,
                controller()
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
        apps.start(
                Defaults.V0_4,
                controller()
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
        apps.start(
                Defaults.V0_4,
                controller()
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

    static Stream<Arguments> backups() {
        return combine("rollout", "once", "expiring", "plain", "action");
    }

    @ParameterizedTest
    @MethodSource("backups")
    void aCleanupDoesNotCountTheReconcilersBackup(Defaults defaults, String form) {
        var controller = controller()
                .reconcile(seen -> backUp(seen, form, "dump"))
                .cleanup(
                        FINALIZER,
                        seen -> backUp(seen, form, "dump")
                                .waitUntil(seen.spec().text().equals("go"), "the test goes on")
                                .run(new Call("drop")));
        apps.start(defaults, controller);
        apps.declare("a", "");

        apps.delete("a");
        apps.start(defaults, controller);
        apps.declare("a", "go");

        assertThat(apps.exists("a")).isFalse();
        assertThat(apps.calls).endsWith("drop");
        assertThat(apps.countJobs() + Collections.frequency(apps.calls, "dump"))
                .isEqualTo(defaults == Defaults.V0_4 ? 2 : 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollout", "expiring", "plain", "action"})
    void anUpgradeDuringACleanupTakesNoBackupAfterTheDrop(String form) {
        var controller = controller()
                .reconcile(seen -> plan())
                .cleanup(
                        FINALIZER,
                        seen -> backUp(seen, form, "dump")
                                .runOnce("dropped", "yes", new Call("drop"))
                                .waitUntil(false, "the test ends"));
        apps.start(Defaults.V0_3, controller);
        apps.declare("a", "");
        apps.delete("a");

        apps.start(Defaults.V0_4, controller);

        assertThat(apps.countJobs() + apps.calls.size()).isEqualTo(2);
        assertThat(apps.reconciled("a")).contains("the test ends");
    }

    @Test
    void aCleanupRepeatsAnActionOnlyOnceWhileItsNewRecordCannotBeStored() {
        apps.start(
                Defaults.V0_4,
                controller()
                        .reconcile(seen -> backUp(seen, "action", "dump"))
                        .cleanup(FINALIZER, seen -> backUp(seen, "action", "dump")));
        apps.declare("a", "");
        var outage = new ApiFault.Refuse(
                request -> request.body().contains("child.renewed"), 500, "InternalError", Duration.ZERO);

        apps.sim.begin(outage);
        apps.delete("a");
        assertThat(apps.exists("a")).isTrue();
        apps.sim.end(outage);
        apps.sim.pass(Duration.ofMinutes(5));

        assertThat(apps.exists("a")).isFalse();
        assertThat(apps.calls).containsExactly("dump", "dump");
    }

    static Stream<Arguments> drops() {
        return combine("next job", "job", "plain job", "action", "delete", "foreground delete");
    }

    @ParameterizedTest
    @MethodSource("drops")
    void aCleanupDestroysNothingBesideAFailedBackup(Defaults defaults, String drop) {
        apps.start(
                defaults,
                controller()
                        .reconcile(seen -> plan().apply(claim(seen, "data")))
                        .cleanup(FINALIZER, seen -> {
                            Plan<Status> backup =
                                    backUp(seen, "rollout", seen.spec().text());
                            Plan<Status> plan = (drop.equals("next job") ? backup : plan().independently(backup))
                                    .apply(map(seen, "script"));
                            V1Job job = plainJob(seen.childMeta("drop"), "sql");
                            return switch (drop) {
                                case "action" -> plan.run(new Call("drop"));
                                case "delete" ->
                                    seen.owned(V1PersistentVolumeClaim.class, "a-data")
                                            .map(plan::delete)
                                            .orElse(plan);
                                case "foreground delete" ->
                                    seen.owned(V1PersistentVolumeClaim.class, "a-data")
                                            .map(data -> plan.delete(data, DeletionPropagation.FOREGROUND))
                                            .orElse(plan);
                                case "plain job" -> plan.apply(job);
                                default -> plan.apply(Rollout.of(seen, job));
                            };
                        }));
        apps.declare("a", "broken");

        apps.delete("a");

        assertThat(apps.calls.isEmpty() && apps.countJobs() == 1 && apps.has(V1PersistentVolumeClaim.class, "a-data"))
                .isEqualTo(defaults == Defaults.V0_4);
        assertThat(apps.has(V1ConfigMap.class, "a-script")).isTrue();
        assertThat(apps.reconciled("a")).contains("Job a-backup: failed");
        apps.declare("a", "dump");
        assertThat(apps.exists("a")).isFalse();
    }

    static Stream<Arguments> corrected() {
        return combine("once", "plain");
    }

    @ParameterizedTest
    @MethodSource("corrected")
    void onlyAFailedJobIsReplacedWhenItsSpecChanges(Defaults defaults, String form) {
        apps.start(
                defaults,
                controller().reconcile(seen -> backUp(seen, form, seen.spec().text())));
        apps.declare("a", "broken");
        assertThat(apps.countJobs()).isOne();

        apps.declare("a", "dump:1");
        apps.declare("a", "dump:2");

        assertThat(apps.countJobs()).isEqualTo(defaults == Defaults.V0_4 ? 2 : 1);
    }

    /** A comparison with the stored Job would take this field for a default of the API server. */
    @Test
    void aRemovedDeadlineCountsAsACorrection() {
        apps.start(Defaults.V0_4, controller().reconcile(seen -> {
            V1Job job = plainJob(seen.childMeta("job"), "broken");
            if (seen.spec().text().equals("limited")) {
                job.getSpec().activeDeadlineSeconds(600L);
            }
            return plan().apply(Rollout.of(seen, job).oncePer("dump"));
        }));
        apps.declare("a", "limited");
        apps.declare("a", "");

        assertThat(apps.countJobs()).isEqualTo(2);
    }

    @Test
    void aRemovedArgumentCountsAsACorrection() {
        apps.start(Defaults.V0_4, controller().reconcile(seen -> {
            V1Job job = plainJob(seen.childMeta("job"), "broken");
            if (!seen.spec().text().isEmpty()) {
                job.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .addArgsItem(seen.spec().text());
            }
            return plan().apply(Rollout.of(seen, job).oncePer("dump"));
        }));

        apps.declare("a", "--typo");
        apps.declare("a", "");

        assertThat(apps.countJobs()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"V0_3, true, false", "V0_4, true, true", "V0_4, false, false"})
    void twoRolloutsOfOneWorkloadAreRefusedUnlessThePlanStopsBetweenThem(
            Defaults defaults, boolean alwaysStops, boolean refused) {
        apps.start(defaults, controller().reconcile(seen -> {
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

    @ParameterizedTest
    @CsvSource({
        "V0_3, supplied, True",
        "V0_4, supplied, False SecretProtected",
        "V0_4, a-data, True",
        "V0_4, retained, True"
    })
    void aPasswordMustOutliveEachMountedClaim(Defaults defaults, String mounted, String reconciled) {
        apps.start(defaults, controller().reconcile(seen -> {
            var template = mountWithPassword(mounted);
            return plan().generate(mounted.equals("retained") ? login(seen).retained() : login(seen))
                    .apply(claim(seen, "data"))
                    .apply(Resources.deployment(seen.childMeta("db"), Map.of("app", "db"), 1, template));
        }));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).startsWith(reconciled);
    }

    @ParameterizedTest
    @CsvSource({"Retain, False SecretProtected", "Delete, True"})
    void aPasswordMustOutliveAMountedClaimThatAnotherStatefulSetLeaves(String whenDeleted, String reconciled) {
        apps.start(Defaults.V0_4, controller().owns(V1StatefulSet.class).reconcile(seen -> {
            var store =
                    Resources.statefulSet(seen.childMeta("store"), Map.of("app", "store"), 1, pods("store", "Always"));
            store.getSpec()
                    .addVolumeClaimTemplatesItem(
                            Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null))
                    .persistentVolumeClaimRetentionPolicy(
                            new V1StatefulSetPersistentVolumeClaimRetentionPolicy().whenDeleted(whenDeleted));
            var template = mountWithPassword("data-a-store-0");
            return plan().generate(login(seen))
                    .apply(store)
                    .apply(Resources.deployment(seen.childMeta("db"), Map.of("app", "db"), 1, template));
        }));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).startsWith(reconciled);
    }

    private static V1PodTemplateSpec mountWithPassword(String claim) {
        var template = pods("db", "Always");
        template.getSpec()
                .addVolumesItem(new V1Volume()
                        .name("data")
                        .persistentVolumeClaim(new V1PersistentVolumeClaimVolumeSource().claimName(claim)))
                .getContainers()
                .get(0)
                .addEnvItem(Pods.envFromSecret("PASSWORD", "a-login", "password"));
        return template;
    }

    private static Stream<Arguments> combine(String... forms) {
        return Stream.of(Defaults.V0_3, Defaults.V0_4)
                .flatMap(defaults -> Stream.of(forms).map(form -> Arguments.of(defaults, form)));
    }

    private static Plan<Status> backUp(Observed<?, ?> seen, String form, String image) {
        V1Job job = plainJob(seen.childMeta("backup"), image);
        job.getSpec().ttlSecondsAfterFinished(form.equals("expiring") ? 0 : null);
        return switch (form) {
            case "plain" -> plan().apply(job);
            case "once" -> plan().apply(Rollout.of(seen, job).oncePer("v1"));
            case "action" -> plan().runOnce("backup", "v1", new Call(image));
            default -> plan().apply(Rollout.of(seen, job));
        };
    }
}
