package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A predicate, mapper or projection that throws affects one resource and object, and the condition names it. */
class FailingFunctionsTest {
    private static final Selection<V1ConfigMap, Page> PAGES =
            Selection.of(V1ConfigMap.class).transform(Page.class, Page::of);

    private final World world = new World();

    record Page(String name, String greeting, int length) {
        static Page of(V1ConfigMap map) {
            var data = Objects.requireNonNull(map.getData());
            if (data.containsKey("error")) {
                throw new NoClassDefFoundError("com/example/Parser");
            }
            return new Page(
                    Objects.requireNonNull(map.getMetadata().getName()),
                    Objects.requireNonNull(map.getMetadata().getLabels()).getOrDefault("greeting", ""),
                    Objects.requireNonNull(data.get("text"), "no text").length());
        }
    }

    @AfterEach
    void end() {
        world.close();
    }

    private static Controller<GreetingSpec, GreetingStatus> testing(
            BiPredicate<Resource<GreetingSpec, GreetingStatus>, Page> predicate) {
        return Controller.of(World.GREETING).watches(PAGES, predicate);
    }

    private static Controller<GreetingSpec, GreetingStatus> mapping(Function<Page, Set<ResourceKey>> mapper) {
        return Controller.of(World.GREETING).watches(PAGES, mapper);
    }

    private static boolean named(Resource<GreetingSpec, GreetingStatus> greeting, Page page) {
        return page.name().equals(greeting.spec().text());
    }

    private static Set<ResourceKey> labelled(Page page) {
        return Set.of(new ResourceKey("default", page.greeting()));
    }

    private void start(Controller<GreetingSpec, GreetingStatus> controller) {
        world.start(controller.reconcile(seen -> Plan.of(new GreetingStatus(
                seen.watched(Page.class).stream().mapToInt(Page::length).sum()))));
        pass();
    }

    private void pass() {
        world.sim.pass(Duration.ofSeconds(10));
    }

    private void page(String name, String greeting, String data) {
        world.post(
                "/api/v1/namespaces/default/configmaps",
                "{'metadata':{'name':'" + name + "','labels':{'app':'pages','greeting':'" + greeting + "'}},'data':{"
                        + data + "}}");
    }

    private void change(String page, String data) {
        world.patchMap(page, "{'data':{" + data + "}}");
        pass();
    }

    private void assertReconciled(String name, int length) {
        assertThat(Json.text(world.conditionObject(name, "Reconciled").orElseThrow(), "status"))
                .as(name)
                .isEqualTo("True");
        assertThat(Json.number(-1, world.greeting(name).orElseThrow(), "status", "pages"))
                .isEqualTo(length);
    }

