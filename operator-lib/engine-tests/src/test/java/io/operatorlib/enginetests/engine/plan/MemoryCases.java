package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is remembered has happened, and stays. */
interface MemoryCases {
    record Backup() implements ExternalAction {}

    Workshop shop();

    /** Makes one backup for each text, in the plan that a function builds around it. */
    private static Controller<Spec, Status> backups(AtomicInteger runs, UnaryOperator<Plan<Status>> around) {
        return Controller.of(APP)
                .polls(Boolean.class, Duration.ofMinutes(1), _ -> true)
                .handles(Backup.class, (_, _, _) -> runs.incrementAndGet())
                .reconcile(seen -> {
                    var plan = Plan.of(Status.of(seen.meta().annotations() + " "
                            + seen.remembered("done").orElse("")));
                    return seen.remembered("done").equals(Optional.of(text(seen)))
                            ? plan
                            : around.apply(plan.run(new Backup()).remember("done", text(seen)));
                });
    }

    private void awaitDone(String request) {
        shop().await("the request is done", () -> {
            JsonObject app = shop().get(APPS, "a");
            return Json.text(app, "status", "phase")
                            .equals(Map.of("remembered.operatorlib.io/done", request) + " " + request)
                    && Json.text(app, "metadata", "annotations", "remembered.operatorlib.io/done")
                            .equals(request);
        });
    }

    private void replaceAnnotations(JsonObject annotations) {
        JsonObject present = Json.object(shop().get(APPS, "a"), "metadata", "annotations");
        shop().patch(APPS, "a", "{'metadata':{'annotations':" + Json.diff(present, annotations) + "}}");
    }

    @Test
    default void anEqualActionRunsForEachNewValue() {
        var runs = new AtomicInteger();
        shop().start(backups(runs, plan -> plan));
        for (String request : List.of("1", "2", "1")) {
            shop().submit("a", request);
            awaitDone(request);
        }
        assertThat(runs).hasValue(3);
    }

    @Test
    default void anActionThatWaitsIsNotRemembered() {
        shop().start(backups(
                new AtomicInteger(),
                plan -> Plan.of(Status.of("")).waitUntil(false, "it is time").and(plan)));
        shop().declare("a", "1");

        assertThat(shop().said("a", "Reconciled")).startsWith("False Waiting");
        assertThat(shop().get(APPS, "a").toString()).doesNotContain("remembered.operatorlib.io");
    }

    @Test
    default void aValueThatWaitsDoesNotStopAReplaceableWorkload() {
        shop().start(Controller.of(APP).owns(V1StatefulSet.class).reconcile(seen -> {
            var pods = Workshop.deployment(seen, new V1Container().image("db"))
                    .getSpec()
                    .getTemplate();
            var database = Rollout.of(seen, Resources.statefulSet(seen.ownedMeta("db"), Map.of("app", "a"), 1, pods));
            return Plan.of(Status.of(""))
                    .independently(part -> part.waitUntil(false, "it is time")
                            .run(new Backup())
                            .remember("k", "v"))
                    .apply(database.replaceable());
        }));
        shop().declare("a", "");

        assertThat(shop().get(KindRef.assumed("apps/v1", "StatefulSet"), "db").isEmpty())
                .isFalse();
    }

