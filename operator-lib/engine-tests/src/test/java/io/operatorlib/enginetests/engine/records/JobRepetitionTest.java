package io.operatorlib.enginetests.engine.records;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.FINALIZER;
import static io.operatorlib.enginetests.engine.Apps.job;
import static io.operatorlib.enginetests.engine.Apps.plainJob;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobStatus;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.json.Json;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Job that has succeeded does not run again merely because it has gone. */
class JobRepetitionTest {
    private static final String JOB = "/apis/batch/v1/namespaces/default/jobs/a-job";
    private static final String MAP = "/api/v1/namespaces/default/configmaps/a-map";

    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    private static V1Job buildJob(Observed<Spec, Status> seen) {
        return plainJob(seen.childMeta("job"), seen.spec().text());
    }

    private static V1Job buildExpiringJob(Observed<Spec, Status> seen) {
        V1Job job = buildJob(seen);
        Objects.requireNonNull(job.getSpec()).ttlSecondsAfterFinished(3600);
        return job;
    }

    private static boolean seesSuccess(Observed<Spec, Status> seen) {
        return seen.owned(V1Job.class, "a-job")
                .map(V1Job::getStatus)
                .map(V1JobStatus::getCompletionTime)
                .isPresent();
    }

    private void deleteJob() {
        apps.cluster.delete(JOB);
        apps.settle();
    }

    private long readTtl() {
        return Json.number(-1, apps.cluster.get(JOB).orElseThrow(), "spec", "ttlSecondsAfterFinished");
    }

    @Test
    void aDeletedPlainJobRunsAgainOnlyForAnotherSpec() {
        apps.start(seen -> plan().apply(buildJob(seen)).prune());
        apps.declare("a", "import:1");

        deleteJob();
        assertThat(apps.countJobs()).isOne();
        assertThat(apps.reconciled("a")).startsWith("True");

        apps.declare("a", "import:2");
        assertThat(apps.countJobs()).isEqualTo(2);
    }

    @Test
    void aPlainJobGetsItsTtlOnlyAfterItsSuccess() {
        apps.start(seen -> plan().apply(buildExpiringJob(seen)));
        apps.declare("a", "broken");
        assertThat(readTtl()).isEqualTo(-1);

        apps.brokenImages.clear();
        deleteJob();

        assertThat(readTtl()).isEqualTo(3600);
        deleteJob();
        assertThat(apps.countJobs()).isEqualTo(2);
    }

    @Test
    void theSuccessOfAJobThatNoWatchShowsIsRecorded() {
        apps.start(Controller.of(APP).reconcile(seen -> plan().apply(buildExpiringJob(seen))));

        apps.declare("a", "import");

        assertThat(readTtl()).isEqualTo(3600);
    }

    @Test
    void aRolloutAcceptsTheRecordOfAPlainJob() {
        apps.start(seen -> plan().apply(buildExpiringJob(seen)));
        apps.declare("a", "import");
        deleteJob();

        apps.start(seen -> plan().applyAndWait(Rollout.of(seen, buildExpiringJob(seen))));

        assertThat(apps.countJobs()).isOne();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void aPlainJobThatThePlanHasDeletedRunsAgain() {
        apps.start(seen -> seen.spec().text().equals("off")
                ? seen.owned(V1Job.class, "a-job").map(plan()::delete).orElse(plan())
                : plan().apply(buildJob(seen)));
        apps.declare("a", "import");

        apps.declare("a", "off");
        apps.declare("a", "import");

        assertThat(apps.countJobs()).isEqualTo(2);
    }

    @Test
    void aCleanupRunsAPlainJobOnceWhateverTheReconcilerHasRun() {
        apps.start(Apps.controller()
                .cleanup(FINALIZER, seen -> plan().apply(buildJob(seen)).waitUntil(false, "the test ends"))
                .reconcile(seen -> plan().apply(buildJob(seen))));
        apps.declare("a", "backup");
        apps.delete("a");
        assertThat(apps.countJobs()).isEqualTo(2);

        deleteJob();

        assertThat(apps.countJobs()).isEqualTo(2);
        assertThat(apps.reconciled("a")).contains("the test ends");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "rollout", "oncePer"})
    void aJobThatReturnsRightAfterItsPruningIsRefused(String form) {
        apps.start(seen -> {
            Plan<Status> run = switch (form) {
                case "plain" -> plan().apply(buildJob(seen));
                case "rollout" -> plan().apply(job(seen, "import"));
                default -> plan().apply(job(seen, "import").oncePer("1"));
            };
            return (seesSuccess(seen) ? plan() : run).prune();
        });

        apps.declare("a", "import");

        assertThat(apps.countJobs()).isOne();
        assertThat(apps.reconciled("a"))
                .startsWith("False PlanNotStable")
                .contains("Keep a finished Job in every plan");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "list", "rollout"})
    void whatWaitsForAJobIsNotPrunedWhenTheJobHasGone(String form) {
        apps.start(Controller.of(APP).owns(V1Job.class).owns(V1ConfigMap.class).reconcile(seen -> {
            var rollout = Rollout.of(seen, buildExpiringJob(seen));
            boolean done = switch (form) {
                case "name" -> seesSuccess(seen);
                case "list" -> !seen.owned(V1Job.class).isEmpty();
                default -> rollout.complete();
            };
            Plan<Status> plan = form.equals("rollout") ? plan().apply(rollout) : plan().apply(buildExpiringJob(seen));
            return (done ? plan.apply(new V1ConfigMap().metadata(seen.childMeta("map"))) : plan).prune();
        }));
        apps.declare("a", "import");

        deleteJob();

        assertThat(apps.cluster.get(MAP)).isPresent();
        assertThat(apps.countJobs()).isOne();
        assertThat(apps.reconciled("a")).contains(form.equals("rollout") ? "True" : "Rollout.of(seen, job)");
    }

    @Test
    void aJobThatHasGoneStopsNoPruningIfNobodyLooksForIt() {
        apps.start(Controller.of(APP).owns(V1Job.class).owns(V1ConfigMap.class).reconcile(seen -> {
            Plan<Status> plan = plan().apply(plainJob(seen.childMeta("job"), "import"));
            return (seen.spec().text().isEmpty() ? plan : plan.apply(new V1ConfigMap().metadata(seen.childMeta("map"))))
                    .prune();
        }));
        apps.declare("a", "with a map");
        deleteJob();
        assertThat(apps.cluster.get(MAP)).isPresent();

        apps.declare("a", "");

        assertThat(apps.cluster.get(MAP)).isEmpty();
    }

    @Test
    void aJobThatAnAnnotationTurnsOffAndOnRunsAgain() {
        apps.start(seen ->
                (seen.meta().annotations().containsKey("off") ? plan() : plan().apply(job(seen, "import"))).prune());
        apps.declare("a", "");

        apps.patchMetadata("a", "{'annotations':{'off':''}}");
        apps.patchMetadata("a", "{'annotations':{'off':null}}");

        assertThat(apps.countJobs()).isEqualTo(2);
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPlainJobThatIsLeftOutAfterItsSuccessGetsItsRecordAndItsTtl(boolean expires) {
        apps.start(
                seen -> seesSuccess(seen) ? plan() : plan().apply(expires ? buildExpiringJob(seen) : buildJob(seen)));
        apps.declare("a", "import");
        assertThat(readTtl()).isEqualTo(expires ? 3600 : -1);

        deleteJob();

        assertThat(apps.countJobs()).isOne();
    }
}
