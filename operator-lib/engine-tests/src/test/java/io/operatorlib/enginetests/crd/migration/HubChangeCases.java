package io.operatorlib.enginetests.crd.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.engine.crds.migration.StorageMigration;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import testsupport.Await;
import testsupport.Slow;

/** Releases that move the storage of {@link Notes} to v2, on any API server. */
abstract class HubChangeCases implements NarrowingCases, PromotionCases {
    static final KindRef CRDS = KindRef.assumed("apiextensions.k8s.io/v1", "CustomResourceDefinition");

    /**
     * The numbers of resources that are migrated under a writer. Half of them are more than a page, so that the second operator has
     * something to skip. Several numbers, as in {@code 1000,10000}, also print their {@link MigrationCosts}.
     */
    static final List<Integer> SIZES = Stream.of(
                    System.getProperty("operatorlib.crd.migrated", "240").split(",", -1))
            .map(Integer::valueOf)
            .toList();

    private static final Duration PATIENCE = Duration.ofMinutes(2).plusSeconds(Collections.max(SIZES) / 4);

    final Notes notes;
    private @Nullable RunningOperator running;

    HubChangeCases(String group) {
        notes = new Notes(group);
    }

    @Override
    public HubChangeCases site() {
        return this;
    }

    abstract KubeApi api();

    abstract Scheduler scheduler();

    abstract RunningOperator start(Operator operator, UnaryOperator<KubeApi> network);

    /** Returns the URL at which the API server reaches this conversion. */
    abstract String route(Conversion<?, ?> conversion);

    @Test
    void aSpokeWithItsOwnConditionsBecomesTheHubAndKeepsARenamedField() throws InterruptedException {
        storeInV1();
        upgrade(converting(notes.added()).controller(Notes.controller(notes.v1())));
        upgrade(converting(notes.promoted()).controller(Notes.controller(notes.v2())));

        awaitMigration();
        awaitReconciledIn("v2", "full");
        assertThat(read(notes.v2(), "full", "spec", "text")).isEqualTo("hello");
    }

    @Test
    void aRollbackOfAPromotionWritesAStatusWithItsOwnConditions() throws InterruptedException {
        storeInV1();
        upgrade(converting(notes.promoted()).controller(Notes.controller(notes.v2())));
        awaitMigration();
        awaitReconciledIn("v2", "full");
        upgrade(converting(notes.promoted())); // a restart finds v1 as a spoke

        upgrade(converting(notes.added()).controller(Notes.controller(notes.v1())));
        await(() -> create("late", "size: 1"));

        awaitReconciledIn("v1", "full");
        awaitReconciledIn("v1", "late");
        assertThat(Json.objects(client().get(KindRef.of(notes.v1()), key("late")), "status", "conditions"))
                .extracting(condition -> Json.text(condition, "reason"))
                .containsExactly("Reconciled");
    }

    @Test
    void aConvertedValueForWhichTheInstalledHubHasNoPlaceStopsEveryWrite() throws InterruptedException {
        record Narrow(@Nullable Integer size) {}
        storeInV1();
        // with a revision, the operator would not even start
        Crd crd = Notes.withoutRevision(Crd.hub(notes.v2()).spoke(CrdVersion.of(notes.v1())));

        install(Crd.hub(notes.kind("v2", Narrow.class))
                .spoke(CrdVersion.of(notes.v1()))
                .convertedBy(ConversionWebhook.url(route(notes.conversionFor(crd)))));

        upgrade(converting(crd).crdPolicy(CrdPolicy.CHECK).controller(Notes.controller(notes.v2())));

        awaitReconciledIn("v2", "plain");
        assertThatMigrationStops(crd, "default/full: .spec.message of v1 would be lost in v2");
        awaitWarning();
        assertThat(read(notes.v1(), "full", "spec", "message")).isEqualTo("hello");
    }

    @Test
    void aHubThatWouldLoseAFieldIsRefusedUntilTheFieldIsDropped() throws InterruptedException {
        storeInV1();
        register(notes.first().spoke(CrdVersion.of(notes.v2()).strict()).revision(2));

        assertThatThrownBy(() -> register(notes.promoted()))
                .hasMessageContaining("v1 .spec.message: lost when an object is stored in v2 without a conversion")
                .hasMessageContaining("Crd.dropping");
        assertThat(installed().storage()).isEqualTo("v1");

        // without a conversion, a client of the spoke loses the hub's field too
        upgrade(operator(notes.promoted().dropping(".spec.message", ".spec.text")));
        awaitMigration();
    }

