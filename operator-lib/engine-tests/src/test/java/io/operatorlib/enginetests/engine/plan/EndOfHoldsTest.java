package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.CascadeCases.SECRETS;
import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A Secret is held until the last cleanup that can see it has ended, and no longer. */
class EndOfHoldsTest {
    @AutoClose
    private final Workshop shop = Workshop.simulatedWithGarbageCollector();

    private static Plan<Status> applySecret(Observed<Spec, Status> seen) {
        var meta = seen.childMeta("login")
                .putLabelsItem("text", String.valueOf(seen.spec().text()));
        return Plan.of(Status.of("")).apply(new V1Secret().metadata(meta));
    }

    private static Plan<Status> backUp(Observed<Spec, Status> seen) {
        return Plan.<Status>withoutStatus()
                .waitUntil(
                        "saved".equals(seen.spec().text())
                                && !seen.owned(V1Secret.class).isEmpty(),
                        "the backup");
    }

    private void declare(String text) {
        shop.declare("a", text);
        shop.pass(Duration.ofSeconds(30));
    }

    private void delete(DeletionPropagation propagation) {
        shop.client.delete(APPS, new ResourceKey(shop.namespace, "a"), DeleteOptions.DEFAULT.propagation(propagation));
        shop.pass(Duration.ofSeconds(30));
    }

    private void patch(String json) {
        shop.patch(APPS, "a", json);
        shop.pass(Duration.ofSeconds(30));
    }

