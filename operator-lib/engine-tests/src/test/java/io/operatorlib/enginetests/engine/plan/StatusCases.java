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
import io.kubernetes.client.openapi.models.V1Condition;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1ResourceQuotaSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A status that has other writers, and the condition {@code Ready}. */
interface StatusCases {
    Workshop shop();

    String THEIRS =
            "{'type':'Theirs','status':'True','reason':'Set','message':'','lastTransitionTime':'2025-01-01T00:00:00Z'}";

    private void applyTheirCondition(String name) {
        var status = json(
                "{'metadata':{'name':'" + name + "'},'status':{'notes':{'theirs':'1'},'conditions':[" + THEIRS + "]}}");
        shop().client.apply(APPS, shop().key(name), "status", status, "other", true);
    }

    private List<String> types(String name) {
        return Json.objects(shop().get(APPS, name), "status", "conditions").stream()
                .map(condition -> Json.text(condition, "type"))
                .toList();
    }

    private static Controller<Spec, Status> reportingItsText() {
        return Controller.of(APP)
                .reconcile(seen -> Plan.of(new Status(null, Map.of(text(seen), "1"), null))
                        .condition(Condition.of(text(seen), true, "Set", "")));
    }

    @Test
    default void fieldsAndConditionsOfOthersStayAndOwnOnesGoWhenTheyAreNoLongerReported() {
        shop().start(reportingItsText());
        shop().declare("a", "First");
        shop().beforeWrite("a/status", () -> applyTheirCondition("a"));
        shop().declare("a", "Second");

        assertThat(types("a")).containsExactlyInAnyOrder("Second", "Reconciled", "Theirs");
        assertThat(Json.object(shop().get(APPS, "a"), "status", "notes").keySet())
                .containsExactlyInAnyOrder("Second", "theirs");
    }

    @Test
    default void whatAnEarlierProcessReportedGoesToo() {
        shop().client
                .apply(
                        KindRef.assumed("apiextensions.k8s.io/v1", "CustomResourceDefinition"),
                        new ResourceKey("", Crd.hub(APP).name()),
                        Json.parse(Crd.hub(APP).json()),
                        "apps",
                        true);
        shop().await("the kind is served", () -> {
            try {
                shop().submit("a", "Second");
                return true;
            } catch (ApiException _) {
                return false;
            }
        });
        shop().client
                .mergePatch(
                        APPS,
                        shop().key("a"),
                        "status",
                        json("{'status':{'phase':'Old','conditions':[" + THEIRS + "]}}"),
                        "apps");
        shop().start(reportingItsText());
        shop().declare("a", "Second");

        assertThat(types("a")).containsExactly("Second", "Reconciled");
        assertThat(Json.object(shop().get(APPS, "a"), "status").has("phase")).isFalse();
    }

    @Test
    default void anEntryThatAnotherControllerAddsToASharedListMeanwhileIsNotLost() {
        shop().start(Controller.of(APP).reconcile(seen -> {
            var parents = new TreeSet<>(seen.status().map(Status::parents).orElse(List.of()));
            parents.add(text(seen));
            return Plan.of(new Status(null, null, List.copyOf(parents)));
        }));
        shop().declare("a", "one");
        shop().beforeWrite("a/status", () -> shop().patchStatus(APPS, "a", "{'parents':['one','theirs']}"));
        shop().declare("a", "two");
        assertThat(Json.list(shop().get(APPS, "a"), "status", "parents")).hasSize(3);
    }

    @Test
    default void aConditionAloneLeavesTheRestOfTheStatus() {
        shop().start(Controller.of(APP)
                .reconcile(seen -> text(seen).equals("paused")
                        ? Plan.<Status>withoutStatus().condition(Condition.of("Paused", true, "Paused", ""))
                        : Plan.of(Status.of("Running")).condition(Condition.ready(true, "Serving", ""))));
        shop().declare("a", "running");
        shop().declare("a", "paused");
        assertThat(types("a")).containsExactlyInAnyOrder("Ready", "Paused", "Reconciled");
        assertThat(Json.text(shop().get(APPS, "a"), "status", "phase")).isEqualTo("Running");

        shop().declare("a", "running");
        assertThat(types("a")).containsExactly("Ready", "Reconciled");
    }

