package io.operatorlib.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.internal.VirtualScheduler;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How an informer resumes a watch, when it lists again, and how it backs off. */
class InformerWatchTest {
    private final InformerFixture fixture = new InformerFixture();
    private final FakeCluster cluster = fixture.cluster;
    private final VirtualScheduler scheduler = fixture.scheduler;
    private final List<Change> changes = fixture.changes;
    private final Informer informer = fixture.informer;

    private void stopAfter(Duration time) {
        cluster.onWatch = () -> {
            if (scheduler.nanoTime() > time.toNanos()) {
                informer.stop();
            }
        };
        cluster.whenStepsAreOver = () -> {};
    }

    @Test
    void t21_aStreamThatEndsIsTakenUpWhereItEndedWithoutAList() {
        cluster.put("a", "1");
        for (int i = 0; i < 10; i++) {
            String value = "v" + i;
            cluster.then(() -> cluster.put("a", value));
            cluster.thenEnd();
        }
        informer.run();

        assertThat(cluster.lists()).isEqualTo(1);
        assertThat(cluster.watches()).isGreaterThanOrEqualTo(11);
        assertThat(changes).hasSize(11);
        assertThat(fixture.stored()).containsExactly(Map.entry("a", "v9"));
    }

    @Test
    void t21_aStreamThatBreaksIsTakenUpWhereItBroke() {
        cluster.put("a", "1");
        cluster.steps.add(() -> {
            cluster.put("a", "2");
            throw new KubeApi.NoReplyException("connection reset");
        });
        informer.run();

        assertThat(cluster.lists()).isEqualTo(1);
        assertThat(fixture.stored()).containsExactly(Map.entry("a", "2"));
    }

    @Test
    void t28_bookmarksAreAskedForAndMoveThePlaceFromWhichItGoesOn() {
        cluster.put("a", "1");
        cluster.then(() -> cluster.version = 5000);
        cluster.thenLine("{\"type\":\"BOOKMARK\",\"object\":{\"metadata\":{\"resourceVersion\":\"5000\"}}}");
        cluster.thenEnd();
        informer.run();

        var watches = cluster.requests.stream()
                .filter(request -> request.query().containsKey("watch"))
                .toList();
        assertThat(watches.get(0).query())
                .containsEntry("allowWatchBookmarks", "true")
                .containsEntry("resourceVersion", "101");
        assertThat(watches.get(1).query()).containsEntry("resourceVersion", "5000");
    }

    @Test
    void t28_aListAsksForTheMostRecentStateAndInPages() {
        informer.run();

        assertThat(cluster.requests.get(0).query())
                .doesNotContainKey("resourceVersion")
                .containsEntry("limit", String.valueOf(KubeClient.PAGE));
    }

    @Test
    void t29_410AsAReplyMeansANewList() {
        cluster.put("a", "1");
        cluster.watchRefusals.add(410);
        informer.run();

        assertThat(cluster.lists()).isEqualTo(2);
    }

    @Test
    void t29_410InTheStreamMeansANewList() {
        cluster.put("a", "1");
        cluster.thenLine("{\"type\":\"ERROR\",\"object\":" + FakeCluster.status(410, "Expired") + "}");
        informer.run();

        assertThat(cluster.lists()).isEqualTo(2);
    }

    @Test
    void t29_streamsThatEndAtOnceWithoutAWordMeanANewListInTheEnd() {
        cluster.put("a", "1");
        for (int i = 0; i < Informer.MAX_EMPTY_STREAMS; i++) {
            cluster.thenEnd();
        }
        informer.run();

        assertThat(cluster.lists()).isEqualTo(2);
    }

    @Test
    void t20_aVersionThatTheServerHasNeverHadMeansANewList() {
        cluster.put("a", "1");
        cluster.thenLine("""
                {"type":"ERROR","object":{"kind":"Status","code":504,"reason":"Timeout",
                 "details":{"causes":[{"reason":"ResourceVersionTooLarge","message":"Too large resource version"}]}}}\
                """);
        informer.run();

        assertThat(cluster.lists()).isEqualTo(2);
    }

    @Test
    void t20_aServerThatCameBackWithAnOlderStateIsListedAndDeletesAreReported() {
        cluster.put("a", "1");
        cluster.put("b", "1");
        cluster.then(changes::clear);
        cluster.steps.add(() -> {
            cluster.objects.remove("b");
            cluster.goBackTo(50);
            throw new KubeApi.NoReplyException("connection refused");
        });
        informer.run();

        assertThat(cluster.lists()).isEqualTo(2);
        assertThat(fixture.events()).containsExactly("b deleted");
        assertThat(informer.store().resourceVersion()).isEqualTo("50");
    }

