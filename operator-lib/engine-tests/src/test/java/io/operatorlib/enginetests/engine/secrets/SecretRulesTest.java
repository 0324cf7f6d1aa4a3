package io.operatorlib.enginetests.engine.secrets;

import static io.operatorlib.enginetests.engine.Apps.claim;
import static io.operatorlib.enginetests.engine.Apps.controller;
import static io.operatorlib.enginetests.engine.Apps.login;
import static io.operatorlib.enginetests.engine.Apps.map;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static io.operatorlib.enginetests.engine.Apps.pods;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rotation and the lifetime of generated Secrets. */
class SecretRulesTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    private static Plan<Status> rotate(Observed<Spec, Status> seen) {
        var plan = plan().generate(login(seen).retained().rotatedPer(seen.spec().text()));
        return seen.owned(V1Secret.class, "a-login")
                .map(secret -> new String(secret.getData().get("password"), StandardCharsets.UTF_8))
                .map(password -> plan.runOnce("password", seen.spec().text(), new Call(password)))
                .orElse(plan);
    }

    private String password() {
        return apps.readSecret("a-login", "password");
    }

    @Test
    void aNewRequestRotatesOnceAndLaterStepsSeeTheNewValue() {
        apps.start(SecretRulesTest::rotate);
        apps.declare("a", "");
        String first = password();

        apps.declare("a", "1");
        String second = password();
        assertThat(apps.calls).containsExactly(first, second).doesNotHaveDuplicates();

        apps.sim.crash();
        apps.declare("a", "");
        apps.declare("a", "1");
        assertThat(password()).isEqualTo(second);
    }

    @Test
    void neitherANewReleaseNorANewResourceRotates() {
        apps.start(seen -> plan().generate(login(seen).retained()));
        apps.declare("a", "1");
        String first = password();

        apps.start(SecretRulesTest::rotate);
        apps.delete("a");
        apps.declare("a", "2");

        assertThat(password()).isEqualTo(first);
        assertThat(apps.eventReasons()).contains("SecretProtected");
    }

    @Test
    void aFirstRequestThatRotatesNothingSaysSoAndTheNextOneRotates() {
        apps.start(seen ->
                seen.spec().text().isEmpty() ? plan().generate(login(seen).retained()) : rotate(seen));
        apps.declare("a", "");
        String first = password();

        apps.declare("a", "1");
        assertThat(password()).isEqualTo(first);
        assertThat(apps.eventReasons()).contains("SecretProtected");

        apps.declare("a", "2");
        assertThat(password()).isNotEqualTo(first);
    }

    @Test
    void aRotationWaitsForAnEarlierStep() {
        apps.start(seen -> plan().apply(Apps.server(seen, "broken"))
                .generate(login(seen).rotatedPer(seen.spec().text())));
        apps.declare("a", "");
        String first = password();

        apps.declare("a", "1");

        assertThat(password()).isEqualTo(first);
        assertThat(apps.reconciled("a")).startsWith("False Waiting");
    }

    @Test
    void twoRotationsOfOneSecretAreRefused() {
        apps.start(seen -> plan().generate(login(seen).rotatedPer("1"))
                .generate(login(seen).rotatedPer("2")));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).startsWith("False").contains("two steps rotate Secret a-login");
    }

    @Test
    void aSuppliedSecretIsNotRotated() {
        apps.cluster.create("/api/v1/namespaces/default/secrets", """
                {"metadata": {"name": "a-login"}, "stringData": {"password": "mine"}}""");
        apps.start(SecretRulesTest::rotate);
        apps.declare("a", "");

        apps.declare("a", "1");

        assertThat(password()).isEqualTo("mine");
        assertThat(apps.reconciled("a")).startsWith("False SecretProtected");
        assertThat(apps.cluster
                        .get(V1Secret.class, "a-login")
                        .orElseThrow()
                        .getMetadata()
                        .getAnnotations())
                .as("the record of a rotation")
                .isNullOrEmpty();
    }

    @Test
    void aDeleteBeforeAGenerateIsRefusedWithAdvice() {
        apps.start(seen -> seen.owned(V1Secret.class, "a-login")
                .map(plan()::delete)
                .orElse(plan())
                .generate(login(seen)));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).startsWith("False").contains("rotatedPer");
        assertThat(apps.cluster.made()).containsEntry("secrets", 1);
    }

    @Test
    void aPasswordMustOutliveTheClaimsThatNeedIt() {
        apps.start(seen -> {
            var pods = Apps.pods("db", "Always");
            pods.getSpec()
                    .addVolumesItem(
                            new V1Volume().name("login").secret(new V1SecretVolumeSource().secretName("a-login")));
            var database = Resources.statefulSet(seen.childMeta("db"), Map.of("app", "db"), 1, pods);
            database.getSpec()
                    .addVolumeClaimTemplatesItem(
                            Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null));
            return plan().generate(
                            seen.spec().text().isEmpty()
                                    ? login(seen)
                                    : login(seen).retained())
                    .apply(database);
        });

        apps.declare("a", "");
        assertThat(apps.reconciled("a")).startsWith("False SecretProtected").contains(".retained()");

        apps.declare("a", "retained");
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRotationOfASuppliedSecretFailsAloneUntilTheUserHasAnswered(boolean withdraws) {
        apps.start(controller().reconcile(seen -> {
            String request = seen.spec().text();
            return plan().generate(login(seen).rotatedPer(request))
                    .apply(map(seen, "for" + request + "0"))
                    .prune()
                    .event("Rotated" + request, "")
                    .remember("rotation", "for" + request);
        }));
        apps.cluster.create("/api/v1/namespaces/default/secrets", """
                {"metadata": {"name": "a-login"}, "stringData": {"password": "by-hand"}}""");
        apps.declare("a", "");

        apps.declare("a", "leak");

        assertThat(apps.reconciled("a")).startsWith("False SecretProtected");
        assertThat(apps.eventReasons()).doesNotContain("Rotatedleak");
        assertThat(Json.text(apps.get("a"), "metadata", "annotations", "remembered.operatorlib.io/rotation"))
                .isEqualTo("for");
        assertThat(apps.has(V1ConfigMap.class, "a-forleak0") && !apps.has(V1ConfigMap.class, "a-for0"))
                .isTrue();

        if (withdraws) {
            apps.declare("a", "");
        } else {
            String record = apps.reconciled("a").replaceAll(".*rotated-for=", "");
            apps.cluster.patch(
                    "/api/v1/namespaces/default/secrets/a-login",
                    "{\"metadata\": {\"annotations\": {\"operatorlib.io/rotated-for\": \"" + record + "\"}}}");
            apps.settle();
        }

        assertThat(apps.reconciled("a")).startsWith("True");
        assertThat(password()).isEqualTo("by-hand");

        apps.declare("a", "again");
        assertThat(apps.reconciled("a")).startsWith("False SecretProtected");
    }

    @ParameterizedTest
    @CsvSource({"supplied, False SecretProtected", "a-data, True", "retained, True"})
    void aPasswordMustOutliveEachMountedClaim(String mounted, String reconciled) {
        apps.start(controller().reconcile(seen -> {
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
        apps.start(controller().owns(V1StatefulSet.class).reconcile(seen -> {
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
}