    private void assertFailed(String name, String reason, String... words) {
        var condition = world.conditionObject(name, "Reconciled").orElseThrow();
        assertThat(Json.text(condition, "status") + " " + Json.text(condition, "reason"))
                .isEqualTo("False " + reason);
        assertThat(Json.text(condition, "message")).contains(words);
        assertThat(world.running.get(world.running.size() - 1).healthy()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPredicateThatThrowsForOneResourceLetsTheOthersFollowTheirObjects(boolean error) {
        page("p", "", "'text':'1'");
        world.greet("bad", "throw");
        world.greet("good", "p");
        start(testing((greeting, page) -> {
            if ("throw".equals(greeting.spec().text()) && error) {
                throw new AssertionError("no name");
            } else if ("throw".equals(greeting.spec().text())) {
                throw new IllegalStateException("no name");
            }
            return named(greeting, page);
        }));

        change("p", "'text':'22'");

        assertReconciled("good", 2);
        assertFailed("bad", "WatchFailed", "predicate", "ConfigMap default/p", "no name");
        world.patchGreeting("bad", "{'spec':{'text':'p'}}");
        pass();
        assertReconciled("bad", 2);
    }

    @Test
    void aResourceRecoversWhenTheObjectOnWhichItsPredicateThrewIsDeleted() {
        world.greet("hello", "p");
        start(testing((_, page) -> 1 / page.length() > 1));

        page("empty", "", "'text':''");
        pass();
        assertFailed("hello", "WatchFailed", "default/empty", "ArithmeticException");
        world.deleteMap("empty");
        pass();

        assertReconciled("hello", 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMapperThatThrowsOrReturnsNullFailsTheResourceOfTheObject(boolean returnsNull) {
        world.greet("a", "");
        world.greet("b", "");
        page("p", "a", "'text':'1'");
        page("q", "b", "'text':'1'");
        @SuppressWarnings("NullAway")
        Function<Page, Set<ResourceKey>> mapper =
                page -> page.length() > 0 ? labelled(page) : returnsNull ? null : Set.of(new ResourceKey[1]);
        start(mapping(mapper));

        change("p", "'text':''");
        change("q", "'text':'22'");
        assertFailed("a", "WatchFailed", "mapper", "ConfigMap default/p");
        assertReconciled("b", 2);

        world.sim.crash();
        pass();
        assertFailed("a", "WatchFailed", "mapper", "ConfigMap default/p");
        change("p", "'text':'333'");
        assertReconciled("a", 3);
    }

    enum Relation {
        NAME_IN_SPEC,
        DERIVED_NAME,
        LABEL_TESTED,
        LABEL_MAPPED;

        Controller<GreetingSpec, GreetingStatus> controller() {
            return switch (this) {
                case NAME_IN_SPEC -> testing(FailingFunctionsTest::named);
                case DERIVED_NAME ->
                    testing((greeting, page) ->
                            page.name().equals(greeting.key().name() + "-page"));
                case LABEL_TESTED -> testing((greeting, page) -> labelled(page).contains(greeting.key()));
                case LABEL_MAPPED -> mapping(FailingFunctionsTest::labelled);
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void anObjectThatWasNeverReadableIsNotAbsentAndUnrelatedOnesStopNothing(Relation relation) {
        for (String name : new String[] {"bad", "good", "lonely"}) {
            world.greet(name, relation == Relation.NAME_IN_SPEC ? name + "-page" : "");
        }
        page("bad-page", "bad", "'Text':'1'");
        page("good-page", "good", "'text':'1'");
        page("unrelated", "nobody", "'error':''");

        start(relation.controller());

        assertFailed("bad", "Undecodable", "ConfigMap default/bad-page", "no text");
        assertReconciled("good", 1);
        assertReconciled("lonely", 0);
        change("bad-page", "'text':'22'");
        assertReconciled("bad", 2);
        page("lonely-page", "lonely", "'error':''");
        pass();
        assertFailed("lonely", "Undecodable", "default/lonely-page", "NoClassDefFoundError");
        world.deleteMap("lonely-page");
        pass();
        assertReconciled("lonely", 0);
    }

    @Test
    void aRelationThatOnlyThePredicateKnowsSurvivesARestart() {
        world.greet("hello", "");
        page("shared", "", "'text':'1'");
        start(testing((_, page) -> page.name().equals("shared")));
        change("shared", "'text':null,'Text':'1'");
        assertFailed("hello", "Undecodable", "default/shared");

        world.sim.crash();
        pass();

        assertFailed("hello", "Undecodable", "default/shared");
    }

    @Test
    void aSelectedObjectThatNoResourceNamesIsMeantForAll() {
        world.greet("hello", "");
        page("shared", "", "'Text':'1'");

        start(Controller.of(World.GREETING).watches(PAGES.withLabel("app", "pages"), (_, _) -> true));

        assertFailed("hello", "Undecodable", "default/shared");
        change("shared", "'text':'22'");
        assertReconciled("hello", 2);
    }

    @Test
    void aResourceThatNamesAnotherObjectIsRidOfTheUnreadableOne() {
        world.greet("hello", "p");
        page("p", "", "'text':'1'");
        page("q", "", "'text':'22'");
        start(testing(FailingFunctionsTest::named));
        change("p", "'text':null,'Text':'1'");

        world.patchGreeting("hello", "{'spec':{'text':'q'}}");
        pass();

        assertReconciled("hello", 2);
    }

    @Test
    void aProjectionThatReturnsNullHasFailed() {
        world.greet("hello", "p");
        page("p", "", "'text':'1'");
        @SuppressWarnings("NullAway")
        Function<V1ConfigMap, Page> nothing = _ -> null;

        start(Controller.of(World.GREETING)
                .watches(Selection.of(V1ConfigMap.class).transform(Page.class, nothing), FailingFunctionsTest::named));

        assertFailed("hello", "Undecodable", "default/p", "returned null");
    }
}
