package io.operatorlib.enginetests.rules;

import static io.operatorlib.enginetests.rules.Apps.FINALIZER;
import static io.operatorlib.enginetests.rules.Apps.claim;
import static io.operatorlib.enginetests.rules.Apps.controller;
import static io.operatorlib.enginetests.rules.Apps.job;
import static io.operatorlib.enginetests.rules.Apps.login;
import static io.operatorlib.enginetests.rules.Apps.map;
import static io.operatorlib.enginetests.rules.Apps.plan;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Defaults;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Reconciler;
import io.operatorlib.enginetests.rules.Apps.Call;
import io.operatorlib.enginetests.rules.Apps.Spec;
import io.operatorlib.enginetests.rules.Apps.Status;
import io.operatorlib.internal.json.Json;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link Defaults#V0_2} infers from a plan, to keep data and to end a deletion. */
@SuppressWarnings("deprecation") // plans with the rules of 0.2
class InferredRulesTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    @Test
    void aSpecForWhichTheReconcilerThrowsDoesNotBlockTheCleanup() {
        start(seen -> {
            if (seen.deleting()) {
                return plan().apply(job(seen, "dump")).run(new Call("drop"));
            }
            if (seen.spec().text().equals("typo")) {
                throw new IllegalArgumentException("the spec has a typo");
            }
            return plan().finalizer(FINALIZER);
        });
        apps.declare("a", "");
        apps.declare("a", "typo");

        apps.delete("a");

        assertThat(apps.exists("a")).isFalse();
        assertThat(apps.countJobs()).isOne();
        assertThat(apps.calls).contains("drop");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCleanupDeletesNoClaimAfterAFailedBackup(boolean inForeground) {
        start(seen -> {
            if (!seen.deleting()) {
                return plan().finalizer(FINALIZER).apply(claim(seen, "data"));
            }
            var backup = plan().apply(job(seen, "broken"));
            return seen.owned(V1PersistentVolumeClaim.class, "a-data")
                    .map(data ->
                            inForeground ? backup.delete(data, DeletionPropagation.FOREGROUND) : backup.delete(data))
                    .orElse(backup);
        });
        apps.declare("a", "");

        apps.delete("a");

        assertThat(apps.countJobs()).isOne();
        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-data")).isTrue();
    }

    /** The Secret is not restored, so a resource that uses its records misses the Secret. */
    @ParameterizedTest
    @CsvSource({"nothing, NamespaceChanged", "child, SecretLost", "managed fields, SecretLost", "answer, SecretLost"})
    void inAnotherNamespaceTheRecordsCountOnlyIfSomethingShowsARestore(String evidence, String reason) {
        start(seen -> plan().apply(map(seen, "settings")).generate(login(seen)));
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

    private void start(Reconciler<Spec, Status> reconciler) {
        apps.start(Defaults.V0_2, controller().finalizer(FINALIZER).reconcile(reconciler));
    }
}
