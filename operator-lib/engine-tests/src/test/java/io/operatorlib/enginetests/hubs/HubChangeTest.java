package io.operatorlib.enginetests.hubs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionReviews;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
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
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HubChangeTest extends HubChangeCases {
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
        server.webhooks((config, review) -> reviews.answer(review));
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
                        .reconcile(seen -> Plan.of(new Notes.Status(installed().storage(), List.of(), null))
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
        upgrade(converting(notes.promoted()), api -> new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return request.method() == ApiRequest.Method.PATCH
                                && request.path().contains(notes.v1().apiVersion())
                        ? ApiResponse.of(code, "{\"kind\":\"Status\",\"message\":\"v1 is deprecated\"}")
                        : api.send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        });

        awaitMigration();
        assertThat(read(notes.v2(), "full", "spec", "text")).isEqualTo("hello");
    }

    @Test
    void aRollbackOfAPromotionWritesAStatusWithItsOwnConditions() throws InterruptedException {
        storeInV1();
        upgrade(converting(notes.promoted()).controller(Notes.controller(notes.v2())));
        awaitMigration();
        awaitReconciledIn("v2", "full");

        upgrade(converting(notes.added()).controller(Notes.controller(notes.v1())));

        awaitReconciledIn("v1", "full");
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
