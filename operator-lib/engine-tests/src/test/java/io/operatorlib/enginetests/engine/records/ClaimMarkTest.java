package io.operatorlib.enginetests.engine.records;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.FINALIZER;
import static io.operatorlib.enginetests.engine.Apps.claim;
import static io.operatorlib.enginetests.engine.Apps.controller;
import static io.operatorlib.enginetests.engine.Apps.job;
import static io.operatorlib.enginetests.engine.Apps.plainJob;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static io.operatorlib.enginetests.engine.Apps.pods;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.ClaimMark;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** An import into a database runs once for each volume. The spec is the source of the import, or "suspended". */
@LargeOnly
class ClaimMarkTest {
    private static final String CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims";
    private static final String MARK = "done.operatorlib.io/import";

    private final Apps apps = new Apps();
    private int replicas = 1;
    private String image = "import:1";

    enum Form {
        JOB,
        EXPIRING_JOB,
        ACTION
    }

    @AfterEach
    void close() {
        apps.close();
    }

    @ParameterizedTest
    @EnumSource
    void suspendingReplacingAndReinstallingTheResourceRepeatNothing(Form form) {
        start(form, /* onClaim= */ true);
        apps.declare("a", "dump");
        assertImports(1);

        apps.declare("a", "suspended");
        assertThat(apps.has(V1StatefulSet.class, "a-db")).isFalse();
        apps.declare("a", "dump");
        assertImports(1);

        apps.patchMetadata("a", "{'annotations':null}");
        assertImports(1);

        apps.delete("a");
        apps.declare("a", "dump");
        assertImports(1);
        apps.sim.quiet(Duration.ofMinutes(5));
    }

