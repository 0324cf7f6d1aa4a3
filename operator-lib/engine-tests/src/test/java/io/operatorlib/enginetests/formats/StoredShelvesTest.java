package io.operatorlib.enginetests.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import io.operatorlib.internal.formats.OwnerRecord;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ServedKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** Today's library on the records of external objects that the releases 0.5.0 and 0.6.0 have stored in a real cluster. */
class StoredShelvesTest {
    private static final Duration SETTLING = Duration.ofMinutes(2);

    /** What the external system of 0.5.0 had. Somebody had removed box-2 of "lost", and added box-9 to "unknown". */
    private final Map<String, Map<String, String>> boxes = new HashMap<>(Map.of(
            "ready", nameBoxes(IntStream.of(1, 2)),
            "lost", nameBoxes(IntStream.of(1)),
            "unknown", nameBoxes(IntStream.of(1, 2, 9)),
            "many", nameBoxes(IntStream.rangeClosed(1, 700))));

    private final Map<String, Map<String, String>> storedValues = new HashMap<>();
    private final List<String> actions = new ArrayList<>();
    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void noObjectIsCreatedOrDeletedAndOnlyTheOwnerKeysAreAdded() throws IOException {
        start("0.5.0");

        assertThat(actions).isEmpty();
        assertOnlyOwnerKeysWereAdded("ready", "lost", "many", "unknown");
        assertThat(readReconciledReason("lost")).isEqualTo("ObjectLost");
        assertThat(readReconciledReason("unknown")).isEqualTo("ObjectUnknown");
    }

    /** The condition {@code Remembered} of "many" is too small for all of its records. */
    @LargeOnly
    @Test
    void theRecordsReportALaterLossAndAllowAPruning() throws IOException {
        getBoxes("many").remove("box-700");
        start("0.5.0");
        assertThat(readReconciledReason("many")).isEqualTo("ObjectLost");

        cluster.patch(locate("ready"), "{\"spec\":{\"boxes\":1}}");
        sim.pass(SETTLING);

        assertThat(actions).containsExactly("ready: delete box-2");
        assertThat(readReconciledReason("ready")).isEqualTo("Reconciled");
    }

    @Test
    void aRestoredObjectEndsTheReportOfItsLoss() throws IOException {
        start("0.5.0");

        getBoxes("lost").put("box-2", "");
        sim.pass(SETTLING);

        assertThat(readReconciledReason("lost")).isEqualTo("Reconciled");
        assertThat(actions).isEmpty();
    }

    @Test
    void theStoredIdsTellAnObjectFromOneThatWasCreatedAgain() throws IOException {
        boxes.put("ready", new TreeMap<>(Map.of("box-1", "4fd9fe5f", "box-2", "80934d18")));
        boxes.put("lost", new TreeMap<>(Map.of("box-1", "a05aeebb")));
        boxes.put("recreated", new TreeMap<>(Map.of("box-1", "2906fbc9", "box-2", "another")));
        start("0.6.0");

        assertOnlyOwnerKeysWereAdded("ready", "lost", "recreated");
        assertThat(readReconciledReason("ready")).isEqualTo("Reconciled");
        assertThat(readReconciledReason("lost")).isEqualTo("ObjectLost");
        assertThat(readReconciledReason("recreated")).isEqualTo("ObjectLost");

        getBoxes("ready").put("box-1", "another");
        sim.pass(SETTLING);

        assertThat(readReconciledReason("ready")).isEqualTo("ObjectLost");
        assertThat(actions).isEmpty();
    }

    /** A new record takes two writes: one for the condition {@code Remembered}, and one for the annotations. */
    private void assertOnlyOwnerKeysWereAdded(String... shelves) {
        assertThat(listChangedShelves()).hasSize(2 * shelves.length).containsOnly(shelves);
        for (String shelf : shelves) {
            MapDifference<String, String> change =
                    Maps.difference(Objects.requireNonNull(storedValues.get(shelf)), readValues(shelf));
            assertThat(change.entriesOnlyOnLeft()).isEmpty();
            assertThat(change.entriesDiffering()).isEmpty();
            assertThat(change.entriesOnlyOnRight().keySet()).singleElement().matches(OwnerRecord::isKey);
        }
    }

    private Map<String, String> readValues(String shelf) {
        return cluster.get(locate(shelf))
                .<Map<String, String>>map(found -> RememberedValues.of(found).values())
                .orElse(Map.of());
    }

    private List<String> listChangedShelves() {
        return cluster.mutationsByOperator().stream()
                .filter(request -> request.changed()
                        && request.resource().equals(findServed().plural()))
                .map(request -> request.name())
                .toList();
    }

    private void start(String release) throws IOException {
        cluster.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"shelves\"}}");
        cluster.create(Json.parse(ShelfOperator.CRD.json()));
        StoredFiles.put(cluster, StoredFiles.read(release + "/shelves.yaml"));
        boxes.keySet().forEach(shelf -> storedValues.put(shelf, readValues(shelf)));
        cluster.operator(ports -> ShelfOperator.create(release.equals("0.6.0"), boxes, actions::add)
                .start(ports.environment()));
        sim.pass(SETTLING);
    }

    private ServedKind findServed() {
        return cluster.server().served().stream()
                .filter(served -> served.kind().equals("Shelf"))
                .findFirst()
                .orElseThrow();
    }

    private String locate(String name) {
        return "/apis/example.com/v1/namespaces/shelves/" + findServed().plural() + "/" + name;
    }

    private Map<String, String> getBoxes(String shelf) {
        return Objects.requireNonNull(boxes.get(shelf));
    }

    private static Map<String, String> nameBoxes(IntStream numbers) {
        return numbers.mapToObj(number -> "box-" + number)
                .collect(Collectors.toMap(name -> name, _ -> "", (first, _) -> first, TreeMap::new));
    }

    private String readReconciledReason(String name) {
        return StoredFiles.readReconciledReason(cluster, locate(name));
    }
}
