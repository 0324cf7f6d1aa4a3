package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.ExternalState;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiserver.RoleUse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ReadsTest {
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";

    record Password(String text) {}

    record Login() implements ExternalAction {}

    /** Each greeting names a Secret in its text. */
    private static Controller<GreetingSpec, GreetingStatus> reading(List<ExternalState<Password>> seen) {
        return Controller.of(World.GREETING)
                .reads(
                        V1Secret.class,
                        Password.class,
                        (from, secrets) -> secrets.apply(
                                        Objects.requireNonNull(from.spec().text()))
                                .map(ReadsTest::password)
                                .orElseThrow(() -> new IllegalStateException(
                                        "there is no Secret " + from.spec().text())))
                .handles(Login.class, (_, _, _) -> {})
                .reconcile(from -> {
                    var password = from.externalState(Password.class);
                    seen.add(password);
                    var plan = Plan.of(new GreetingStatus(
                            password.known().map(known -> known.text().length()).orElse(0)));
                    return password.known().isPresent() ? plan.run(new Login()) : plan;
                });
    }

    private static Password password(V1Secret secret) {
        return new Password(
                new String(Objects.requireNonNull(secret.getData()).get("password"), StandardCharsets.UTF_8));
    }

    private static void secret(World world, String password) {
        world.post(SECRETS, "{'metadata':{'name':'login'},'stringData':{'password':'" + password + "'}}");
    }

    @Test
    void aSecretThatAResourceNamesIsReadAndItsChangesAreNoticed() {
        try (var world = new World()) {
            var seen = new ArrayList<ExternalState<Password>>();
            world.start(reading(seen));
            world.greet("hello", "login");
            world.sim.eventually(
                    World.SOON,
                    "its absence is noticed",
                    () -> seen.contains(ExternalState.unknown("there is no Secret login")));
            secret(world, "one");
            world.sim.eventually(
                    World.SOON,
                    "its creation is noticed",
                    () -> seen.contains(ExternalState.known(new Password("one"))));
            world.patch(SECRETS + "/login", "{'stringData':{'password':'two'}}");
            world.sim.eventually(
                    World.SOON, "its change is noticed", () -> seen.contains(ExternalState.known(new Password("two"))));
        }
    }

    @Test
    void anExternalActionDoesNotMakeItUnknown() {
        try (var world = new World()) {
            var seen = new ArrayList<ExternalState<Password>>();
            secret(world, "one");
            world.start(reading(seen));
            world.greet("hello", "login");
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(seen).endsWith(ExternalState.known(new Password("one")));
            assertThat(seen.subList(1, seen.size())).containsOnly(ExternalState.known(new Password("one")));
        }
    }

    private static Controller<GreetingSpec, GreetingStatus> measuring() {
        return Controller.of(World.GREETING)
                .reads(
                        V1Secret.class,
                        Password.class,
                        (from, secrets) -> secrets.apply(
                                        Objects.requireNonNull(from.spec().text()))
                                .map(ReadsTest::password)
                                .orElse(new Password("")))
                .reconcile(from -> Plan.of(new GreetingStatus(from.externalState(Password.class)
                        .known()
                        .map(known -> known.text().length())
                        .orElse(-1))));
    }

    @Test
    void whereTheOperatorMayWatchOnlyAChangeCostsARequestAndIsNoticedAtOnce() {
        try (var site = new SecretsWorld(1)) {
            site.secret("default/login", "one");
            site.secret("default/other", "x".repeat(10_000));
            List.of("a", "b", "c").forEach(name -> site.world.greet(name, "login"));
            site.world.greet("d", "missing");
            site.start(measuring());
            long first = site.gets();
            site.pass(Duration.ofMinutes(20));
            assertThat(site.gets()).isEqualTo(first).isLessThanOrEqualTo(8);
            assertThat(site.watches()).isNotEmpty().allMatch(SecretsWorld::asksForMetadata);

            site.secret("default/login", "three");
            site.secret("default/missing", "four");
            site.pass(Duration.ofSeconds(1));
            assertThat(site.shown("a", "b", "c", "d")).containsExactly(5L, 5L, 5L, 4L);
            site.deleteSecret("default/login");
            site.pass(Duration.ofSeconds(1));
            assertThat(site.shown("a", "b", "c", "d")).containsExactly(0L, 0L, 0L, 4L);
        }
    }

    @Test
    void aLaggingWatchHidesNoSecretThatWasCreatedBeforeItsResource() {
        try (var site = new SecretsWorld(1)) {
            site.world.greet("a", "login");
            site.start(measuring());
            site.freezeSecrets(true);
            site.secret("default/login", "one");
            site.world.greet("b", "login");
            for (int i = 0; i < 4; i++) {
                site.pass(Duration.ofSeconds(10));
                assertThat(site.shown("b")).containsExactly(3L);
            }
        }
    }

    @Test
    void aLaggingWatchHidesNoChangeThatWasMadeBeforeAnEditOfTheResource() {
        try (var site = new SecretsWorld(1)) {
            site.secret("default/login", "one");
            site.world.greet("a", "login");
            site.start(measuring());
            site.freezeSecrets(true);

            site.secret("default/login", "three");
            site.world.patchGreeting("a", "{'spec':{'pages':['index']}}");
            site.pass(Duration.ofSeconds(2));
            assertThat(site.shown("a")).containsExactly(5L);

            site.secret("default/login", "four");
            site.pass(Duration.ofSeconds(2));
            site.world.patchGreeting("a", "{'metadata':{'annotations':{'rotated':'1'}}}");
            site.pass(Duration.ofSeconds(2));
            assertThat(site.shown("a")).containsExactly(4L);
        }
    }

    @Test
    void whileTheWatchFailsTheObjectsArePolled() {
        try (var site = new SecretsWorld(1)) {
            site.secret("default/login", "one");
            site.world.greet("a", "login");
            site.start(measuring());
            site.world.sim.begin(new ApiFault.Refuse(
                    request -> request.path().endsWith("/secrets"), 500, "InternalError", Duration.ZERO));
            site.cutWatches();
            site.secret("default/login", "three");
            site.pass(Duration.ofSeconds(30));
            assertThat(site.shown("a")).containsExactly(5L);
        }
    }

    /** Such a client takes a request with a content type for one with a body, which HTTP libraries refuse in a GET. */
    private record StrictClient(KubeApi api) implements KubeApi {
        @Override
        public ApiResponse send(ApiRequest request) {
            return api.send(checked(request));
        }

        @Override
        public ApiWatch watch(ApiRequest request) {
            return api.watch(checked(request));
        }

        private static ApiRequest checked(ApiRequest request) {
            if (request.method() == ApiRequest.Method.GET
                    && !request.contentType().isEmpty()) {
                throw new IllegalArgumentException("a GET has no body");
            }
            return request;
        }
    }

    @Test
    void withAClientThatCannotAskForMetadataTheObjectsArePolled() {
        try (var site = new SecretsWorld(1)) {
            site.secret("default/login", "one");
            site.world.greet("a", "login");
            site.world.start(
                    Operator.named("greeter").controller(measuring()),
                    ports -> OperatorEnvironment.of(new StrictClient(ports.kubeApi()), ports.scheduler()));
            site.pass();

            site.secret("default/login", "three");
            site.pass(Duration.ofSeconds(16));

            assertThat(site.shown("a")).containsExactly(5L);
            assertThat(site.world.running.get(0).problems()).isEmpty();
        }
    }

    @Test
    void withItsPrintedRolesTheOperatorPollsAndDoesNotKeepAskingForAWatch() {
        try (var site = new SecretsWorld(1)) {
            var operator = Operator.named("greeter").controller(measuring());
            RoleUse use = site.restrictTo(operator.rbacManifests());
            site.secret("default/login", "one");
            site.world.greet("a", "login");
            site.start(operator);
            site.secret("default/login", "three");
            site.pass(Duration.ofSeconds(16));
            assertThat(site.shown("a")).containsExactly(5L);
            site.pass(Duration.ofMinutes(10));
            assertThat(site.watches()).hasSize(1);
            assertThat(site.world.running.get(0).problems()).isEmpty();
            assertThat(use.forbidden()).isEmpty();
        }
    }

    @Test
    void theOperatorNeedsThePermissionToGetTheObjectsOnly() {
        assertThat(Operator.named("greeter")
                        .controller(reading(new ArrayList<>()))
                        .rbacManifests())
                .contains("  resources: [secrets]\n  verbs: [get]\n");
    }
}
