package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.enginetests.engine.caches.SecretsWorld.Way;
import io.operatorlib.internal.engine.observe.NamedObjects;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** A reconciler sees the objects that its resource names, whether or not the cache had kept their content. */
class ReferencesTest {
    private final SecretsWorld site = new SecretsWorld(1);
    private final World world = site.world;

    @AfterEach
    void end() {
        site.close();
    }

    private void assertShown(long... lengths) {
        site.pass();
        for (int i = 0; i < lengths.length; i++) {
            assertThat(site.shown("g" + i)).as("g" + i).containsExactly(lengths[i]);
        }
    }

    private void name(String greeting, String secret) {
        world.patchGreeting(greeting, "{'spec':{'text':'" + secret + "'}}");
    }

    @ParameterizedTest
    @EnumSource
    void aSecretIsFollowedThroughItsLifeWhetherItCameBeforeOrAfterTheResource(Way way) {
        world.post("/api/v1/namespaces", "{'metadata':{'name':'vault'}}");
        site.secret("before", "1");
        site.secret("vault/before", "12");
        world.greet("g0", "before");
        world.greet("g1", "after");
        site.start(way.controller());
        world.greet("g2", "vault/before");
        world.greet("g3", "before");
        assertShown(1, 0, 2, 1);

        site.secret("after", "123");
        site.secret("before", "1234");
        site.secret("vault/before", "12345");
        assertShown(4, 3, 5, 4);

        site.deleteSecret("before");
        site.deleteSecret("after");
        site.secret("after", "123456");
        assertShown(0, 6, 5, 0);

        name("g0", "vault/before");
        name("g1", "before");
        name("g2", "after");
        assertShown(5, 0, 6, 0);
        site.secret("before", "1234567");
        assertShown(5, 7, 6, 7);
    }

    @ParameterizedTest
    @EnumSource
    void changesThatTheWatchHasMissedAreFoundByTheNextList(Way way) {
        List.of("a", "b", "c").forEach(name -> site.secret(name, "1"));
        site.start(way.controller());
        List<String> names = List.of("a", "b", "c", "d");
        names.forEach(name -> world.greet("g" + names.indexOf(name), name));
        assertShown(1, 1, 1, 0);

        var skip = new ApiFault.SkipEvents();
        world.sim.begin(skip);
        site.secret("a", "12");
        site.deleteSecret("b");
        site.deleteSecret("c");
        site.secret("c", "123");
        site.secret("d", "1234");
        site.pass();
        world.sim.end(skip);

        assertShown(2, 0, 3, 4);
    }

    @ParameterizedTest
    @EnumSource
    void whileTheWatchLagsARequestedSecretIsNeverReplacedByAnOlderVersion(Way way) {
        var seen = new ArrayList<Integer>();
        site.secret("a", "1");
        site.secret("gone", "1");
        site.start(way.wiring().workers(1).reconcile(from -> {
            from.watched(V1Secret.class)
                    .forEach(secret -> seen.add(SecretsWorld.password(secret).length()));
            return SecretsWorld.plan(from);
        }));
        site.freezeSecrets(true);
        site.secret("a", "12");
        site.secret("a", "123");
        site.deleteSecret("gone");
        world.greet("g0", "a");
        world.greet("g1", "gone");
        assertShown(3, 0);

        site.freezeSecrets(false);
        assertShown(3, 0);
        assertThat(seen).containsOnly(3);
        site.secret("a", "1234");
        assertShown(4, 0);
    }

    @ParameterizedTest
    @EnumSource
    void aSecretThatCannotBeRequestedIsNotAbsent(Way way) {
        site.secret("a", "1");
        site.start(way.controller());
        var forbidden = new ApiFault.Refuse(
                request -> request.path().contains("/secrets/"),
                403,
                "Forbidden",
                "may not get secrets",
                Duration.ZERO);
        world.sim.begin(forbidden);
        world.greet("g0", "a");
        world.greet("g1", "missing");
        assertShown(-1, 0);
        assertThat(site.reconciled("g0")).startsWith("False Forbidden").contains("may not get secrets");

        world.sim.end(forbidden);
        world.settle("g0");
        assertShown(1, 0);
    }

    @ParameterizedTest
    @EnumSource
    void theContentOfASecretIsInNoLogLine(Way way) {
        var root = (Logger) LoggerFactory.getLogger("io.operatorlib");
        var log = new ListAppender<ILoggingEvent>();
        var level = root.getLevel();
        log.start();
        root.addAppender(log);
        root.setLevel(ch.qos.logback.classic.Level.DEBUG);
        try {
            site.secret("a", "open-sesame!");
            site.start(way.controller());
            world.greet("g0", "a");
            assertShown(12);
        } finally {
            root.setLevel(level);
            root.detachAppender(log);
        }
        assertThat(log.list.stream().map(ILoggingEvent::getFormattedMessage))
                .isNotEmpty()
                .noneMatch(line -> line.contains("open-sesame") || line.contains("b3Blbi1zZXNhbWUh"));
    }

