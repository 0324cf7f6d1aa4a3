package io.operatorlib.enginetests.clientjava;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import testsupport.Slow;

/** Caches that keep deleted objects, lose events, or can be changed by their readers. */
@Slow
class InformerTrapsIT {
    private final Informers informers = new Informers();
    private final TrapServer server = informers.server;

    @AfterEach
    void end() {
        informers.close();
    }

    /** Nothing gets through, and what happens meanwhile is forgotten. */
    private void during(Runnable changes) {
        server.fault = (_, exchange) -> {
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
        var told = Collections.synchronizedList(new ArrayList<Change>());
        var informer = informers.started(server.informer(told::add));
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
    }

    @Test
    void t11_whatIsDeletedDuringAnOutageLeavesNoGhost() {
        server.put("stays", "1");
        server.put("goes", "1");
        var told = Collections.synchronizedList(new ArrayList<Change>());
        var informer = informers.started(server.informer(told::add));
        during(() -> server.delete("goes"));
        assertThat(TrapServer.comes(() -> told.get(told.size() - 1).after() == null))
                .isTrue();
        assertThat(informer.store().size()).isEqualTo(1);
    }

    @Test
    void t12_oneObjectAtWhichAnIndexOrAHandlerThrowsAffectsNoOther() {
        server.put("bad", "1");
        server.put("good", "1");
        var told = Collections.synchronizedList(new ArrayList<String>());
        informers.started(server.informer(
                change -> {
                    if (change.key().name().equals("bad")) {
                        throw new IllegalStateException("no index");
                    }
                },
                change -> told.add(change.key().name())));
        assertThat(told).containsExactly("bad", "good");
    }

    @Test
    void t13_eachInformerOfAKindIsStarted() {
        var namespaces =
                io.operatorlib.internal.kube.BuiltInKinds.of(io.kubernetes.client.openapi.models.V1Namespace.class);
        server.user.create(namespaces, "", Json.parse("{\"metadata\":{\"name\":\"other\"}}"), "user");
        server.put("a", "1");
        server.put("other", "b", "1");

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
    }

    @Test
    void t27_nobodyCanChangeWhatOthersSee() {
        server.put("a", "1");
        var informer = informers.started(server.informer());
        var key = new ResourceKey("default", "a");
        informer.store().get(key).orElseThrow().json().getAsJsonObject("data").addProperty("value", "mine");

        String after = Json.text(informer.store().get(key).orElseThrow().json(), "data", "value");
        assertThat(after).isEqualTo("1");
    }
}
