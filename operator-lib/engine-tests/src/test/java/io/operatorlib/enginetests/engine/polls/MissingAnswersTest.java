package io.operatorlib.enginetests.engine.polls;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.FINALIZER;
import static io.operatorlib.enginetests.engine.Apps.claim;
import static io.operatorlib.enginetests.engine.Apps.map;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Reconciler;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The obvious code takes a state that is unknown for an empty one. Each poll takes two seconds. */
class MissingAnswersTest {
    private record Shards(List<String> names) {}

    private static final String CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims";
    private static final String LOGIN = "/api/v1/namespaces/default/secrets/a-login";

    private final Apps apps = new Apps();
    private List<String> shards = List.of("east");
    private boolean down;

    @AfterEach
    void close() {
        apps.close();
    }

    private Controller<Spec, Status> polling() {
        return Apps.controller().polls(Shards.class, Duration.ofSeconds(30), _ -> {
            apps.scheduler().sleep(Duration.ofSeconds(2));
            if (down) {
                throw new IOException("connection refused");
            }
            return new Shards(shards);
        });
    }

    private static List<String> readShards(Observed<Spec, Status> seen) {
        return seen.externalState(Shards.class).known().map(Shards::names).orElse(List.of());
    }

    private static Plan<Status> planClaims(Observed<Spec, Status> seen) {
        var plan = plan();
        for (String shard : readShards(seen)) {
            plan = plan.apply(claim(seen, shard));
        }
        return plan.prune(V1PersistentVolumeClaim.class).condition(Condition.ready(true, "Provisioned", ""));
    }

    private static Plan<Status> dropShards(Observed<Spec, Status> seen) {
        return readShards(seen).isEmpty() ? plan() : plan().run(new Call("drop"));
    }

    private static String describeStop(String step) {
        return "False PollFailed: Poll Shards: connection refused. Until the poll has an answer, the plan stops at: "
                + step + ". If only the rest of the plan can bring that answer, make its changes by hand";
    }

    private String findUidOfClaim() {
        return apps.cluster
                .get(V1PersistentVolumeClaim.class, "a-east")
                .orElseThrow()
                .getMetadata()
                .getUid();
    }