    @Test
    void aSecretInANamespaceThatIsNotWatchedIsNotAbsent() {
        site.secret("a", "1");
        world.greet("g0", "vault/a");
        world.greet("g1", "a");
        site.start(Operator.named("greeter").namespaces(List.of("default")).controller(Way.DECLARED.controller()));

        assertShown(-1, 1);
        assertThat(site.reconciled("g0"))
                .contains("WatchFailed", "Secret vault/a", "does not watch the namespace vault");
    }

    @Test
    void aSecretInASkippedNamespaceIsNotAbsent() {
        world.post("/api/v1/namespaces", "{'metadata':{'name':'vault'}}");
        site.secret("vault/a", "22");
        world.greet("g0", "vault/a");
        var forbidden = new ApiFault.Refuse(
                request -> request.path().contains("/namespaces/vault/"), 403, "Forbidden", Duration.ZERO);
        world.sim.begin(forbidden);
        site.start(Operator.named("greeter")
                .namespaces(List.of("default", "vault"))
                .controller(Way.DECLARED.controller()));
        assertThat(site.reconciled("g0")).contains("WatchFailed", "may not watch the namespace vault");

        world.sim.end(forbidden);
        site.pass(Duration.ofMinutes(1));

        assertShown(2);
    }

    @Test
    void theRolloutOfAChildCountsAlsoAfterAReferenceToItHasEnded() {
        String path = "/apis/apps/v1/namespaces/default/deployments/g0-web";
        world.greet("g0", "g0-web");
        site.start(Controller.of(World.GREETING)
                .owns(V1Deployment.class)
                .references(V1Deployment.class, greeting -> Set.of(SecretsWorld.named(greeting)))
                .reconcile(seen -> Plan.of(new GreetingStatus(0))
                        .apply(deployment(seen))
                        .condition(Condition.ready(true, "Available", "it has pods"))));
        world.patch(path + "/status", "{'status':{'observedGeneration':1}}");
        site.pass();
        world.patchGreeting("g0", "{'spec':{'pages':['index']}}");
        site.pass();
        String rolling = ready("g0");
        assertThat(rolling).isNotEqualTo("True");

        name("g0", "other");
        site.pass();

        assertThat(ready("g0")).isEqualTo(rolling);
    }

    private String ready(String greeting) {
        return Json.text(world.conditionObject(greeting, "Ready").orElseThrow(), "status");
    }

    private static V1Deployment deployment(Observed<GreetingSpec, GreetingStatus> seen) {
        Map<String, String> labels = Map.of("app", "web");
        var container = new V1Container()
                .name("web")
                .image("web:" + Objects.requireNonNull(seen.spec().pages()).size());
        return new V1Deployment()
                .metadata(seen.childMeta("web"))
                .spec(new V1DeploymentSpec()
                        .selector(new V1LabelSelector().matchLabels(labels))
                        .template(new V1PodTemplateSpec()
                                .metadata(new V1ObjectMeta().labels(labels))
                                .spec(new V1PodSpec().addContainersItem(container))));
    }

    @Test
    void aFunctionThatFailsAffectsOnlyItsResource() {
        site.secret("a", "1");
        List<String> texts = List.of("a", "throw", "null", "nameless");
        texts.forEach(text -> world.greet("g" + texts.indexOf(text), text));
        site.start(Controller.of(World.GREETING)
                .references(V1Secret.class, ReferencesTest::faulty)
                .reconcile(SecretsWorld::plan));

        assertShown(1, -1, -1, -1);
        assertThat(site.reconciled("g1")).contains("WatchFailed", "references(...) for Secret", "no name");
        assertThat(site.reconciled("g2")).contains("WatchFailed", "it returned null");
        assertThat(site.reconciled("g3")).contains("WatchFailed", "a key without a name");
        name("g1", "a");
        assertShown(1, 1);
    }

    @SuppressWarnings("NullAway") // as a user's function may
    private static Set<ResourceKey> faulty(Resource<GreetingSpec, GreetingStatus> greeting) {
        return switch (String.valueOf(greeting.spec().text())) {
            case "throw" -> throw new IllegalStateException("no name");
            case "null" -> null;
            case "nameless" -> Set.of(new ResourceKey("default", null));
            default -> Set.of(SecretsWorld.named(greeting));
        };
    }

    record Length(int value) {
        static Length of(V1Secret secret) {
            String password = SecretsWorld.password(secret);
            if (password.equals("bad")) {
                throw new IllegalArgumentException("too weak");
            }
            return new Length(password.length());
        }
    }

