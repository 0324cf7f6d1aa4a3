package io.operatorlib.enginetests.crd.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.MinLength;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Pattern;
import io.operatorlib.crd.Rule;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.schema.CrdManifest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases of {@link Notes} that allow fewer values, on any API server. The resource {@code plain} has the size 1. */
interface NarrowingCases {
    record Bounded(
            @Nullable String message, @Minimum(2) @Nullable Integer size) {}

    @Rule(value = "!has(self.size) || self.size > 1", message = "too small")
    record Ruled(@Nullable String message, @Nullable Integer size) {}

    record Patterned(
            @Pattern("^h") @Nullable String message,
            @Minimum(2) @Nullable Integer size) {}

    record Retyped(@MinLength(1) @Nullable String size) {}

    HubChangeCases site();

    /** That of the test kit accepts an unchanged value without a warning. */
    boolean warnsOfBrokenRules();

    @ParameterizedTest
    @ValueSource(classes = {Bounded.class, Ruled.class})
    default void anInvalidResourceIsNamedAndIsStillReconciledAndDeleted(Class<?> spec) throws InterruptedException {
        Crd next = revise(spec, 2);
        site().storeInV1();
        assertThatThrownBy(() -> site().register(next)).hasMessageContaining("add .acceptNarrowing(2)");

        try (var warnings = listen()) {
            site().upgrade(withCleanup(next.acceptNarrowing(2), spec));
            if (spec == Bounded.class || warnsOfBrokenRules()) {
                site().await(() -> assertThat(warnings.text())
                        .contains("object=default/plain problem=\"spec")
                        .doesNotContain("default/full"));
            }
        }
        site().awaitReconciledIn("v1", "plain");
        assertThat(site().print("plain")).contains("\"size\":1", "example.com/notes");
        assertThatThrownBy(() -> site().create("another", "size: 1")).hasMessageContaining("invalid");

        delete("plain");
        awaitGone("plain");
    }

    @Test
    default void aResourceThatBreaksARuleOnTheWholeObjectIsDeletedOnceItIsCorrected() throws InterruptedException {
        Crd next = revise(Notes.OldSpec.class, 2).rule("!has(self.spec.size) || self.spec.size > 1", "too small");
        site().storeInV1();
        site().patch("plain", "{metadata: {finalizers: ['example.com/notes']}}");
        assertThatThrownBy(() -> site().register(next)).hasMessageContaining("move that rule to the spec");

        try (var warnings = listen()) {
            site().upgrade(withCleanup(next.acceptNarrowing(2), Notes.OldSpec.class));
            if (warnsOfBrokenRules()) {
                site().await(() ->
                        assertThat(warnings.text()).contains("default/plain", "too small. Until that is corrected"));
            }
        }
        site().awaitReconciledIn("v1", "full");

        delete("plain");
        site().patch("plain", "{spec: {size: 2}}");
        awaitGone("plain");
    }

    @Test
    default void aRuleOnANewFieldStartsWithThePrintedLine() throws InterruptedException {
        record Limited(
                @Nullable String message,
                @Nullable Integer size,
                @Nullable Integer maxSize) {}
        Crd next = revise(Limited.class, 1)
                .rule("!has(self.spec.maxSize) || self.spec.maxSize >= self.spec.size", "too small");
        site().storeInV1();
        assertThatThrownBy(() -> site().register(next)).hasMessageContaining("add .revision(2).acceptNarrowing(2)");

        site().upgrade(withCleanup(next.revision(2).acceptNarrowing(2), Limited.class));

        site().awaitReconciledIn("v1", "plain");
    }

    @Test
    default void anAcceptanceCoversASkippedRevisionButNeitherALaterOneNorALoss() throws InterruptedException {
        site().storeInV1();
        assertThatThrownBy(() -> site().register(revise(Retyped.class, 2).acceptNarrowing(2)))
                .hasMessageContainingAll("type changed", "add .dropping(\".spec.message\")");

        site().register(revise(Bounded.class, 3).acceptNarrowing(2));

        assertThatThrownBy(() -> site().register(revise(Patterned.class, 3).acceptNarrowing(2)))
                .hasMessageContaining("add .revision(4).acceptNarrowing(4)");
        for (int accepted : List.of(2, 3, 5)) {
            assertThatThrownBy(() -> site().register(revise(Patterned.class, 4).acceptNarrowing(accepted)))
                    .hasMessageContaining("add .acceptNarrowing(4)");
        }
        site().upgrade(withCleanup(site().notes.first(), Notes.OldSpec.class));
        assertThat(site().installed().revision()).isEqualTo(3);
    }

    @Test
    default void anAcceptedCrdIsRestoredAfterAToolHasAppliedAnOlderOne() throws InterruptedException {
        Crd next = revise(Bounded.class, 3).acceptNarrowing(2);
        site().register(next);

        for (Crd older : List.of(site().notes.first(), Crd.hub(site().notes.v1()))) {
            site().client()
                    .apply(
                            CrdManifest.KIND,
                            new ResourceKey("", older.name()),
                            Json.parse(older.json()),
                            "gitops",
                            true);
            site().register(next);
            assertThat(site().installed().schema("v1").toString()).contains("\"minimum\":2");
        }
    }

    @Test
    default void aFileWithoutRevisionsCountsItsAcceptancesAndMayHavePatternsOfGo() throws InterruptedException {
        var v1 = site().notes.v1();
        site().register(Notes.withoutRevision(Crd.hub(v1)));
        site().await(() -> site().create("full", "message: hello"));
        site().register(Notes.withoutRevision(Crd.hub(site().notes.kind("v1", Bounded.class)))
                .acceptNarrowing(1));
        Crd next = Crd.fromManifest(
                Notes.withoutRevision(Crd.hub(site().notes.kind("v1", Patterned.class)))
                        .json()
                        .replace("^h", "^(?P<first>h)"),
                v1);

        assertThatThrownBy(() -> site().register(next.acceptNarrowing(1)))
                .hasMessageContaining("add .acceptNarrowing(2)");
        site().register(next.acceptNarrowing(2));
    }

    private Crd revise(Class<?> spec, int revision) {
        return Crd.hub(site().notes.kind("v1", spec)).revision(revision);
    }

    private Operator withCleanup(Crd crd, Class<?> spec) {
        return site().operator(crd)
                .controller(Notes.controller(site().notes.kind("v1", spec))
                        .cleanup("example.com/notes", _ -> Plan.withoutStatus()));
    }

    private Warnings listen() {
        return new Warnings(
                "io.operatorlib.internal.engine.crds.migration.InvalidResources",
                site().notes.group());
    }

    private void delete(String name) {
        site().client().delete(KindRef.of(site().notes.v1()), HubChangeCases.key(name), DeleteOptions.DEFAULT);
    }

    private void awaitGone(String name) throws InterruptedException {
        site().await(() -> assertThat(
                        site().client().find(KindRef.of(site().notes.v1()), HubChangeCases.key(name)))
                .isEmpty());
    }
}
