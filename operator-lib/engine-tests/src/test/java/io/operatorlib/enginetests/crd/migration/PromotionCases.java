package io.operatorlib.enginetests.crd.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.ControllerOptions;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorInternals;
import io.operatorlib.RunningOperator;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.spi.ApiRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is checked before v2 of {@link Notes} becomes the hub, on any API server. */
interface PromotionCases {
    record OldStatus(@Nullable String writtenIn, @Nullable String phase) {}

    HubChangeCases site();

    @Test
    default void anUnservedVersionIsPromotedWithTheHubsSettingsAndRolledBack() throws InterruptedException {
        Notes notes = site().notes;
        UnaryOperator<Crd> configure = crd -> crd.printerColumn("Size", ".spec.size", "integer")
                .scale(".spec.size", ".status.observedGeneration")
                .rule("self.metadata.name != 'x'", "reserved");
        Operator adding = site().converting(configure.apply(notes.prepared())).controller(Notes.controller(notes.v1()));
        site().register(configure.apply(notes.first()));
        site().await(() -> site().create("full", "message: hello"));

        site().upgrade(adding);
        assertThatThrownBy(() -> site().client()
                        .create(
                                KindRef.of(notes.v2()),
                                "default",
                                Json.parse("{metadata: {name: a}, spec: {text: ignored}}"),
                                "user"))
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.code()).isEqualTo(404));
        assertThatKubectlScalesAndShowsColumns("v1");

        Crd promoted = Crd.hub(notes.v2())
                .revision(3)
                .spoke(CrdVersion.of(notes.v1())
                        .scale(".spec.size", ".status.observedGeneration", "")
                        .rule("self.metadata.name != 'x'", "reserved"));
        site().upgrade(site().converting(configure.apply(promoted)).controller(Notes.controller(notes.v2())));
        site().awaitReconciledIn("v2", "full");

        site().upgrade(adding);
        site().awaitReconciledIn("v1", "full");
        assertThatKubectlScalesAndShowsColumns("v2");
        assertThat(site().read(notes.v2(), "full", "spec", "text")).isEqualTo("hello");
    }

    private void assertThatKubectlScalesAndShowsColumns(String version) throws InterruptedException {
        site().await(() -> {
            var group = site().client()
                    .send(ApiRequest.of(
                            ApiRequest.Method.GET, "/apis/" + site().notes.group()));
            assertThat(Json.text(group, "preferredVersion", "version")).isEqualTo(version);
        });
        assertThat(site().installed().entry(version).toString())
                .contains("additionalPrinterColumns", "specReplicasPath");
    }

    @Test
    default void aResourceThatDoesNotConvertStopsThePromotionUntilItIsCorrected() throws InterruptedException {
        Notes notes = site().notes;
        storeUnconvertible();
        site().upgrade(site().converting(notes.prepared()));

        RunningOperator promoted = site().launch(
                        site().converting(notes.promoted())
                                .admission(AdmissionWebhook.of(notes.v2()).validates(_ -> Verdict.allow()))
                                .controller(Notes.controller(notes.v2())),
                        api -> api);
        site().await(() -> assertThat(promoted.problems().toString())
                .contains("keeps its storage version v1", "default/typo: ", "is negative"));
        site().scheduler().sleep(Duration.ofSeconds(6)); // the webhook looks at the served versions meanwhile
        assertThat(site().installed().served()).containsExactly("v1");
        assertThat(site().installed().stored()).containsExactly("v1");

        site().patch("typo", "{spec: {size: 1}}");
        site().awaitReconciledIn("v2", "typo");
        site().await(() ->
                assertThat(promoted.ready()).as("%s", promoted.problems()).isTrue());
    }

    @Test
    default void theWebhookOfAnotherProgramIsAskedThroughTheApiServer() throws InterruptedException {
        Notes notes = site().notes;
        storeUnconvertible();
        site().upgrade(site().converting(notes.added()));
        site().await(() ->
                assertThat(site().read(notes.v2(), "full", "spec", "text")).isEqualTo("hello"));
        String url = Json.text(site().installed().conversion(), "webhook", "clientConfig", "url");

        Crd promoted = notes.promoted().convertedBy(ConversionWebhook.url(url));
        Operator other = site().operator(promoted).controller(Notes.controller(notes.v2()));
        assertThatThrownBy(() ->
                        site().register(new OperatorInternals(other).crds().get(0)))
                .hasMessageContainingAll("keeps its storage version v1", "is negative");

        site().register(promoted);
        assertThat(site().installed().storage())
                .as("a registrar without an operator")
                .isEqualTo("v2");
    }

    @Test
    default void aResourceInAnUnwatchedNamespaceStopsThePromotion() throws InterruptedException {
        storeUnconvertible();
        Operator operator = site().converting(site().notes.promoted())
                .controller(Notes.controller(site().notes.v2()));
        Operator elsewhere = operator.namespaces(List.of("kube-system"));

        assertThatPromotionWaits(operator.namespaces(List.of("kube-system", "default")));
        assertThatPromotionWaits(elsewhere);
    }

    @Test
    default void aKindWithoutAControllerIsChecked() throws InterruptedException {
        storeUnconvertible();
        Operator operator = site().converting(site().notes.promoted());

        assertThatPromotionWaits(operator);
    }

    private void assertThatPromotionWaits(Operator operator) throws InterruptedException {
        RunningOperator waiting = site().launch(operator, api -> api);
        site().await(() ->
                assertThat(waiting.problems().toString()).contains("keeps its storage version v1", "default/typo: "));
    }

    @Test
    default void anOperatorThatMayNotListAllResourcesPromotesUnchecked() throws InterruptedException {
        storeUnconvertible();

        site().upgrade(
                        site().converting(site().notes.promoted()),
                        HubChangeCases.forbid(path -> path.matches(".*/v./notes")));

        assertThat(site().installed().storage()).isEqualTo("v2");
    }

    @Test
    default void aRuleOnTheWholeObjectThatTheFormerHubLackedMustBeAccepted() {
        var webhook = ConversionWebhook.url("https://127.0.0.1:1");
        String prepared = site().notes.prepared().convertedBy(webhook).json();
        Crd next = site().notes.promoted().convertedBy(webhook).rule("has(self.spec.text)", "no text");

        assertThat(CrdCompatibility.between(prepared, next).toString()).contains("breaking v2: rule added");
        assertThat(CrdCompatibility.between(prepared, next.acceptNarrowing(3)).compatible())
                .isTrue();
    }

    private void storeUnconvertible() throws InterruptedException {
        site().storeInV1();
        site().create("typo", "size: -1");
    }

    /** Returns the CRD with the new hub. */
    private Crd storePhaseThatTheHubLacks() throws InterruptedException {
        var old = Kind.of(site().notes.group(), "v1", "Note", Notes.OldSpec.class, OldStatus.class);
        var hub = site().notes.kind("v2", Notes.OldSpec.class);
        site().register(Crd.hub(old).revision(1));
        site().await(() -> site().create("full", "message: hello"));
        site().client()
                .mergePatch(
                        KindRef.of(old),
                        HubChangeCases.key("full"),
                        "status",
                        Json.parse("{status: {phase: Up}}"),
                        "notes");
        return Crd.hub(hub).spoke(CrdVersion.of(old)).revision(2);
    }

    @Test
    default void aHubMayLackAFieldOfTheStatusOnlyIfItIsDropped() throws InterruptedException {
        var hub = site().notes.kind("v2", Notes.OldSpec.class);
        Crd lacking = storePhaseThatTheHubLacks();
        Operator withoutController = site().operator(lacking);
        Operator next = withoutController.controller(Notes.controller(hub));

        for (Operator refused : List.of(
                withoutController, next, next.options(ControllerOptions.of(hub).plainStatus()))) {
            RunningOperator waiting = site().launch(refused, api -> api);
            site().await(() -> assertThat(waiting.problems().toString())
                    .contains("v1 .status.phase: lost", ".dropping(\".status.phase\")"));
        }
        site().upgrade(site().operator(lacking.dropping(".status.phase")).controller(Notes.controller(hub)));

        site().awaitReconciledIn("v2", "full");
        site().awaitMigration();
    }
}
