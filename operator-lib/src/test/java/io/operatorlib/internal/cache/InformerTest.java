package io.operatorlib.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.internal.VirtualScheduler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What an informer stores, and what its handlers receive. {@link InformerWatchTest} covers broken watches. */
class InformerTest {
    private final InformerFixture fixture = new InformerFixture();
    private final FakeCluster cluster = fixture.cluster;
    private final VirtualScheduler scheduler = fixture.scheduler;
    private final List<Change> changes = fixture.changes;
    private final Informer informer = fixture.informer;

    @Test
    void theStoreFollowsAddsChangesAndDeletes() {
        cluster.put("a", "1");
        cluster.then(() -> cluster.put("b", "1"));
        cluster.then(() -> cluster.put("a", "2"));
        cluster.then(() -> cluster.delete("b"));
        informer.run();

        assertThat(fixture.events()).containsExactly("a added", "b added", "a changed", "b deleted");
        assertThat(fixture.stored()).containsExactly(Map.entry("a", "2"));
        assertThat(informer.store().resourceVersion()).isEqualTo(String.valueOf(cluster.version));
    }

    @Test
    void t10_allChangesWhileTheWatchIsDownAndExpiredReachTheHandlers() {
        for (int i = 0; i < 50; i++) {
            cluster.put("old" + i, "1");
        }
        cluster.then(changes::clear);
        cluster.then(() -> {
            for (int i = 0; i < 25; i++) {
                cluster.put("old" + i, "2");
                cluster.delete("old" + (25 + i));
                cluster.put("new" + i, "1");
            }
            cluster.forget();
        });
        informer.run();

        assertThat(changes).hasSize(75);
        assertThat(fixture.events())
                .filteredOn(word -> word.endsWith("changed"))
                .hasSize(25);
        assertThat(fixture.events()).filteredOn(word -> word.endsWith("added")).hasSize(25);
        assertThat(fixture.events())
                .filteredOn(word -> word.endsWith("deleted"))
                .hasSize(25);
        assertThat(fixture.stored()).hasSize(50);
        assertThat(cluster.lists()).isEqualTo(2);
    }

    @Test
    void t10_anObjectThatTookTheNameOfAnotherIsADeleteAndAnAdd() {
        cluster.put("a", "1");
        cluster.then(changes::clear);
        cluster.then(() -> {
            cluster.delete("a");
            cluster.put("a", "1");
            cluster.forget();
        });
        informer.run();

        assertThat(fixture.events()).containsExactly("a deleted", "a added");
    }

    @Test
    void t12_aHandlerThatThrowsAtOneObjectPreventsNoOtherNotification() {
        var others = new ArrayList<String>();
        cluster.put("bad", "1");
        cluster.put("good", "1");
        var made = fixture.informer(
                change -> {
                    if (change.key().name().equals("bad")) {
                        throw new IllegalStateException("cannot index this one");
                    }
                    changes.add(change);
                },
                change -> others.add(change.key().name()));
        cluster.then(() -> cluster.put("bad", "2"));
        cluster.then(() -> cluster.put("good", "2"));
        made.run();

        assertThat(fixture.events()).containsExactly("good added", "good changed");
        assertThat(others).containsExactly("bad", "good", "bad", "good");
        assertThat(made.store().size()).isEqualTo(2);
    }

    @Test
    void t12_anObjectWithoutANameIsLeftOutAndTheOthersAreKept() {
        cluster.put("a", "1");
        cluster.objects.put("nameless", Json.parse("{\"metadata\":{}}"));
        cluster.thenLine("{\"type\":\"ADDED\",\"object\":{\"metadata\":{\"resourceVersion\":\"200\"}}}");
        cluster.then(() -> {
            cluster.version = 300;
            cluster.put("b", "1");
        });
        informer.run();

        assertThat(fixture.stored()).containsOnlyKeys("a", "b");
        assertThat(cluster.lists()).isEqualTo(1);
    }

    @Test
    void t25_syncedIsReportedOnlyAfterTheHandlersHaveRun() {
        var syncedWhenTold = new ArrayList<Boolean>();
        cluster.put("a", "1");
        var made = new Informer[1];
        made[0] = fixture.informer(_ -> syncedWhenTold.add(made[0].synced()));
        made[0].run();

        assertThat(syncedWhenTold).containsExactly(false);
        assertThat(made[0].synced()).isTrue();
    }

    @Test
    void t22_aHandlerKnowsAtEachStepWhatIsInTheStore() {
        var view = new TreeMap<String, String>();
        var made = new Informer[1];
        var random = new java.util.Random(3);
        made[0] = fixture.informer(change -> {
            if (change.after() == null) {
                view.remove(change.key().name());
            } else {
                view.put(change.key().name(), change.after().resourceVersion());
            }
        });
        for (int round = 0; round < 1000; round++) {
            cluster.then(() -> {
                String name = "n" + random.nextInt(8);
                if (cluster.objects.containsKey(name) && random.nextBoolean()) {
                    cluster.delete(name);
                } else {
                    cluster.put(name, "x");
                }
                if (random.nextInt(10) == 0) {
                    cluster.forget();
                }
            });
            cluster.then(() -> {
                var stored = new TreeMap<String, String>();
                made[0].store().all().forEach(object -> stored.put(object.key().name(), object.resourceVersion()));
                assertThat(view).isEqualTo(stored);
            });
        }
        made[0].run();

        var real = new TreeMap<String, String>();
        cluster.objects.forEach((name, json) -> real.put(name, Json.resourceVersion(json)));
        assertThat(view).isEqualTo(real);
    }

