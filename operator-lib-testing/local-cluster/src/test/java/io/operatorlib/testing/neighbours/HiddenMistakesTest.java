package io.operatorlib.testing.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapEnvSource;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Fault;
import io.operatorlib.testing.chaos.Neighbour;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;
import testsupport.Slow;

/** Mistakes that leave the expectations true and the compared fields right.  */
@LargeOnly
class HiddenMistakesTest {
    private static final String FINALIZER = "zoo.operatorlib.io/account";
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String PASSWORD = "[A-Za-z0-9]{32}";

    private final Path folder;
    private final Chaos chaos;

    HiddenMistakesTest(@TempDir Path folder) {
        this.folder = folder;
        this.chaos = Chaos.of(2).into(folder);
    }

    record Account(boolean exists) implements ExternalAction {}

    record Broker(SimCluster cluster, Set<String> accounts) {
        boolean store(Account account) {
            return account.exists ? accounts.add("web") : accounts.remove("web");
        }

        boolean hasAccountWhileAppExists() {
            return cluster.get(Apps.WEB).isPresent() == accounts.contains("web");
        }
    }

    private static List<String> failureOf(Runnable check) {
        Throwable failure = catchThrowable(check::run);
        assertThat(failure).isInstanceOf(AssertionError.class);
        System.out.println(failure.getMessage());
        return String.valueOf(failure.getMessage()).lines().toList();
    }

    private static Broker startBroker(Sim sim, boolean finalizer, boolean viaPorts) {
        var broker = new Broker(SimCluster.in(sim, SimCluster.OPERATOR), new TreeSet<>());
        var controller = finalizer
                ? Apps.controller()
                        .cleanup(FINALIZER, seen -> Apps.reported(seen).run(new Account(false)))
                : Apps.controller();
        broker.cluster.operator(ports -> Apps.operator(controller
                        .handles(Account.class, (account, _, _) -> {
                            if (viaPorts) {
                                ports.effect(
                                        account.exists ? "broker put web" : "broker delete web",
                                        () -> broker.store(account),
                                        () -> new UncheckedIOException(new IOException("no reply")));
                            } else {
                                broker.store(account);
                            }
                        })
                        .reconcile(seen -> Apps.reported(seen).runOnce("account", "made", new Account(true))))
                .start(ports.environment()));
        return broker;
    }

    private static ChaosScenario<Broker> accounts(boolean finalizer, Predicate<Broker> expected) {
        return accounts(finalizer, true, expected);
    }

    private static ChaosScenario<Broker> accounts(boolean finalizer, boolean viaPorts, Predicate<Broker> expected) {
        return Apps.beside(
                Neighbour.GARBAGE_COLLECTOR,
                ChaosScenario.ofFixture("accounts", sim -> startBroker(sim, finalizer, viaPorts), Broker::cluster)
                        .given(Apps.MANIFEST)
                        .eventually(
                                "the app has a status",
                                broker -> DefaultStatus.isReplacedIn(
                                        broker.cluster.get(Apps.WEB).orElseThrow()))
                        .eventually("the account is right", expected));
    }

    @ShortCase
    @Test
    void aForgottenFinalizerLeaksTheAccount() {
        var lines = failureOf(() -> chaos.neighbours(accounts(false, Broker::hasAccountWhileAppExists)));
        assertThat(lines.get(0)).contains("left behind", "the account is right", "broker put web");
        assertThat(lines.get(2)).contains("Controller.cleanup");
        assertThat(chaos.neighbours(accounts(true, Broker::hasAccountWhileAppExists))
                        .table())
                .doesNotContain("broker put web");
    }

    @Test
    void aLeakIsFoundInAFakeThatTheHandlerCallsDirectly() {
        var lines = failureOf(() -> chaos.neighbours(accounts(false, false, Broker::hasAccountWhileAppExists)));
        assertThat(lines.get(0)).contains("left behind", "Perform Account");
        chaos.neighbours(accounts(true, false, Broker::hasAccountWhileAppExists));
    }

    @Test
    void anEditThatNeedsTheOperatorsWorkHidesNoLeak() {
        Function<Boolean, ChaosScenario<Broker>> scenario =
                finalizer -> accounts(finalizer, Broker::hasAccountWhileAppExists)
                        .edit(
                                "label with the account",
                                broker -> broker.cluster.patch(
                                        Apps.WEB,
                                        "{\"metadata\": {\"labels\": {\"account\": \""
                                                + broker.accounts.iterator().next() + "\"}}}"));
        assertThat(failureOf(() -> chaos.neighbours(scenario.apply(false))).get(0))
                .contains("left behind");
        chaos.neighbours(scenario.apply(true));
    }