    @Test
    void underSuchACrdOfAnotherProgramOnlyResourcesWithoutTheFieldAreWritten() throws InterruptedException {
        storeInV1();
        install(notes.promoted());
        Crd crd = notes.promoted().migratingStorage();
        upgrade(operator(crd).crdPolicy(CrdPolicy.CHECK).controller(Notes.controller(notes.v2())));

        awaitReconciledIn("v2", "plain");
        awaitWarning();
        assertThatMigrationStops(crd, "default/full: .spec.message of v1 would be lost in v2");
        assertThat(read(notes.v1(), "full", "spec", "message")).isEqualTo("hello");

        client().mergePatch(KindRef.of(notes.v2()), key("full"), Json.parse("{spec: {text: hello}}"), "user");
        awaitReconciledIn("v2", "full");
        upgrade(operator(crd).crdPolicy(CrdPolicy.CHECK));
        awaitMigration();
    }

    @Test
    void aVersionThatCannotBeReadIsNotRewrittenBlindly() throws InterruptedException {
        storeInV1();
        install(notes.promoted());
        assertThatThrownBy(() -> register(notes.unserved())).hasMessageContaining("v1 .spec.message: lost");
        install(notes.unserved());

        assertThatMigrationStops(notes.unserved(), "default/full: .spec.message of v1 may be lost", "default/plain: ");

        upgrade(operator(notes.unserved()).crdPolicy(CrdPolicy.CHECK).controller(Notes.controller(notes.v2())));
        await(() -> assertThat(read(notes.v2(), "plain", "status", "writtenIn")).isEqualTo("v2"));
        awaitWarning(".spec.message of v1 may be lost");
        stopOperator();
        install(notes.promoted());
        await(() -> assertThat(read(notes.v1(), "full", "spec", "message")).isEqualTo("hello"));
    }

    @Test
    void aReleaseStartsAfterALaterOneHasDroppedItsField() throws InterruptedException {
        register(notes.first());
        Crd next = Crd.hub(notes.kind("v1", Notes.Spec.class)).revision(2);
        assertThatThrownBy(() -> register(next)).hasMessageContaining("field removed");
        register(next.dropping(".spec.message"));

        upgrade(operator(notes.first()));
    }

    @Test
    void aRefusedSkipNamesTheRevisionToInstallFirst() throws InterruptedException {
        register(notes.first());

        assertThatThrownBy(() -> register(notes.removed().upgradesFrom(4)))
                .hasMessageContaining("install revision 4 first");
    }

    @ParameterizedTest
    @FieldSource("SIZES")
    @Execution(ExecutionMode.SAME_THREAD)
    @Slow
    void anOperatorThatIsKilledHalfwayUnderAWriterLosesNoValue(int resources) throws InterruptedException {
        storeInV1();
        var declared = new HashMap<>(Map.of("full", "hello", "plain", ""));
        for (int i = 0; declared.size() < resources; i++) {
            create("note-" + i, "message: first-" + i);
            declared.put("note-" + i, "first-" + i);
        }
        var edits = new AtomicInteger();
        Runnable writer = () -> {
            int edit = edits.get() + 1; // a request that fails may have been stored, so its edit is repeated
            String name = "note-" + (edit * 7919L % (resources - 2));
            boolean old = edit % 2 == 0;
            var patch = Json.parse("{spec: {%s: edit-%d}}".formatted(old ? "message" : "text", edit));
            client().mergePatch(KindRef.of(old ? notes.v1() : notes.v2()), key(name), patch, "writer");
            declared.put(name, "edit-" + edit);
            edits.set(edit);
        };
        var traffic = new MigrationTraffic(SIZES.size() > 1 ? new MigrationCosts(resources)::record : _ -> {});
        long began = scheduler().nanoTime();

        upgrade(converting(notes.promoted()), api -> traffic.until(resources / 2, api));
        await(() -> assertThat(traffic.writes).hasPositiveValue());
        await(() -> {
            writer.run();
            assertThat(traffic.writes).hasValue(resources / 2);
        });
        String progress = Json.text(installed().json(), "metadata", "annotations", "operatorlib.io/storage-migration");
        assertThat(Json.number(0, Json.parse(progress), "done")).isGreaterThanOrEqualTo(resources / 2 - 100);
        assertThat(installed().stored()).contains("v1");
        upgrade(converting(notes.promoted()), api -> traffic.until(Integer.MAX_VALUE, api));
        await(() -> {
            writer.run();
            assertThat(installed().stored()).containsExactly("v2");
        });
        System.out.printf(
                "migration: resources=%d edits=%s reads=%s dryRuns=%s writes=%s largestPage=%s seconds=%.0f%n",
                resources,
                edits,
                traffic.reads,
                traffic.dryRuns,
                traffic.writes,
                traffic.largestPage,
                (scheduler().nanoTime() - began) / 1e9);

        stopOperator();
        install(notes.removed()); // an object that is still stored in v1 now fails the list
        var found = new HashMap<String, String>();
        client().list(
                        ListQuery.all(KindRef.of(notes.v2())),
                        note -> found.put(Json.key(note).name(), Json.text(note, "spec", "text")));
        var difference = Maps.difference(declared, found); // AssertJ prints only the first 1,000 entries of a map
        assertThat(difference.areEqual()).as("%s", difference).isTrue();
        assertThat(traffic.largestPage).hasValue(100);
        assertThat(traffic.writes).as("at most one page twice").hasValueLessThanOrEqualTo(resources + 100);
        assertThat(traffic.reads.get() + traffic.dryRuns.get()).isLessThan((int) (2.1 * (resources + 100)));
    }

