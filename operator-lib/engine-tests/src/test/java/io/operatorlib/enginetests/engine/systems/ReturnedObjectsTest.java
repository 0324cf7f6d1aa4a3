package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.enginetests.engine.systems.Broker.Status;
import io.operatorlib.internal.formats.DataRecords;
import io.operatorlib.internal.formats.Remembered;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An administrator has renamed a queue with data, its resource is deleted, and the queue gets its name back before the deletion ends. */
class ReturnedObjectsTest {
    private static final Pattern ANNOTATION = Pattern.compile("remove the annotation (\\S+)");

    private final Broker broker = new Broker();
    private final Set<String> backups = new HashSet<>();
    private boolean backupWaits;

    @BeforeEach
    void declareBackup() {
        broker.queueKind = QUEUE.holdsData().withoutIds();
        broker.declarations = controller -> controller.cleanup("example.com/backup", this::backUp);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private Plan<Status> backUp(Observed<Spec, Status> seen) {
        seen.spec().queues().stream()
                .filter(name -> QUEUE.find(seen, name).isPresent())
                .forEach(backups::add);
        return Plan.<Status>withoutStatus().waitUntil(!backupWaits, "the backup has ended");
    }

    /** The deletion waits, because the broker refuses to delete the user. */
    private void deleteWithoutQueueX() {
        broker.start();
        broker.declare("a", 1, "x", "y");
        broker.queues.objects().remove("x");
        broker.failCalls("delete a");
        broker.delete("a");
    }

    private void bringQueueXBack() {
        broker.queues.objects().put("x", new Queue(1));
        broker.settle();
        broker.recover();
        broker.settle();
    }

    @Test
    void anObjectThatReturnsAfterTheCleanupStaysUntilAUserDecides() {
        deleteWithoutQueueX();

        bringQueueXBack();

        assertThat(backups).containsOnly("y");
        assertThat(broker.queues.objects()).containsOnlyKeys("x");
        assertThat(broker.status("a")).contains("ObjectUnknown", "the queue x", "may have no last backup");
        assertThat(broker.warnings()).contains("ObjectUnknown");

        String annotation = ANNOTATION
                .matcher(broker.status("a"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        broker.patch("a", "{'metadata': {'annotations': {'" + annotation + "': null}}}");

        assertThat(broker.queues.objects()).isEmpty();
        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void aLaterCleanupThatSeesTheObjectDoesNotMakeUpForTheBackup() {
        broker.declarations = controller -> controller
                .cleanup("example.com/backup", this::backUp)
                .cleanup(
                        "example.com/later",
                        seen -> Plan.<Status>withoutStatus()
                                .waitUntil(QUEUE.find(seen, "x").isPresent(), "x is back"));
        deleteWithoutQueueX();

        bringQueueXBack();

        assertThat(broker.queues.objects()).containsOnlyKeys("x");
    }

    @Test
    void anObjectThatReturnsDuringTheCleanupIsBackedUpAndDeleted() {
        backupWaits = true;
        deleteWithoutQueueX();
        bringQueueXBack();

        backupWaits = false;
        broker.patch("a", "{'spec': {'size': 2}}");

        assertThat(backups).containsOnly("x", "y");
        assertThat(broker.queues.objects()).isEmpty();
        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void anObjectThatStaysAwayDoesNotHoldTheDeletion() {
        deleteWithoutQueueX();

        broker.recover();
        broker.settle();

        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void withoutACleanupAnObjectThatReturnsIsDeleted() {
        broker.declarations = controller -> controller;
        deleteWithoutQueueX();

        bringQueueXBack();

        assertThat(broker.queues.objects()).isEmpty();
        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void theRecordOfThousandsOfMissedObjectsFitsIntoOneValue() {
        var format = DataRecords.of("example.com/broker", "queue", "east/default/a");
        Map<String, String> records = IntStream.range(0, 3000)
                .mapToObj(number -> format.keyOf("q" + number))
                .collect(Collectors.toMap(key -> key, _ -> DataRecords.LISTED));

        String missed = format.addMissed(records, List.of());

        assertThat(missed.length()).isLessThanOrEqualTo(Remembered.LONGEST_VALUE);
        assertThat(format.isMissed(Map.of(format.keyOfMissed(), missed), "q2999"))
                .isTrue();
    }
}
