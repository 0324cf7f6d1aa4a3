package io.operatorlib.enginetests.engine.records;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.FINALIZER;
import static io.operatorlib.enginetests.engine.Apps.controller;
import static io.operatorlib.enginetests.engine.Apps.job;
import static io.operatorlib.enginetests.engine.Apps.login;
import static io.operatorlib.enginetests.engine.Apps.map;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static io.operatorlib.enginetests.engine.Apps.server;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.ResourceKey;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.apiserver.Caller;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** A record belongs to one resource, and ends with its child. */
class RecordLifeTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    private static Plan<Status> search(Observed<Spec, Status> seen) {
        return seen.spec().text().equals("off")
                ? plan().prune()
                : plan().applyAndWait(server(seen, seen.spec().text()))
                        .apply(job(seen, "index").oncePer("1"))
                        .prune();
    }

    @LargeOnly
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJobRunsAgainAfterItsPartWasOff(boolean jobIsGone) {
        apps.start(RecordLifeTest::search);
        apps.declare("a", "on");
        if (jobIsGone) {
            apps.cluster.delete(V1Job.class, "a-job");
        }
        apps.declare("a", "broken");
        apps.declare("a", "on");
        assertThat(apps.countJobs()).isEqualTo(1);
        assertThat(apps.explain("a")).containsPattern("remembered +the Job a-job has succeeded");

        apps.declare("a", "off");
        assertThat(Json.object(apps.get("a"), "metadata", "annotations").keySet())
                .isEmpty();
        apps.declare("a", "on");

        assertThat(apps.countJobs()).isEqualTo(2);
    }

    @Test
    void pruningForgetsNoJobOfAnotherController() {
        apps.start(
                controller().reconcile("search", RecordLifeTest::search),
                controller().reconcile("other", _ -> plan().prune()));
        apps.declare("a", "on");

        apps.cluster.delete(V1Job.class, "a-job");
        apps.declare("a", "still-on");

        assertThat(apps.countJobs()).isEqualTo(1);
    }

    @Test
    void aSecretIsLostOnlyWhileItIsPlanned() {
        apps.start(seen -> seen.spec().text().equals("off")
                ? plan().prune()
                : plan().generate(login(seen)).prune());
        apps.declare("a", "on");
        apps.cluster.delete(V1Secret.class, "a-login");
        apps.settle();
        assertThat(apps.reconciled("a")).startsWith("False SecretLost");

        apps.declare("a", "off");
        apps.declare("a", "on");

        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void theRecordsInANamespaceGoWithIt() {
        var sandbox = APP.clusterScoped();
        apps.start(Controller.of(sandbox)
                .owns(V1Namespace.class)
                .owns(V1Job.class)
                .reconcile(seen -> {
                    var secret = new V1Secret().metadata(seen.childMeta("login").namespace("a-dev"));
                    var stage = plan().apply(new V1Namespace().metadata(seen.childMeta("dev")))
                            .generate(GeneratedSecret.of(secret).password("password"))
                            .apply(Rollout.of(
                                    seen, Apps.plainJob(seen.childMeta("job").namespace("a-dev"), "schema")));
                    return (seen.spec().text().equals("off") ? plan() : stage).prune(V1Namespace.class);
                }));
        apps.cluster.create(sandbox, "a", new Spec("on"));
        apps.settle();
        assertThat(apps.cluster
                        .get(sandbox, "a")
                        .orElseThrow()
                        .getMetadata()
                        .getAnnotations()
                        .toString())
                .contains("/job.a-job", "/secret.a-login");

        apps.cluster.edit(sandbox, "a", _ -> new Spec("off"));
        apps.settle();

        assertThat(apps.cluster.get(sandbox, "a").orElseThrow().getMetadata().getAnnotations())
                .isNullOrEmpty();
    }

    @Test
    void anActionRunsOnceForEachValue() {
        apps.start(seen -> plan().runOnce("welcomed", seen.spec().text(), new Call("welcome")));
        apps.declare("a", "ann");
        apps.sim.crash();
        apps.settle();
        assertThat(apps.calls).hasSize(1);

        apps.declare("a", "bob");
        apps.declare("a", "ann");

        assertThat(apps.calls).hasSize(3);
    }

    @Test
    void theRevertOfAValueWhoseActionMayHaveRunRunsTheFormerActionAgain() {
        apps.start(seen ->
                plan().runOnce("mode", seen.spec().text(), new Call(seen.spec().text())));
        apps.declare("a", "first");
        apps.declare("a", "time-out");
        apps.calls.clear();

        apps.declare("a", "first");

        assertThat(apps.calls).containsExactly("first");
    }

    @Test
    void twoControllersCannotShareTheKeyOfAnAction() {
        Reconciler<Spec, Status> register = _ -> plan().runOnce("registered", "yes", new Call("register"));
        apps.start(controller().reconcile("one", register), controller().reconcile("two", register));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).startsWith("False").contains("a key of its own");
    }

    @Test
    void aJobGoesBeforeItsClaimAlthoughThePlanStopsBetweenTwoPruneSteps() {
        apps.start(seen -> (seen.spec().text().equals("on")
                        ? plan().apply(Apps.claim(seen, "data")).apply(job(seen, "seed"))
                        : plan())
                .prune(V1PersistentVolumeClaim.class)
                .waitUntil(false, "the server is ready")
                .prune());
        apps.declare("a", "on");

        apps.declare("a", "off");

        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-data")).isFalse();
        assertThat(apps.has(V1Job.class, "a-job")).isFalse();
        assertThat(apps.explain("a")).doesNotContain("has succeeded");
    }

    private static Controller<Spec, Status> databases() {
        return controller()
                .reconcile(seen -> {
                    String name = "db-" + seen.meta().name();
                    return seen.remembered("database").isPresent()
                            ? plan()
                            : plan().run(new Call("create " + name)).remember("database", name);
                })
                .cleanup(
                        FINALIZER,
                        seen -> plan().run(new Call(
                                "drop " + seen.remembered("database").orElse("nothing"))));
    }

    @Test
    void aCopyUnderAnotherNameHasItsOwnValuesEvenIfItsManifestIsAppliedAgain() {
        apps.start(databases());
        apps.declare("a", "");
        JsonObject copy = apps.export("a", "b");

        apps.create(copy);
        apps.cluster.patch(Apps.PATH + "/b", copy.toString());
        apps.settle();
        apps.delete("b");

        assertThat(apps.calls).containsExactly("create db-a", "create db-b", "drop db-b");
        assertThat(apps.eventReasons()).contains("CopiedResource");
    }

    @LargeOnly
    @ParameterizedTest
    @CsvSource({"keep, 1", "discard, 2"})
    void anExportUnderTheSameNameAsksWhetherItHasTheData(String answer, int jobs) {
        apps.start(RecordLifeTest::search);
        apps.declare("a", "on");
        JsonObject export = apps.export("a", "a");
        apps.delete("a");

        apps.create(export);
        String annotation = "operatorlib.io/" + answer + "-remembered";
        String uid = Json.uid(apps.get("a"));
        assertThat(apps.reconciled("a"))
                .startsWith("False Recreated")
                .contains(annotation + "=" + uid, "the Job a-job has succeeded");
        assertThat(apps.has(V1Deployment.class, "a-server")).isFalse();

        apps.patchMetadata("a", "{'annotations':{'" + annotation + "':'" + uid + "'}}");
        assertThat(apps.reconciled("a")).startsWith("True");
        assertThat(apps.countJobs()).isEqualTo(jobs);

        JsonObject withAnswer = apps.export("a", "a");
        apps.delete("a");
        apps.create(withAnswer);
        assertThat(apps.reconciled("a")).startsWith("False Recreated");
    }

    @Test
    void anExportOfValuesWithoutAUidAsksToo() {
        storeValueWithoutUid();
        JsonObject export = apps.export("a", "a");
        apps.start(databases());
        assertThat(apps.export("a", "a"))
                .as("the upgrade changes no annotation")
                .isEqualTo(export);
        apps.delete("a");

        apps.create(export);

        assertThat(apps.reconciled("a")).startsWith("False Recreated");
    }

    @ParameterizedTest
    @CsvSource({"first-size, True", "another-key, False Recreated"})
    void anExportAsksNothingIfTheAuthorKeepsAllItsValues(String secondKey, String reconciled) {
        apps.start(
                ControllerOptions.of(APP).keepsWhenRecreated("first-text").keepsWhenRecreated(secondKey),
                controller()
                        .reconcile(seen -> plan().remember(
                                        "first-text",
                                        seen.remembered("first-text")
                                                .orElse(seen.spec().text()))
                                .remember("first-size", "1")));
        apps.declare("a", "first");
        apps.declare("a", "second");
        JsonObject export = apps.export("a", "a");
        apps.delete("a");

        apps.create(export);

        assertThat(apps.reconciled("a")).startsWith(reconciled);
        assertThat(Json.text(apps.get("a"), "metadata", "annotations", "remembered.operatorlib.io/first-text"))
                .isEqualTo("first");
    }

    @Test
    void anExportThatIsDeletedWithoutAnAnswerCleansNothingUp() {
        apps.start(databases());
        apps.declare("a", "");
        JsonObject export = apps.export("a", "a");
        apps.delete("a");
        apps.create(export);
        apps.calls.clear();

        apps.delete("a");

        assertThat(apps.calls).isEmpty();
        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void aRestoreKeepsTheValuesAlthoughItsManagedFieldsComeLater() {
        apps.start(databases());
        apps.declare("a", "");
        JsonObject saved = apps.get("a");
        JsonObject export = apps.export("a", "a");
        apps.delete("a");
        apps.calls.clear();

        apps.create(export);
        apps.patchMetadata("a", "{'managedFields':" + Json.at(saved, "metadata", "managedFields") + "}");

        assertThat(apps.reconciled("a")).startsWith("True");
        assertThat(apps.calls).isEmpty();
    }

    @Test
    void valuesWithoutAUidCountAlsoAfterARestart() {
        storeValueWithoutUid();

        for (int start = 0; start < 2; start++) {
            apps.start(databases());
            assertThat(apps.reconciled("a")).startsWith("True");
        }
        apps.delete("a");

        assertThat(apps.calls).containsExactly("drop db-a");
    }

    /** Stores a resource with a remembered value as release 0.2.0 has left it. */
    private void storeValueWithoutUid() {
        apps.cluster.create(Json.parse(Crd.hub(APP).json()));
        apps.settle();
        var client = new KubeClient(apps.cluster.server().as(Caller.ADMIN));
        client.create(KindRef.of(APP), "default", Json.parse("""
                {metadata: {name: a, finalizers: ['example.com/data'], annotations: {
                   'operatorlib.io/remembered': '{"namespace":"default","name":"a","origin":"default","copy":"40fb383fd06f978a"}',
                   'remembered.operatorlib.io/database': 'db-a'}},
                 spec: {text: ''}}"""), "apps");
        client.mergePatch(KindRef.of(APP), new ResourceKey("default", "a"), "status", Json.parse("""
                {status: {count: 0, observedGeneration: 1, conditions: [
                   {type: Remembered, status: 'True', lastTransitionTime: '2030-01-01T00:01:30Z', reason: CopyOfAnnotations,
                    message: '{"namespace":"default","name":"a","origin":"default","values":{"database":"db-a"}}'}]}}"""), "apps");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLabelOfAShardRunsNoJobAgain(boolean jobIsGone) {
        apps.start(controller().reconcile(seen -> {
            V1Job job = Apps.plainJob(seen.childMeta("job"), "import");
            job.getSpec()
                    .getTemplate()
                    .metadata(new V1ObjectMeta().labels(seen.meta().labels()));
            return plan().apply(Rollout.of(seen, job));
        }));
        apps.declare("a", "");
        apps.patchMetadata("a", "{'labels':{'other.operatorlib.io/held-by':'east'}}");
        assertThat(apps.countJobs()).isEqualTo(1);
        apps.patchMetadata("a", "{'labels':{'team':'shop'}}");
        assertThat(apps.countJobs()).isEqualTo(2);
        if (jobIsGone) {
            apps.cluster.delete(V1Job.class, "a-job");
        }

        apps.patchMetadata("a", "{'labels':{'other.operatorlib.io/held-by':'west'}}");

        assertThat(apps.countJobs()).isEqualTo(2);
        assertThat(apps.has(V1Job.class, "a-job")).isEqualTo(!jobIsGone);
    }

    /** The Secret is not restored, so a resource that uses its records misses the Secret. */
    @ParameterizedTest
    @CsvSource({"nothing, NamespaceChanged", "child, SecretLost", "managed fields, SecretLost", "answer, SecretLost"})
    void inAnotherNamespaceTheRecordsCountOnlyIfSomethingShowsARestore(String evidence, String reason) {
        apps.start(seen -> plan().apply(map(seen, "settings")).generate(login(seen)));
        apps.declare("a", "");
        apps.cluster.create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"other\"}}");
        if (evidence.equals("child")) {
            JsonObject child = apps.cluster
                    .get("/api/v1/namespaces/default/configmaps/a-settings")
                    .orElseThrow()
                    .deepCopy();
            Json.object(child, "metadata").keySet().retainAll(List.of("name", "labels", "annotations"));
            apps.cluster.create("/api/v1/namespaces/other/configmaps", child.toString());
            apps.settle();
        }
        JsonObject export = apps.export("a", "a");
        if (evidence.equals("answer")) {
            Json.object(export, "metadata", "annotations").addProperty("operatorlib.io/restored-into", "other");
        }
        String path = Apps.PATH.replace("default", "other");

        apps.cluster.create(path, export.toString());
        if (evidence.equals("managed fields")) {
            var entries = Json.at(apps.get("a"), "metadata", "managedFields");
            apps.cluster.patch(path + "/a", "{\"metadata\": {\"managedFields\": " + entries + "}}");
        }
        apps.settle();

        assertThat(Json.objects(apps.cluster.get(path + "/a").orElseThrow(), "status", "conditions"))
                .filteredOn(condition -> Json.text(condition, "type").equals("Reconciled"))
                .extracting(condition -> Json.text(condition, "reason"))
                .containsExactly(reason);
    }
}