    @Test
    default void aConditionOnAPodLeavesWhatTheKubeletReports() {
        var pods = KindRef.assumed("v1", "Pod");
        shop().create(KindRef.assumed("v1", "ServiceAccount"), "{'metadata':{'name':'app'}}");
        shop().create(
                        pods,
                        "{'metadata':{'name':'a'},'spec':{'serviceAccountName':'app','containers':[{'name':'app','image':'app:1'}]}}");
        shop().patchStatus(
                        pods,
                        "a",
                        "{'podIP':'10.0.0.5','podIPs':[{'ip':'10.0.0.5'}],'conditions':[{'type':'Ready','status':'True'}]}");
        Kind<V1PodSpec, V1PodStatus> kind = Kind.builtIn(V1Pod.class);
        shop().start(Controller.of(kind)
                .reconcile(_ -> Plan.of(new V1PodStatus().message("in the balancer"))
                        .condition(Condition.of("Registered", true, "Registered", ""))));
        shop().await(
                        "the condition is written",
                        () -> !Workshop.condition(shop().get(pods, "a"), "Registered")
                                .isEmpty());

        JsonObject pod = shop().get(pods, "a");
        assertThat(Json.text(pod, "status", "podIP") + Json.text(pod, "status", "phase"))
                .isEqualTo("10.0.0.5Pending");
        assertThat(Json.text(Workshop.condition(pod, "Ready"), "status")).isEqualTo("True");
    }

    private static Controller<Spec, Status> reporting(String type) {
        return Controller.of(APP).reconcile(type.toLowerCase(Locale.ROOT), seen -> {
            if (text(seen).equals(type + " fails")) {
                throw new IllegalStateException(text(seen));
            }
            return Plan.<Status>withoutStatus()
                    .condition(Condition.of(type + text(seen).length(), true, "Done", ""));
        });
    }

    private void neitherHidesTheOther() {
        shop().declare("a", "");
        shop().await("both have reported", () -> types("a").containsAll(List.of("Deployed0", "Saved0")));
        shop().declare("a", "Saved fails");
        shop().await("the other goes on", () -> types("a").contains("Deployed11"));
        shop().pass(Duration.ofSeconds(2));
        shop().await("the failure shows", () -> shop().said("a", "Reconciled").endsWith("Saved fails"));
        long writes = shop().writes("a/status");
        shop().pass(Duration.ofSeconds(1));
        assertThat(shop().writes("a/status")).isLessThanOrEqualTo(writes + 2);

        shop().declare("a", "x");
        shop().await(
                        "only the new conditions are left",
                        () -> Set.copyOf(types("a")).equals(Set.of("Deployed1", "Saved1", "Reconciled")));
        shop().await("the failure is over", () -> shop().said("a", "Reconciled").startsWith("True"));
    }

    @Test
    default void twoControllersOfOneKindKeepEachOthersConditionsAndFailures() {
        shop().start(reporting("Deployed"), reporting("Saved"));
        neitherHidesTheOther();
    }

    @Test
    default void twoOperatorsOfOneKindKeepEachOthersConditionsAndFailures() {
        shop().start(reporting("Deployed"));
        shop().start(Operator.named("backups").controller(reporting("Saved")));
        neitherHidesTheOther();
    }

    @Test
    default void readyIsUnknownForAGenerationThatFails() {
        shop().start(Controller.of(APP)
                .reconcile(seen -> Plan.of(Status.of(""))
                        .apply(new V1ConfigMap()
                                .metadata(seen.ownedMeta(text(seen).substring(1))))
                        .condition(Condition.ready(true, "Serving", ""))));
        for (String mistake : List.of("-Not a name", "")) {
            shop().declare("a", "-good");
            assertThat(shop().said("a", "Ready")).startsWith("True");
            shop().declare("a", mistake);
            assertThat(shop().said("a", "Ready")).startsWith("Unknown NotReconciled");
        }
    }

