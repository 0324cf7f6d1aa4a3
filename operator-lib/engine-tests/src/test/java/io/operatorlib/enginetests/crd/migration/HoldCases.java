package io.operatorlib.enginetests.crd.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a dry run says of held resources, and what an operator assumes of a CRD that it may not read. */
interface HoldCases {
    record Narrow(@Nullable Integer size) {}

    HubChangeCases site();

    @Test
    default void aDryRunReportsAResourceThatAWriteWouldPrune() throws InterruptedException {
        Notes notes = site().notes;
        site().storeInV1();
        site().install(notes.promoted());

        assertThat(dryRun(notes.promoted(), notes.v2()))
                .contains(
                        "HOLD Note default/full: CrdIncomplete: .spec.message of v1 would be lost",
                        "notes/plain/status")
                .doesNotContain("notes/full/status");
    }

    @Test
    default void aDryRunReportsANewerFieldAnOlderCrdAndALostField() throws InterruptedException {
        Notes notes = site().notes;
        Crd older = Crd.hub(narrow()).revision(1);
        Crd newer = notes.first().revision(2);
        site().storeInV1();
        site().install(newer);
        assertThat(dryRun(older, narrow()))
                .contains("HOLD Note default/full: UnknownFields")
                .doesNotContain("HOLD Note default/plain");

        site().upgrade(checking(newer, notes.v1()));
        site().awaitReconciledIn("v1", "full");
        site().install(older);
        assertThat(dryRun(newer, notes.v1()))
                .contains("HOLD every Note: CrdIncomplete: the installed CRD lacks v1 .spec.message");

        site().patch("full", "{metadata: {labels: {team: a}}}");
        site().install(newer);
        site().await(() -> assertThat(site().print("full")).contains("SpecPruned"));
        assertThat(dryRun(newer, notes.v1())).contains("HOLD Note default/full: SpecPruned");
    }

    @Test
    default void aDryRunOfAPromotionSaysThatItsHubIsNotServed() throws InterruptedException {
        site().register(site().notes.prepared());

        assertThat(dryRun(site().notes.promoted(), site().notes.v2()))
                .contains("HOLD every Note: the installed CRD does not serve v2");
    }

    @Test
    default void withoutItsCrdEveryUnknownFieldHoldsItsResource() throws InterruptedException {
        site().storeInV1();

        startForbidden(checking(Crd.hub(narrow()).revision(1), narrow()));

        assertThat(site().print("full")).contains("UnknownFields");
        site().awaitReconciledIn("v1", "plain");
    }

    @Test
    default void withoutItsCrdPreservedValuesMoveToTheHub() throws InterruptedException {
        Notes notes = site().notes;
        var partial = Conversion.hub(notes.v1())
                .spoke(notes.v2(), v2 -> new Notes.OldSpec(null, v2.size()), v1 -> new Notes.Spec(null, v1.size()));
        site().register(notes.added().convertedBy(ConversionWebhook.url(site().route(partial))));
        site().client()
                .create(
                        KindRef.of(notes.v2()),
                        "default",
                        Json.parse("{metadata: {name: a}, spec: {text: hello}}"),
                        "user");

        startForbidden(site().converting(notes.added().revision(3))
                .crdPolicy(CrdPolicy.CHECK)
                .controller(Notes.controller(notes.v1())));

        assertThat(site().read(notes.v1(), "a", "spec", "message")).isEqualTo("hello");
    }

    @Test
    default void withoutItsCrdNoVersionCountsAsRetired() throws InterruptedException {
        Notes notes = site().notes;
        site().storeInV1();
        site().install(notes.unserved()
                .convertedBy(ConversionWebhook.url(site().route(notes.conversionFor(notes.unserved())))));

        startForbidden(checking(notes.unserved(), notes.v2()));

        assertThat(site().client()
                        .get(KindRef.of(notes.v2()), HubChangeCases.key("full"))
                        .toString())
                .contains(notes.v1().apiVersion(), "Reconciled");
    }

    @Test
    default void withoutItsCrdTheSchemaComesFromOpenApiAndNothingIsFollowed() throws InterruptedException {
        site().storeInV1();

        List<String> paths =
                startForbidden(checking(site().notes.first(), site().notes.v1()));
        assertThat(paths).contains("/openapi/v3/apis/example.com/v1");

        paths.clear();
        site().scheduler().sleep(Duration.ofMinutes(20));
        assertThat(paths).noneMatch(path -> path.contains("customresourcedefinitions"));
    }

    private Kind<Narrow, Notes.Status> narrow() {
        return site().notes.kind("v1", Narrow.class);
    }

    private Operator checking(Crd crd, Kind<?, Notes.Status> kind) {
        return site().operator(crd).crdPolicy(CrdPolicy.CHECK).controller(Notes.controller(kind));
    }

    private String dryRun(Crd crd, Kind<?, Notes.Status> kind) throws InterruptedException {
        return checking(crd, kind)
                .dryRun(OperatorEnvironment.of(site().api(), site().scheduler()), Duration.ofMinutes(1));
    }

    /** Returns the paths of the operator's requests. */
    private List<String> startForbidden(Operator operator) throws InterruptedException {
        var paths = new ArrayList<String>();
        site().upgrade(operator, HubChangeCases.forbid(path -> {
            paths.add(path);
            return path.contains("customresourcedefinitions");
        }));
        site().scheduler().sleep(Duration.ofSeconds(30));
        return paths;
    }
}
