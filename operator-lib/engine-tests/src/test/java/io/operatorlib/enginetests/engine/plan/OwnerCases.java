package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.ResourceKey;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Children whose names are taken, and owner references that cannot hold. */
interface OwnerCases {
    Workshop shop();

    private static Controller<Spec, Status> mapNamedBySpec() {
        return Controller.of(APP).owns(V1ConfigMap.class).reconcile(OwnerCases::planMap);
    }

    private static Plan<Status> planMap(Observed<Spec, Status> seen) {
        var meta =
                !seen.meta().name().equals("keeper") ? seen.ownedMeta(text(seen)) : new V1ObjectMeta().name(text(seen));
        return Plan.of(Status.of(seen.owned(V1ConfigMap.class).isEmpty() ? "" : "observed"))
                .apply(new V1ConfigMap()
                        .metadata(meta)
                        .putDataItem("of", seen.meta().name()));
    }

    /** Goes on with the same plans after the deletion, in a cleanup that never ends. */
    private void startBeyondDeletion(Controller<Spec, Status> controller, Reconciler<Spec, Status> plans) {
        shop().start(controller
                .reconcile(plans)
                .cleanup(CleanupCases.FINALIZER, seen -> plans.reconcile(seen).waitUntil(false, "the test ends")));
    }

    private String author(String map) {
        return Json.text(shop().get(MAPS, map), "data", "of");
    }

    @Test
    default void theChildOfAnotherResourceIsNotTakenAndItsOwnerIsNamed() {
        shop().start(mapNamedBySpec());
        shop().declare("first", "login");
        // before the cache has the child, another resource would try to create it, which the server refuses
        shop().await(
                        "the child is observed",
                        () -> Json.text(shop().get(APPS, "first"), "status", "phase")
                                .equals("observed"));
        shop().declare("second", "login");
        shop().declare("keeper", "login");

        assertThat(shop().said("second", "Reconciled"))
                .startsWith("False AlreadyExists")
                .contains("belongs to App first");
        assertThat(shop().said("keeper", "Reconciled")).startsWith("False AlreadyExists");
        assertThat(author("login")).isEqualTo("first");
        assertThat(shop().writes("/login")).isEqualTo(1);
    }

    @Test
    default void aChildThatAnotherResourceKeepsWithoutAnOwnerIsNotAdopted() {
        shop().start(mapNamedBySpec());
        shop().declare("keeper", "data");
        shop().declare("second", "data");

        assertThat(shop().said("second", "Reconciled"))
                .startsWith("False AlreadyExists")
                .contains("keeper");
        assertThat(Json.list(shop().get(MAPS, "data"), "metadata", "ownerReferences"))
                .isEmpty();
    }

    @Test
    default void anObjectThatAppearsJustBeforeTheApplyIsNotTaken() {
        shop().start(mapNamedBySpec());
        shop().beforeWrite("/login", () -> shop().create(MAPS, "{'metadata':{'name':'login'},'data':{'of':'user'}}"));
        shop().declare("first", "login");

        assertThat(shop().said("first", "Reconciled")).startsWith("False AlreadyExists");
        assertThat(author("login")).isEqualTo("user");
    }

    @Test
    default void anObjectThatSomethingElseControlsCanBeChangedButNotClaimed() {
        shop().create(
                        MAPS,
                        "{'metadata':{'name':'login','ownerReferences':[{'apiVersion':'cert-manager.io/v1',"
                                + "'kind':'Certificate','name':'web','uid':'1','controller':true}]},'data':{'of':'them','more':'1'}}");
        shop().start(mapNamedBySpec());
        shop().declare("first", "login");

        assertThat(shop().said("first", "Reconciled"))
                .startsWith("False AlreadyExists")
                .contains("Certificate web");
        assertThat(author("login")).isEqualTo("them");

        shop().declare("keeper", "login");
        shop().declare("second", "login");

        assertThat(shop().said("keeper", "Reconciled")).startsWith("True");
        assertThat(shop().said("second", "Reconciled")).startsWith("False AlreadyExists");
        assertThat(shop().get(MAPS, "login").get("data")).isEqualTo(Workshop.json("{'of':'keeper','more':'1'}"));
    }

    @Test
    default void aCreateWhoseNameIsTakenNamesTheOwner() {
        shop().start(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .reconcile(seen -> seen.owned(V1ConfigMap.class).isEmpty()
                        ? Plan.of(Status.of("")).create(new V1ConfigMap().metadata(seen.ownedMeta("login")))
                        : Plan.of(Status.of(""))));
        shop().declare("first", "");
        shop().declare("second", "");

        assertThat(shop().said("second", "Reconciled"))
                .startsWith("False AlreadyExists")
                .contains("App first");
    }

    @Test
    default void aChildThatLostItsReferenceIsAdoptedUnlessItsOwnerIsBeingDeleted() {
        startBeyondDeletion(Controller.of(APP).owns(V1ConfigMap.class), OwnerCases::planMap);
        shop().declare("first", "login");
        String orphan = "{'metadata':{'ownerReferences':null}}";
        BooleanSupplier owned = () -> !Json.list(shop().get(MAPS, "login"), "metadata", "ownerReferences")
                .isEmpty();
        shop().patch(MAPS, "login", orphan);
        shop().await("the child is adopted", owned);

        shop().client.delete(APPS, shop().key("first"), DeleteOptions.DEFAULT.propagation(DeletionPropagation.ORPHAN));
        shop().patch(MAPS, "login", orphan);
        shop().declare("first", "login");
        shop().declare("first", "other");

        assertThat(owned.getAsBoolean()).isFalse();
    }

