package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.enginetests.engine.caches.SecretsWorld.Way;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Decodes, requests and retained bytes follow the operator's own resources, and not other people's objects. */
class CostOfWatchesTest {
    private static final int RESOURCES = 30;
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final SecretsWorld site = new SecretsWorld(1);
    private final World world = site.world;
    private final Random random = new Random(1);

    @AfterEach
    void end() {
        site.close();
    }

    /** A text of 10 kB that compresses to more than 5 kB. */
    private String large() {
        byte[] bytes = new byte[5_000];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private void resourcesWithSecrets() {
        for (int i = 0; i < RESOURCES; i++) {
            site.secret("s" + i, "1");
            world.greet("g" + i, "s" + i);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aColdStartRequestsNoSingleSecret(Way way) {
        resourcesWithSecrets();
        site.start(way.controller());
        site.secret("s7", "12");
        site.pass();

        assertThat(site.shown("g0", "g7", "g" + (RESOURCES - 1))).containsExactly(1L, 2L, 1L);
        assertThat(site.gets()).isZero();
        assertThat(site.watches()).hasSize(1);
    }

    @Test
    void aDeclaredReferenceIsALookUpInBothDirections() {
        var calls = new AtomicInteger();
        var reconciled = new ArrayList<String>();
        resourcesWithSecrets();
        site.start(Controller.of(World.GREETING)
                .references(V1Secret.class, greeting -> {
                    calls.incrementAndGet();
                    return Set.of(SecretsWorld.named(greeting));
                })
                .reconcile(seen -> {
                    reconciled.add(seen.meta().name());
                    return SecretsWorld.plan(seen);
                }));
        assertThat(calls.getAndSet(0)).isLessThanOrEqualTo(5 * RESOURCES);
        reconciled.clear();

        site.secret("s7", "12");
        site.secret("unrelated", "1");
        site.pass();

        assertThat(reconciled).containsOnly("g7");
        assertThat(calls.get()).isLessThanOrEqualTo(4);
    }

    @Test
    void aPredicateGetsEachVersionDecodedOnceAndNoPairOfVersionsAgainAndAgain() {
        var calls = new AtomicInteger();
        Set<Object> decoded = Collections.newSetFromMap(new IdentityHashMap<>());
        resourcesWithSecrets();
        site.start(Controller.of(World.GREETING)
                .watches(V1Secret.class, (greeting, secret) -> {
                    calls.incrementAndGet();
                    decoded.add(secret);
                    return SecretsWorld.names(greeting, secret);
                })
                .reconcile(seen -> SecretsWorld.plan(seen).requeueAfter(Duration.ofMinutes(1))));
        // two versions of each resource: before and after its status was written
        assertThat(calls.getAndSet(0)).isLessThan(3 * RESOURCES * RESOURCES);
        assertThat(decoded.size()).isLessThanOrEqualTo(5 * RESOURCES);

        site.pass(Duration.ofMinutes(1));

        assertThat(calls.get()).as("only the resource's own Secret").isEqualTo(RESOURCES);
    }

    @Test
    void amongManyUnrelatedSecretsOnlyMetadataIsWatchedAndEachNamedVersionIsRequestedOnce() {
        resourcesWithSecrets();
        for (int i = 0; i < 10 * RESOURCES; i++) {
            site.secret("unrelated" + i, "1");
        }
        world.greet("second", "s7");
        site.start(Way.DECLARED.wiring().workers(1).reconcile(SecretsWorld::plan));
        site.secret("s7", "12");
        site.secret("unrelated7", "12");
        site.pass();

        assertThat(site.shown("g0", "g7", "second")).containsExactly(1L, 2L, 2L);
        assertThat(site.watches()).singleElement().matches(SecretsWorld::asksForMetadata);
        assertThat(site.gets()).isEqualTo(RESOURCES + 1);
    }

    @ParameterizedTest
    @EnumSource
    void theContentOfASecretIsKeptOnlyWhileAResourceNamesIt(Way way) {
        site.secret("a", large());
        site.secret("b", large());
        site.start(way.controller());
        site.secret("c", large());
        site.pass();
        assertThat(site.retained("secrets")).isZero();

        world.greet("g0", "a");
        world.greet("g1", "a");
        site.pass();
        site.secret("a", large());
        site.pass();
        assertThat(site.retained("secrets")).isBetween(5_000L, 14_000L);

        world.deleteGreeting("g0");
        site.pass();
        assertThat(site.retained("secrets")).isBetween(5_000L, 14_000L);
        world.patchGreeting("g1", "{'spec':{'text':'missing'}}");
        site.pass();
        assertThat(site.retained("secrets")).isZero();
    }

    @Test
    void noContentIsKeptOfObjectsThatAMapperMapsToNoResource() {
        site.secret("g0", "12");
        site.secret("unrelated", large());
        world.greet("g0", "");
        site.start(Controller.of(World.GREETING)
                .watches(
                        V1Secret.class,
                        secret -> SecretsWorld.password(secret).length() > 2
                                ? Set.of()
                                : Set.of(new ResourceKey("default", "g0")))
                .reconcile(SecretsWorld::plan));

        assertThat(site.shown("g0")).containsExactly(2L);
        assertThat(site.retained("secrets")).isBetween(1L, 1_000L);
    }

    @Test
    void ofAnOwnedKindOnlyTheOperatorsObjectsAreKeptAndAForeignOneWithAChildsNameStays() {
        world.post(MAPS, "{'metadata':{'name':'unrelated'},'data':{'text':'" + large() + "'}}");
        world.post(MAPS, "{'metadata':{'name':'taken-page'},'data':{'text':'theirs'}}");
        world.greet("g0", "ours");
        world.greet("taken", "ours");
        site.start(Controller.of(World.GREETING).owns(V1ConfigMap.class).reconcile(seen -> {
            var shared = new V1ObjectMeta().namespace("default").name("shared");
            return Plan.of(new GreetingStatus(seen.owned(V1ConfigMap.class).size()))
                    .apply(new V1ConfigMap().metadata(seen.childMeta("page")).data(Map.of("text", "ours")))
                    .apply(new V1ConfigMap().metadata(shared).data(Map.of("text", "ours")));
        }));
        site.pass(Duration.ofMinutes(5));

        assertThat(site.shown("g0")).containsExactly(1L);
        assertThat(site.reconciled("taken")).startsWith("False").contains("taken-page");
        assertThat(Json.text(world.map("taken-page").orElseThrow(), "data", "text"))
                .isEqualTo("theirs");
        assertThat(site.retained("configmaps")).isLessThan(3_000);
        assertThat(site.gets("configmaps")).as("the foreign object, once").isEqualTo(1);

        world.deleteMap("taken-page");
        world.sim.eventually(
                Duration.ofMinutes(20),
                "the name is free",
                () -> site.shown("taken").equals(List.of(1L)));
    }
}