    @ParameterizedTest
    @EnumSource
    void anEmptyVolumeAndANewTextEachGetTheWork(Form form) {
        start(form, /* onClaim= */ true);
        apps.declare("a", "dump");

        loseVolumes(0);
        assertImports(2);

        apps.declare("a", "other");
        apps.declare("a", "dump");
        assertImports(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anExportAsksNothingAndFollowsTheVolume(boolean volumeStays) {
        start(Form.JOB, /* onClaim= */ true);
        apps.declare("a", "dump");
        JsonObject export = apps.export("a", "a");
        apps.delete("a");
        if (!volumeStays) {
            deleteClaim(0);
        }

        apps.create(export);

        assertImports(volumeStays ? 1 : 2);
    }

    @ParameterizedTest
    @EnumSource
    void theSwitchFromARecordAndItsRollbackRepeatNothing(Form form) {
        start(form, /* onClaim= */ false);
        apps.declare("a", "dump");

        for (boolean onClaim : List.of(true, false, true)) {
            start(form, onClaim);
            assertImports(1);
        }

        assertThat(readMark(0)).isEqualTo("dump");
        loseVolumes(0);
        assertImports(2);
    }

    @ParameterizedTest
    @EnumSource
    void aRecordAndAMarkEachCountTheWorkOfTheOther(Form form) {
        start(form, /* onClaim= */ true);
        apps.declare("a", "first");
        start(form, /* onClaim= */ false);
        apps.declare("a", "second");
        start(form, /* onClaim= */ true);

        assertImports(2);
        assertThat(readMark(0)).isEqualTo("second");
    }

    @Test
    void aJobThatRunsDuringTheSwitchIsContinued() {
        start(Form.EXPIRING_JOB, /* onClaim= */ false);
        createAndAwaitJob();

        start(Form.EXPIRING_JOB, /* onClaim= */ true);

        assertImports(1);
        assertThat(readMark(0)).isEqualTo("dump");
    }

    @Test
    void aJobThatEndsWhileTheOperatorIsAwayCountsAlthoughTheNextPlanPrunesIt() {
        start(Form.JOB, /* onClaim= */ true);
        createAndAwaitJob();
        apps.start(Controller.of(APP).reconcile(_ -> Plan.withoutStatus()));
        apps.declare("a", "suspended");
        assertThat(readMark(0)).isEmpty();

        start(Form.JOB, /* onClaim= */ true);
        assertThat(apps.has(V1Job.class, "a-import")).isFalse();
        apps.declare("a", "dump");

        assertImports(1);
    }

    @ParameterizedTest
    @CsvSource({"JOB, dump, 0", "JOB, '', 1", "ACTION, dump, 0", "ACTION, older, 1"})
    void aClaimFromASnapshotWaitsUntilTheUserSaysWhatItHolds(Form form, String answer, int imports) {
        start(form, /* onClaim= */ true);
        apps.cluster.create(CLAIMS, """
                {"metadata": {"name": "data-a-db-0"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}},
                 "dataSource": {"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": "nightly"}}}""");
        apps.declare("a", "dump");
        assertThat(countImports()).isZero();
        assertThat(apps.condition("a", "Ready")).startsWith("Unknown").contains(MARK + "=dump");

        setMark(answer);

        assertImports(imports);
    }

    @ParameterizedTest
    @CsvSource({"JOB, dump, 0", "JOB, '', 1", "ACTION, dump, 0", "ACTION, '', 1"})
    void aClaimThatNamesItsVolumeWaitsUntilTheUserSaysWhatItHolds(Form form, String answer, int imports) {
        start(form, /* onClaim= */ true);
        createBoundClaim("");
        apps.declare("a", "dump");
        assertThat(countImports()).isZero();
        assertThat(apps.condition("a", "Ready")).contains("bound by name to the volume old", MARK + "=dump");

        setMark(answer);

        assertImports(imports);
    }

    @ParameterizedTest
    @EnumSource
    void aClaimThatKubernetesHasBoundCountsAsEmpty(Form form) {
        start(form, /* onClaim= */ true);
        createBoundClaim("\"pv.kubernetes.io/bound-by-controller\": \"yes\"");

        apps.declare("a", "dump");

        assertImports(1);
    }

    private void createBoundClaim(String annotations) {
        apps.cluster.create(CLAIMS, """
                {"metadata": {"name": "data-a-db-0", "annotations": {%s}},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "volumeName": "old"}}""".formatted(annotations));
    }

    @ParameterizedTest
    @EnumSource
    void replicasKeepTheMarkAsLongAsOneVolumeIsLeft(Form form) {
        start(form, /* onClaim= */ true);
        apps.declare("a", "dump");
        replicas = 2;
        start(form, /* onClaim= */ true);

        loseVolumes(0);
        loseVolumes(1);
        assertImports(1);

        loseVolumes(0, 1);
        assertImports(2);
    }

    @Test
    void aFailedJobRunsAgainWithACorrectedImageAndItsRevertRepeatsNothing() {
        image = "broken";
        start(Form.JOB, /* onClaim= */ true);
        apps.declare("a", "dump");
        image = "import:1";
        start(Form.JOB, /* onClaim= */ true);
        assertImports(2);

        image = "broken";
        apps.declare("a", "typo");
        apps.declare("a", "dump");

        assertImports(3);
        assertThat(apps.has(V1Job.class, "a-import")).isFalse();
    }

    @Test
    void aUserPassesAFailedJobBySettingTheMark() {
        image = "broken";
        start(Form.JOB, /* onClaim= */ true);
        apps.declare("a", "dump");

        setMark("dump");

        assertImports(1);
    }

    @ParameterizedTest
    @EnumSource
    void aMarkThatSomebodyElseChangesRepeatsTheWorkOnlyIfItIsEmpty(Form form) {
        start(form, /* onClaim= */ true);
        apps.declare("a", "dump");

        setMark("theirs");

        assertThat(countImports()).isOne();
        assertThat(apps.condition("a", "Ready")).contains("somebody has changed the mark import of data-a-db-0");
        setMark("");
        assertImports(2);
    }

    @ParameterizedTest
    @EnumSource
    void theSwitchMarksTheClaimAlthoughThePlanStopsAtASickDatabase(Form form) {
        start(form, /* onClaim= */ false);
        apps.declare("a", "dump");
        apps.brokenImages.add("db:1");
        apps.cluster.delete(V1Pod.class, "a-db-0");
        apps.settle();

        start(form, /* onClaim= */ true);

        assertThat(readMark(0)).isEqualTo("dump");
        apps.brokenImages.clear();
        loseVolumes(0);
        assertImports(2);
    }

    @Test
    void theSwitchDuringATypoKeepsTheEarlierSuccess() {
        start(Form.JOB, /* onClaim= */ false);
        apps.declare("a", "dump");
        image = "broken";
        apps.declare("a", "typo");
        start(Form.JOB, /* onClaim= */ true);
        apps.declare("a", "another typo");

        apps.declare("a", "dump");

        assertImports(3);
    }

    @Test
    void theJobGoesWithItsClaimAlthoughThePlanWaitsForThatClaim() {
        apps.start(controller()
                .reconcile(seen -> plan().apply(claim(seen, "data"))
                        .applyAndWait(job(seen, "import").onceOn(ClaimMark.of(seen, "import", "a-data"), "dump"))));
        apps.declare("a", "");
        assertThat(apps.has(V1Job.class, "a-job")).isTrue();

        apps.cluster.delete(CLAIMS + "/a-data");
        apps.settle();

        assertThat(apps.reconciled("a")).contains("is still being deleted");
        assertThat(apps.cluster.list("/api/v1/namespaces/default/pods")).isEmpty();
    }

    @Test
    void aDeletedClaimCountsWhileItStillServes() {
        start(Form.JOB, /* onClaim= */ true);
        apps.declare("a", "dump");

        apps.cluster.delete(CLAIMS + "/data-a-db-0");
        apps.settle();

        assertImports(1);
    }

    @Test
    void anotherKeyIsOtherWorkAlthoughTheJobAndTheTextStay() {
        apps.start(controller()
                .reconcile(seen -> plan().apply(claim(seen, "data"))
                        .applyAndWait(job(seen, "migrate")
                                .onceOn(ClaimMark.of(seen, seen.spec().text(), "a-data"), "v1"))));

        List.of("shop", "blog", "shop").forEach(database -> apps.declare("a", database));

        assertThat(apps.countJobs()).isEqualTo(2);
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void aCleanupCanDeleteTheClaimAfterItsWork() {
        apps.start(controller()
                .reconcile(seen -> plan().apply(claim(seen, "data")))
                .cleanup(FINALIZER, seen -> {
                    var plan =
                            plan().applyAndWait(job(seen, "wipe").onceOn(ClaimMark.of(seen, "wipe", "a-data"), "yes"));
                    return seen.owned(V1PersistentVolumeClaim.class, "a-data")
                            .map(plan::delete)
                            .orElse(plan)
                            .waitUntil(seen.spec().text().equals("go"), "the test goes on");
                }));
        apps.declare("a", "");
        apps.delete("a");

        apps.declare("a", "go");

        assertThat(apps.exists("a")).isFalse();
        assertThat(apps.countJobs()).isOne();
    }

    @Test
    void severalMarksSurviveTheFirstApplyOfACreatedClaim() {
        var keys = List.of("one", "two", "three", "four", "five", "six");
        apps.start(controller().reconcile(seen -> {
            var plan =
                    seen.owned(V1PersistentVolumeClaim.class).isEmpty() ? plan().create(claim(seen, "data")) : plan();
            plan = seen.spec().text().equals("applied") ? plan.apply(claim(seen, "data")) : plan;
            for (String key : keys) {
                plan = plan.runOnceOn(ClaimMark.of(seen, key, "a-data"), "yes", new Call(key));
            }
            return plan;
        }));

        apps.declare("a", "created");
        assertThat(apps.calls).isEqualTo(keys);
        apps.declare("a", "applied");

        assertThat(apps.calls).isEqualTo(keys);
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void mistakesOfTheAuthorAreNamed() {
        Reconciler<Spec, Status> twice = seen -> {
            var mark = ClaimMark.of(seen, "import", "a-data");
            return plan().apply(job(seen, "tool").onceOn(mark, seen.spec().text()))
                    .runOnceOn(mark, "other", new Call("import"));
        };
        apps.start(controller().reconcile(twice));
        apps.declare("a", "");
        assertThat(apps.reconciled("a")).contains("needs 1 to 4096 characters");
        apps.declare("a", "dump");
        assertThat(apps.reconciled("a")).contains("two steps write the mark import of the claim a-data");

        apps.start(Controller.of(APP).owns(V1Job.class).reconcile(twice));
        assertThat(apps.reconciled("a")).contains("add .referencesLocal(V1PersistentVolumeClaim.class");
    }

    /** With a plain status, nothing but the claim survives {@code kubectl replace}. */
    private void start(Form form, boolean onClaim) {
        apps.start(
                ControllerOptions.of(APP).plainStatus(),
                Controller.of(APP)
                        .owns(V1StatefulSet.class)
                        .owns(V1Job.class)
                        .referencesLocal(V1PersistentVolumeClaim.class, _ -> listClaims())
                        .reconcile(seen -> seen.spec().text().equals("suspended")
                                ? plan().prune()
                                : addImport(plan().applyAndWait(database(seen)), seen, form, onClaim)
                                        .prune()
                                        .condition(Condition.ready(
                                                true, "Imported", seen.spec().text()))));
    }

    private Plan<Status> addImport(Plan<Status> plan, Observed<Spec, Status> seen, Form form, boolean onClaim) {
        String source = seen.spec().text();
        var mark = ClaimMark.of(seen, "import", listClaims());
        if (form == Form.ACTION) {
            return onClaim
                    ? plan.runOnceOn(mark, source, new Call("import"))
                    : plan.runOnce("import", source, new Call("import"));
        }
        V1Job job = plainJob(seen.childMeta("import"), image);
        job.getSpec().ttlSecondsAfterFinished(form == Form.EXPIRING_JOB ? 0 : null);
        var load = Rollout.of(seen, job);
        return plan.applyAndWait(onClaim ? load.onceOn(mark, source) : load.oncePer(source));
    }

    private Set<String> listClaims() {
        return IntStream.range(0, replicas).mapToObj(i -> "data-a-db-" + i).collect(Collectors.toSet());
    }

    private Rollout database(Observed<?, ?> seen) {
        var set = Resources.statefulSet(seen.childMeta("db"), Map.of("app", "db"), replicas, pods("db:1", "Always"));
        set.getSpec()
                .serviceName("db")
                .addVolumeClaimTemplatesItem(
                        Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null));
        return Rollout.of(seen, set);
    }

    private void createAndAwaitJob() {
        apps.cluster.create(APP, "a", new Spec("dump"));
        apps.sim.eventually(Duration.ofMinutes(1), "the Job runs", () -> apps.has(V1Job.class, "a-import"));
    }

    private void loseVolumes(int... ordinals) {
        IntStream.of(ordinals).forEach(this::deleteClaim);
        apps.sim.pass(Duration.ofSeconds(1));
        IntStream.of(ordinals).forEach(i -> apps.cluster.delete(V1Pod.class, "a-db-" + i));
        apps.settle();
    }

    /** Nothing in the simulation removes the finalizer that protects a claim. */
    private void deleteClaim(int ordinal) {
        apps.cluster.delete(CLAIMS + "/data-a-db-" + ordinal);
        apps.cluster.patch(CLAIMS + "/data-a-db-" + ordinal, "{\"metadata\":{\"finalizers\":null}}");
    }

    private String readMark(int ordinal) {
        return Json.text(
                apps.cluster.get(CLAIMS + "/data-a-db-" + ordinal).orElseThrow(), "metadata", "annotations", MARK);
    }

    private void setMark(String text) {
        apps.cluster.patch(
                CLAIMS + "/data-a-db-0", "{\"metadata\":{\"annotations\":{\"" + MARK + "\":\"" + text + "\"}}}");
        apps.settle();
    }

    private int countImports() {
        return apps.countJobs() + apps.calls.size();
    }

    private void assertImports(int expected) {
        assertThat(apps.condition("a", "Ready"))
                .as(apps.explain("a"))
                .isEqualTo("True Imported: " + Json.text(apps.get("a"), "spec", "text"));
        assertThat(countImports()).isEqualTo(expected);
    }
}