    KubeClient client() {
        return new KubeClient(api());
    }

    Operator operator(Crd crd) {
        return Operator.named("notes").crd(crd);
    }

    Operator converting(Crd crd) {
        return converting(Operator.named("notes"), crd);
    }

    Operator converting(Operator named, Crd crd) {
        Conversion<?, ?> conversion = notes.conversionFor(crd);
        return named.crd(crd)
                .webhookServer(
                        ConversionServer.at(route(conversion), notes.group().replace('.', '-'))
                                .namespace("default")
                                .converting(conversion));
    }

    void storeInV1() throws InterruptedException {
        register(notes.first());
        await(() -> create("full", "message: hello"));
        create("plain", "size: 1");
    }

    void create(String name, String spec) {
        var note = Json.parse("{metadata: {name: %s}, spec: {%s}}".formatted(name, spec));
        client().create(KindRef.of(notes.v1()), "default", note, "user");
    }

    static ResourceKey key(String name) {
        return new ResourceKey("default", name);
    }

    String read(Kind<?, ?> version, String name, String... path) {
        return Json.text(client().get(KindRef.of(version), key(name)), path);
    }

    String print(String name) {
        return client().get(KindRef.of(notes.v1()), key(name)).toString();
    }

    void patch(String name, String json) {
        client().mergePatch(KindRef.of(notes.v1()), key(name), Json.parse(json), "user");
    }

    static UnaryOperator<KubeApi> forbid(Predicate<String> paths) {
        return api -> new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return paths.test(request.path()) ? ApiResponse.of(403, "{}") : api.send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        };
    }

    void register(Crd crd) throws InterruptedException {
        new CrdRegistrar(api(), scheduler(), "notes").register(crd);
    }

    /** Replaces the CRD without any check, as Helm does. */
    void install(Crd crd) throws InterruptedException {
        JsonObject manifest = Json.parse(crd.json());
        await(() -> {
            Json.object(manifest, "metadata")
                    .addProperty(
                            "resourceVersion", Json.resourceVersion(installed().json()));
            client().replace(CRDS, Json.key(manifest), manifest, "helm");
        });
    }

    CrdManifest installed() {
        return new CrdManifest(client().get(CRDS, new ResourceKey("", "notes." + notes.group())));
    }

    void upgrade(Operator operator) throws InterruptedException {
        upgrade(operator, api -> api);
    }

    void upgrade(Operator operator, UnaryOperator<KubeApi> network) throws InterruptedException {
        RunningOperator next = launch(operator, network);
        await(() -> assertThat(next.ready()).as("%s", next.problems()).isTrue());
    }

    /** Replaces the operator, and does not wait for it. */
    RunningOperator launch(Operator operator, UnaryOperator<KubeApi> network) throws InterruptedException {
        stopOperator();
        RunningOperator next = start(operator, network);
        running = next;
        return next;
    }

    void stopOperator() throws InterruptedException {
        if (running != null) {
            assertThat(running.stop(PATIENCE)).isTrue();
            running = null;
        }
    }

    void assertThatMigrationStops(Crd crd, String... refusals) throws InterruptedException {
        var report = new StorageMigration(api(), scheduler(), "notes").run(crd);
        assertThat(report.complete()).isFalse();
        assertThat(report.refused())
                .zipSatisfy(List.of(refusals), (is, start) -> assertThat(is).startsWith(start));
        assertThat(installed().stored()).contains("v1");
    }

    void awaitMigration() throws InterruptedException {
        await(() -> assertThat(installed().stored()).containsExactly("v2"));
    }

    void awaitReconciledIn(String version, String name) throws InterruptedException {
        await(() -> assertThat(read(notes.v1(), name, "status", "writtenIn")).isEqualTo(version));
    }

    void awaitWarning() throws InterruptedException {
        awaitWarning(".spec.message of v1 would be lost");
    }

    void awaitWarning(String text) throws InterruptedException {
        await(() -> {
            var events = new ArrayList<String>();
            client().list(ListQuery.all(KindRef.assumed("v1", "Event")), event -> events.add(event.toString()));
            assertThat(events).anySatisfy(event -> assertThat(event).contains(notes.group(), text));
        });
    }

    void await(Runnable check) {
        Await.within(PATIENCE)
                .every(Duration.ofMillis(200))
                .onClock(scheduler()::nanoTime, scheduler()::sleep)
                .untilAsserted(ApiException.class, check::run);
    }
}
