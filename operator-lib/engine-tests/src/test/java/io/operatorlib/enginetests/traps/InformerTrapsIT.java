package io.operatorlib.enginetests.traps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.ResourceKey;
import io.operatorlib.enginetests.traps.InformerPair.Counting;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Caches that keep deleted objects, lose events, or can be changed by their readers. */
class InformerTrapsIT {
    private static final Duration A_WHILE = Duration.ofMillis(300);

    private final InformerPair informers = new InformerPair();
    private final TrapServer server = informers.server;

    @AfterEach
    void end() {
        informers.close();
    }

    /** Nothing gets through, and what happens meanwhile is forgotten. */
    private void during(Runnable changes) {
        server.fault = (request, exchange) -> {
            TrapServer.reply(exchange, 500, TrapServer.status(500, "InternalError"));
            return true;
        };
        long before = server.requests.size();
        assertThat(TrapServer.comes(() -> server.requests.size() >= before + 2)).isTrue();
        changes.run();
        server.core.compact();
        server.fault = TrapServer.NONE;
    }

    @Test
    void t10_whatHappensDuringAnOutageIsAllTold() {
        for (int i = 0; i < 50; i++) {
            server.put("old" + i, "1");
        }
        var theirs = informers.theirs(Duration.ofSeconds(1));
        var theirTold = new Counting();
        theirs.addEventHandler(theirTold);
        informers.start(theirs);
        var told = Collections.synchronizedList(new ArrayList<Change>());
        var informer = informers.started(server.informer(told::add));
        assertThat(TrapServer.comes(() -> theirTold.told.get() == 50)).isTrue();
        TrapServer.pass(Duration.ofMillis(2_500)); // until their resync has been due and is no more
        theirTold.told.set(0);
        told.clear();
        during(() -> {
            for (int i = 0; i < 25; i++) {
                server.put("old" + i, "2");
                server.delete("old" + (25 + i));
                server.put("new" + i, "1");
            }
        });
        assertThat(TrapServer.comes(() -> told.size() == 75)).isTrue();
        assertThat(informer.store().size()).isEqualTo(50);
        TrapServer.comes(() ->
                theirs.getIndexer().list().size() == 50 && theirs.getIndexer().getByKey("default/new0") != null);
        TrapServer.comes(() -> theirTold.told.get() == 75, A_WHILE);
        SideBySide.tell("T10", theirTold.told + " of 75 told", told.size() + " of 75 told");
    }

    @Test
    void t11_whatIsDeletedDuringAnOutageLeavesNoGhost() {
        server.put("stays", "1");
        server.put("goes", "1");
        var theirs = informers.theirs(Duration.ZERO);
        theirs.setTransform(object -> {
            var map = (V1ConfigMap) object; // the natural cast
            return map.data(Map.of());
        });
        informers.start(theirs);
        TrapServer.comes(() -> theirs.getIndexer().list().size() == 2);
        var told = Collections.synchronizedList(new ArrayList<Change>());
        var informer = informers.started(server.informer(told::add));
        during(() -> server.delete("goes"));
        assertThat(TrapServer.comes(() -> told.get(told.size() - 1).after() == null))
                .isTrue();
        assertThat(informer.store().size()).isEqualTo(1);
        TrapServer.comes(() -> theirs.getIndexer().list().size() == 1, Duration.ofSeconds(3));
        SideBySide.tell(
                "T11",
                theirs.getIndexer().list().size() + " of 1 in the cache",
                informer.store().size() + " of 1");
    }

    @Test
    void t12_oneObjectAtWhichAnIndexOrAHandlerThrowsAffectsNoOther() {
        server.put("bad", "1");
        server.put("good", "1");
        var theirs = informers.theirs(Duration.ZERO);
        theirs.addIndexers(Map.of("value", map -> {
            if (map.getMetadata().getName().equals("bad")) {
                throw new IllegalStateException("no index");
            }
            return List.of("x");
        }));
        var theirTold = new Counting();
        theirs.addEventHandler(theirTold);
        informers.start(theirs);
        TrapServer.comes(() -> theirTold.told.get() == 2, A_WHILE);

        var told = Collections.synchronizedList(new ArrayList<String>());
        informers.started(server.informer(
                change -> {
                    if (change.key().name().equals("bad")) {
                        throw new IllegalStateException("no index");
                    }
                },
                change -> told.add(change.key().name())));
        assertThat(told).containsExactly("bad", "good");
        SideBySide.tell("T12", theirTold.told + " of 2 told", told.size() + " of 2 told");
    }

    @Test
    void t13_eachInformerOfAKindIsStarted() {
        var namespaces =
                io.operatorlib.internal.kube.BuiltInKinds.of(io.kubernetes.client.openapi.models.V1Namespace.class);
        server.user.create(namespaces, "", Json.parse("{\"metadata\":{\"name\":\"other\"}}"), "user");
        server.put("a", "1");
        server.put("other", "b", "1");
        var first = informers.factory.sharedIndexInformerFor(server.maps(), V1ConfigMap.class, 0, "default");
        var second = informers.factory.sharedIndexInformerFor(server.maps(), V1ConfigMap.class, 0, "other");
        informers.factory.startAllRegisteredInformers();
        TrapServer.comes(first::hasSynced);
        boolean theirs = TrapServer.comes(second::hasSynced, A_WHILE);

        var client = new io.operatorlib.internal.kube.KubeClient(
                new io.operatorlib.internal.kube.ClientJavaKubeApi(server.client()));
        for (String namespace : List.of("default", "other")) {
            var informer = informers.started(new Informer(
                    client,
                    new RealScheduler(),
                    io.operatorlib.internal.kube.ListQuery.all(TrapServer.MAPS).in(namespace),
                    List.of()));
            assertThat(informer.store().all())
                    .extracting(object -> object.key().namespace())
                    .containsOnly(namespace);
        }
        SideBySide.tell("T13", "the second of a kind starts: " + theirs, "both start");
    }

    @Test
    void t27_nobodyCanChangeWhatOthersSee() {
        server.put("a", "1");
        var theirs = informers.theirs(Duration.ZERO);
        informers.start(theirs);
        TrapServer.comes(() -> !theirs.getIndexer().list().isEmpty());
        theirs.getIndexer().getByKey("default/a").putDataItem("value", "mine");
        String after = theirs.getIndexer().getByKey("default/a").getData().get("value");
        var informer = informers.started(server.informer());
        var key = new ResourceKey("default", "a");
        informer.store().get(key).orElseThrow().json().getAsJsonObject("data").addProperty("value", "mine");

        String oursAfter = Json.text(informer.store().get(key).orElseThrow().json(), "data", "value");
        assertThat(oursAfter).isEqualTo("1");
        SideBySide.tell("T27", "others see \"" + after + "\"", "others see \"" + oursAfter + "\"");
    }
}
