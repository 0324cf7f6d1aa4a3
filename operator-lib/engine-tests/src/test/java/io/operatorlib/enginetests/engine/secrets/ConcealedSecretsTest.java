package io.operatorlib.enginetests.engine.secrets;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import io.kubernetes.client.openapi.models.V1Condition;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.ExternalState;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionReviews;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.spi.Tracing;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** No condition, Event, trace, explanation or log line shows a value of a Secret that its resource has seen. */
class ConcealedSecretsTest {
    private static final String PASSWORD = "correct-horse-battery";
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";

    record Version(int major) {}

    record WithConditions(List<V1Condition> conditions) {}

    record Login(String text) {}

    record LogIn(String password) implements ExternalAction {}

    private final Apps apps = new Apps();
    private final List<String> traces = new ArrayList<>();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.operatorlib.internal");
    private final Level level = logger.getLevel();

    @BeforeEach
    void createSecretAndListen() {
        apps.cluster.create(SECRETS, """
                {"metadata": {"name": "admin"}, "stringData": {"username": "shop-admin", "password": "%s",
                 "url": "jdbc:typo://db/shop?password=%s"}}""".formatted(PASSWORD, PASSWORD));
        var trace = new Tracing.Trace() {
            @Override
            public void part(String what) {
                traces.add(what);
            }

            @Override
            public void end(String outcome, String problem) {
                traces.add(problem);
            }
        };
        apps.surroundings = environment -> environment.tracing((_, _, _) -> trace);
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.DEBUG);
        logger.setAdditive(false);
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        logger.setLevel(level);
        logger.setAdditive(true);
        apps.close();
    }

    private static Controller<Spec, Status> referring() {
        return Controller.of(APP).referencesLocal(V1Secret.class, _ -> Set.of("admin"));
    }

    private static String read(V1Secret secret, String key) {
        return new String(secret.getData().get(key), StandardCharsets.UTF_8);
    }

    private static String readWatched(Observed<?, ?> seen, String key) {
        return read(seen.watched(V1Secret.class).get(0), key);
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // it never returns
    private static <R> R refuse(String password) {
        throw new IllegalStateException("refused " + password);
    }

    private String readLog() {
        return log.list.stream()
                .map(entry -> entry.getFormattedMessage() + ThrowableProxyUtil.asString(entry.getThrowableProxy()))
                .toList()
                .toString();
    }

    private String readEvents() {
        return apps.cluster.list("/api/v1/namespaces/default/events").toString();
    }

    private void assertNowhere(String value) {
        assertThat(List.of(apps.get("a").toString(), readEvents(), apps.explain("a"), traces.toString(), readLog()))
                .allSatisfy(text -> assertThat(text).doesNotContain(value));
    }

    @Test
    void aDriverThatQuotesItsUrlDoesNotPublishThePassword() {
        apps.start(referring()
                .polls(Version.class, Duration.ofSeconds(30), seen -> {
                    try (var sql = DriverManager.getConnection(readWatched(seen, "url"))) {
                        return new Version(sql.getMetaData().getDatabaseMajorVersion());
                    }
                })
                .reconcile(_ -> plan()));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).endsWith("No suitable driver found for ***");
        assertThat(readLog()).contains("SQLException: No suitable driver found for ***");
        assertNowhere(PASSWORD);
    }

    @Test
    void aParserThatQuotesAPartOfThePasswordDoesNotPublishIt() {
        apps.cluster.patch(
                SECRETS + "/admin",
                "{\"stringData\": {\"url\": \"https://admin:q7Rw2LxZ9vKd4TnB8sYh/m3@search:9200\"}}");
        apps.start(referring()
                .polls(
                        Version.class,
                        Duration.ofSeconds(30),
                        seen -> new Version(
                                URI.create(readWatched(seen, "url")).toURL().getPort()))
                .reconcile(_ -> plan()));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).startsWith("False").contains("***");
        assertNowhere("q7Rw2LxZ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"child", "refused child", "child without a plan"})
    void noMaskInAPublicNameTellsThePassword(String named) {
        apps.cluster.patch(SECRETS + "/admin", "{\"stringData\": {\"password\": \"postgres\"}}");
        apps.start(referring().owns(V1ConfigMap.class).reconcile(seen -> {
            if (named.equals("child without a plan")
                    && !seen.owned(V1ConfigMap.class).isEmpty()) {
                return refuse("a-postgres");
            }
            V1ConfigMap map = Apps.map(seen, "postgres");
            return plan().apply(named.equals("refused child") ? map.putDataItem("no key", "") : map)
                    .condition(Condition.ready(true, "Made", "a-postgres exists"));
        }));
        apps.declare("a", "");
        apps.sim.crash();
        apps.settle();

        assertThat(apps.condition("a", "Ready")).contains("a-postgres");
        assertNowhere("***");
    }

    @Test
    void theCausesOfAnExceptionAndTheReasonOfAnUnknownStateAreConcealed() {
        var reasons = new ArrayList<String>();
        apps.start(referring()
                .polls(Version.class, Duration.ofSeconds(30), seen -> {
                    String password = readWatched(seen, "password");
                    var thrown = new IOException("shop-admin with " + password, new IOException("cause " + password));
                    thrown.addSuppressed(new IOException("suppressed " + password));
                    throw thrown;
                })
                .reconcile(seen -> {
                    if (seen.externalState(Version.class) instanceof ExternalState.Unknown<?> unknown) {
                        reasons.add(unknown.reason());
                    }
                    return plan();
                }));

        apps.declare("a", "");

        assertThat(reasons).last().isEqualTo("shop-admin with ***");
        assertThat(readLog()).contains("cause ***", "suppressed ***");
        assertNowhere(PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"referenced", "mapped", "tested", "transformed", "looked up", "read"})
    void aSecretIsConcealedHoweverItIsObserved(String way) {
        var controller = Controller.of(APP);
        var logins = Selection.of(V1Secret.class).transform(Login.class, secret -> new Login(read(secret, "password")));
        apps.start(
                switch (way) {
                    case "referenced" -> referring().reconcile(seen -> refuse(readWatched(seen, "password")));
                    case "mapped" ->
                        controller
                                .watches(V1Secret.class, _ -> Set.of(new ResourceKey("default", "a")))
                                .reconcile(seen -> refuse(readWatched(seen, "password")));
                    case "tested" ->
                        controller
                                .watches(V1Secret.class, (_, secret) -> refuse(read(secret, "password")))
                                .reconcile(_ -> plan());
                    case "transformed" ->
                        controller
                                .referencesLocal(logins, _ -> Set.of("admin"))
                                .reconcile(seen ->
                                        refuse(seen.watched(Login.class).get(0).text()));
                    case "looked up" ->
                        controller
                                .looksUp(V1Secret.class, _ -> Set.of("admin"))
                                .reconcile(seen -> refuse(
                                        read(seen.lookedUp(V1Secret.class).get(0), "password")));
                    default ->
                        controller
                                .reads(
                                        V1Secret.class,
                                        Login.class,
                                        (_, secrets) -> new Login(
                                                read(secrets.apply("admin").orElseThrow(), "password")))
                                .reconcile(seen -> seen.externalState(Login.class)
                                        .known()
                                        .<Plan<Status>>map(login -> refuse(login.text()))
                                        .orElse(plan()));
                });

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).endsWith("refused ***");
        assertNowhere(PASSWORD);
    }

    @Test
    void aProjectionThatFailsOnAValueDoesNotShowIt() {
        var versions = Selection.of(V1Secret.class)
                .transform(Version.class, secret -> new Version(Integer.parseInt(read(secret, "password"))));
        apps.start(Controller.of(APP)
                .referencesLocal(versions, _ -> Set.of("admin"))
                .reconcile(_ -> plan()));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).startsWith("False Undecodable").contains("***");
        assertNowhere(PASSWORD);
    }

    @Test
    void aMapperThatFailsOnAValueDoesNotShowIt() {
        apps.start(Controller.of(APP)
                .watches(V1Secret.class, secret -> refuse(read(secret, "password")))
                .reconcile(_ -> plan()));

        apps.declare("a", "admin");

        assertThat(readLog()).contains("refused ***");
        assertNowhere(PASSWORD);
    }

    @Test
    void aGeneratedPasswordIsConcealedInTheNameOfAnAction() {
        apps.start(Apps.controller()
                .handles(LogIn.class, (action, _, _) -> refuse(action.password()))
                .reconcile(seen -> {
                    var plan = plan().generate(Apps.login(seen));
                    return seen.owned(V1Secret.class, "a-login")
                            .map(secret -> plan.run(new LogIn(read(secret, "password"))))
                            .orElse(plan);
                }));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).endsWith("Perform LogIn[password=***]: refused ***");
        assertNowhere(apps.readSecret("a-login", "password"));
    }

    @Test
    void aValueIsConcealedBeforeItsSecretIsApplied() {
        apps.start(Apps.controller()
                .handles(LogIn.class, (action, _, _) -> refuse(action.password()))
                .reconcile(seen -> plan().run(new LogIn(PASSWORD))
                        .apply(new V1Secret().metadata(seen.childMeta("copy")).putStringDataItem("token", PASSWORD))));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).endsWith("refused ***");
        assertNowhere(PASSWORD);
    }

    @Test
    void aSecretThatAnActionReadsIsConcealed() {
        apps.start(Controller.of(APP)
                .handles(
                        LogIn.class,
                        (_, _, context) -> refuse(read(
                                context.client()
                                        .get(V1Secret.class, new ResourceKey("default", "admin"))
                                        .orElseThrow(),
                                "password")))
                .reconcile(_ -> plan().run(new LogIn(""))));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).endsWith("refused ***");
        assertNowhere(PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAuthorsConditionsAndEventsAreConcealed(boolean plainStatus) {
        var options = ControllerOptions.of(APP);
        apps.start(plainStatus ? options.plainStatus() : options, referring().reconcile(seen -> {
            String message = "log in with " + readWatched(seen, "password");
            return plan().condition(Condition.ready(true, "Made", message)).warningEvent("Made", message);
        }));

        apps.declare("a", "");

        assertThat(apps.condition("a", "Ready")).isEqualTo("True Made: log in with ***");
        assertThat(readEvents()).contains("log in with ***");
        assertNowhere(PASSWORD);
    }

    @Test
    void aConditionInAFieldOfTheStatusIsConcealed() {
        var kind = Kind.of(APP.group(), "v1", "App", Spec.class, WithConditions.class);
        apps.start(Controller.of(kind)
                .referencesLocal(V1Secret.class, _ -> Set.of("admin"))
                .reconcile(seen -> Plan.of(new WithConditions(List.of(new V1Condition()
                        .type("Ready")
                        .status("False")
                        .reason("Refused")
                        .message(readWatched(seen, "password")))))));

        apps.declare("a", "");

        assertThat(apps.condition("a", "Ready")).isEqualTo("False Refused: ***");
    }

    @Test
    void aFormerPasswordStaysConcealedAndTheStatusDoesNotChange() {
        apps.start(referring().reconcile(_ -> refuse(PASSWORD)));
        apps.declare("a", "");
        var before = apps.get("a");

        apps.cluster.patch(SECRETS + "/admin", "{\"stringData\": {\"password\": \"another\", \"url\": \"\"}}");
        apps.settle();

        assertThat(apps.get("a")).isEqualTo(before);
        assertNowhere(PASSWORD);
    }

    @Test
    void anAdmissionFunctionThatThrowsDoesNotLogASecretThatItHasLookedUp() {
        var webhook = AdmissionWebhook.of(APP)
                .looksUp(V1Secret.class, _ -> Set.of("admin"))
                .validates(
                        request -> refuse(read(request.lookedUp(V1Secret.class).get(0), "password")));
        var reviews = new AdmissionReviews(
                new AdmissionRules("apps", List.of(webhook), List.of(), Map.of()),
                apps.cluster.server().as(Caller.ADMIN));

        String answer = reviews.answer(AdmissionPhase.VALIDATE, """
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "u", "operation": "CREATE",
                 "kind": {"group": "rules.example.com", "version": "v1", "kind": "App"}, "namespace": "default",
                 "object": {"metadata": {"name": "a"}, "spec": {"text": ""}}}}""");

        assertThat(answer).contains("InternalError").doesNotContain(PASSWORD);
        assertThat(readLog()).contains("refused ***").doesNotContain(PASSWORD);
    }

    @Test
    void aResourceCannotTestAGuessAgainstTheSecretOfAnother() {
        apps.start(Controller.of(APP)
                .referencesLocal(V1Secret.class, app -> Set.of(app.meta().name()))
                .reconcile(seen -> refuse(seen.spec().text())));

        apps.declare("admin", PASSWORD);
        apps.declare("guess", PASSWORD);

        assertThat(apps.reconciled("admin")).endsWith("refused ***");
        assertThat(apps.reconciled("guess")).endsWith(PASSWORD);
    }
}
