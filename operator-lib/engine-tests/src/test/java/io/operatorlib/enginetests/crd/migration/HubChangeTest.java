package io.operatorlib.enginetests.crd.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.Shard;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HubChangeTest extends HubChangeCases implements HoldCases {
    private static final String REFUSAL = "{\"kind\":\"Status\",\"message\":\"v1 is deprecated\"}";

    private final Sim sim = Sim.seeded(1);
    private final ApiServer server = ApiServer.create(sim.scheduler());
    private int releases;

    HubChangeTest() {
        super("example.com");
        sim.allowRepeatedEffects();
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Override
    public boolean warnsOfBrokenRules() {
        return false;
    }

    @Override
    KubeApi api() {
        return server.as(Caller.ADMIN);
    }

    @Override
    Scheduler scheduler() {
        return sim.scheduler();
    }

    /** Each release has only its generated roles. */
    @Override
    RunningOperator start(Operator operator, UnaryOperator<KubeApi> network) {
        String user = "release-" + ++releases;
        YamlReader.KUBECTL.objects(operator.rbacManifests()).forEach(role -> grant(role, user));
        var started = new ArrayList<RunningOperator>();
        sim.process(user, () -> server.as(Caller.user(user)), ports -> {
            OperatorEnvironment given = ports.environment();
            started.add(operator.start(OperatorEnvironment.of(network.apply(given.kubeApi()), given.scheduler())));
        });
        sim.eventually(Duration.ofMinutes(1), "the operator has started", () -> !started.isEmpty());
        return started.get(0);
    }

    private void grant(JsonObject role, String user) {
        String kind = Json.text(role, "kind");
        String name = Json.key(role).name() + "-" + user;
        String namespace = Json.key(role).namespace();
        Json.object(role, "metadata").addProperty("name", name);
        client().create(KindRef.assumed("rbac.authorization.k8s.io/v1", kind), namespace, role, "administrator");
        var binding =
                Json.parse("{metadata: {name: %s}, roleRef: {kind: %s, name: %s}, subjects: [{kind: User, name: %s}]}"
                        .formatted(name, kind, name, user));
        client().create(
                        KindRef.assumed("rbac.authorization.k8s.io/v1", kind + "Binding"),
                        namespace,
                        binding,
                        "administrator");
    }

    @Override
    String route(Conversion<?, ?> conversion) {
        var reviews = ConversionReviews.of(List.of(conversion));
        server.webhooks((_, review) -> reviews.answer(review));
        return "https://notes.invalid:9443";
    }

    @Test
    void bothMigrationsBeginWhenTheCrdArrivesAfterItsOperator() throws InterruptedException {
        storeInV1();
        var webhook = ConversionWebhook.url(route(notes.conversionFor(notes.promoted())));
        install(notes.added().convertedBy(webhook));
        for (Crd crd : List.of(notes.promoted(), notes.unserved())) {
            upgrade(converting(crd.migratingStorage()).crdPolicy(CrdPolicy.CHECK));
            sim.pass(Duration.ofSeconds(10));
            install(crd.convertedBy(webhook));
            awaitMigration();
        }

        await(() -> assertThat(client().get(KindRef.of(notes.v2()), new ResourceKey("default", "full"))
                        .toString())
                .doesNotContain(notes.v1().apiVersion()));
    }

    @Test
    void aRunningOperatorHoldsAResourceUntilTheCrdGetsItsConversion() throws InterruptedException {
        storeInV1();
        upgrade(operator(notes.first())
                .controller(Controller.of(notes.v1())
                        .reconcile(_ -> Plan.of(new Notes.Status(installed().storage(), List.of(), null))
                                .requeueAfter(Duration.ofSeconds(30)))));
        awaitReconciledIn("v1", "full");
        sim.pass(Duration.ofSeconds(5));

        install(notes.promoted());
        awaitWarning();
        install(notes.promoted().convertedBy(ConversionWebhook.url(route(notes.conversionFor(notes.promoted())))));

        awaitReconciledIn("v2", "full");
        assertThat(read(notes.v2(), "full", "spec", "text")).isEqualTo("hello");
    }

    @Test
    void theMetadataMigrationLeavesAValueThatCannotBeRead() throws InterruptedException {
        storeInV1();
        install(notes.unserved());
        upgrade(operator(notes.unserved().migratingStorage()).crdPolicy(CrdPolicy.CHECK));
        sim.pass(Duration.ofMinutes(1));

        install(notes.unserved().convertedBy(ConversionWebhook.url(route(notes.conversionFor(notes.unserved())))));

        await(() -> assertThat(client().get(KindRef.of(notes.v2()), new ResourceKey("default", "full"))
                        .toString())
                .doesNotContain(notes.v1().apiVersion()));
        assertThat(read(notes.v2(), "full", "spec", "text")).isEqualTo("hello");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403})
    void aPolicyAgainstWritesInTheOldVersionDoesNotStopTheMigration(int code) throws InterruptedException {
        storeInV1();
        upgrade(converting(notes.promoted()), admitInV1(_ -> ApiResponse.of(code, REFUSAL)));

        awaitMigration();
        assertThat(read(notes.v2(), "full", "spec", "text")).isEqualTo("hello");
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, true, false", "true, false, true", "false, false, true"})
    void anAdmissionWebhookIsNotTakenForALoss(boolean mutating, boolean ownConversion, boolean mayWriteStatus)
            throws InterruptedException {
        storeInV1();
        Crd crd = notes.promoted();
        Operator operator = ownConversion
                ? converting(crd)
                : operator(crd.convertedBy(ConversionWebhook.url(route(notes.conversionFor(crd)))));
        String mutation = "{\"spec\":{\"message\":\"stamped\"}}";

        upgrade(
                mayWriteStatus ? operator.controller(Notes.controller(notes.v2())) : operator,
                admitInV1(request -> mutating
                        ? api().send(request.withBody("application/merge-patch+json", mutation))
                        : ApiResponse.of(403, REFUSAL)));

        awaitMigration();
        assertThat(read(notes.v2(), "full", "spec", "text")).isEqualTo("hello");
    }

    /** Answers the patches that an admission rule for {@code notes} in v1 matches. */
    private UnaryOperator<KubeApi> admitInV1(Function<ApiRequest, ApiResponse> admission) {
        return api -> new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return request.method() == ApiRequest.Method.PATCH
                                && request.path().contains(notes.v1().apiVersion())
                                && !request.path().endsWith("/status")
                        ? admission.apply(request)
                        : api.send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        };
    }

    @Test
    void aForeignConversionHoldsOnlyTheResourceWhoseValueItRemoves() throws InterruptedException {
        storeInV1();
        create("zero", "size: 0");
        server.webhooks((_, review) -> convertCarelessly(Json.object(Json.parse(review), "request")));
        Crd crd = notes.promoted().convertedBy(ConversionWebhook.url("https://notes.invalid:9443"));

        upgrade(operator(crd).controller(Notes.controller(notes.v2())));

        awaitReconciledIn("v2", "plain");
        awaitReconciledIn("v2", "zero");
        awaitWarning();
        assertThat(read(notes.v1(), "full", "spec", "message")).isEqualTo("hello");
    }

    @Test
    void aResourceIsCheckedAgainAfterAnOutageOfTheWebhook() throws InterruptedException {
        storeInV1();
        var down = new AtomicBoolean();
        server.webhooks(
                (_, review) -> down.get() ? "{}" : convertCarelessly(Json.object(Json.parse(review), "request")));
        upgrade(operator(notes.first())
                .controller(Controller.of(notes.v1())
                        .reconcile(_ -> Plan.of(new Notes.Status(installed().storage(), List.of(), null))
                                .requeueAfter(Duration.ofSeconds(30)))));
        awaitReconciledIn("v1", "full");
        sim.pass(Duration.ofSeconds(5));

        down.set(true);
        install(notes.promoted().convertedBy(ConversionWebhook.url("https://notes.invalid:9443")));
        sim.pass(Duration.ofSeconds(40));
        down.set(false);

        awaitReconciledIn("v2", "plain");
        sim.pass(Duration.ofMinutes(1));
        assertThat(read(notes.v1(), "full", "spec", "message")).isEqualTo("hello");
        awaitWarning();
    }

    /** Forgets the message, leaves out a size of 0, and rounds any other up to 10. */
    private static String convertCarelessly(JsonObject request) {
        for (JsonObject note : Json.objects(request, "objects")) {
            note.add("apiVersion", request.get("desiredAPIVersion"));
            note.add("spec", Json.parse(Json.number(0, note, "spec", "size") == 0 ? "{}" : "{size: 10}"));
        }
        return Json.parse("""
                {apiVersion: 'apiextensions.k8s.io/v1', kind: ConversionReview,
                 response: {uid: %s, result: {status: Success}, convertedObjects: %s}}
                """.formatted(request.get("uid"), request.get("objects")))
                .toString();
    }

    @Test
    void aResourceThatWasWrittenInTheHubIsNotHeldForAVersionThatCannotBeRead() throws InterruptedException {
        storeInV1();
        install(notes.unserved());
        client().mergePatch(
                        KindRef.of(notes.v2()),
                        new ResourceKey("default", "full"),
                        Json.parse("{spec: {text: hi}}"),
                        "editor");

        upgrade(operator(notes.unserved()).crdPolicy(CrdPolicy.CHECK).controller(Notes.controller(notes.v2())));

        await(() -> assertThat(read(notes.v2(), "full", "status", "writtenIn")).isEqualTo("v2"));
    }

    @Test
    void aShardDoesNotClaimAResourceThatWouldLoseAValue() throws InterruptedException {
        storeInV1();
        install(notes.promoted());
        Operator operator =
                operator(notes.promoted()).crdPolicy(CrdPolicy.CHECK).controller(Notes.controller(notes.v2()));
        sim.process(
                "shard",
                this::api,
                ports -> operator.shard(Shard.named("rest").withLabels("!region"))
                        .start(ports.environment()));

        awaitReconciledIn("v2", "plain");
        assertThat(read(notes.v1(), "full", "spec", "message")).isEqualTo("hello");

        install(notes.promoted().dropping(".spec.message"));
        awaitReconciledIn("v2", "full");
    }

    @Test
    void theClaimOfAFormerShardStaysOnAResourceThatWouldLoseAValue() throws InterruptedException {
        storeInV1();
        Operator shard = operator(notes.first())
                .controller(Notes.controller(notes.v1()))
                .shard(Shard.named("rest").withLabels("!region"));
        upgrade(shard, _ -> api());
        awaitReconciledIn("v1", "full");
        stopOperator();
        install(notes.promoted());

        upgrade(
                operator(notes.promoted()).crdPolicy(CrdPolicy.CHECK).controller(Notes.controller(notes.v2())),
                _ -> api());

        awaitReconciledIn("v2", "plain");
        awaitWarning();
        assertThat(read(notes.v1(), "full", "spec", "message")).isEqualTo("hello");
    }

    @Test
    void underAPrintedCrdARollbackWritesConditionsWhoseFurtherFieldsAreOptional() throws InterruptedException {
        record Lenient(String type, String status, @Nullable String severity) {}
        record Status(String writtenIn, List<Lenient> conditions) {}
        storeInV1();
        var v1 = Kind.of(notes.group(), "v1", "Note", Notes.OldSpec.class, Status.class);
        register(Crd.hub(v1).revision(2));
        install(Crd.hub(notes.kind("v2", Notes.OldSpec.class))
                .spoke(CrdVersion.of(v1))
                .revision(3));

        upgrade(operator(notes.first()).controller(Notes.controller(notes.v1())));

        awaitReconciledIn("v1", "full");
    }

    @Test
    void droppingIsNotAdvisedForAFieldOfAnotherType() throws InterruptedException {
        record Retyped(@Nullable String message, @Nullable String size) {}
        register(notes.first());
        Crd next = Crd.hub(notes.kind("v2", Retyped.class))
                .spoke(CrdVersion.of(notes.v1()))
                .revision(2);

        for (Crd crd : List.of(next, next.dropping(".spec.size"))) {
            assertThatThrownBy(() -> register(crd))
                    .hasMessageContaining("v1 .spec.size: type changed")
                    .hasMessageEndingWith("What to do: add a conversion between the versions");
        }
    }

    @Test
    void thePrintedCrdOfTheSameReleaseHoldsNothingAfterAPromotion() throws InterruptedException {
        storeInV1();
        Crd crd = notes.promoted().dropping(".spec.message");
        upgrade(operator(crd));
        upgrade(operator(crd).crdPolicy(CrdPolicy.CHECK).controller(Notes.controller(notes.v2())));

        install(crd);
        sim.pass(Duration.ofSeconds(5));
        create("late", "size: 1");

        awaitReconciledIn("v2", "late");
    }

    record Author(String name) {}

    record Signed(
            @Nullable String message,
            @Nullable Integer size,
            @Nullable Author author,
            List<Author> readers) {}

    @Test
    void aHubMayAddNestedFieldsToAVersionThatKeptUnknownOnes() throws InterruptedException {
        storeInV1();
        CrdVersion old = CrdVersion.of(notes.v1()).preservingUnknown();
        upgrade(operator(Crd.hub(old).revision(2)));

        upgrade(operator(Crd.hub(notes.kind("v2", Signed.class)).spoke(old).revision(3)));

        awaitMigration();
        assertThat(read(notes.v2(), "full", "spec", "message")).isEqualTo("hello");
    }

    @Test
    void underCheckTheStorageIsMigratedOnlyOnRequest() throws InterruptedException {
        storeInV1();
        Crd crd = notes.unserved();
        install(crd.convertedBy(ConversionWebhook.url(route(notes.conversionFor(crd)))));
        upgrade(converting(crd).crdPolicy(CrdPolicy.CHECK));
        sim.pass(Duration.ofMinutes(1));
        assertThat(installed().stored()).contains("v1");

        upgrade(converting(crd.migratingStorage()).crdPolicy(CrdPolicy.CHECK).namespaces(List.of("kube-public")));

        awaitMigration();
        assertThat(read(notes.v2(), "full", "spec", "text")).isEqualTo("hello");
    }
}