    @Test
    void healthNamesTheProblemWhileThereIsOneAndRecoversAfterwards() {
        cluster.listReplies.add(ApiResponse.of(403, FakeCluster.status(403, "Forbidden")));
        var seen = new ArrayList<InformerHealth>();
        cluster.put("a", "1");
        var made = new Informer[1];
        made[0] = fixture.informer(_ -> seen.add(made[0].health()));
        cluster.then(() -> seen.add(made[0].health()));
        made[0].run();

        assertThat(seen.get(0).healthy()).isFalse();
        assertThat(seen.get(0).problem()).contains("403", "Forbidden");
        assertThat(seen.get(1).healthy()).isTrue();
        assertThat(seen.get(1).problem()).isEmpty();
    }

    @Test
    void whereTheServerStreamsListsOneWatchListsAndWatches() {
        cluster.streams = true;
        cluster.put("a", "1");
        cluster.put("b", "1");
        cluster.then(() -> cluster.put("a", "2"));
        cluster.then(() -> cluster.delete("b"));
        informer.run();

        assertThat(fixture.events()).containsExactly("a added", "b added", "a changed", "b deleted");
        assertThat(cluster.initial).hasSize(1);
        assertThat(cluster.initial.get(0).query())
                .containsEntry("sendInitialEvents", "true")
                .containsEntry("resourceVersionMatch", "NotOlderThan")
                .containsEntry("allowWatchBookmarks", "true")
                .doesNotContainKey("resourceVersion");
        assertThat(cluster.lists()).isZero();
        assertThat(informer.lists()).isEqualTo(1);
    }

    @Test
    void aStreamedListThatIsForgottenIsStreamedAnew() {
        cluster.streams = true;
        cluster.put("a", "1");
        cluster.put("b", "1");
        cluster.then(changes::clear);
        cluster.then(() -> {
            cluster.delete("b");
            cluster.forget();
        });
        informer.run();

        assertThat(fixture.events()).containsExactly("b deleted");
        assertThat(cluster.initial).hasSize(2);
    }

    @Test
    void aStreamedListThatBreaksOffTellsNothingAndIsGivenUpInTheEnd() {
        cluster.streams = true;
        cluster.put("a", "1");
        cluster.put("b", "1");
        cluster.sentBeforeTheEnd = 1;
        informer.run();

        assertThat(cluster.initial).hasSize(Informer.MAX_EMPTY_STREAMS);
        assertThat(cluster.lists()).isEqualTo(1);
        assertThat(fixture.events()).containsExactly("a added", "b added");
    }

    @Test
    void aServerThatDoesNotKnowStreamedListsIsAskedOnce() {
        cluster.put("a", "1");
        cluster.then(() -> {
            cluster.put("b", "1");
            cluster.forget();
        });
        informer.run();

        assertThat(cluster.initial).hasSize(1);
        assertThat(cluster.lists()).isEqualTo(2);
        assertThat(scheduler.nanoTime()).as("without a pause for it").isLessThan(5_000_000_000L);
    }

    @Test
    void t11_aDeletedObjectLeavesTheStoreWithAnyProjection() {
        Projection refusing = json -> {
            if (Json.text(json, "value").equals("bad")) {
                throw new IllegalStateException("cannot be projected");
            }
            return Json.parse("{\"kept\":\"" + Json.text(json, "value") + "\"}");
        };
        var projected =
                new Informer(new KubeClient(cluster), scheduler, informer.query(), refusing, List.of(changes::add));
        cluster.whenStepsAreOver = projected::stop;
        cluster.put("bad", "bad");
        cluster.put("good", "1");
        var sizes = new ArrayList<Long>();
        cluster.then(() -> {
            assertThat(projected.store().broken()).isEqualTo(1);
            assertThat(projected.store().bytes()).isEqualTo("{\"kept\":\"1\"}".length());
            var bad = projected
                    .store()
                    .get(new io.operatorlib.ResourceKey("ns", "bad"))
                    .orElseThrow();
            assertThatThrownBy(bad::json).hasMessageContaining("cannot be projected");
            cluster.delete("bad");
            cluster.delete("good");
            cluster.forget();
        });
        cluster.then(() -> sizes.add(projected.store().bytes()));
        projected.run();

        assertThat(fixture.events()).containsExactly("bad added", "good added", "bad deleted", "good deleted");
        assertThat(projected.store().broken()).isZero();
        assertThat(sizes).containsExactly(0L);
    }
}
