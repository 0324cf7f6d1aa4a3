package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.DEPLOYMENTS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.deployment;
import static io.operatorlib.enginetests.engine.plan.Workshop.json;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.UntypedKind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.MinItems;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What an apply removes and keeps, where the generated plans have no such history. */
interface FieldCases {
    Workshop shop();

    private JsonObject data() {
        return Json.object(shop().get(MAPS, "a"), "data");
    }

    private static V1ConfigMap keys(Observed<Spec, Status> seen) {
        var map = new V1ConfigMap().metadata(seen.ownedMeta("a"));
        Stream.of(text(seen).split(" ")).forEach(key -> map.putDataItem(key, "1"));
        return map;
    }

    @Test
    default void aRestartWritesNoWorkloadWithDefaultsInsideItsAtomicValues() {
        var pods = Codec.SHARED.decode(V1PodTemplateSpec.class, Workshop.json("""
                {metadata:{labels:{app:a}},spec:{containers:[{name:app,image:app,env:[
                    {name:POD,valueFrom:{fieldRef:{fieldPath:'metadata.name'}}},
                    {name:CPU,valueFrom:{resourceFieldRef:{resource:'limits.cpu'}}}]}],
                  volumes:[{name:token,projected:{sources:[{serviceAccountToken:{path:token}}]}}]}}
                """));
        var controller = Controller.of(APP).owns(V1StatefulSet.class).reconcile(seen -> {
            var set = Resources.statefulSet(seen.ownedMeta("a"), Map.of("app", "a"), 1, pods);
            set.getSpec()
                    .serviceName("a")
                    .addVolumeClaimTemplatesItem(
                            Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null));
            return Plan.of(Status.of("")).apply(set);
        });
        shop().start(controller);
        shop().declare("a", "before");
        shop().stop();
        shop().start(controller);
        shop().declare("a", "after");

