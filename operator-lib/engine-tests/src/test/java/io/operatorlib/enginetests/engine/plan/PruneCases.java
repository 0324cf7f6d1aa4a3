package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1RoleRef;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Resources;
import io.operatorlib.Selection;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose a child is, and when it may be pruned. */
interface PruneCases {
    Workshop shop();

    private static Plan<Status> map(Observed<Spec, Status> seen, String name) {
        return Plan.of(Status.of("")).apply(new V1ConfigMap().metadata(seen.childMeta(name)));
    }

    private static Controller<Spec, Status> owner() {
        return Controller.of(APP).owns(V1ConfigMap.class);
    }

    private static Controller<Spec, Status> part(String name, boolean named) {
        Reconciler<Spec, Status> reconciler =
                seen -> (text(seen).contains(name) ? map(seen, name) : Plan.of(Status.of(""))).prune();
        return named ? owner().reconcile(name, reconciler) : owner().reconcile(reconciler);
    }

    private boolean hasMap(String name) {
        return !shop().get(MAPS, name).isEmpty();
    }

    @Test
    default void reorderedControllersPruneOnlyWhatWasTurnedOff() {

        shop().start(part("web", true), part("db", true));
        shop().declare("a", "web db");
        shop().await("both maps", () -> hasMap("a-web") && hasMap("a-db"));
        String database = Json.uid(shop().get(MAPS, "a-db"));
        shop().stop();
        shop().submit("a", "db");

        shop().start(part("db", true), part("web", true));

        shop().await("a-web is pruned", () -> !hasMap("a-web"));
        assertThat(Json.uid(shop().get(MAPS, "a-db"))).isEqualTo(database);
    }

    /** Applies a child as one of several controllers without names did, up to release 0.6.0. */
    private void storeChildOfUnnamedController(String name, String fieldManager) {
        JsonObject child = Workshop.json("""
                {'metadata':{'name':'%1$s',
                  'annotations':{'child.operatorlib.io/apps.plans.example.com_UNNAMED':'resource=a;object=%1$s;owned'},
                  'ownerReferences':[{'apiVersion':'plans.example.com/v1','kind':'App','name':'a','uid':'%2$s',
                    'controller':true,'blockOwnerDeletion':true}]}}""".formatted(name, Json.uid(shop().get(APPS, "a"))));
        shop().client.apply(MAPS, shop().key(name), child, fieldManager, true);
    }

    @Test
    default void controllersThatGetNamesPruneOnlyWhatWasTurnedOff() {
        shop().start(owner().reconcile(_ -> Plan.of(Status.of(""))));
        shop().declare("a", "web db");
        shop().stop();
        storeChildOfUnnamedController("a-web", "apps/apps.plans.example.com");
        storeChildOfUnnamedController("a-db", "apps/apps.plans.example.com-2");
        String database = Json.uid(shop().get(MAPS, "a-db"));
        shop().submit("a", "db");

        shop().start(part("db", true), part("web", true));

        shop().await("a-web is pruned", () -> !hasMap("a-web"));
        assertThat(Json.uid(shop().get(MAPS, "a-db"))).isEqualTo(database);
    }

    @Test
    default void theChildOfARemovedControllerStaysAndIsReported() {
        shop().start(part("web", true), part("db", true));
        shop().declare("a", "web db");
        shop().await("the map", () -> hasMap("a-db"));
        shop().stop();

        shop().start(part("web", true));

        shop().awaitOutcome("False OwnershipInDoubt");
        assertThat(hasMap("a-db")).isTrue();
    }

    @Test
    default void theChildOfAnotherOperatorForTheSameKindStays() {
        shop().start(part("db", false));
        shop().declare("a", "web db");
        shop().stop();

        shop().start(Operator.named("addon").controller(part("web", false)));
        shop().declare("a", "db web");

        assertThat(hasMap("a-db")).isTrue();
        assertThat(shop().said("a", "Reconciled")).startsWith("True");
    }