    @Test
    void aLeakThatNoExpectationCanSeeIsListedAsNotChecked() {
        var report = chaos.neighbours(accounts(false, broker -> broker.accounts.contains("web")));
        assertThat(report.line()).contains("not checked: ", "whether the deletion undoes [broker put web]");
    }

    @Test
    void aFightOverOneAccountIsShownByItsRepeatedCall() {
        var scenario = Apps.scenario("one account", ports -> {
            var owner = new AtomicReference<>("");
            return Apps.controller()
                    .polls(
                            String.class,
                            Duration.ofMinutes(1),
                            _ -> ports.call("broker get", () -> String.valueOf(owner.get())))
                    .handles(
                            Account.class,
                            (_, seen, _) -> ports.effect(
                                    "broker put orders",
                                    () -> owner.getAndSet(seen.meta().uid()),
                                    () -> new UncheckedIOException(new IOException("no reply"))))
                    .reconcile(seen -> seen.externalState(String.class)
                                    .known()
                                    .filter(seen.meta().uid()::equals)
                                    .isPresent()
                            ? Apps.reported(seen)
                            : Plan.of(new Apps.Status("")).run(new Account(true)));
        });
        var lines = failureOf(() -> chaos.every(100).neighbours(Apps.beside(Neighbour.SECOND_RESOURCE, scenario)));
        assertThat(lines.get(2)).contains("repeated: ", "Perform Account", "broker put orders");
    }

    private static GeneratedSecret login(Observed<?, ?> seen) {
        return GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                .password("password");
    }

    private static Optional<String> password(Observed<?, ?> seen) {
        return seen.owned(V1Secret.class, "web-login")
                .map(V1Secret::getData)
                .map(data -> new String(data.get("password"), StandardCharsets.UTF_8));
    }

    private static V1Secret secret(Observed<?, ?> seen, String suffix, String value) {
        return new V1Secret()
                .metadata(seen.childMeta(suffix))
                .putDataItem("password", value.getBytes(StandardCharsets.UTF_8));
    }

    private static ChaosScenario<SimCluster> withSecrets(
            Function<SimPorts, Reconciler<Apps.Spec, Apps.Status>> reconciler) {
        return Apps.scenario(
                "passwords", ports -> Apps.controller().owns(V1Secret.class).reconcile(reconciler.apply(ports)));
    }

    private static ChaosScenario<SimCluster> copiesPasswordTo(String place) {
        return withSecrets(_ -> seen -> {
            var plan = Apps.reported(seen).generate(login(seen));
            return password(seen)
                    .map(value -> switch (place) {
                        case "annotation" ->
                            plan.apply(new V1ConfigMap()
                                    .metadata(seen.childMeta("client")
                                            .putAnnotationsItem("hint", "log in with " + value)));
                        case "action" -> plan.run(new LogIn(value));
                        case "base64" ->
                            plan.apply(new V1ConfigMap()
                                    .metadata(seen.childMeta("client"))
                                    .putBinaryDataItem("login", value.getBytes(StandardCharsets.UTF_8)));
                        default -> plan.apply(secret(seen, "client", "db://admin:" + value + "@db"));
                    })
                    .orElse(plan);
        });
    }

    record LogIn(String password) implements ExternalAction {}

    @ParameterizedTest
    @CsvSource({"annotation, hint", "base64, binaryData.login"})
    void aGeneratedPasswordOutsideASecretIsNamedAndNotShown(String place, String field) {
        var lines = failureOf(() -> chaos.faults(0).edits(0).play(copiesPasswordTo(place)));
        assertThat(lines.get(0)).contains("password of Secret default/web-login", field);
        assertThat(lines.toString()).doesNotContainPattern(PASSWORD);
    }

    @Test
    void aGeneratedPasswordInTheNameOfAStepIsConcealed() {
        var unhandled = copiesPasswordTo("action");
        assertThat(List.of(
                        failureOf(() -> chaos.faults(0).edits(0).play(unhandled)),
                        failureOf(() -> chaos.crashPoints(unhandled))))
                .allSatisfy(
                        lines -> assertThat(lines.toString()).contains("LogIn").doesNotContainPattern(PASSWORD));
        assertThat(folder.resolve("passwords-1.html")).content().doesNotContainPattern(PASSWORD);
    }

    @Test
    void aGeneratedValueMayBeInAnotherSecretOrInAnIgnoredField() {
        chaos.play(copiesPasswordTo("secret"));
        chaos.faults(0).play(copiesPasswordTo("base64").ignoreField("configmaps", "binaryData.login"));
    }