    @Test
    void aReferenceTakesASelectionWithAProjectionAndAClusterScopedKind() {
        List.of("a", "b", "unlabelled").forEach(name -> site.secret(name, name.equals("b") ? "bad" : "12"));
        List.of("a", "b")
                .forEach(name -> world.patch(
                        "/api/v1/namespaces/default/secrets/" + name, "{'metadata':{'labels':{'for':'us'}}}"));
        site.start(Controller.of(World.GREETING)
                .references(
                        Selection.of(V1Secret.class).withLabel("for", "us").transform(Length.class, Length::of),
                        greeting -> Set.of(SecretsWorld.named(greeting)))
                .references(V1Namespace.class, _ -> Set.of(new ResourceKey("", "default")))
                .reconcile(seen -> Plan.of(new GreetingStatus(seen.watched(Length.class).stream()
                                .mapToInt(Length::value)
                                .sum()
                        + 100 * seen.watched(V1Namespace.class).size()))));
        world.greet("g0", "a");
        world.greet("g1", "b");
        world.greet("g2", "unlabelled");

        assertShown(102, -1, 100);
        assertThat(site.reconciled("g1")).contains("Undecodable", "Secret default/b", "too weak");
        site.secret("b", "good");
        assertShown(102, 104, 100);
    }

    @Test
    void aPredicateThatLooksAtTheDataSeesIt() {
        for (int i = 0; i < 100; i++) {
            site.secret("s" + i, "x".repeat(i));
        }
        site.start(Controller.of(World.GREETING)
                .watches(
                        V1Secret.class,
                        (greeting, secret) -> SecretsWorld.password(secret)
                                .equals(greeting.spec().text()))
                .reconcile(SecretsWorld::plan));
        world.greet("g0", "xxx");
        assertShown(3);
        world.greet("g1", "xxxxx");
        site.secret("s3", "xxxxx");
        assertShown(0, 10);

        assertThat(site.gets()).as("one list instead").isZero();
        assertThat(site.watches()).hasSize(2);
    }

    @Test
    void aNameInTheStatusIsFollowedAfterTheOperatorHasWrittenIt() {
        site.secret("a", "1");
        site.secret("b", "12");
        world.greet("g0", "");
        site.start(Controller.of(World.GREETING)
                .references(V1Secret.class, greeting -> Set.of(SecretsWorld.key(greeting.status() == null ? "a" : "b")))
                .reconcile(SecretsWorld::plan));

        assertShown(2);
    }

    @Test
    void aPredicateSeesTheAnnotationsAndTheStatus() {
        String applied = "kubectl.kubernetes.io/last-applied-configuration";
        site.secret("a", "1");
        site.secret("b", "12");
        world.patch(
                "/api/v1/namespaces/default/secrets/a", "{'metadata':{'annotations':{'" + applied + "':'for g0'}}}");
        site.start(Controller.of(World.GREETING)
                .watches(V1Secret.class, (greeting, secret) -> {
                    var annotations =
                            Objects.requireNonNullElse(secret.getMetadata().getAnnotations(), Map.<String, String>of());
                    return ("for " + greeting.meta().name()).equals(annotations.get(applied))
                            || (greeting.status() != null
                                    && "b".equals(secret.getMetadata().getName()));
                })
                .reconcile(SecretsWorld::plan));
        world.greet("g0", "");
        world.greet("g1", "");

        assertShown(3, 2);
    }

    @Test
    void aLocalReferenceFollowsOnlyTheObjectInTheNamespaceOfItsResource() {
        world.post("/api/v1/namespaces", "{'metadata':{'name':'vault'}}");
        site.secret("vault/a", "12");
        world.greet("g0", "a");
        world.greet("g1", "vault/a");
        site.start(Controller.of(World.GREETING)
                .referencesLocal(
                        V1Secret.class,
                        greeting -> Set.of(String.valueOf(greeting.spec().text())))
                .reconcile(SecretsWorld::plan));
        assertShown(0, 0);

        site.secret("a", "1");
        assertShown(1, 0);
    }

    @Test
    void aClusterScopedResourceHasNoLocalSecrets() {
        assertThatThrownBy(() ->
                        Controller.of(World.GREETING.clusterScoped()).referencesLocal(V1Secret.class, _ -> Set.of()))
                .hasMessageContaining("use references");
    }

    @Test
    void referencesIntoAnotherNamespaceCauseOneWarning() {
        var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(NamedObjects.class);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(ch.qos.logback.classic.Level.WARN);
        try {
            site.start(Way.DECLARED.controller());
            for (String secret : List.of("near", "far/a", "far/b")) {
                world.greet(secret.replace('/', '-'), secret);
                site.pass();
            }
        } finally {
            logger.setLevel(null);
            logger.detachAppender(log);
        }
        assertThat(log.list).singleElement().asString().contains("referencesLocal", "object=far/a");
    }
}
