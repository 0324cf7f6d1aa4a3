package io.operatorlib.enginetests.clientjava;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Informer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import testsupport.Slow;

/** Lists and watches that are asked for too often, too seldom, or from a version that is of no use. */
@Slow
class ReflectorTrapsIT {
    private static final Duration WATCHED = Duration.ofSeconds(2);

    private final TrapServer server = new TrapServer();
    private final Informer informer = server.informer();

    @AfterEach
    void end() {
        informer.stop();
        server.close();
    }

    private void synced() {
        informer.start();
        assertThat(TrapServer.comes(informer::synced)).isTrue();
    }

    /** The requests of a new informer under a fault. */
    private record Counts(long lists, long watches) {}

    private Counts counted(TrapServer.Fault fault, Duration time) {
        server.fault = fault;
        server.requests.clear();
        informer.start();
        TrapServer.pass(time);
        return new Counts(server.lists(), server.watches());
    }

    @Test
    void t16_watchesThatEndAtOnceAreOpenedAFewTimesASecond() {
        var counts = counted(
                (request, exchange) -> {
                    if (request.query().containsKey("sendInitialEvents")) {
                        TrapServer.reply(exchange, 422, TrapServer.status(422, "Invalid"));
                        return true;
                    }
                    if (!TrapServer.watching(request)) {
                        return false;
                    }
                    exchange.sendResponseHeaders(200, 0);
                    return true;
                },
                WATCHED);

        assertThat(counts.watches()).isBetween(1L, 10L * WATCHED.toSeconds());
    }

    @Test
    void t17_listsThatFailAreTriedAgainMoreAndMoreSeldom() {
        var counts = counted(
                (_, exchange) -> {
                    TrapServer.reply(exchange, 500, TrapServer.status(500, "InternalError"));
                    return true;
                },
                WATCHED);

        assertThat(counts.lists()).isBetween(1L, 6L);
        assertThat(informer.health().failures()).isPositive();
    }

    /** As a server answers whose etcd was restored: it has not come to that version yet. */
    private static final TrapServer.Fault TOO_LARGE = (request, exchange) -> {
        if ("1".equals(request.query().get("limit"))
                || request.query().getOrDefault("resourceVersion", "0").equals("0")) {
            return false;
        }
        TrapServer.reply(
                exchange,
                504,
                "{\"kind\":\"Status\",\"code\":504,\"reason\":\"Timeout\",\"message\":\"Too large resource version\","
                        + "\"details\":{\"causes\":[{\"reason\":\"ResourceVersionTooLarge\"}]}}");
        return true;
    };

    @Test
    void t20_aVersionThatTheServerHasNotComeToIsGivenUp() {
        server.put("a", "1");
        server.put("b", "1");
        synced();
        server.requests.clear();
        var refused = new AtomicInteger();
        server.fault = (request, exchange) ->
                TrapServer.watching(request) && refused.getAndIncrement() == 0 && TOO_LARGE.answers(request, exchange);
        server.put("c", "1");
        assertThat(TrapServer.comes(() -> informer.store().size() == 3)).isTrue();
    }

    @Test
    void t21_aWatchThatBreaksIsTakenUpWithoutAList() {
        server.put("a", "1");
        synced();
        server.requests.clear();
        // the connection breaks in the middle of an event
        var broken = new AtomicInteger();
        server.fault = (request, exchange) -> {
            if (!TrapServer.watching(request) || broken.incrementAndGet() > 2) {
                return false;
            }
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write("{\"type\":\"ADD".getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
            return true;
        };
        assertThat(TrapServer.comes(() -> broken.get() > 0)).isTrue();
        server.put("b", "1");
        assertThat(TrapServer.comes(() -> informer.store().size() == 2)).isTrue();
        assertThat(server.lists()).isZero();
    }

    @Test
    void t28_bookmarksAndPagesAreAskedFor() {
        server.put("a", "1");
        synced();
        assertThat(server.requests)
                .noneMatch(request -> "0".equals(request.query().get("resourceVersion")));
        assertThat(server.requests)
                .filteredOn(request -> request.query().containsKey("watch"))
                .isNotEmpty()
                .allMatch(request -> "true".equals(request.query().get("allowWatchBookmarks")));
    }

    @Test
    void t29_410InEachOfItsShapesLeadsToAList() {
        server.put("a", "1");
        synced();
        for (TrapServer.Fault shape : List.<TrapServer.Fault>of(
                (_, exchange) -> {
                    TrapServer.reply(exchange, 410, TrapServer.status(410, "Expired"));
                    return true;
                },
                (_, exchange) -> {
                    TrapServer.reply(
                            exchange, 200, "{\"type\":\"ERROR\",\"object\":" + TrapServer.status(410, "Gone") + "}\n");
                    return true;
                },
                (_, exchange) -> {
                    exchange.sendResponseHeaders(200, 0);
                    return true;
                })) {
            long lists = server.lists();
            server.fault = (request, exchange) ->
                    TrapServer.watching(request) && server.lists() == lists && shape.answers(request, exchange);
            assertThat(TrapServer.comes(() -> server.lists() == lists + 1)).isTrue();
            String name = "after" + lists;
            server.put(name, "1");
            assertThat(TrapServer.comes(() -> informer.store()
                            .get(new ResourceKey("default", name))
                            .isPresent()))
                    .as("what comes after is seen, and the pauses start over")
                    .isTrue();
        }
    }
}
