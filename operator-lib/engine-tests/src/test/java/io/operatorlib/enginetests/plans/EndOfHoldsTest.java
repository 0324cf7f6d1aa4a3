package io.operatorlib.enginetests.plans;

import static io.operatorlib.enginetests.plans.CascadeCases.SECRETS;
import static io.operatorlib.enginetests.plans.Workshop.APP;
import static io.operatorlib.enginetests.plans.Workshop.APPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.plans.Workshop.Spec;
import io.operatorlib.enginetests.plans.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
                .reconcile("second", seen -> Plan.withoutStatus());
        shop.start(
                Controller.of(APP)
                        .owns(V1Secret.class)
                        .cleanup("example.com/quick", seen -> Plan.withoutStatus())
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
                .cleanup("example.com/quick", seen -> Plan.withoutStatus())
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

        delete(DeletionPropagation.BACKGROUND);

        assertThat(hasSecret()).isFalse();
    }
}