    private boolean hasSecret() {
        return !shop.get(SECRETS, "a-login").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itOutlastsTheCleanupOfAnotherControllerOnlyIfThatOwnsIt(boolean owns) {
        var second = Controller.of(APP)
                .owns(Selection.of(V1Secret.class).withLabel("text", owns ? "one" : "other"))
                .cleanup(
                        "example.com/backup",
                        app -> app.meta().annotations().containsKey("backup"),
                        seen -> owns
                                ? backUp(seen)
                                : Plan.<Status>withoutStatus()
                                        .waitUntil("saved".equals(seen.spec().text()), "saved"))
                .reconcile("second", _ -> Plan.withoutStatus());
        shop.start(
                Controller.of(APP)
                        .owns(V1Secret.class)
                        .cleanup("example.com/quick", _ -> Plan.withoutStatus())
                        .reconcile("first", EndOfHoldsTest::applySecret),
                second);
        declare("one");
        patch("{'metadata':{'annotations':{'backup':''}}}");
        // keeps the finalizer foregroundDeletion on the resource
        shop.create(Workshop.MAPS, """
                {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "slow", "namespace": "%s", "finalizers": ["example.com/slow"],
                 "ownerReferences": [{"apiVersion": "%s", "kind": "%s", "name": "a", "uid": "%s", "blockOwnerDeletion": true}]}}""".formatted(
                        shop.namespace, APPS.apiVersion(), APPS.kind(), Json.uid(shop.get(APPS, "a"))));

        delete(DeletionPropagation.FOREGROUND);
        assertThat(hasSecret()).isEqualTo(owns);

        shop.patch(Workshop.MAPS, "slow", "{'metadata':{'finalizers':null}}");
        patch("{'spec':{'text':'saved'}}");
        assertThat(shop.get(APPS, "a").isEmpty()).isTrue();
        assertThat(hasSecret()).isFalse();
    }

    @Test
    void itEndsWhenThePlanTakesTheSecretOutOfTheSelection() {
        shop.start(Controller.of(APP)
                .owns(Selection.of(V1Secret.class).withLabel("text", "one"))
                .cleanup("example.com/quick", _ -> Plan.withoutStatus())
                .reconcile(EndOfHoldsTest::applySecret));
        declare("one");
        declare("two");
        assertThat(hasSecret()).isTrue();

        delete(DeletionPropagation.BACKGROUND);

        assertThat(hasSecret()).isFalse();
    }

    @Test
    void itEndsWhenAResourceWithoutTheCleanupTakesTheSecretBack() {
        shop.start(Controller.of(APP)
                .owns(V1Secret.class)
                .cleanup("example.com/backup", app -> "one".equals(app.spec().text()), EndOfHoldsTest::backUp)
                .reconcile(EndOfHoldsTest::applySecret));
        declare("one");
        delete(DeletionPropagation.BACKGROUND);
        patch("{'metadata':{'finalizers':null}}");
        assertThat(hasSecret()).isTrue();
        declare("two");
        patch("{'metadata':{'annotations':{'operatorlib.io/keep-remembered':'%s'}}}"
                .formatted(Json.uid(shop.get(APPS, "a"))));

        delete(DeletionPropagation.BACKGROUND);

        assertThat(hasSecret()).isFalse();
    }

    private void startWith(Reconciler<Spec, Status> cleanup) {
        shop.start(Controller.of(APP)
                .owns(V1Secret.class)
                .cleanup("example.com/backup", cleanup)
                .reconcile(EndOfHoldsTest::applySecret));
    }

    private static Plan<Status> deleteSecret(Observed<Spec, Status> seen) {
        var none = Plan.<Status>withoutStatus();
        return seen.owned(V1Secret.class, "a-login").map(none::delete).orElse(none);
    }

    @ParameterizedTest
    @EnumSource(names = {"FOREGROUND", "ORPHAN"})
    void aCleanupDeletesNoSecretThatMayBeAnOrphan(DeletionPropagation propagation) {
        startWith(EndOfHoldsTest::deleteSecret);
        declare("one");
        shop.stop();
        delete(propagation);
        startWith(EndOfHoldsTest::deleteSecret);
        shop.pass(Duration.ofSeconds(30));
        assertThat(hasSecret()).isTrue();
        assertThat(shop.said("a", "Reconciled")).contains("--cascade=orphan", "--cascade=foreground");

        delete(propagation);

        assertThat(shop.get(APPS, "a").isEmpty()).isTrue();
        assertThat(hasSecret()).isEqualTo(propagation == DeletionPropagation.ORPHAN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itEndsWhenTheCleanupGivesTheSecretUp(boolean byPatch) {
        startWith(seen -> {
            var plan = Plan.<Status>withoutStatus();
            for (V1Secret secret : seen.owned(V1Secret.class)) {
                var others = secret.getMetadata().getOwnerReferences().stream()
                        .filter(owner -> !owner.getUid().equals(seen.meta().uid()))
                        .toList();
                plan = byPatch
                        ? plan.patch(secret, Map.of("metadata", Map.of("ownerReferences", others)))
                        : plan.apply(
                                new V1Secret().metadata(seen.childMeta("login").ownerReferences(null)));
            }
            return plan.waitUntil(seen.owned(V1Secret.class).isEmpty(), "the Secret is given up");
        });
        declare("one");

        delete(DeletionPropagation.BACKGROUND);

        assertThat(shop.get(APPS, "a").isEmpty()).isTrue();
        assertThat(hasSecret()).isTrue();
        assertThat(Json.list(shop.get(SECRETS, "a-login"), "metadata", "ownerReferences"))
                .isEmpty();
    }

    @Test
    void itOutlastsAPlanThatADeletionInTheForegroundOvertakes() {
        shop.start(Controller.of(APP)
                .owns(V1Secret.class)
                .cleanup("example.com/backup", EndOfHoldsTest::backUp)
                .reconcile(seen -> seen.owned(V1Secret.class, "a-login")
                        .map(secret -> Plan.of(Status.of("")).label(secret, "text", Workshop.text(seen)))
                        .orElseGet(() -> applySecret(seen))));
        declare("one");
        shop.beforeWrite("/secrets/a-login", () -> {
            shop.client.delete(APPS, shop.key("a"), DeleteOptions.DEFAULT.propagation(DeletionPropagation.FOREGROUND));
            // the garbage collector's part
            shop.patch(
                    SECRETS,
                    "a-login",
                    "{'metadata':{'ownerReferences':[{'apiVersion':'v1','kind':'Secret','name':'a-login','uid':'%s'}]}}"
                            .formatted(Json.uid(shop.get(SECRETS, "a-login"))));
        });

        declare("saved");

        assertThat(shop.get(APPS, "a").isEmpty()).isTrue();
        assertThat(hasSecret()).isFalse();
    }
}
