package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.QUEUE;
import static io.operatorlib.enginetests.engine.systems.Broker.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.enginetests.engine.systems.Broker.Status;
import io.operatorlib.external.RetryAfterException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The listings on which the cleanups of a deleted resource rely. */
class DeletedResourcesTest {
    private final Broker broker = new Broker();

    @AfterEach
    void close() {
        broker.close();
    }

    private void awaitListing() {
        broker.calls.clear();
        while (broker.calls.isEmpty()) {
            broker.sim.pass(Duration.ofSeconds(1));
        }
        broker.sim.pass(Duration.ofSeconds(1));
    }

    @Test
    void aCleanupOfKeptObjectsWaitsForNoNewListing() {
        broker.declarations = controller -> controller.cleanup("example.com/backup", _ -> Plan.withoutStatus());
        broker.start(system -> system.keptIf(_ -> true));
        broker.declare("a", 1, "x");
        awaitListing();
        broker.hangs = _ -> true;

        broker.cluster.delete(TENANT, "a");
        broker.sim.pass(Duration.ofSeconds(5));

        assertThat(broker.exists("a")).isFalse();
    }

    private void deleteWithServer(boolean hangs) {
        awaitListing();
        if (hangs) {
            broker.latency = (_, _) -> Duration.ofHours(1);
        } else {
            broker.failCalls("list");
        }
        broker.delete("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResourceWithoutObjectsGoesTogetherWithItsServer(boolean hangs) {
        broker.reconciler = Broker::planQueues;
        broker.declarations = controller -> controller.cleanup("example.com/backup", _ -> Plan.withoutStatus());
        broker.start();
        broker.declare("a", 1);

        deleteWithServer(hangs);

        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void aResourceWithObjectsWaitsForItsServer() {
        broker.reconciler = Broker::planQueues;
        broker.start();
        broker.declare("a", 1, "x");

        deleteWithServer(false);

        assertThat(broker.status("a")).contains("each queue can be listed");
    }

    @Test
    void aResourceWithoutObjectsWaitsIfAKindOfItsSystemHoldsData() {
        broker.queueKind = QUEUE.holdsData().withoutIds();
        broker.reconciler = _ -> Plan.of(new Status(0));
        broker.start();
        broker.declare("a", 1);

        deleteWithServer(false);

        assertThat(broker.status("a")).contains("each user can be listed");
    }

    @Test
    void aResourceWaitsIfTheListingBeforeItsDeletionHasFailedToo() {
        broker.reconciler = Broker::planQueues;
        broker.start();
        broker.declare("a", 1);
        broker.failCalls("list");
        broker.settle();

        broker.delete("a");

        assertThat(broker.status("a")).contains("can be listed");
    }

    @Test
    void anObjectThatWasRestoredAfterAnEmptyListingIsDeleted() {
        broker.reconciler = Broker::planQueues;
        broker.start();
        broker.declare("a", 1, "x");
        broker.declare("a", 1);
        broker.queues.objects().remove("x");
        awaitListing();

        broker.queues.objects().put("x", new Queue(1));
        broker.delete("a");

        assertThat(broker.exists("a")).isFalse();
        assertThat(broker.queues.objects()).isEmpty();
    }

    @Test
    void aCleanupSeesAChangeFromJustBeforeTheDeletion() {
        var sizes = new ArrayList<Integer>();
        broker.declarations = controller -> controller.cleanup("example.com/backup", seen -> {
            QUEUE.find(seen, "x").ifPresent(queue -> sizes.add(queue.size()));
            return Plan.<Status>withoutStatus();
        });
        broker.start();
        broker.declare("a", 1, "x");
        awaitListing();

        broker.queues.objects().put("x", new Queue(7));
        broker.delete("a");

        assertThat(sizes).containsOnly(7);
        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void anObjectThatHasJustLeftTheListingGetsNoDeletion() {
        broker.start();
        broker.declare("a", 1, "x", "y");
        awaitListing();

        broker.queues.objects().remove("x"); // as when an administrator gives it the tag of another resource
        broker.delete("a");

        assertThat(broker.writes()).contains("delete y").doesNotContain("delete x");
    }

    @Test
    void aCleanupThatWaitsForAPauseSaysSoAndThenSeesANewListing() {
        broker.declarations = controller -> controller.cleanup(
                "example.com/backup",
                seen -> Plan.<Status>withoutStatus()
                        .waitUntil(
                                QUEUE.find(seen, "x")
                                        .filter(queue -> queue.size() == 1)
                                        .isPresent(),
                                "it is backed up"));
        broker.start();
        broker.declare("a", 1, "x");
        broker.declare("b", 1, "y");
        broker.fault = (what, _) -> {
            if (what.startsWith("update")) {
                broker.fault = (_, _) -> {};
                throw new RetryAfterException(Duration.ofMinutes(10), "429");
            }
        };
        broker.declare("b", 2, "y");
        broker.queues.objects().put("x", new Queue(7));
        broker.calls.clear();

        broker.delete("a");

        assertThat(broker.status("a")).contains("can be listed", "pause");
        assertThat(broker.calls).isEmpty();

        broker.sim.pass(Duration.ofMinutes(10));

        assertThat(broker.status("a")).contains("it is backed up").doesNotContain("pause");
        assertThat(broker.queues.objects()).containsKey("x");
    }

    @Test
    void keepingTheObjectsEndsTheDeletionWithoutAListing() {
        broker.start(system -> system.keptIf(tenant -> tenant.spec().size() == 0));
        broker.declare("a", 1, "x");
        broker.hangs = _ -> true;
        broker.delete("a");

        broker.cluster.edit(TENANT, "a", _ -> new Spec("admin", List.of("x"), 0));
        broker.sim.pass(Duration.ofSeconds(5));

        assertThat(broker.exists("a")).isFalse();
        assertThat(broker.queues.objects()).containsOnlyKeys("x");
    }
}