    private static String draw(SimPorts ports) {
        return "pw" + Long.toHexString(ports.scheduler().random().nextLong());
    }

    @Test
    void aPasswordThatEachStartDrawsAnewIsFound() {
        var scenario = withSecrets(ports -> {
            String drawn = draw(ports);
            return seen -> Apps.reported(seen).apply(secret(seen, "login", drawn));
        });
        assertThat(failureOf(() -> chaos.crashPoints(scenario).orThrow()).get(5))
                .contains("secrets default/web-login: data.password has changed");
        chaos.play(scenario.ignoreField("secrets", "data.password"));
    }

    @ShortCase
    @Test
    void twoCopiesOfAPasswordMustMatch() {
        var scenario = withSecrets(ports -> seen -> {
            String drawn = draw(ports);
            var plan = Apps.reported(seen);
            for (String suffix : List.of("login", "client")) {
                plan = seen.owned(V1Secret.class, "web-" + suffix).isEmpty()
                        ? plan.create(secret(seen, suffix, drawn))
                        : plan;
            }
            return plan;
        });
        assertThat(failureOf(() -> chaos.crashPoints(scenario).orThrow()).get(5))
                .contains("web-login", "does not match", "web-client");
    }

    @Test
    void aPasswordMayChangeByAnEditOrAfterItsDeletion() {
        var scenario = withSecrets(ports -> seen -> Apps.reported(seen)
                .apply(secret(
                        seen,
                        "login",
                        password(seen)
                                .filter(old -> old.endsWith(seen.spec().image()))
                                .orElseGet(() -> draw(ports) + seen.spec().image()))));
        chaos.crashPoints(scenario).orThrow();
        var deleted = Fault.<SimCluster>deletion(cluster -> cluster, CORE + "secrets");
        assertThat(chaos.edits(0).faults(30).play(scenario.fault(deleted)).times())
                .containsKey(deleted.name());
    }

    enum Restart {
        AFTER_THE_WRITE,
        BY_THE_TEMPLATE,
        NEVER
    }

    private static Plan<Apps.Status> reconfigure(Observed<Apps.Spec, Apps.Status> seen, Restart restart) {
        var template = Apps.template(seen)
                .spec(new V1PodSpec()
                        .addContainersItem(new V1Container()
                                .name("app")
                                .image("web")
                                .addEnvFromItem(new V1EnvFromSource()
                                        .configMapRef(new V1ConfigMapEnvSource().name("web-settings")))));
        if (restart == Restart.BY_THE_TEMPLATE) {
            Objects.requireNonNull(template.getMetadata())
                    .putAnnotationsItem("settings", seen.spec().image());
        }
        var plan = Apps.withSettings(seen).apply(Apps.deployment(seen, template));
        boolean changes = seen.owned(V1ConfigMap.class, "web-settings")
                .map(V1ConfigMap::getData)
                .filter(data -> !data.containsValue(seen.spec().image()))
                .isPresent();
        return changes && restart == Restart.AFTER_THE_WRITE ? plan.run(new DeletePods()) : plan;
    }

    record DeletePods() implements ExternalAction {}

    private static ChaosScenario<SimCluster> restarts(Restart restart) {
        return Apps.withWorkloads(Apps.scenario(
                        "restarts",
                        ports -> Apps.controller()
                                .owns(V1Deployment.class)
                                .handles(
                                        DeletePods.class,
                                        (_, _, _) -> ports.kubeApi()
                                                .send(ApiRequest.of(ApiRequest.Method.DELETE, CORE + "pods"))
                                                .close())
                                .reconcile(seen -> reconfigure(seen, restart))))
                .eventually(
                        "there are pods", cluster -> cluster.list(CORE + "pods").size() == 2);
    }

    @Test
    void aRestartThatACrashLosesIsFound() {
        var lines = failureOf(
                () -> chaos.crashPoints(restarts(Restart.AFTER_THE_WRITE)).orThrow());
        assertThat(lines.get(4)).contains("Apply ConfigMap web-settings");
        assertThat(lines.get(5)).contains("Deployment default/web", "not restarted", "web-settings: data.image");
        assertThat(lines).anyMatch(line -> line.contains("omitted") && line.contains("DeletePods"));
    }

    @ParameterizedTest
    @EnumSource(names = {"BY_THE_TEMPLATE", "NEVER"})
    @Slow
    void podsMayReloadTheirSettingsOrMissARevertedEdit(Restart restart) {
        var scenario = restarts(restart).patch("revert", Apps.WEB, "{\"spec\": {\"image\": \"web:1\"}}");
        chaos.every(3).crashPoints(scenario).orThrow();
        chaos.withOvertakingEdits().play(scenario);
    }
}