    @Test
    default void readyIsUnknownUntilTheDeploymentHasRolledOut() {
        shop().start(Controller.of(APP)
                .owns(V1Deployment.class)
                .reconcile(seen -> Plan.of(Status.of(""))
                        .apply(deployment(seen, new V1Container().image(text(seen))))
                        .condition(Condition.ready(true, "Serving", ""))));
        String rollout =
                "{'observedGeneration':%d,'conditions':[{'type':'Progressing','status':'True','reason':'%s'}]}";
        shop().declare("a", "app:1");
        shop().patchStatus(DEPLOYMENTS, "a", rollout.formatted(1, "NewReplicaSetAvailable"));
        shop().await("it is ready", () -> shop().said("a", "Ready").startsWith("True"));

        shop().declare("a", "app:2");
        assertThat(shop().said("a", "Ready")).isEqualTo("Unknown RollingOut: Deployment a has not rolled out yet");
        shop().patchStatus(DEPLOYMENTS, "a", rollout.formatted(2, "ReplicaSetUpdated"));
        shop().pass(Duration.ofMillis(500));
        assertThat(shop().said("a", "Ready")).startsWith("Unknown RollingOut");
        shop().patchStatus(DEPLOYMENTS, "a", rollout.formatted(2, "NewReplicaSetAvailable"));
        shop().await("it is ready again", () -> shop().said("a", "Ready").startsWith("True"));
    }

    record Own(List<V1Condition> conditions) {}

    @Test
    default void aStatusWithItsOwnConditionsAndAModelAsSpecHasThemAndReconciled() {
        var budgets = Kind.of("plans.example.com", "v1", "Budget", V1ResourceQuotaSpec.class, Own.class);
        shop().start(Operator.named("budgets")
                .crd(Crd.hub(budgets))
                .controller(Controller.of(budgets)
                        .reconcile(seen -> Plan.of(new Own(List.of(new V1Condition()
                                        .type("Checked")
                                        .status("True")
                                        .reason("Checked")
                                        .lastTransitionTime(seen.now().atOffset(ZoneOffset.UTC)))))
                                .apply(new V1ConfigMap().metadata(seen.ownedMeta("Not a name"))))));
        shop().create(KindRef.of(budgets), "{'metadata':{'name':'a'},'spec':{}}");
        shop().await(
                        "there is a status",
                        () -> Json.object(shop().get(KindRef.of(budgets), "a"), "status")
                                .has("conditions"));

        JsonObject budget = shop().get(KindRef.of(budgets), "a");
        assertThat(Json.text(Workshop.condition(budget, "Checked"), "status")).isEqualTo("True");
        assertThat(Json.text(Workshop.condition(budget, "Reconciled"), "reason"))
                .isEqualTo("Invalid");
    }

    @Test
    default void aFailureOnAKindWithoutReconciledIsAWarningEvent() {
        Kind<V1ConfigMap, Void> kind = Kind.builtIn(V1ConfigMap.class);
        shop().start(Controller.of(kind).reconcile(seen -> {
            if (seen.meta().name().equals("throws")) {
                throw new IllegalStateException("no way");
            }
            return Plan.<Void>withoutStatus().apply(new V1Secret().metadata(seen.ownedMeta("Not a name")));
        }));
        shop().create(MAPS, "{'metadata':{'name':'throws'}}");
        shop().create(MAPS, "{'metadata':{'name':'refused'}}");
        shop().await("both are reported", () -> shop().warnings().size() == 2);
        assertThat(shop().warnings())
                .contains("IllegalStateException: Plan: no way")
                .anyMatch(warning -> warning.startsWith("Invalid: Apply Secret Not a name"));
    }
}
