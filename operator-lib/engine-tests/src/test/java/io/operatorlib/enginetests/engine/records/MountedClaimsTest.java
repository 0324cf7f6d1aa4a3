package io.operatorlib.enginetests.engine.records;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.claim;
import static io.operatorlib.enginetests.engine.Apps.plainJob;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** The success of a plain Job does not count for the successor of a claim to which the Job could write. */
class MountedClaimsTest {
    private static final String JOB = "/apis/batch/v1/namespaces/default/jobs/a-job";
    private static final String CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims";
    private static final String CLAIM = CLAIMS + "/a-data";

    @AutoClose
    private final Apps apps = new Apps();

    private static V1Job buildJob(Observed<Spec, Status> seen) {
        V1Job job = plainJob(seen.childMeta("job"), "work");
        V1PodSpec pod = job.getSpec().getTemplate().getSpec();
        pod.addVolumesItem(Pods.claimVolume("data", "a-data"));
        pod.getContainers()
                .get(0)
                .addVolumeMountsItem(new V1VolumeMount()
                        .name("data")
                        .mountPath("/data")
                        .readOnly(seen.spec().text().equals("reads")));
        return job;
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        return plan().apply(claim(seen, "data")).apply(buildJob(seen)).condition(Condition.ready(true, "Filled", ""));
    }

    private void deleteClaim() {
        apps.cluster.delete(CLAIM);
        apps.cluster.patchIfThere(CLAIM, "{\"metadata\":{\"finalizers\":null}}");
    }

    private void replaceClaim() {
        deleteClaim();
        apps.settle();
    }

    /** Annotates the claim with the key that the condition names. */
    private void answer(String value) {
        assertThat(apps.reconciled("a")).startsWith("False ObjectLost").contains("a-data");
        String key = Pattern.compile("done\\.operatorlib\\.io/[^=]+")
                .matcher(apps.reconciled("a"))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        apps.cluster.patch(CLAIM, "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(key, value));
        apps.settle();
    }

    @LargeOnly
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theJobRunsAgainOnlyIfTheUserAsksForIt(boolean jobIsGone) {
        apps.start(MountedClaimsTest::reconcile);
        apps.declare("a", "writes");
        if (jobIsGone) {
            apps.cluster.delete(JOB);
        }
        replaceClaim();
        assertThat(apps.countJobs()).isOne();
        assertThat(apps.condition("a", "Ready")).doesNotStartWith("True");

        answer("");

        assertThat(apps.countJobs()).isEqualTo(2);
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void theUserMaySayThatTheClaimNeedsNoJob() {
        apps.start(MountedClaimsTest::reconcile);
        apps.declare("a", "writes");
        replaceClaim();

        answer("succeeded");

        assertThat(apps.countJobs()).isOne();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void aClaimThatNoWatchShowsIsCheckedToo() {
        apps.start(Controller.of(APP).reconcile(MountedClaimsTest::reconcile));
        apps.declare("a", "writes");
        assertThat(apps.reconciled("a")).startsWith("True");
        deleteClaim();

        apps.declare("a", "still writes");

        assertThat(apps.reconciled("a")).startsWith("False ObjectLost");
    }

    @Test
    void aSuccessThatIsRecordedLateDoesNotCountForAYoungerClaim() {
        apps.start(MountedClaimsTest::reconcile);
        apps.cluster.create(APP, "a", new Spec("writes"));
        apps.sim.eventually(Duration.ofMinutes(1), "the Job exists", () -> apps.countJobs() == 1);
        apps.sim.crash(Duration.ofSeconds(100));
        apps.settle();

        replaceClaim();

        assertThat(apps.reconciled("a")).startsWith("False ObjectLost").contains("a-data");
    }

    @Test
    void aClaimThatIsRestoredWithItsAnnotationsNeedsNoAnswer() {
        apps.start(MountedClaimsTest::reconcile);
        apps.declare("a", "writes");
        JsonObject saved = apps.cluster.get(CLAIM).orElseThrow();
        Json.object(saved, "metadata").keySet().removeIf(field -> !field.matches("name|annotations"));
        apps.sim.crash(Duration.ofSeconds(10));

        deleteClaim();
        apps.cluster.create(CLAIMS, saved.toString());
        apps.declare("a", "still writes");

        assertThat(apps.countJobs()).isOne();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void jobsWithEverNewNamesDoNotFillTheClaimWithMarks() {
        apps.start(seen -> plan().apply(claim(seen, "data"))
                .apply(buildJob(seen).metadata(seen.childMeta(seen.spec().text())))
                .prune());

        List.of("one", "two", "three").forEach(name -> apps.declare("a", name));

        assertThat(Json.object(apps.cluster.get(CLAIM).orElseThrow(), "metadata", "annotations")
                        .keySet())
                .anyMatch(name -> name.contains("job.a-three"))
                .noneMatch(name -> name.contains("job.a-one"));
    }

    @Test
    void aJobThatOnlyReadsTheClaimStaysDone() {
        apps.start(MountedClaimsTest::reconcile);
        apps.declare("a", "reads");

        replaceClaim();

        assertThat(apps.countJobs()).isOne();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void aJobThatIsLeftOutAfterItsSuccessMarksItsClaim() {
        apps.start(seen -> seen.owned(V1Job.class).isEmpty() ? reconcile(seen) : plan());
        apps.declare("a", "writes");

        apps.cluster.delete(JOB);
        apps.settle();

        assertThat(apps.countJobs()).isOne();
        assertThat(apps.reconciled("a")).startsWith("True");
    }
}