        assertThat(shop().said("a", "Reconciled")).startsWith("True");
        assertThat(shop().writes("statefulsets/a")).isOne();
    }

    @Test
    default void aRestartWritesNoWorkloadWithZeroValuesThatTheServerOmits() {
        var pods = Codec.SHARED.decode(V1PodTemplateSpec.class, Workshop.json("""
                {spec:{hostNetwork:false,hostPID:false,hostIPC:false,volumes:[{name:data,emptyDir:{}}],
                  containers:[{name:app,image:app,env:[{name:OPTIONS,value:''}],
                    volumeMounts:[{name:data,mountPath:'/data',readOnly:false,subPath:''}],
                    readinessProbe:{tcpSocket:{port:80},initialDelaySeconds:0}}]}}
                """));
        var controller = Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            var server = Resources.deployment(seen.ownedMeta("a"), Map.of("app", "a"), 1, pods);
            server.getSpec().paused(false).minReadySeconds(0);
            return Plan.of(Status.of("")).apply(server);
        });
        shop().start(controller);
        shop().declare("a", "before");
        shop().stop();
        shop().start(controller);
        shop().declare("a", "after");
        assertThat(shop().said("a", "Reconciled")).startsWith("True");
        assertThat(shop().writes("deployments/a")).isOne();

        shop().patch(Workshop.DEPLOYMENTS, "a", "{spec:{paused:true}}");
        shop().await(
                        "the drift is repaired",
                        () -> !Json.flag(shop().get(Workshop.DEPLOYMENTS, "a"), "spec", "paused"));
    }

    @Test
    default void aPlanCanApplyAnObjectAndLabelIt() {
        shop().start(Controller.of(APP).owns(V1ConfigMap.class).reconcile(seen -> {
            var plan = Plan.of(Status.of("")).apply(keys(seen));
            return seen.owned(V1ConfigMap.class, "a")
                    .map(map -> plan.label(map, "role", "first"))
                    .orElse(plan);
        }));
        shop().declare("a", "x y");
        shop().await("it is labelled", () -> shop().get(MAPS, "a").toString().contains("first"));
        long before = shop().writes("configmaps/a");
        shop().declare("a", "x");

        assertThat(data().keySet()).containsExactly("x");
        assertThat(Json.text(shop().get(MAPS, "a"), "metadata", "labels", "role"))
                .isEqualTo("first");
        assertThat(shop().writes("configmaps/a")).isEqualTo(before + 1);
    }

    @Test
    default void aKeyThatWasPatchedAndThenAppliedGoesWhenItIsNoLongerApplied() {
        shop().start(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .reconcile(seen -> text(seen).equals("patch")
                        ? Plan.of(Status.of(""))
                                .patch(seen.owned(V1ConfigMap.class).get(0), Map.of("data", Map.of("y", "1")))
                        : Plan.of(Status.of("")).apply(keys(seen))));
        for (String step : List.of("x", "patch", "x y", "x")) {
            shop().declare("a", step);
        }
        assertThat(data().keySet()).containsExactly("x");
    }

    @Test
    default void aStepSeesWhatAnEarlierStepOfItsPlanHasWritten() {
        shop().start(Controller.of(APP).owns(V1ConfigMap.class).reconcile(seen -> {
            var plan = Plan.of(Status.of(""));
            if (seen.status().isPresent()
                    && seen.meta().generation() == 2
                    && seen.status().get().phase().isEmpty()) {
                plan = Plan.of(Status.of("patched"))
                        .patch(seen.owned(V1ConfigMap.class).get(0), Map.of("data", Map.of("x", "2")));
            } else if (seen.meta().generation() == 2) {
                return Plan.withoutStatus();
            }
            return plan.apply(new V1ConfigMap().metadata(seen.ownedMeta("a")).putDataItem("x", "1"));
        }));
        shop().declare("a", "one");
        shop().declare("a", "two");
        assertThat(Json.text(data(), "x")).isEqualTo("1");
    }

    @Test
    default void aKeyThatAnEarlierReleaseAppliedAsStringDataIsRemoved() {
        var secrets = KindRef.assumed("v1", "Secret");
        shop().client
                .apply(
                        secrets,
                        shop().key("a"),
                        json("{'metadata':{'name':'a'},'stringData':{'x':'1','y':'2'}}"),
                        "apps",
                        true);
        shop().start(Controller.of(APP)
                .owns(V1Secret.class)
                .reconcile(seen -> Plan.of(Status.of(""))
                        .apply(new V1Secret().metadata(seen.ownedMeta("a")).putStringDataItem("x", "1"))));
        shop().declare("a", "");
        assertThat(Json.object(shop().get(secrets, "a"), "data").keySet()).containsExactly("x");
    }

    @Test
    default void anApplyKeepsTheTypeAndTheKeysWithWhichASecretWasCreated() {
        shop().start(Controller.of(APP).owns(V1Secret.class).reconcile(seen -> {
            var secret = new V1Secret().metadata(seen.ownedMeta("a")).putStringDataItem(text(seen), "1");
            return seen.owned(V1Secret.class).isEmpty()
                    ? Plan.of(Status.of(""))
                            .create(secret.type("example.com/login").putStringDataItem("password", "p"))
                    : Plan.of(Status.of("")).apply(secret);
        }));
        for (String key : List.of("created", "dropped", "applied")) {
            shop().declare("a", key);
        }

        assertThat(Json.object(shop().get(KindRef.assumed("v1", "Secret"), "a"), "data")
                        .keySet())
                .containsExactlyInAnyOrder("password", "created", "applied");
    }

    @Test
    default void anApplyKeepsAGeneratedPassword() {
        shop().start(Controller.of(APP)
                .owns(V1Secret.class)
                .reconcile(seen -> Plan.of(Status.of(""))
                        .generate(GeneratedSecret.of(new V1Secret().metadata(seen.ownedMeta("a")))
                                .password("password"))
                        .apply(new V1Secret().metadata(seen.ownedMeta("a").putLabelsItem("step", text(seen))))));
        shop().declare("a", "one");
        shop().declare("a", "two");

        assertThat(shop().said("a", "Reconciled")).startsWith("True");
        assertThat(Json.text(shop().get(KindRef.assumed("v1", "Secret"), "a"), "data", "password"))
                .isNotEmpty();
    }

    @Test
    default void anotherOrderOfVariablesAndPortsCountsOnlyIfItChangesAValue() {
        shop().start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            var container = new V1Container().image("app:1");
            text(seen)
                    .chars()
                    .forEach(name -> container
                            .addEnvItem(new V1EnvVar()
                                    .name(Character.toString(name))
                                    .value(name == 'C' ? "$(A)" : "1"))
                            .addPortsItem(new V1ContainerPort().containerPort(name)));
            return Plan.of(Status.of("")).apply(deployment(seen, container));
        }));
        for (String order : List.of("ABC", "BAC", "ACB")) {
            shop().declare("a", order);
        }
        assertThat(shop().writes("deployments/a")).isEqualTo(1);

        shop().declare("a", "CAB");
        assertThat(shop().get(DEPLOYMENTS, "a").get("spec").toString()).containsSubsequence("\"C\"", "\"A\"", "\"B\"");
    }

    @Test
    default void anApplyToTheResourceItselfKeepsItsFinalizer() {
        shop().start(Controller.of(APP)
                .cleanup("example.com/a", _ -> Plan.withoutStatus())
                .reconcile(seen -> Plan.of(Status.of(""))
                        .apply(APP.object(
                                new V1ObjectMeta().name("a").putAnnotationsItem("note", text(seen)), new Spec(null)))));
        shop().declare("a", "x");
        assertThat(Json.text(shop().get(APPS, "a"), "metadata", "annotations", "note"))
                .isEqualTo("x");
        assertThat(Json.list(shop().get(APPS, "a"), "metadata", "finalizers")).hasSize(1);
    }

    @Test
    default void theLastFieldOfACustomResourceCanBeRemoved() {
        shop().start(Controller.of(APP)
                .owns(APP)
                .reconcile(seen -> seen.meta().name().equals("child")
                        ? Plan.withoutStatus()
                        : Plan.of(Status.of(""))
                                .apply(APP.object(
                                        seen.ownedMeta("child"),
                                        new Spec(text(seen).isEmpty() ? null : text(seen))))));
        shop().declare("a", "x");
        shop().declare("a", "");
        assertThat(shop().said("a", "Reconciled")).startsWith("True");
        assertThat(shop().get(APPS, "child").get("spec")).isEqualTo(new JsonObject());
    }

    record TheirWall(
            @Default("[\"all\"]") List<String> allow,
            @Nullable @MinItems(1) List<String> hosts) {}

    record OurWall(List<String> allow, List<String> hosts) {}

    @Test
    default void anEmptyListIsSentWhereTheCrdOfAnotherOperatorHasADefault() {
        var theirs = Kind.of("plans.example.com", "v1", "Wall", TheirWall.class, Void.class);
        var ours = Kind.of("plans.example.com", "v1", "Wall", OurWall.class, Void.class);
        var controller = Controller.of(APP).owns(ours).reconcile(seen -> {
            List<String> items = text(seen).isEmpty() ? List.of() : List.of(text(seen));
            var wall = ours.object(seen.ownedMeta(seen.meta().name()), new OurWall(items, items));
            return seen.meta().name().equals("created") && seen.owned(ours).isEmpty()
                    ? Plan.of(Status.of("")).create(wall)
                    : Plan.of(Status.of("")).apply(wall);
        });
        shop().start(Operator.named("apps")
                .crd(Crd.hub(APP))
                .crd(Crd.hub(theirs))
                .controller(controller));
        shop().declare("emptied", "a");
        for (String name : List.of("emptied", "applied", "created")) {
            shop().declare(name, "");
            assertThat(shop().get(KindRef.of(ours), name).get("spec")).as(name).isEqualTo(json("{'allow':[]}"));
        }
        assertThat(shop().writes("/walls")).as("one dry run, and one create").isEqualTo(2);
    }

    @Test
    default void aPortThatWasRenumberedByHandIsRestored() {
        var services = KindRef.assumed("v1", "Service");
        shop().start(Controller.of(APP)
                .owns(V1Service.class)
                .owns(V1Deployment.class)
                .reconcile(seen -> Plan.of(Status.of(""))
                        .apply(Resources.service(seen.ownedMeta("a"), Map.of("app", "a"), Map.of("http", 80)))
                        .apply(deployment(
                                seen,
                                new V1Container()
                                        .image("app:1")
                                        .addPortsItem(new V1ContainerPort()
                                                .name("http")
                                                .containerPort(80))))));
        shop().declare("a", "");
        shop().patch(services, "a", "{'spec':{'ports':[{'name':'http','port':81,'targetPort':80}]}}");
        shop().patch(
                        DEPLOYMENTS,
                        "a",
                        "{'spec':{'template':{'spec':{'containers':[{'name':'app','image':'app:1',"
                                + "'ports':[{'name':'http','containerPort':81}]}]}}}}");

        shop().await(
                        "both are restored",
                        () -> Stream.of(services, DEPLOYMENTS)
                                .map(kind -> shop().get(kind, "a").get("spec").toString())
                                .allMatch(spec -> spec.matches(".*ort\":80.*") && !spec.matches(".*ort\":81.*")));
        shop().await(
                        "the plan is carried out",
                        () -> shop().said("a", "Reconciled").startsWith("True"));
    }

    @Test
    default void twoVariablesOfOneNameAreInvalidAndNoFailureOfTheServer() {
        var variable = new V1EnvVar().name("A").value("1");
        shop().start(Controller.of(APP)
                .reconcile(seen -> Plan.of(Status.of(""))
                        .apply(deployment(seen, new V1Container().image("app:1").env(List.of(variable, variable))))));
        shop().declare("a", "");
        assertThat(shop().said("a", "Reconciled")).startsWith("False Invalid").contains("duplicate entries");
    }

    @Test
    default void aStatefulSetWithDefaultsInAtomicValuesAndAnEmptyMapIsSentOnce() {
        var sets = UntypedKind.of("apps/v1", "StatefulSet");
        JsonObject spec = json(
                "{'selector':{'matchLabels':{'app':'a'}},'template':{'metadata':{'labels':{'app':'a'},'annotations':{}},"
                        + "'spec':{'containers':[{'name':'app','image':'app:1','env':[{'name':'A','valueFrom':{'fieldRef':{'fieldPath':'metadata.name'}}}]}]}},"
                        + "'volumeClaimTemplates':[{'metadata':{'name':'data'},'spec':{'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1024Mi'}}}}]}");
        shop().start(Controller.of(APP)
                .owns(sets)
                .reconcile(
                        seen -> Plan.of(Status.of("")).apply(sets.object(seen.ownedMeta("a"), Map.of("spec", spec)))));
        for (String edit : List.of("1", "2", "3")) {
            shop().declare("a", edit);
        }
        assertThat(shop().said("a", "Reconciled")).startsWith("True");
        assertThat(shop().writes("statefulsets/a")).isEqualTo(1);
    }

    @Test
    default void aRolloutKeepsTheStoredSpellingOfAQuantityUntilTheAmountChanges() {
        shop().start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            var limits = new V1ResourceRequirements().putLimitsItem("memory", Quantity.fromString(text(seen)));
            var container = new V1Container().name("app").image("app").resources(limits);
            return Plan.of(Status.of("")).apply(Rollout.of(seen, Workshop.deployment(seen, container)));
        }));

        for (String memory : List.of("1536Mi", "1.5Gi")) {
            shop().declare("a", memory);
            assertThat(shop().get(Workshop.DEPLOYMENTS, "a").toString()).contains("\"memory\":\"1536Mi\"");
        }
        shop().declare("a", "2.5Gi");
        assertThat(shop().get(Workshop.DEPLOYMENTS, "a").toString()).contains("\"memory\":\"2684354560\"");
    }
}
