package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.FINALIZER;
import static io.operatorlib.enginetests.engine.Apps.controller;
import static io.operatorlib.enginetests.engine.Apps.job;
import static io.operatorlib.enginetests.engine.Apps.login;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static io.operatorlib.enginetests.engine.Apps.server;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.apiserver.Caller;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cleanup that is a function of its own. */
class DeclaredCleanupTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    private static Plan<Status> serve(Observed<Spec, Status> seen) {
        assertThat(seen.deleting()).isFalse();
        return plan().apply(server(seen, seen.spec().text()));
    }

    @Test
    void aLastBackupPrecedesTheDropAlthoughTheServerIsDown() {
        apps.start(controller()
                .cleanup(
                        FINALIZER,
                        seen -> plan().applyAndWait(server(seen, seen.spec().text()))
                                .generate(login(seen).retained())
                                .apply(job(seen, "backup"))
                                .run(new Call(
                                        "drop after " + job(seen, "backup").complete())))
                .reconcile(DeclaredCleanupTest::serve));
        apps.declare("a", "broken");

        apps.delete("a");
        assertThat(apps.reconciled("a")).startsWith("False Waiting").contains("remove the finalizer " + FINALIZER);
        assertThat(apps.calls).isEmpty();

        apps.declare("a", "server");
        assertThat(apps.calls).containsOnly("drop after true");
        assertThat(apps.countJobs()).isEqualTo(1);
        assertThat(apps.exists("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Orphan", "Foreground"})
    void aCleanupThatNeedsItsServerEndsAfterEachKindOfDeletion(String propagation) {
        apps.start(controller()
                .reconcile(DeclaredCleanupTest::serve)
                .cleanup(
                        FINALIZER,
                        seen -> plan().applyAndWait(server(seen, "server")).apply(job(seen, "backup"))));
        apps.declare("a", "server");

        apps.cluster
                .server()
                .handle(
                        Caller.ADMIN,
                        ApiRequest.of(ApiRequest.Method.DELETE, Apps.PATH + "/a")
                                .with("propagationPolicy", propagation));
        apps.settle();

        assertThat(apps.exists("a")).as(apps.reconciled("a")).isFalse();
        assertThat(apps.countJobs()).isEqualTo(1);
        assertThat(apps.has(V1Deployment.class, "a-server")).isEqualTo(propagation.equals("Orphan"));
    }

    @Test
    void aResourceThatWasNeverReadyCanBeDeleted() {
        apps.start(controller()
                .reconcile(seen -> plan().applyAndWait(server(seen, "broken")).apply(job(seen, "schema")))
                .cleanup(FINALIZER, _ -> plan().run(new Call("unregister"))));
        apps.declare("a", "");

        apps.delete("a");

        assertThat(apps.calls).containsExactly("unregister");
        assertThat(apps.exists("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollout", "applied", "created", "failure", "wait"})
    void anUnfinishedIndependentPartKeepsTheFinalizer(String step) {
        apps.start(controller()
                .reconcile(_ -> plan())
                .cleanup(
                        FINALIZER,
                        seen -> plan().independently(part -> switch (seen.spec().text()) {
                            case "rollout" -> part.apply(job(seen, "broken"));
                            case "applied" -> part.apply(Apps.plainJob(seen.childMeta("job"), "broken"));
                            case "created" -> part.create(Apps.plainJob(seen.childMeta("job"), "broken"));
                            case "failure" -> part.run(new Call("fail"));
                            case "wait" -> part.waitUntil(false, "it is time");
                            default -> part;
                        })));
        apps.declare("a", step);

        apps.delete("a");
        assertThat(apps.reconciled("a")).startsWith("False");

        apps.declare("a", "none");
        assertThat(apps.exists("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachDeletionWaitsForAJobOfItsOwnAlthoughThatHasNoOwner(boolean created) {
        apps.start(Controller.of(APP).reconcile(_ -> plan()).cleanup(FINALIZER, seen -> {
            V1Job export =
                    Apps.plainJob(new V1ObjectMeta().name("export"), seen.spec().text());
            return (created ? plan().create(export) : plan().apply(export)).run(new Call("drop"));
        }));

        for (String image : List.of("export", "export", "broken")) {
            apps.declare("a", image);
            apps.delete("a");
        }

        assertThat(apps.countJobs()).isEqualTo(3);
        assertThat(apps.calls).hasSize(2);
        assertThat(apps.reconciled("a")).startsWith("False Waiting");
    }

    @Test
    void aResourceThatWasRescuedFromItsDeletionGetsANewLastBackup() {
        apps.start(controller()
                .reconcile(_ -> plan())
                .cleanup(FINALIZER, seen -> plan().apply(job(seen, "backup")).run(new Call("fail"))));
        apps.declare("a", "");
        apps.delete("a");
        JsonObject export = apps.export("a", "a");
        apps.patchMetadata("a", "{'finalizers':null}");
        apps.create(export);
        apps.patchMetadata("a", "{'annotations':{'operatorlib.io/keep-remembered':'" + Json.uid(apps.get("a")) + "'}}");

        apps.delete("a");

        assertThat(apps.countJobs()).isEqualTo(2);
    }

    @Test
    void aFinalizerFollowsItsConditionAndCleanupsRunInTheirOrder() {
        apps.start(controller()
                .reconcile(DeclaredCleanupTest::serve)
                .cleanup(
                        "example.com/first",
                        app -> app.spec().text().equals("both"),
                        _ -> plan().run(new Call("first")))
                .cleanup(FINALIZER, _ -> plan().run(new Call("second"))));
        apps.declare("a", "both");
        apps.declare("a", "one");
        assertThat(Json.list(apps.get("a"), "metadata", "finalizers")).hasSize(1);
        apps.declare("a", "both");

        apps.delete("a");

        assertThat(apps.calls).containsExactly("first", "second");
        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void aCleanupThatIsTurnedOffRightBeforeTheDeletionDoesNotRun() {
        apps.start(controller()
                .reconcile(DeclaredCleanupTest::serve)
                .cleanup(FINALIZER, app -> app.spec().text().equals("drop"), _ -> plan().run(new Call("drop"))));
        apps.declare("a", "drop");

        apps.cluster.edit(Apps.APP, "a", _ -> new Spec("keep"));
        apps.delete("a");

        assertThat(apps.calls).isEmpty();
        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void theStatusThatACleanupReportsTurnsNoCleanupOff() {
        Predicate<Resource<Spec, Status>> isProvisioned = app -> new Status(0).equals(app.status());
        apps.start(controller()
                .reconcile(_ -> plan())
                .cleanup(
                        "example.com/first",
                        isProvisioned,
                        seen -> Plan.of(new Status(1))
                                .waitUntil(seen.spec().text().equals("saved"), "it is saved")
                                .run(new Call("first")))
                .cleanup(FINALIZER, isProvisioned, _ -> Plan.of(new Status(2)).run(new Call("second"))));
        apps.declare("a", "");
        apps.declare("a", "provisioned");
        apps.delete("a");

        apps.declare("a", "saved");

        assertThat(apps.calls).containsExactly("first", "second");
        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void nothingIsPlannedWhileOnlyAnotherFinalizerKeepsTheResource() {
        apps.start(seen -> plan().run(new Call("deleting " + seen.deleting())));
        apps.declare("a", "");
        apps.patchMetadata("a", "{'finalizers':['example.com/other']}");
        apps.calls.clear();

        apps.delete("a");

        assertThat(apps.calls).isEmpty();
        assertThat(apps.exists("a")).isTrue();
    }

    @Test
    void whileDeletedReportsAsLongAsAnotherFinalizerKeepsTheResource() {
        apps.start(controller()
                .reconcile(DeclaredCleanupTest::serve)
                .whileDeleted(seen -> plan().condition(
                                Condition.ready(false, "Deleting", seen.spec().text()))));
        apps.declare("a", "server");
        apps.patchMetadata("a", "{'finalizers':['example.com/other']}");
        assertThat(apps.condition("a", "Ready")).doesNotContain("Deleting");

        apps.delete("a");
        assertThat(apps.condition("a", "Ready")).isEqualTo("False Deleting: server");
        apps.declare("a", "edited");
        assertThat(apps.condition("a", "Ready")).isEqualTo("False Deleting: edited");

        apps.patchMetadata("a", "{'finalizers':null}");
        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void whileDeletedPlansOnlyAfterTheCleanupHasEnded() {
        apps.start(controller()
                .reconcile(_ -> plan())
                .cleanup(
                        FINALIZER,
                        seen -> plan().waitUntil(seen.spec().text().equals("go"), "the test goes on")
                                .run(new Call("cleanup")))
                .whileDeleted(_ -> plan().run(new Call("afterwards"))));
        apps.declare("a", "");
        apps.patchMetadata("a", "{'finalizers':['" + FINALIZER + "','example.com/other']}");

        apps.delete("a");
        assertThat(apps.calls).isEmpty();

        apps.declare("a", "go");
        assertThat(apps.calls.stream().distinct()).containsExactly("cleanup", "afterwards");
    }

    @Test
    void theDeletionDoesNotWaitForWhileDeleted() {
        apps.start(controller().reconcile(_ -> plan()).whileDeleted(_ -> plan().waitUntil(false, "it is time")));
        apps.declare("a", "");

        apps.delete("a");

        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void whatHasNoDefaultIsDemandedWhenTheOperatorIsBuilt() {
        var plain = controller().reconcile(_ -> plan());
        var operator = Operator.named("apps");

        assertThatThrownBy(() -> operator.controller(plain).controller(plain)).hasMessageContaining(".reconcile(name,");
        assertThatThrownBy(() -> operator.controller(controller().cleanup(FINALIZER, _ -> plan())))
                .hasMessageContaining("has no reconciler");
    }

    @Test
    void readyNamesTheStepForWhichTheCleanupWaitsNow() {
        apps.start(controller()
                .reconcile(_ -> plan().condition(Condition.ready(true, "Serving", "")))
                .cleanup(
                        FINALIZER,
                        seen -> Plan.<Apps.Status>withoutStatus()
                                .applyAndWait(job(seen, "dump"))
                                .waitUntil(false, "the audit has ended")));
        apps.declare("a", "");

        apps.delete("a");

        assertThat(apps.condition("a", "Ready"))
                .startsWith("Unknown NotReconciled")
                .contains("the audit has ended");
    }

    @Test
    void aSpecForWhichTheReconcilerThrowsDoesNotBlockTheCleanup() {
        apps.start(controller()
                .cleanup(FINALIZER, seen -> plan().apply(job(seen, "dump")).run(new Call("drop")))
                .reconcile(seen -> {
                    if (seen.spec().text().equals("typo")) {
                        throw new IllegalArgumentException("the spec has a typo");
                    }
                    return plan();
                }));
        apps.declare("a", "");
        apps.declare("a", "typo");

        apps.delete("a");

        assertThat(apps.exists("a")).isFalse();
        assertThat(apps.countJobs()).isOne();
        assertThat(apps.calls).contains("drop");
    }
}
