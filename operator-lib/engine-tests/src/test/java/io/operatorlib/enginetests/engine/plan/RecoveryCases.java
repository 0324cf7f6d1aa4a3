package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.ChildCases.SECRETS;
import static io.operatorlib.enginetests.engine.plan.CleanupCases.FINALIZER;
import static io.operatorlib.enginetests.engine.plan.RolloutCases.JOBS;
import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapEnvSource;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecretEnvSource;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a plan must not lose when it leaves something out, and the ways out that a blocked plan names. */
interface RecoveryCases {
    Workshop shop();

    private static Plan<Status> blank() {
        return Plan.of(Status.of(""));
    }

    private static V1ConfigMap settings(Observed<?, ?> seen, String name) {
        return new V1ConfigMap().metadata(seen.childMeta(name));
    }

    private static V1PodSpec podWith(V1EnvFromSource source) {
        return new V1PodSpec()
                .addContainersItem(new V1Container().name("c").image("c").addEnvFromItem(source));
    }

    static V1Job task(Observed<?, ?> seen) {
        var pod = podWith(new V1EnvFromSource().configMapRef(new V1ConfigMapEnvSource().name("a-script")));
        return new V1Job()
                .metadata(seen.childMeta("job"))
                .spec(new V1JobSpec().template(new V1PodTemplateSpec().spec(pod.restartPolicy("Never"))));
    }

    private static Controller<Spec, Status> ownerWith(Reconciler<Spec, Status> reconciler) {
        return Controller.of(APP)
                .owns(V1ConfigMap.class)
                .owns(V1Secret.class)
                .owns(V1Job.class)
                .owns(V1StatefulSet.class)
                .handles(CleanupCases.Notify.class, (_, _, _) -> {})
                .reconcile(reconciler);
    }

    private void startWith(Reconciler<Spec, Status> reconciler) {
        shop().start(ownerWith(reconciler));
    }

    private void awaitMessage(String part) {
        shop().await(part, () -> shop().said("a", "Reconciled").contains(part));
    }

    private void awaitGone(KindRef kind, String name) {
        shop().await(name + " is gone", () -> shop().get(kind, name).isEmpty());
    }

    private void remove(KindRef kind, String name) {
        shop().client.delete(kind, shop().key(name), DeleteOptions.DEFAULT.propagation(DeletionPropagation.BACKGROUND));
    }

    @Test
    default void aJobThatNoValueRecordsIsPrunedWhileItRuns() {
        startWith(seen -> (text(seen).equals("on") ? blank().apply(task(seen)) : blank()).prune());
        shop().declare("a", "on");
        shop().declare("a", "off");
        awaitGone(JOBS, "a-job");
    }

    static GeneratedSecret credentials(Observed<?, ?> seen, String name) {
        return GeneratedSecret.of(new V1Secret().metadata(seen.childMeta(name))).password("password");
    }

    @Test
    default void nothingIsPrunedWhileASecretIsRenewed() {

        startWith(seen -> {
            var generate = blank().generate(credentials(seen, "login").renewable());
            var rest = (seen.owned(V1Secret.class).isEmpty() ? blank() : blank().apply(settings(seen, "data"))).prune();
            return generate.and(rest);
        });
        shop().declare("a", "1");
        shop().declare("a", "2");
        String before = Json.uid(shop().get(MAPS, "a-data"));

        remove(SECRETS, "a-login");
        shop().await("a new Secret", () -> !shop().get(SECRETS, "a-login").isEmpty());
        shop().declare("a", "3");

        assertThat(Json.uid(shop().get(MAPS, "a-data"))).isNotEmpty().isEqualTo(before);
    }