    @Test
    default void anUnrelatedFailureDoesNotRepeatAnAction() {
        var runs = new AtomicInteger();
        var invalid = Plan.of(Status.of("")).apply(new V1ConfigMap().metadata(new V1ObjectMeta().name("BAD")));
        shop().start(backups(
                runs, plan -> Plan.of(Status.of("")).independently(invalid).independently(plan)));
        shop().submit("a", "1");

        awaitDone("1");
        assertThat(runs).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void aReplaceWhileTheOperatorIsDownLosesNoValue(boolean fromEarlierExport) {
        var runs = new AtomicInteger();
        shop().start(backups(runs, plan -> plan));
        shop().submit("a", "1");
        awaitDone("1");
        JsonObject exported = Json.object(shop().get(APPS, "a"), "metadata", "annotations");
        shop().stop();
        shop().start(backups(runs, plan -> plan));
        shop().submit("a", "2");
        awaitDone("2");
        shop().stop();

        replaceAnnotations(fromEarlierExport ? exported : new JsonObject());
        shop().start(backups(runs, plan -> plan));

        awaitDone("2");
        assertThat(runs).hasValue(2);
    }

    @Test
    default void anEditBetweenTheTwoWritesRepeatsNothing() {
        var runs = new AtomicInteger();
        shop().start(backups(runs, plan -> plan));
        shop().submit("a", "1");
        awaitDone("1");
        shop().beforeWrite("/apps/a", () -> replaceAnnotations(new JsonObject()));

        shop().submit("a", "2");

        awaitDone("2");
        assertThat(runs).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void inAnotherNamespaceARestoreKeepsItsValuesAndACopyAsks(boolean restored) {
        var there = new ResourceKey(shop().addNamespace(), "a");
        shop().start(Controller.of(APP)
                .owns(V1Secret.class)
                .reconcile(seen -> Plan.of(Status.of(""))
                        .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                                .password("password"))));
        shop().declare("a", "");
        Supplier<String> reason = () ->
                Json.text(Workshop.condition(shop().client.find(APPS, there).orElseThrow(), "Reconciled"), "reason");

        shop().restore(APPS, shop().get(APPS, "a"), there.namespace(), restored);

        if (!restored) {
            shop().await("the question", () -> reason.get().equals("NamespaceChanged"));
            String answer = "{'metadata':{'annotations':{'operatorlib.io/restored-into':'" + there.namespace() + "'}}}";
            shop().client.mergePatch(APPS, there, Workshop.json(answer), "user");
        }
        shop().await("the Secret is missed", () -> reason.get().equals("SecretLost"));
    }

    @Test
    default void anActionThatHasRunOnceHoldsNothingBack() {
        var runs = new AtomicInteger();

        shop().start(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .handles(Backup.class, (_, _, _) -> runs.incrementAndGet())
                .reconcile(seen -> Plan.of(Status.of(""))
                        .apply(new V1ConfigMap().metadata(seen.childMeta(text(seen))))
                        .runOnce("done", "yes", new Backup())
                        .prune()));
        shop().declare("a", "old");

        shop().declare("a", "new");

        assertThat(shop().said("a", "Reconciled")).startsWith("True");
        assertThat(shop().get(Workshop.MAPS, "a-old").keySet()).isEmpty();
        assertThat(runs).hasValue(1);
    }

    @Test
    default void theMetadataListsTheValuesOfTheReconcilerAndNotThoseOfTheLibrary() {
        shop().start(Controller.of(APP)
                .owns(V1Secret.class)
                .reconcile(seen -> Plan.of(Status.of(seen.meta().annotations().toString()))
                        .generate(RecoveryCases.credentials(seen, "login").retained())
                        .remember("user-bob", "created")));
        shop().declare("a", "1");
        shop().declare("a", "2");

        assertThat(Json.text(shop().get(APPS, "a"), "status", "phase"))
                .isEqualTo("{remembered.operatorlib.io/user-bob=created}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply", "rollout", "patch"})
    default void aValueDoesNotReachAChildThatGetsTheAnnotationsOfItsResource(String form) {
        shop().start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            Map<String, String> annotations = seen.meta().annotations();
            var web = Workshop.deployment(seen, new V1Container().image("web"));
            web.getSpec().getTemplate().getMetadata().annotations(annotations);
            var plan = Plan.of(Status.of("")).remember("round", text(seen));
            return switch (form) {
                case "apply" -> plan.apply(web);
                case "rollout" -> plan.apply(Rollout.of(seen, web));
                default ->
                    seen.owned(V1Deployment.class, "a")
                            .map(live -> plan.patch(live, Map.of("metadata", Map.of("annotations", annotations))))
                            .orElse(plan.apply(web));
            };
        }));

        shop().declare("a", "1");
        shop().declare("a", "2");

        shop().awaitOutcome("True");
        assertThat(shop().writes("/deployments/a")).isEqualTo(1);
    }
}