    private void letTheStreamLast(Duration sparedOfItsTime) {
        cluster.then(() -> {
            String asked =
                    cluster.requests.get(cluster.requests.size() - 1).query().get("timeoutSeconds");
            scheduler.sleep(Duration.ofSeconds(Long.parseLong(asked)).minus(sparedOfItsTime));
        });
    }

    @Test
    void t20_aServerThatIsRestoredWhileAStreamIsOldIsListedThoughItEndsTheStreamInOrder() {
        cluster.put("a", "1");
        cluster.put("b", "1");
        letTheStreamLast(Duration.ofSeconds(1));
        cluster.then(() -> {
            cluster.objects.remove("b");
            cluster.goBackTo(50);
        });
        cluster.thenEnd();
        informer.run();

        assertThat(cluster.lists()).isEqualTo(2);
        assertThat(fixture.stored()).containsOnlyKeys("a");
    }

    @Test
    void t21_afterAStreamThatHasLastedItsTimeTheServerIsNotAskedForItsVersion() {
        cluster.put("a", "1");
        letTheStreamLast(Duration.ZERO);
        cluster.thenEnd();
        informer.run();

        assertThat(cluster.requests.stream()
                        .filter(request -> "1".equals(request.query().get("limit"))))
                .isEmpty();
    }

    @Test
    void t20_versionsThatGoBackWithinAStreamMeanANewList() {
        cluster.put("a", "1");
        cluster.thenLine("{\"type\":\"BOOKMARK\",\"object\":{\"metadata\":{\"resourceVersion\":\"7\"}}}");
        informer.run();

        assertThat(cluster.lists()).isEqualTo(2);
    }

    @Test
    void t16_streamsThatEndAtOnceAreNotOpenedMoreThanAFewTimesASecond() {
        stopAfter(Duration.ofMinutes(10));
        informer.run();

        // mostly at the longest pause
        assertThat(cluster.watches()).isLessThan(600 / 5);
    }

    @Test
    void t16_streamsThatBringOneEventAndEndAreNotOpenedMoreThanAFewTimesASecond() {
        stopAfter(Duration.ofMinutes(1));
        for (int i = 0; i < 10_000; i++) {
            cluster.then(() -> cluster.put("a", "x"));
            cluster.thenEnd();
        }
        informer.run();

        assertThat(cluster.watches()).isLessThan(60 * 5);
    }

    @Test
    void t17_listsThatFailAreTriedAgainWithGrowingPausesWithJitterUpToACap() {
        var times = new ArrayList<Long>();
        for (int i = 0; i < 30; i++) {
            cluster.listReplies.add(ApiResponse.of(500, FakeCluster.status(500, "InternalError")));
        }
        var clock = new KubeApi() {
            @Override
            public ApiResponse send(io.operatorlib.spi.ApiRequest request) {
                times.add(scheduler.nanoTime());
                return cluster.send(request);
            }

            @Override
            public ApiWatch watch(io.operatorlib.spi.ApiRequest request) {
                return cluster.watch(request);
            }
        };
        var query = ListQuery.all(BuiltInKinds.of(V1ConfigMap.class));
        var failing = new Informer(new KubeClient(clock), scheduler, query, List.of());
        cluster.whenStepsAreOver = failing::stop;
        failing.run();

        var pauses = new ArrayList<Duration>();
        for (int i = 1; i < times.size(); i++) {
            pauses.add(Duration.ofNanos(times.get(i) - times.get(i - 1)));
        }
        assertThat(pauses.get(0)).isLessThan(Retries.FIRST_PAUSE.multipliedBy(2));
        assertThat(pauses).hasSize(30).allMatch(pause -> pause.compareTo(Retries.LONGEST_PAUSE.multipliedBy(2)) < 0);
        assertThat(pauses.subList(10, 30))
                .allMatch(pause -> pause.compareTo(Retries.LONGEST_PAUSE.dividedBy(2)) >= 0)
                .doesNotHaveDuplicates();
        assertThat(failing.synced()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void t29_aServerThatSaysHowLongToWaitIsObeyed(int code) {
        var reply = ApiResponse.of(code, FakeCluster.status(code, "Busy"));
        cluster.listReplies.add(new ApiResponse(code, Map.of("retry-after", "40"), reply.body()));
        informer.run();

        assertThat(Duration.ofNanos(scheduler.nanoTime())).isGreaterThanOrEqualTo(Duration.ofSeconds(40));
        assertThat(informer.synced()).isTrue();
    }

    @Test
    void aSilentStreamIsOpenedAnew() {
        cluster.put("a", "1");
        cluster.steps.add(() -> Optional.of(new ApiWatch.Idle()));
        cluster.then(() -> cluster.put("a", "2"));
        informer.run();

        assertThat(cluster.watches()).isGreaterThanOrEqualTo(2);
        assertThat(cluster.lists()).isEqualTo(1);
        assertThat(fixture.stored()).containsExactly(Map.entry("a", "2"));
    }
}
