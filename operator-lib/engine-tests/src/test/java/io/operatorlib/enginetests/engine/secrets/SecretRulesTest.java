package io.operatorlib.enginetests.engine.secrets;

import static io.operatorlib.enginetests.engine.Apps.claim;
import static io.operatorlib.enginetests.engine.Apps.controller;
import static io.operatorlib.enginetests.engine.Apps.login;
import static io.operatorlib.enginetests.engine.Apps.map;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static io.operatorlib.enginetests.engine.Apps.pods;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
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
        assertThat(apps.reconciled("a")).startsWith("False SecretProtected");
    }

    @ParameterizedTest
    @CsvSource({
        "user, changes",
        "user, withdraws",
        "user, annotates",
        "release, annotates",
        "resource, changes",
        "resource, withdraws"
    })
    void aFirstRequestFailsAloneUntilTheUserHasAnswered(String origin, String answer) {
        apps.start(seen -> origin.equals("resource")
                ? rotate(seen)
                : plan().generate(login(seen).retained()));
        apps.declare("a", origin.equals("user") ? "" : "0");
        String first = password();
        if (origin.equals("resource")) {
            apps.delete("a");
        }
        apps.start(seen -> {
            String request = seen.spec().text();
            var login = login(seen).retained();
            return plan().generate(request.isEmpty() && origin.equals("user") ? login : login.rotatedPer(request))
                    .apply(map(seen, "later"));
        });
        if (!origin.equals("release")) {
            apps.declare("a", "leak");
        }
        apps.sim.crash();
        apps.settle();
        assertThat(apps.reconciled("a")).startsWith("False SecretProtected").contains("is not rotated");
        assertThat(apps.has(V1ConfigMap.class, "a-later")).isTrue();
        assertThat(password()).isEqualTo(first);

        switch (answer) {
            case "changes" -> apps.declare("a", "leak-2");
            case "withdraws" -> apps.declare("a", "");
            default -> annotateAsTheMessageSays();
        }
        assertThat(apps.reconciled("a")).startsWith("True");
        assertThat(!password().equals(first)).isEqualTo(answer.equals("changes"));

        String second = password();
        apps.declare("a", "next");
        assertThat(apps.reconciled("a")).startsWith("True");
        assertThat(password()).isNotEqualTo(second);
    }

    @Test
    void aRefusedRequestStaysRefusedForAResourceThatIsCreatedAgain() {
        apps.start(SecretRulesTest::rotate);
        apps.declare("a", "");
        for (int i = 0; i < 2; i++) {
            apps.delete("a");
            apps.declare("a", "leak");

            assertThat(apps.reconciled("a")).startsWith("False SecretProtected");
        }
    }

    private void annotateAsTheMessageSays() {
        String record = apps.reconciled("a").replaceAll(".*rotated-for=", "");
        apps.cluster.patch(
                "/api/v1/namespaces/default/secrets/a-login",
                "{\"metadata\": {\"annotations\": {\"operatorlib.io/rotated-for\": \"" + record + "\"}}}");
        apps.settle();
    }

    /** The UID of a Secret is the salt of its content hash, and of the record of {@code applyWithPassword}. */
    @ParameterizedTest
    @ValueSource(strings = {"supplied", "edited", "generated"})
    void theResourceShowsTheUidOnlyOfASecretThatCannotBeGuessed(String origin) {
        String secrets = "/api/v1/namespaces/default/secrets";
        String chosen = "{\"metadata\": {\"name\": \"a-login\"}, \"stringData\": {\"password\": \"Winter2027\"}}";
        if (origin.equals("supplied")) {
            apps.cluster.create(secrets, chosen);
        }
        apps.start(seen -> Plan.of(new Status(seen.owned(V1Secret.class).size()))
                .generate(login(seen).retained()));
        apps.declare("a", "");
        if (origin.equals("edited")) {
            apps.cluster.patch(secrets + "/a-login", chosen);
            apps.settle();
        }

        String uid = Json.uid(apps.cluster.get(secrets + "/a-login").orElseThrow());
        assertThat(apps.get("a").toString().contains(uid)).isEqualTo(origin.equals("generated"));
        assertThat(Json.number(0, apps.get("a"), "status", "count")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "volumeName": "old"                                            | annotates
            "volumeName": "old"                                            | supplies
            "dataSource": {"kind": "PersistentVolumeClaim", "name": "old"} | annotates
            "selector": {"matchLabels": {"disk": "old"}}                   | annotates
            "storageClassName": "standard"                                 | is not asked
            """)
    void newValuesReachAUsersOlderClaimOnlyIfItIsEmptyOrTheUserAcceptsThat(String volume, String user) {
        apps.cluster.create("/api/v1/namespaces/default/persistentvolumeclaims", """
                {"metadata": {"name": "mine"}, "spec": {%s, "accessModes": ["ReadWriteOnce"],
                 "resources": {"requests": {"storage": "1Gi"}}}}""".formatted(volume));
        apps.start(seen -> plan().generate(login(seen).retained())
                .apply(Resources.deployment(seen.childMeta("db"), Map.of("app", "db"), 1, mountWithPassword("mine"))));

        apps.declare("a", "");

        if (!user.equals("is not asked")) {
            assertThat(apps.reconciled("a")).startsWith("False SecretLost").doesNotContain("delete");
            assertThat(apps.has(V1Secret.class, "a-login")).isFalse();
        }
        if (user.equals("annotates")) {
            String uid = apps.reconciled("a").replaceAll(".*accept-volumes=", "");
            apps.patchMetadata("a", "{\"annotations\": {\"operatorlib.io/accept-volumes\": \"" + uid + "\"}}");
        } else if (user.equals("supplies")) {
            apps.cluster.create("/api/v1/namespaces/default/secrets", """
                    {"metadata": {"name": "a-login"}, "stringData": {"password": "mine"}}""");
        }
        apps.settle();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void aJobMayMountAUsersOlderClaim() {
        apps.cluster.create("/api/v1/namespaces/default/persistentvolumeclaims", """
                {"metadata": {"name": "backups"}, "spec": {"volumeName": "old", "accessModes": ["ReadWriteOnce"],
                 "resources": {"requests": {"storage": "1Gi"}}}}""");
        var pod = mountWithPassword("backups");
        pod.getSpec().restartPolicy("Never");
        apps.start(seen -> plan().generate(login(seen).retained())
                .apply(new V1Job().metadata(seen.childMeta("backup")).spec(new V1JobSpec().template(pod))));

        apps.declare("a", "");

        assertThat(apps.has(V1Job.class, "a-backup")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(classes = {V1StatefulSet.class, V1Deployment.class, V1DaemonSet.class, V1Pod.class})
    void theGeneratedRolesAllowTheCheckForOlderClaims(Class<? extends KubernetesObject> server) {
        var controller =
                Controller.of(Apps.APP).owns(V1Secret.class).owns(server).reconcile(_ -> plan());

        assertThat(Operator.named("apps").controller(controller).rbacManifests())
                .contains("persistentvolumeclaims");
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
            annotateAsTheMessageSays();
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