    @Test
    default void aChildStaysWhileItsReplacementFailsOrWaits() {
        shop().start(owner().reconcile(seen -> Plan.of(Status.of(""))
                .independently(Plan.<Status>withoutStatus()
                        .waitUntil(!text(seen).equals("late"), "a-late is due")
                        .and(map(seen, text(seen))))
                .prune()));
        shop().declare("a", "old");
        shop().declare("a", "TYPO");
        shop().declare("a", "late");
        assertThat(hasMap("a-old")).isTrue();
        assertThat(shop().said("a", "Reconciled")).startsWith("False Waiting").contains("a-late is due");

        shop().declare("a", "new");
        assertThat(hasMap("a-old")).isFalse();
    }

    @Test
    default void aRestoredChildIsPrunedAndACopyOfItIsNot() {
        shop().start(part("web", false));
        shop().declare("a", "web");
        JsonObject saved = shop().get(MAPS, "a-web");
        shop().declare("a", "");

        Json.object(saved, "metadata").addProperty("name", "a-copy");
        shop().restore(MAPS, saved, shop().namespace, true);
        Json.object(saved, "metadata").addProperty("name", "a-web");
        shop().restore(MAPS, saved, shop().namespace, true);

        shop().await("it is pruned", () -> !hasMap("a-web"));
        assertThat(hasMap("a-copy")).isTrue();
    }

    @Test
    default void aChildThatNoWatchShowsIsPrunedAfterARestart() {
        var controller = Controller.of(APP)
                .owns(Selection.of(V1ConfigMap.class).withLabel("forgotten"))
                .reconcile(seen -> map(seen, text(seen)).prune());
        shop().start(controller);
        shop().declare("a", "old");
        shop().stop();
        shop().start(controller);

        shop().declare("a", "new");

        assertThat(hasMap("a-old")).isFalse();
        assertThat(shop().said("a", "Remembered")).contains("a-new").doesNotContain("a-old");
    }

    @Test
    default void nothingIsPrunedWhileAWatchedNamespaceIsSkipped() {
        String other = shop().addNamespace();
        var operator = Operator.named("apps")
                .crd(Crd.hub(APP))
                .controller(owner().watches(V1Secret.class, _ -> Set.of(shop().key("a")))
                        .reconcile(seen -> map(
                                        seen, "" + seen.watched(V1Secret.class).size())
                                .condition(Condition.ready(seen.unknown().isEmpty(), "Observed", ""))
                                .prune()));
        shop().client.create(ChildCases.SECRETS, other, Workshop.json("{'metadata':{'name':'route'}}"), "user");
        shop().start(operator);
        shop().declare("a", "");
        shop().stop();
        shop().forbid("namespaces/" + other);

        shop().start(operator);

        shop().awaitOutcome("False ObservationIncomplete");
        assertThat(shop().said("a", "Ready")).startsWith("False");
        assertThat(hasMap("a-1")).isTrue();

        shop().stop();
        shop().start(operator.options(ControllerOptions.of(APP).watchesWithinNamespace()));
        shop().awaitOutcome("True");
    }

    @Test
    default void noClaimIsDeletedWhileAWatchedNamespaceIsSkipped() {
        String other = shop().addNamespace();
        var controller = owner().owns(V1PersistentVolumeClaim.class)
                .watches(V1Secret.class, _ -> Set.of(shop().key("a")))
                .reconcile(seen -> {
                    var plan = Plan.of(Status.of(""));
                    return seen.watched(V1Secret.class).isEmpty()
                            ? seen.owned(V1PersistentVolumeClaim.class, "a-data")
                                    .map(plan::delete)
                                    .orElse(plan)
                            : plan.apply(Resources.persistentVolumeClaim(seen.childMeta("data"), "1Gi", null));
                });
        shop().client.create(ChildCases.SECRETS, other, Workshop.json("{'metadata':{'name':'route'}}"), "user");
        shop().start(controller);
        shop().declare("a", "");
        shop().stop();
        shop().forbid("namespaces/" + other);

        shop().start(controller);

        shop().awaitOutcome("False ObservationIncomplete");
        assertThat(shop().get(CascadeCases.CLAIMS, "a-data"))
                .matches(claim -> !claim.isEmpty() && !Json.deleting(claim));
    }

