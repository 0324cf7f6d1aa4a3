package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Resources;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of the claims and Secrets of a resource with a cleanup. The cluster needs a garbage collector. */
interface CascadeCases {
    KindRef CLAIMS = KindRef.assumed("v1", "PersistentVolumeClaim");
    KindRef SECRETS = KindRef.assumed("v1", "Secret");

    Workshop shop();

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var data = seen.childMeta("data");
        if ("retained".equals(seen.spec().text())) {
            data.setOwnerReferences(null);
        }
        var plan = Plan.of(Status.of(""))
                .apply(new V1ConfigMap().metadata(seen.childMeta("settings")))
                .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                        .password("password"))
                .apply(Resources.persistentVolumeClaim(data, "1Gi", null));
        return "pruned".equals(seen.spec().text())
                ? plan.prune()
                : plan.apply(new V1Secret().metadata(seen.childMeta("url")));
    }

    private static Plan<Status> cleanUp(Observed<Spec, Status> seen) {
        int children = seen.owned(V1PersistentVolumeClaim.class).size()
                + seen.owned(V1Secret.class).size();
        return Plan.<Status>withoutStatus()
                .waitUntil("saved".equals(seen.spec().text()), children + " children are saved");
    }

    private void start() {
        shop().start(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .owns(V1Secret.class)
                .owns(V1PersistentVolumeClaim.class)
                .cleanup(
                        "example.com/backup",
                        app -> !"no backup".equals(app.spec().text()),
                        CascadeCases::cleanUp)
                .reconcile(CascadeCases::reconcile));
    }

    private void declare(String text) {
        shop().declare("a", text);
        shop().awaitOutcome("True");
    }

    private void delete(DeletionPropagation propagation) {
        shop().client
                .delete(APPS, new ResourceKey(shop().namespace, "a"), DeleteOptions.DEFAULT.propagation(propagation));
        shop().await(
                        "Kubernetes has done its part",
                        () -> Json.list(shop().get(APPS, "a"), "metadata", "finalizers")
                                        .size()
                                < 2);
    }

    private void endCleanup() {
        shop().patch(APPS, "a", "{'spec':{'text':'saved'}}");
        shop().await("the resource is gone", () -> shop().get(APPS, "a").isEmpty());
    }

    private void awaitCleanupWith(int children) {
        shop().await(
                        "the cleanup sees " + children + " children",
                        () -> shop().said("a", "Reconciled").contains(children + " children are saved"));
    }

    /** No controller removes the finalizer that protects a deleted claim. */
    private List<JsonObject> findUsable() {
        return Stream.of(shop().get(CLAIMS, "a-data"), shop().get(SECRETS, "a-login"), shop().get(SECRETS, "a-url"))
                .filter(child -> !child.isEmpty() && !Json.deleting(child))
                .toList();
    }

    private void assertKeptWithoutOwners(int children) {
        shop().pass(Duration.ofSeconds(2));
        assertThat(findUsable())
                .hasSize(children)
                .allSatisfy(child -> assertThat(Json.list(child, "metadata", "ownerReferences"))
                        .isEmpty());
    }

    @ParameterizedTest
    @EnumSource(names = {"FOREGROUND", "BACKGROUND"})
    default void theyGoOnlyAfterTheCleanupEvenIfTheOperatorRestarts(DeletionPropagation propagation) {
        start();
        declare("");

        delete(propagation);
        awaitCleanupWith(3);
        assertThat(findUsable()).hasSize(3);
        assertThat(shop().get(MAPS, "a-settings").isEmpty()).isEqualTo(propagation == DeletionPropagation.FOREGROUND);

        shop().stop();
        start();
        endCleanup();
        shop().await("the children are collected", () -> findUsable().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"Delete, true", "Retain, false"})
    default void aStatefulSetOutlastsTheCleanupOnlyIfItWouldTakeItsClaimsAlong(String whenDeleted, boolean stays) {
        shop().start(Controller.of(APP)
                .owns(V1StatefulSet.class)
                .cleanup(
                        "example.com/backup",
                        seen -> Plan.<Status>withoutStatus()
                                .waitUntil("saved".equals(seen.spec().text()), "it is saved"))
                .reconcile(seen -> {
                    var pods = Workshop.deployment(seen, new V1Container().image("i"))
                            .getSpec();
                    var spec = new V1StatefulSetSpec()
                            .serviceName("a")
                            .selector(pods.getSelector())
                            .template(pods.getTemplate())
                            .persistentVolumeClaimRetentionPolicy(
                                    new V1StatefulSetPersistentVolumeClaimRetentionPolicy().whenDeleted(whenDeleted));
                    return Plan.of(Status.of(""))
                            .apply(new V1StatefulSet()
                                    .metadata(seen.ownedMeta("a"))
                                    .spec(spec));
                }));
        declare("");

        delete(DeletionPropagation.FOREGROUND);
        assertThat(!shop().get(RolloutCases.SETS, "a").isEmpty()).isEqualTo(stays);

        endCleanup();
        shop().await("it is collected", () -> shop().get(RolloutCases.SETS, "a").isEmpty());
    }

    @Test
    default void aNamespaceOutlastsTheCleanup() {
        var tenant = Kind.of("plans.example.com", "v1", "Tenant", Spec.class, Status.class)
                .clusterScoped();
        var key = new ResourceKey("", "tenant");
        shop().start(Operator.named("tenants")
                .crd(Crd.hub(tenant))
                .controller(Controller.of(tenant)
                        .owns(V1Namespace.class)
                        .cleanup(
                                "example.com/backup",
                                seen -> Plan.<Status>withoutStatus()
                                        .waitUntil("saved".equals(seen.spec().text()), "it is saved"))
                        .reconcile(seen ->
                                Plan.of(Status.of("")).apply(new V1Namespace().metadata(seen.ownedMeta("tenant"))))));
        var client = shop().client;
        var tenants = KindRef.of(tenant);
        var namespaces = new KindRef("", "v1", "Namespace", "namespaces", false);
        Supplier<JsonObject> resource = () -> client.find(tenants, key).orElseGet(JsonObject::new);
        BooleanSupplier isUsable = () -> client.find(namespaces, key)
                .filter(each -> !Json.deleting(each))
                .isPresent();
        String manifest =
                "{'apiVersion':'plans.example.com/v1','kind':'Tenant','metadata':{'name':'tenant'},'spec':{%s}}";
        client.apply(tenants, key, Workshop.json(manifest.formatted("")), "user", false);
        shop().await(
                        "it is reconciled",
                        () -> Json.text(Workshop.condition(resource.get(), "Reconciled"), "status")
                                .equals("True"));

        client.delete(tenants, key, DeleteOptions.DEFAULT.propagation(DeletionPropagation.FOREGROUND));
        shop().await(
                        "Kubernetes has done its part",
                        () -> !isUsable.getAsBoolean()
                                || Json.list(resource.get(), "metadata", "finalizers")
                                                .size()
                                        < 2);
        assertThat(isUsable.getAsBoolean()).isTrue();

        client.apply(tenants, key, Workshop.json(manifest.formatted("'text':'saved'")), "user", false);
        shop().await("it is collected", () -> !isUsable.getAsBoolean());
    }

    @Test
    default void theyGoAfterACleanupThatEndsAtOnce() {
        start();
        declare("saved");

        delete(DeletionPropagation.FOREGROUND);

        shop().await("the children are collected", () -> findUsable().isEmpty());
    }

    @Test
    default void orphansStay() {
        start();
        declare("");

        delete(DeletionPropagation.ORPHAN);
        awaitCleanupWith(0);
        endCleanup();

        assertKeptWithoutOwners(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"FOREGROUND", "ORPHAN"})
    default void theyAreSavedAndStayIfNoOperatorHasSeenHowTheyLostTheirOwner(DeletionPropagation propagation) {
        deleteUnseen(propagation);
        endCleanup();

        shop().pass(Duration.ofSeconds(2));
        assertThat(findUsable()).hasSize(3).allSatisfy(child -> {
            assertThat(Owners.references(child)).isEmpty();
            assertThat(CleanupHold.of(child)).isPresent();
        });
    }

    private void deleteUnseen(DeletionPropagation propagation) {
        start();
        declare("");
        shop().stop();
        delete(propagation);
        start();
        awaitCleanupWith(3);
    }

    @Test
    default void aRepeatedDeletionTellsThatTheyAreOrphans() {
        deleteUnseen(DeletionPropagation.ORPHAN);

        delete(DeletionPropagation.ORPHAN);
        awaitCleanupWith(0);
        endCleanup();

        assertKeptWithoutOwners(3);
    }

    @Test
    default void aRepeatedDeletionTellsThatTheyGo() {
        deleteUnseen(DeletionPropagation.FOREGROUND);

        delete(DeletionPropagation.FOREGROUND);
        endCleanup();

        shop().await("the children are collected", () -> findUsable().isEmpty());
    }

    @Test
    default void orphansStayEvenIfTheDeletionBeganInTheForeground() {
        start();
        declare("");
        delete(DeletionPropagation.FOREGROUND);
        awaitCleanupWith(3);

        delete(DeletionPropagation.ORPHAN);
        endCleanup();

        assertKeptWithoutOwners(3);
    }

    @Test
    default void aClaimThatThePlanHasGivenUpOutlivesADeletionInTheForeground() {
        start();
        declare("");
        declare("retained");

        delete(DeletionPropagation.FOREGROUND);
        awaitCleanupWith(2);
        endCleanup();

        shop().await("the Secrets are collected", () -> findUsable().size() < 2);
        assertKeptWithoutOwners(1);
    }

    @Test
    default void theyGoWithAResourceThatNoLongerNeedsItsCleanup() {
        start();
        declare("");
        declare("no backup");

        delete(DeletionPropagation.BACKGROUND);

        shop().await("the children are collected", () -> findUsable().isEmpty());
    }

    @Test
    default void aHeldSecretIsPruned() {
        start();
        declare("");

        declare("pruned");

        assertThat(shop().get(SECRETS, "a-url").isEmpty()).isTrue();
    }
}