    static V1StatefulSet database(Observed<?, ?> seen, String secret, String size) {
        var pod = podWith(new V1EnvFromSource().secretRef(new V1SecretEnvSource().name(secret)));
        var set = Resources.statefulSet(seen.childMeta("db"), Map.of("app", "a"), 1, new V1PodTemplateSpec().spec(pod));
        set.getSpec()
                .addVolumeClaimTemplatesItem(
                        Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), size, null));
        return set;
    }

    private String readDatabase() {
        return Json.object(shop().get(KindRef.assumed("apps/v1", "StatefulSet"), "a-db"), "spec")
                .toString();
    }

    @Test
    default void aSecretThatIsNotRetainedGetsANewNameOnlyIfAUserAcceptsNewValues() {
        startWith(seen -> {
            V1StatefulSet database = database(seen, "a-" + text(seen), "1Gi");
            database.getSpec()
                    .persistentVolumeClaimRetentionPolicy(
                            new V1StatefulSetPersistentVolumeClaimRetentionPolicy().whenDeleted("Delete"));
            return blank().generate(credentials(seen, text(seen))).apply(database);
        });
        shop().declare("a", "old");

        shop().declare("a", "new");

        shop().awaitOutcome("False SecretLost");
        assertThat(readDatabase()).contains("a-old");
        assertThat(shop().get(SECRETS, "a-new").keySet()).isEmpty();

        String annotation = shop().said("a", "Reconciled").replaceAll(".* annotation (\\S+).*", "$1");
        shop().patch(APPS, "a", "{'metadata':{'annotations':{'" + annotation + "':null}}}");

        shop().await("the new name", () -> readDatabase().contains("a-new"));
        assertThat(shop().get(SECRETS, "a-old").keySet()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"before,copy", "after,accept", "alone,copy", "alone,accept"})
    default void aRenamedSecretGivesAWorkloadWithClaimsNoNewValues(String order, String remedy) {
        startWith(seen -> {
            String name = "a-" + text(seen);
            var generate = blank().generate(credentials(seen, text(seen)).retained());
            var apply = blank().apply(database(seen, name, "1Gi"));
            return switch (order) {
                case "before" -> generate.and(apply);
                case "after" -> apply.and(generate);
                default ->
                    generate.and(seen.owned(V1Secret.class, name).isEmpty() ? blank() : apply)
                            .prune();
            };
        });
        shop().declare("a", "old");
        shop().await("the database", () -> readDatabase().contains("a-old"));

        shop().declare("a", "new");

        shop().awaitOutcome("False SecretLost");
        assertThat(readDatabase()).contains("a-old");
        if (remedy.equals("copy")) {
            String copy = "{'metadata':{'name':'a-new'},'data':"
                    + shop().get(SECRETS, "a-old").get("data") + "}";
            shop().client.apply(SECRETS, shop().key("a-new"), Workshop.json(copy), "user", true);
        } else {
            String annotation = shop().said("a", "Reconciled").replaceAll(".* annotation (\\S+).*", "$1");
            shop().patch(APPS, "a", "{'metadata':{'annotations':{'" + annotation + "':null}}}");
        }
        shop().await("the new name", () -> readDatabase().contains("a-new"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void aCleanupRightAfterARestoreSeesTheRetainedSecret(boolean deletes) {
        Reconciler<Spec, Status> generate =
                seen -> blank().generate(credentials(seen, "login").retained());
        var controller = ownerWith(generate).cleanup(FINALIZER, seen -> {
            var plan = generate.reconcile(seen);
            return seen.owned(V1Secret.class, "a-login")
                    .filter(_ -> deletes)
                    .map(plan::delete)
                    .orElse(plan);
        });
        shop().start(controller);
        shop().declare("a", "");
        shop().stop();
        var secret = shop().get(SECRETS, "a-login");
        var resource = shop().get(APPS, "a");
        shop().patch(APPS, "a", "{'metadata':{'finalizers':null}}");
        remove(APPS, "a");
        remove(SECRETS, "a-login");
        shop().restore(SECRETS, secret, shop().namespace, true);
        shop().restore(APPS, resource, shop().namespace, true);
        remove(APPS, "a");

        shop().start(controller);

        awaitGone(APPS, "a");
        assertThat(shop().get(SECRETS, "a-login").get("data")).isEqualTo(deletes ? null : secret.get("data"));
    }

    @Test
    default void anActionThatIsRememberedAfterAChildDoesNotStopPruning() {
        startWith(seen -> blank().apply(settings(seen, text(seen)))
                .and(
                        seen.remembered("done").isPresent()
                                ? blank()
                                : blank().run(new CleanupCases.Notify())
                                        .apply(settings(seen, "data"))
                                        .remember("done", "yes"))
                .prune());
        shop().declare("a", "old");
        shop().declare("a", "new");
        awaitGone(MAPS, "a-old");
    }

    private void startWithCleanup(Plan<Status> cleanup) {
        Reconciler<Spec, Status> apply =
                seen -> blank().apply(settings(seen, "data").putDataItem(text(seen), "1"));
        shop().start(ownerWith(apply)
                .cleanup(FINALIZER, seen -> apply.reconcile(seen).and(cleanup)));
        shop().declare("a", "valid");
    }

    @Test
    default void aCleanupThatWaitsForeverNamesTheWayOut() {
        startWithCleanup(blank().waitUntil(false, "it is time").run(new CleanupCases.Notify()));
        remove(APPS, "a");
        awaitMessage("remove the finalizer " + FINALIZER);
    }

    @Test
    default void anInvalidUpdateCanBeCorrectedDuringTheDeletion() {
        startWithCleanup(blank());
        shop().declare("a", "not valid");
        remove(APPS, "a");
        awaitMessage("correct the spec");
        shop().submit("a", "valid");
        awaitGone(APPS, "a");
    }

    @Test
    default void aCleanupJobInATerminatingNamespaceNamesTheWayOut() {
        shop().start(ownerWith(_ -> blank()).cleanup(FINALIZER, seen -> blank().create(task(seen))));
        shop().declare("a", "valid");
        shop().refuse(
                        "/jobs",
                        "{'reason':'Forbidden','message':'no','details':{'causes':[{'reason':'NamespaceTerminating'}]}}");
        remove(APPS, "a");
        awaitMessage("remove the finalizer " + FINALIZER);
    }

    @Test
    default void aCreatedChildWithoutItsOwnerNamesThePatchThatAdoptsIt() {
        shop().create(MAPS, "{'metadata':{'name':'a-data'}}");
        startWith(seen -> seen.owned(V1ConfigMap.class).isEmpty() ? blank().create(settings(seen, "data")) : blank());
        shop().declare("a", "");
        awaitMessage("ownerReferences");
        String message = shop().said("a", "Reconciled");
        shop().patch(MAPS, "a-data", message.substring(message.indexOf('{')));
        shop().awaitOutcome("True");
    }

    @Test
    default void aReplacementUnderAFullQuotaNamesTheWayOut() {
        startWith(seen -> blank().apply(
                        Rollout.of(seen, database(seen, "login", text(seen))).replaceable()));
        shop().declare("a", "1Gi");
        shop().refuse("/statefulsets", "{'reason':'Forbidden','message':'exceeded quota: full'}");
        shop().declare("a", "2Gi");
        awaitMessage("raise the quota");
        assertThat(readDatabase()).contains("1Gi");
    }
}