    @Test
    default void anObjectWithoutAnOwnerIsSharedOnlyWithEqualContent() {
        var controller = owner().reconcile(seen -> Plan.of(Status.of(""))
                .apply(new V1ConfigMap()
                        .metadata(new V1ObjectMeta().name("common"))
                        .putDataItem("k", text(seen))));
        shop().start(controller);
        shop().declare("b", "same");
        shop().stop();
        shop().start(controller);
        shop().declare("a", "same");
        assertThat(shop().said("a", "Reconciled")).startsWith("True");

        shop().declare("a", "other");
        assertThat(shop().said("a", "Reconciled"))
                .startsWith("False AlreadyExists")
                .contains("/b");
        assertThat(shop().writes("/common")).isEqualTo(1);

        shop().client.delete(APPS, shop().key("b"), DeleteOptions.DEFAULT);
        shop().awaitOutcome("True");
    }

    @Test
    default void aCustomResourceIsPrunedOnlyByItsKind() {
        shop().start(Operator.named("apps")
                .crd(Crd.hub(APP))
                .controller(Controller.of(APP).owns(APP).reconcile(seen -> switch (text(seen)) {
                    case "parent" -> Plan.of(Status.of("")).apply(APP.object(seen.childMeta("data"), new Spec("")));
                    case "named" -> Plan.of(Status.of("")).prune(APP);
                    default -> Plan.of(Status.of("")).prune();
                })));
        shop().declare("a", "parent");
        shop().declare("a", "all");
        assertThat(shop().get(APPS, "a-data").isEmpty()).isFalse();

        shop().declare("a", "named");
        assertThat(shop().get(APPS, "a-data").isEmpty()).isTrue();
    }

    @Test
    default void aChildThatAReleaseMovesToAnotherControllerStays() {

        shop().start(owner().reconcile("web", seen -> map(seen, "db").prune()));
        shop().declare("a", "db");
        String database = Json.uid(shop().get(MAPS, "a-db"));
        shop().stop();

        shop().start(
                        part("web", true),
                        owner().reconcile(
                                        "db",
                                        seen -> text(seen).contains("db")
                                                ? Plan.of(Status.of(""))
                                                        .waitUntil(text(seen).contains("ready"), "it is ready")
                                                        .and(map(seen, "db"))
                                                : Plan.of(Status.of("")).prune()));
        shop().declare("a", "web db");
        shop().await("the map", () -> hasMap("a-web"));
        shop().declare("a", "web db ready");
        shop().await("the move", () -> shop().get(MAPS, "a-db").toString().contains("example.com_db"));
        assertThat(Json.uid(shop().get(MAPS, "a-db"))).isEqualTo(database);

        shop().declare("a", "web");
        shop().await("it is pruned", () -> !hasMap("a-db"));
    }

    private static Plan<Status> grant(Observed<Spec, Status> seen) {
        var role = new V1RoleRef()
                .apiGroup("rbac.authorization.k8s.io")
                .kind("ClusterRole")
                .name("view");
        return Plan.of(Status.of(""))
                .apply(new V1RoleBinding().metadata(seen.childMeta(text(seen))).roleRef(role));
    }

    private boolean hasBinding(String name) {
        return !shop().get(KindRef.assumed("rbac.authorization.k8s.io/v1", "RoleBinding"), name)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"late", "TYPO"})
    default void aBindingStaysWhileAnotherOneWaitsOrFollowsAFailure(String successor) {
        shop().start(owner().owns(V1RoleBinding.class)
                .reconcile(seen -> Plan.of(Status.of(""))
                        .independently(map(seen, text(seen))
                                .waitUntil(!text(seen).equals("late"), "it is time")
                                .and(grant(seen)))
                        .prune()));
        shop().declare("a", "ann");

        shop().declare("a", successor);

        assertThat(hasBinding("a-ann")).isTrue();
    }

    @Test
    default void aChildWhoseOwnerReferenceAPlanRemovesStays() {
        shop().start(owner().reconcile(seen -> {
            var plan = map(seen, text(seen));
            return seen.owned(V1ConfigMap.class, "a-may")
                    .filter(_ -> !text(seen).equals("may"))
                    .map(report -> plan.patch(report, Map.of("metadata", Map.of("ownerReferences", List.of()))))
                    .orElse(plan)
                    .prune();
        }));

        for (String month : List.of("may", "june", "july")) {
            shop().declare("a", month);
        }

        assertThat(shop().said("a", "Reconciled")).startsWith("True");
        assertThat(hasMap("a-may")).isTrue();
        assertThat(hasMap("a-june")).isFalse();
    }
}
