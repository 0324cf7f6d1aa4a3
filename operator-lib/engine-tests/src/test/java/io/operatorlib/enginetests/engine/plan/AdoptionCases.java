package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.DEPLOYMENTS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.json;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What a controller takes over from the field manager {@code old}, and what it leaves. */
interface AdoptionCases {
    Workshop shop();

    private static Operator adopting(Function<Observed<Spec, Status>, KubernetesObject> child) {
        return Operator.named("apps")
                .crd(Crd.hub(APP))
                .controller(Controller.of(APP)
                        .owns(V1ConfigMap.class)
                        .reconcile(seen -> Plan.of(Status.of("new")).apply(child.apply(seen))))
                .options(ControllerOptions.of(APP).adoptFieldsOf("old").adoptOwnerless(V1ConfigMap.class));
    }

    private static V1ConfigMap ownedMap(Observed<Spec, Status> seen) {
        return new V1ConfigMap().metadata(seen.ownedMeta(text(seen))).putDataItem("new", "1");
    }

    private void createAsOld(KindRef kind, String object) {
        shop().client.create(kind, shop().namespace, json(object), "old");
    }

    private Iterable<String> dataKeys(String map) {
        return Json.object(shop().get(MAPS, map), "data").keySet();
    }

    @Test
    default void anAdoptedChildKeepsItsFinalizersAndWhatOthersWriteMeanwhile() {
        shop().start(adopting(AdoptionCases::ownedMap));
        createAsOld(MAPS, "{'metadata':{'name':'map','finalizers':['example.com/f']},'data':{'old':'1'}}");
        shop().beforeWrite("/map", () -> shop().patch(MAPS, "map", "{'data':{'user':'1'}}"));
        shop().declare("app", "map");

        assertThat(dataKeys("map")).containsExactlyInAnyOrder("new", "user");
        assertThat(Json.list(shop().get(MAPS, "map"), "metadata", "finalizers")).hasSize(1);
        assertThat(shop().get(MAPS, "map").toString()).contains("f:user").doesNotContain("\"old\"");
    }

    @Test
    default void anAutoscaledWorkloadKeepsItsReplicasAlsoWhenItIsAdoptedASecondTime() {
        shop().start(Operator.named("apps")
                .crd(Crd.hub(APP))
                .controller(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
                    var workload = Workshop.deployment(seen, new V1Container().image(text(seen)));
                    return Plan.of(Status.of(""))
                            .apply(Rollout.of(seen, workload).autoscaled());
                }))
                .options(ControllerOptions.of(APP).adoptFieldsOf("old").adoptOwnerless(V1Deployment.class)));
        createAsOld(DEPLOYMENTS, """
                {'metadata':{'name':'app'},'spec':{'replicas':4,'selector':{'matchLabels':{'app':'a'}},'template':
                 {'metadata':{'labels':{'app':'a'}},'spec':{'containers':[{'name':'app','image':'a'}]}}}}""");
        shop().declare("app", "a");
        assertThat(shop().get(DEPLOYMENTS, "app").toString())
                .contains("\"replicas\":4")
                .doesNotContain("\"old\"");

        shop().client.mergePatch(DEPLOYMENTS, shop().key("app"), json("{'spec':{'replicas':6}}"), "old");
        shop().await("adopted", () -> !shop().get(DEPLOYMENTS, "app").toString().contains("\"old\""));
        shop().declare("app", "b");
        assertThat(shop().get(DEPLOYMENTS, "app").toString()).contains("\"replicas\":6", "\"image\":\"b\"");
    }

    @Test
    default void onlyTheNamedKindsAreAdopted() {
        shop().start(adopting(seen -> new V1Secret().metadata(seen.ownedMeta("login"))));
        createAsOld(KindRef.assumed("v1", "Secret"), "{'metadata':{'name':'login'}}");
        shop().declare("app", "");

        assertThat(shop().said("app", "Reconciled")).contains("False AlreadyExists", "adoptOwnerless");
        assertThat(shop().writes("/login")).isZero();
    }

    @Test
    default void anObjectWithAnOwnerThatDoesNotControlItIsNotAdopted() {
        shop().start(adopting(AdoptionCases::ownedMap));
        String map = "{'metadata':{'name':'%s','ownerReferences':[{%s,'name':'other','uid':'1'}]}}";
        createAsOld(MAPS, map.formatted("of-app", "'apiVersion':'plans.example.com/v1','kind':'App'"));
        createAsOld(MAPS, map.formatted("of-pod", "'apiVersion':'v1','kind':'Pod'"));
        shop().declare("first", "of-app");
        shop().declare("second", "of-pod");

        assertThat(shop().said("first", "Reconciled")).contains("False AlreadyExists", "belongs to App other");
        assertThat(shop().said("second", "Reconciled")).startsWith("False AlreadyExists");
    }

    @Test
    default void anApplyWithoutAnOwnerReferenceReplacesOnlyApplies() {
        shop().start(adopting(seen -> ownedMap(seen).metadata(new V1ObjectMeta().name("map"))));
        createAsOld(MAPS, "{'metadata':{'name':'map'},'data':{'created':'1'}}");
        shop().client.apply(MAPS, shop().key("map"), json("{'data':{'applied':'1'}}"), "old", true);
        shop().declare("app", "map");

        assertThat(dataKeys("map")).containsExactlyInAnyOrder("created", "new");
    }

    @Test
    default void theSpecOfAResourceThatTheFormerManagerHasWrittenStays() {
        shop().start(adopting(_ -> APP.object(new V1ObjectMeta().name("app").putLabelsItem("a", "b"), new Spec(null))));
        shop().client
                .apply(
                        APPS,
                        shop().key("app"),
                        json("{'metadata':{'name':'app'},'spec':{'text':'mine'}}"),
                        "old",
                        true);
        shop().await("reconciled", () -> shop().said("app", "Reconciled").startsWith("True"));

        assertThat(shop().get(APPS, "app").toString()).contains("\"text\":\"mine\"", "\"manager\":\"old\"");
    }

    @Test
    default void fieldsThatWereWrittenInAnotherVersionAreRemovedToo() {
        var first = Kind.of("plans.example.com", "v1", "Heirloom", Status.class, Spec.class);
        var second = Kind.of("plans.example.com", "v2", "Heirloom", Status.class, Spec.class);
        shop().start(adopting(seen -> second.object(seen.ownedMeta("clock"), Status.of(text(seen))))
                .crd(Crd.hub(second).spoke(CrdVersion.of(first))));
        shop().declare("app", "a");
        shop().client.mergePatch(KindRef.of(first), shop().key("clock"), json("{'spec':{'parents':['p']}}"), "old");
        shop().declare("app", "b");

        assertThat(shop().get(KindRef.of(second), "clock").toString())
                .contains("\"spec\":{\"phase\":\"b\"}")
                .doesNotContain("\"old\"", "adopted");
    }
}
