package io.operatorlib.enginetests.engine.records;

import static io.operatorlib.enginetests.engine.Apps.FINALIZER;
import static io.operatorlib.enginetests.engine.Apps.claim;
import static io.operatorlib.enginetests.engine.Apps.controller;
import static io.operatorlib.enginetests.engine.Apps.job;
import static io.operatorlib.enginetests.engine.Apps.map;
import static io.operatorlib.enginetests.engine.Apps.plainJob;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** When a backup runs again, and what a cleanup does while its last backup is missing. */
@LargeOnly
class BackupJobsTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollout", "once", "expiring", "plain", "action"})
    void aCleanupDoesNotCountTheReconcilersBackup(String form) {
        var controller = controller()
                .reconcile(seen -> backUp(seen, form, "dump"))
                .cleanup(
                        FINALIZER,
                        seen -> backUp(seen, form, "dump")
                                .waitUntil(seen.spec().text().equals("go"), "the test goes on")
                                .run(new Call("drop")));
        apps.start(controller);
        apps.declare("a", "");

        apps.delete("a");
        apps.start(controller);
        apps.declare("a", "go");

        assertThat(apps.exists("a")).isFalse();
        assertThat(apps.calls).endsWith("drop");
        assertThat(apps.countJobs() + Collections.frequency(apps.calls, "dump")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollout", "expiring", "plain", "action"})
    void anUpgradeDuringACleanupTakesNoBackupAfterTheDrop(String form) {
        var controller = controller()
                .reconcile(_ -> plan())
                .cleanup(
                        FINALIZER,
                        seen -> backUp(seen, form, "dump")
                                .runOnce("dropped", "yes", new Call("drop"))
                                .waitUntil(false, "the test ends"));
        apps.start(controller);
        apps.declare("a", "");
        apps.delete("a");
        if (form.equals("rollout")) { // as release 0.3.0 has left it
            apps.cluster.patch(
                    "/apis/batch/v1/namespaces/default/jobs/a-backup",
                    "{\"metadata\": {\"annotations\": {\"operatorlib.io/cleanup-of\": null}}}");
        }

        apps.start(controller);

        assertThat(apps.countJobs() + apps.calls.size()).isEqualTo(2);
        assertThat(apps.reconciled("a")).contains("the test ends");
    }

    @Test
    void aCleanupRepeatsAnActionOnlyOnceWhileItsNewRecordCannotBeStored() {
        apps.start(controller()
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

    @ParameterizedTest
    @ValueSource(strings = {"next job", "job", "plain job", "action", "delete", "foreground delete"})
    void aCleanupDestroysNothingBesideAFailedBackup(String drop) {
        apps.start(controller()
                .reconcile(seen -> plan().apply(claim(seen, "data")))
                .cleanup(FINALIZER, seen -> {
                    Plan<Status> backup = backUp(seen, "rollout", seen.spec().text());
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

        assertThat(apps.calls).isEmpty();
        assertThat(apps.countJobs()).isOne();
        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-data")).isTrue();
        assertThat(apps.has(V1ConfigMap.class, "a-script")).isTrue();
        assertThat(apps.reconciled("a")).contains("Job a-backup: failed");
        apps.declare("a", "dump");
        assertThat(apps.exists("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"once", "plain"})
    void onlyAFailedJobIsReplacedWhenItsSpecChanges(String form) {
        apps.start(controller().reconcile(seen -> backUp(seen, form, seen.spec().text())));
        apps.declare("a", "broken");
        assertThat(apps.countJobs()).isOne();

        apps.declare("a", "dump:1");
        apps.declare("a", "dump:2");

        assertThat(apps.countJobs()).isEqualTo(2);
    }

    /** A comparison with the stored Job would take this field for a default of the API server. */
    @Test
    void aRemovedDeadlineCountsAsACorrection() {
        apps.start(controller().reconcile(seen -> {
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
        apps.start(controller().reconcile(seen -> {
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCleanupDeletesNoClaimAfterAFailedBackup(boolean inForeground) {
        apps.start(controller()
                .reconcile(seen -> plan().apply(claim(seen, "data")))
                .cleanup(FINALIZER, seen -> {
                    var backup = plan().apply(job(seen, "broken"));
                    return seen.owned(V1PersistentVolumeClaim.class, "a-data")
                            .map(data -> inForeground
                                    ? backup.delete(data, DeletionPropagation.FOREGROUND)
                                    : backup.delete(data))
                            .orElse(backup);
                }));
        apps.declare("a", "");

        apps.delete("a");

        assertThat(apps.countJobs()).isOne();
        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-data")).isTrue();
    }
}