    @Test
    void anOutagePrunesNothingUntilThePollHasAnswered() {
        apps.start(polling().reconcile(MissingAnswersTest::planClaims));
        apps.declare("a", "");
        String uid = findUidOfClaim();

        down = true;
        apps.settle();
        assertThat(findUidOfClaim()).isEqualTo(uid);
        assertThat(apps.reconciled("a")).isEqualTo(describeStop("Prune PersistentVolumeClaim"));

        down = false;
        shards = List.of("west");
        apps.settle();
        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-east")).isFalse();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void aPollThatIsNotDueIsNotCalledAndPrunesNothing() {
        apps.start(polling()
                .pollsOnlyWhen(Shards.class, seen -> !seen.spec().text().equals("off"), "the shards are on")
                .reconcile(MissingAnswersTest::planClaims));
        apps.declare("a", "");
        String uid = findUidOfClaim();

        shards = List.of();
        apps.declare("a", "off");
        assertThat(findUidOfClaim()).isEqualTo(uid);
        assertThat(apps.reconciled("a")).startsWith("False Waiting").endsWith("not due until the shards are on");

        apps.declare("a", "on");
        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-east")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartPrunesNothing(boolean expectsFailedPolls) {
        var options = expectsFailedPolls ? ControllerOptions.of(APP).expectsFailedPolls() : ControllerOptions.of(APP);
        apps.start(options, polling().reconcile(MissingAnswersTest::planClaims));
        apps.declare("a", "");
        String uid = findUidOfClaim();

        apps.start(options, polling().reconcile(MissingAnswersTest::planClaims));

        assertThat(findUidOfClaim()).isEqualTo(uid);
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void aRestartDeletesNoClaimThatThePlanDeletesByItself() {
        Reconciler<Spec, Status> reconciler = seen -> readShards(seen).contains("east")
                ? plan().apply(claim(seen, "east"))
                : seen.owned(V1PersistentVolumeClaim.class, "a-east")
                        .map(plan()::delete)
                        .orElse(plan());
        apps.start(polling().reconcile(reconciler));
        apps.declare("a", "");
        String uid = findUidOfClaim();

        apps.start(polling().reconcile(reconciler));
        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-east")).isTrue();
        assertThat(findUidOfClaim()).isEqualTo(uid);

        shards = List.of();
        apps.settle();
        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-east")).isFalse();
    }

    private static Plan<Status> planServer(Observed<Spec, Status> seen) {
        var pods = Apps.pods("server:" + seen.spec().text(), "Always");
        readShards(seen).forEach(shard -> pods.getSpec().addVolumesItem(Pods.claimVolume(shard, "a-" + shard)));
        var server = Resources.deployment(seen.childMeta("server"), Map.of("app", "a"), 1, pods);
        var plan = plan();
        for (String shard : readShards(seen)) {
            plan = plan.apply(claim(seen, shard));
        }
        return plan.apply(Rollout.of(seen, server));
    }

    private V1Deployment getServer() {
        return apps.cluster.get(V1Deployment.class, "a-server").orElseThrow();
    }

    @Test
    void aRestartLeavesAWorkloadAloneAndAnEditChangesItOnce() {
        apps.start(polling().reconcile(MissingAnswersTest::planServer));
        apps.declare("a", "1");
        long generation = getServer().getMetadata().getGeneration();

        apps.start(polling().reconcile(MissingAnswersTest::planServer));
        assertThat(getServer().getMetadata().getGeneration()).isEqualTo(generation);

        apps.declare("a", "2");
        assertThat(getServer().getMetadata().getGeneration()).isEqualTo(generation + 1);
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply", "together", "patch", "delete"})
    void aRestartChangesNoObject(String statement) {
        Reconciler<Spec, Status> reconciler = seen -> {
            String names = readShards(seen).toString();
            var wanted = map(seen, "shards").putDataItem("names", names);
            var existing = seen.owned(V1ConfigMap.class, "a-shards");
            return switch (existing.isEmpty() ? "apply" : statement) {
                case "together" ->
                    plan().apply(map(seen, "other")).apply(wanted).together();
                case "patch" -> plan().patch(existing.get(), Map.of("data", Map.of("names", names)));
                case "delete" -> readShards(seen).isEmpty() ? plan().delete(existing.get()) : plan().apply(wanted);
                default -> plan().apply(wanted);
            };
        };
        apps.start(polling().reconcile(reconciler));
        apps.declare("a", "");
        var before = apps.cluster.get(V1ConfigMap.class, "a-shards").orElseThrow();

        apps.start(polling().reconcile(reconciler));

        assertThat(before.getData()).containsEntry("names", "[east]");
        assertThat(apps.cluster.get(V1ConfigMap.class, "a-shards")).contains(before);
    }

    @Test
    void aRestartChangesNoFixedValueOfAGeneratedSecret() {
        apps.start(polling().reconcile(seen -> {
            var secret = new V1Secret()
                    .metadata(seen.childMeta("login"))
                    .putStringDataItem("shards", readShards(seen).toString());
            return plan().generate(GeneratedSecret.of(secret).password("password"));
        }));
        apps.declare("a", "");
        String version = Json.resourceVersion(apps.cluster.get(LOGIN).orElseThrow());

        apps.sim.crash();
        apps.settle();

        assertThat(apps.readSecret("a-login", "shards")).isEqualTo("[east]");
        assertThat(Json.resourceVersion(apps.cluster.get(LOGIN).orElseThrow())).isEqualTo(version);
    }

    private void bind(String claim) {
        apps.cluster.patch(CLAIMS + "/" + claim + "/status", "{\"status\":{\"phase\":\"Bound\"}}");
    }

    @Test
    void anOutageTakesNoClaimFromAWorkloadUntilTheUserDeletesThat() {
        apps.start(polling().reconcile(MissingAnswersTest::planServer));
        apps.declare("a", "1");
        bind("a-east");

        down = true;
        apps.settle();
        assertThat(getServer().getSpec().getTemplate().getSpec().getVolumes()).hasSize(1);
        assertThat(apps.reconciled("a"))
                .contains("the pods keep the claim a-east until Poll Shards has an answer", "delete the Deployment");

        apps.cluster.delete(V1Deployment.class, "a-server");
        apps.settle();
        assertThat(getServer().getSpec().getTemplate().getSpec().getVolumes()).isNullOrEmpty();
    }

    @Test
    void anOutageTakesAClaimFromAWorkloadIfItHasNoVolumeYet() {
        apps.start(polling().reconcile(MissingAnswersTest::planServer));
        apps.declare("a", "1");

        down = true;
        apps.settle();

        assertThat(getServer().getSpec().getTemplate().getSpec().getVolumes()).isNullOrEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOutageKeepsAClaimWithoutAnOwnerInAWorkloadIfThePlanHasAppliedIt(boolean isApplied) {
        var claim = Resources.persistentVolumeClaim(new V1ObjectMeta().name("a-east"), "1Gi", null);
        apps.start(polling().reconcile(seen -> {
            var pods = Apps.pods("server", "Always");
            readShards(seen).forEach(shard -> pods.getSpec().addVolumesItem(Pods.claimVolume(shard, "a-" + shard)));
            return (isApplied && !readShards(seen).isEmpty() ? plan().apply(claim) : plan())
                    .apply(Resources.deployment(seen.childMeta("server"), Map.of("app", "a"), 1, pods));
        }));
        if (!isApplied) {
            // a user's claim, which an edit must be able to take back
            apps.cluster.create(CLAIMS, Codec.SHARED.encodeObject(claim).toString());
        }
        apps.declare("a", "");
        bind("a-east");

        down = true;
        apps.settle();

        assertThat(getServer().getSpec().getTemplate().getSpec().getVolumes()).hasSize(isApplied ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOutageKeepsAClaimTemplateOfAStatefulSetIfAClaimHasAVolume(boolean isBound) {
        apps.start(polling().owns(V1StatefulSet.class).reconcile(seen -> {
            var set = Resources.statefulSet(seen.childMeta("db"), Map.of("app", "a"), 2, Apps.pods("db", "Always"));
            readShards(seen)
                    .forEach(shard -> set.getSpec()
                            .addVolumeClaimTemplatesItem(
                                    Resources.persistentVolumeClaim(new V1ObjectMeta().name(shard), "1Gi", null)));
            return plan().apply(Rollout.of(seen, set).replaceable());
        }));
        apps.declare("a", "");
        if (isBound) {
            bind("east-a-db-1");
        }

        down = true;
        apps.settle();

        var set = apps.cluster.get(V1StatefulSet.class, "a-db").orElseThrow();
        assertThat(set.getSpec().getVolumeClaimTemplates()).hasSize(isBound ? 1 : 0);
        if (isBound) {
            assertThat(apps.reconciled("a"))
                    .contains("the claim template east", "delete the StatefulSet with --cascade=orphan");
        }
    }

    @Test
    void noActionIsBuiltFromAStateThatIsAboutToArrive() {
        apps.start(polling().reconcile(seen -> plan().run(new Call("keep only " + readShards(seen)))));
        apps.declare("a", "1");
        apps.declare("a", "2");

        apps.sim.crash();
        apps.settle();

        assertThat(apps.calls).containsOnly("keep only [east]");
    }

    @Test
    void anActionThatIsToBringTheAnswerRunsWhenThePollHasFailed() {
        down = true;
        apps.start(polling().reconcile(seen -> readShards(seen).isEmpty() ? plan().run(new Call("start")) : plan()));

        apps.declare("a", "");

        assertThat(apps.calls).contains("start");
    }

    @Test
    void anEditReachesAWorkloadWhoseHealthCannotBePolled() {
        apps.start(polling()
                .reconcile(seen -> plan().apply(Apps.server(seen, seen.spec().text()))
                        .condition(Condition.ready(!readShards(seen).isEmpty(), "Polled", ""))));
        apps.declare("a", "broken");
        down = true;
        apps.settle();

        apps.declare("a", "server");

        assertThat(getServer()
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getImage())
                .isEqualTo("server");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain Job", "rollout", "action", "rotation"})
    void workThatRunsOnceRunsNeitherAtARestartNorInAnOutage(String work) {
        Reconciler<Spec, Status> reconciler = seen -> {
            String input = readShards(seen).stream().findFirst().orElse("none");
            var job = Apps.plainJob(seen.childMeta("job"), input);
            job.getSpec().ttlSecondsAfterFinished(1);
            var plan = plan().generate(Apps.login(seen).rotatedPer(work.equals("rotation") ? input : ""));
            return switch (work) {
                case "plain Job" -> plan.apply(job);
                case "rollout" -> plan.apply(Rollout.of(seen, job));
                case "action" -> plan.runOnce("init", input, new Call(input));
                default -> plan;
            };
        };
        apps.start(polling().reconcile(reconciler));
        apps.declare("a", "");
        String password = apps.readSecret("a-login", "password");

        apps.start(polling().reconcile(reconciler));
        down = true;
        apps.settle();
        down = false;
        apps.settle();

        assertThat(apps.countJobs() + apps.calls.size()).isEqualTo(work.equals("rotation") ? 0 : 1);
        assertThat(apps.readSecret("a-login", "password")).isEqualTo(password);
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void anOutageRepeatsNoJobThatThePlanDeletesByItselfAndStillAppliesLaterObjects() {
        apps.start(polling().reconcile(seen -> {
            var plan = readShards(seen).isEmpty()
                    ? seen.owned(V1Job.class, "a-import").map(plan()::delete).orElse(plan())
                    : plan().apply(Apps.plainJob(seen.childMeta("import"), "import"));
            return plan.apply(map(seen, seen.spec().text()));
        }));
        apps.declare("a", "one");

        down = true;
        apps.settle();
        apps.declare("a", "two");
        assertThat(apps.has(V1ConfigMap.class, "a-two")).isTrue();

        down = false;
        apps.settle();
        assertThat(apps.countJobs()).isOne();

        shards = List.of();
        apps.settle();
        assertThat(apps.has(V1Job.class, "a-import")).isFalse();
    }

    @Test
    void aFailedPollNamesTheStepThatWaitsForIt() {
        apps.start(polling()
                .reconcile(seen -> plan().applyAndWait(
                                Apps.job(seen, "migrate:" + seen.spec().text()))
                        .apply(Apps.server(seen, seen.spec().text()))
                        .condition(Condition.ready(!readShards(seen).isEmpty(), "Polled", ""))));
        apps.declare("a", "1");
        down = true;
        apps.settle();
        assertThat(apps.reconciled("a")).isEqualTo("False PollFailed: Poll Shards: connection refused");

        apps.declare("a", "2");

        assertThat(apps.reconciled("a")).isEqualTo(describeStop("Apply Job a-job"));
    }

    @Test
    void aRestartRepeatsNoWorkEvenIfTheControllerExpectsFailedPolls() {
        var options = ControllerOptions.of(APP).expectsFailedPolls();
        Reconciler<Spec, Status> reconciler =
                seen -> plan().runOnce("init", readShards(seen).toString(), new Call("init"));
        apps.start(options, polling().reconcile(reconciler));
        apps.declare("a", "");
        apps.settle();
        apps.calls.clear();

        apps.start(options, polling().reconcile(reconciler));

        assertThat(apps.calls).isEmpty();
    }

    @Test
    void aFirstJobRunsAlthoughThePollFails() {
        down = true; // as until a Job has formed the cluster
        apps.start(polling()
                .reconcile(seen -> plan().apply(Apps.job(seen, "form"))
                        .condition(Condition.ready(!readShards(seen).isEmpty(), "Polled", ""))));

        apps.declare("a", "");

        assertThat(apps.countJobs()).isOne();
    }

    @Test
    void theJobOfACleanupWaitsForTheAnswerThatItIsBuiltFrom() {
        apps.start(polling()
                .cleanup(
                        FINALIZER,
                        seen -> plan().apply(Apps.plainJob(
                                seen.childMeta("backup"),
                                "backup:" + readShards(seen).size())))
                .reconcile(_ -> plan()));
        apps.declare("a", "");
        down = true;
        apps.settle();

        apps.delete("a");
        assertThat(apps.has(V1Job.class, "a-backup")).isFalse();

        down = false;
        apps.settle();
        assertThat(apps.countJobs()).isOne();
        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void aCleanupThatHasLeftOutItsBackupDropsNothing() {
        apps.start(polling()
                .cleanup(
                        FINALIZER,
                        seen -> (readShards(seen).isEmpty() ? plan() : plan().run(new Call("back up")))
                                .run(new Call("drop")))
                .reconcile(_ -> plan()));
        apps.declare("a", "");
        down = true;
        apps.settle();

        apps.delete("a");
        down = false;
        apps.settle();

        assertThat(apps.calls).containsExactly("back up", "drop");
    }

    @Test
    void anOutageDoesNotScaleAwayTheClaimsOfAStatefulSet() {
        apps.start(polling().owns(V1StatefulSet.class).reconcile(seen -> {
            var set = Resources.statefulSet(
                    seen.childMeta("db"), Map.of("app", "a"), readShards(seen).size(), Apps.pods("db", "Always"));
            set.getSpec()
                    .persistentVolumeClaimRetentionPolicy(
                            new V1StatefulSetPersistentVolumeClaimRetentionPolicy().whenScaled("Delete"));
            return plan().apply(set);
        }));
        apps.declare("a", "");

        down = true;
        apps.settle();

        assertThat(apps.cluster
                        .get(V1StatefulSet.class, "a-db")
                        .orElseThrow()
                        .getSpec()
                        .getReplicas())
                .isOne();
    }

    @Test
    void aNewWorkloadIsCreatedWithTheFirstAnswer() {
        apps.start(polling().reconcile(MissingAnswersTest::planServer));

        apps.declare("a", "1");

        assertThat(getServer().getMetadata().getGeneration()).isOne();
    }

    @Test
    void aRestartChangesNoCondition() {
        apps.start(polling().reconcile(MissingAnswersTest::planClaims));
        apps.declare("a", "");
        String version = Json.resourceVersion(apps.get("a"));

        apps.start(polling().reconcile(MissingAnswersTest::planClaims));

        assertThat(Json.resourceVersion(apps.get("a"))).isEqualTo(version);
    }

    @Test
    void aPlanThatHasNotReadTheStatePrunesDuringAnOutage() {
        apps.start(polling()
                .reconcile(seen -> plan().apply(map(seen, seen.spec().text())).prune()));
        apps.declare("a", "one");
        down = true;

        apps.declare("a", "two");

        assertThat(apps.has(V1ConfigMap.class, "a-one")).isFalse();
    }

    @Test
    void aCleanupThatHasReadTheStateWaitsForTheAnswer() {
        apps.start(polling().cleanup(FINALIZER, MissingAnswersTest::dropShards).reconcile(_ -> plan()));
        apps.declare("a", "");
        down = true;
        apps.settle();

        apps.delete("a");
        assertThat(apps.reconciled("a"))
                .startsWith(
                        "False Waiting: Finalizers: the finalizer stays until Poll Shards has an answer: connection refused")
                .endsWith("remove the finalizer " + FINALIZER);

        down = false;
        apps.settle();
        assertThat(apps.calls).containsExactly("drop");
        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void aCleanupThatHasNotReadTheStateEndsDuringAnOutage() {
        apps.start(polling()
                .cleanup(FINALIZER, _ -> plan().run(new Call("drop")))
                .reconcile(MissingAnswersTest::planClaims));
        apps.declare("a", "");
        down = true;
        apps.settle();

        apps.delete("a");

        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void aFailureThatTheControllerExpectsIsAnAnswer() {
        apps.start(
                ControllerOptions.of(APP).expectsFailedPolls(),
                polling().cleanup(FINALIZER, MissingAnswersTest::dropShards).reconcile(_ -> plan()));
        apps.declare("a", "");
        down = true;
        apps.settle();

        apps.delete("a");

        assertThat(apps.exists("a")).isFalse();
    }
}