    @Test
    default void aPatchAdoptsNothingForAnOwnerThatIsBeingDeleted() {
        shop().create(MAPS, "{'metadata':{'name':'login'}}");
        startBeyondDeletion(
                Controller.of(APP)
                        .watches(
                                V1ConfigMap.class,
                                (_, map) -> "login".equals(map.getMetadata().getName())),
                seen -> Plan.of(Status.of(""))
                        .patch(
                                seen.watched(V1ConfigMap.class).get(0),
                                Map.of("metadata", Map.of("ownerReferences", List.of(seen.ownerReference())))));
        shop().declare("first", "");
        assertThat(Json.list(shop().get(MAPS, "login"), "metadata", "ownerReferences"))
                .hasSize(1);

        shop().client.delete(APPS, shop().key("first"), DeleteOptions.DEFAULT.propagation(DeletionPropagation.ORPHAN));
        shop().declare("first", "deleted");
        shop().patch(MAPS, "login", "{'metadata':{'ownerReferences':null}}");
        shop().declare("first", "orphaned");

        assertThat(Json.list(shop().get(MAPS, "login"), "metadata", "ownerReferences"))
                .isEmpty();
    }

    @Test
    default void aPlanPatchesItsOwnResource() {
        shop().start(Controller.of(APP).reconcile(seen -> {
            var itself = new DynamicKubernetesObject();
            itself.setMetadata(new V1ObjectMeta()
                    .namespace(seen.meta().namespace())
                    .name(seen.meta().name())
                    .uid(seen.meta().uid()));
            return Plan.of(Status.of("")).label(itself, "text", text(seen));
        }));
        shop().declare("first", "noted");

        assertThat(Json.text(shop().get(APPS, "first"), "metadata", "labels", "text"))
                .isEqualTo("noted");
    }

    @Test
    default void anOwnedChildInAnotherNamespaceIsRefusedWithTheAlternative() {
        shop().start(Controller.of(APP).reconcile(seen -> {
            var map = new V1ConfigMap().metadata(seen.childMeta("copy").namespace("default"));
            return text(seen).equals("apply")
                    ? Plan.of(Status.of("")).apply(map)
                    : Plan.of(Status.of("")).create(map);
        }));
        for (String way : List.of("apply", "create")) {
            shop().declare(way, way);
            assertThat(shop().said(way, "Reconciled"))
                    .startsWith("False OwnerInOtherNamespace")
                    .contains("finalizer");
            assertThat(shop().client.find(MAPS, new ResourceKey("default", way + "-copy")))
                    .isEmpty();
        }
    }

    @Test
    default void aJobIsDeletedWithItsPodsUnlessThePlanKeepsThem() {
        var jobs = KindRef.assumed("batch/v1", "Job");
        shop().start(Controller.of(APP).owns(V1Job.class).reconcile(seen -> {
            var plan = Plan.of(Status.of(""));
            return switch (text(seen)) {
                case "run" -> plan.apply(job(seen, "app:1"));
                case "delete" ->
                    seen.owned(V1Job.class).stream()
                            .findFirst()
                            .map(plan::delete)
                            .orElse(plan);
                default -> plan.delete(seen.owned(V1Job.class).get(0), DeletionPropagation.valueOf(text(seen)));
            };
        }));
        for (String way : List.of("delete", "ORPHAN", "FOREGROUND")) {
            shop().declare(way.toLowerCase(Locale.ROOT), "run");
            shop().declare(way.toLowerCase(Locale.ROOT), way);
        }

        // there is no garbage collector, so the finalizers that ask for it stay
        assertThat(shop().get(jobs, "delete").isEmpty()).isTrue();
        assertThat(Json.list(shop().get(jobs, "orphan"), "metadata", "finalizers"))
                .hasToString("[\"orphan\"]");
        assertThat(Json.list(shop().get(jobs, "foreground"), "metadata", "finalizers"))
                .hasToString("[\"foregroundDeletion\"]");
    }

    @Test
    default void aChangeOfAnImmutableFieldHasACauseAndNoValueAndTheJobCanBeReplacedInOnePlan() {
        shop().start(Controller.of(APP).owns(V1Job.class).reconcile(seen -> {
            var plan = Plan.of(Status.of(""));
            if (seen.meta().labels().containsKey("replace")
                    && seen.lastOutcome() instanceof Outcome.Failed failed
                    && failed.cause() == Outcome.Cause.IMMUTABLE
                    && failed.concerns("Job", "task")) {
                plan = plan.delete(seen.owned(V1Job.class).get(0));
            }
            return plan.apply(job(seen, text(seen)));
        }));
        shop().declare("task", "app:1");
        shop().declare("task", "app:2");
        assertThat(shop().said("task", "Reconciled"))
                .startsWith("False Invalid")
                .endsWith("spec.template: Invalid value: field is immutable");

        shop().patch(APPS, "task", "{'metadata':{'labels':{'replace':''}}}");
        shop().await(
                        "the Job is replaced",
                        () -> shop().said("task", "Reconciled").startsWith("True"));
        assertThat(shop().get(KindRef.assumed("batch/v1", "Job"), "task").toString())
                .contains("app:2");
    }

    private static V1Job job(Observed<Spec, Status> seen, String image) {
        var container = new V1Container()
                .name("app")
                .image(image)
                .addEnvItem(new V1EnvVar().name("TOKEN").value("a: \"b}"));
        return new V1Job()
                .metadata(seen.ownedMeta(seen.meta().name()))
                .spec(new V1JobSpec()
                        .template(new V1PodTemplateSpec()
                                .spec(new V1PodSpec().restartPolicy("Never").addContainersItem(container))));
    }
}
