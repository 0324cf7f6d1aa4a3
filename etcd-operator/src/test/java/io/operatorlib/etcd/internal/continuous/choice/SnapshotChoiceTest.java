package io.operatorlib.etcd.internal.continuous.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which snapshot a restore gets that names none. A snapshot is written as etcd's ID, UID, hour taken, and hour restored. */
final class SnapshotChoiceTest {
    private static final Instant MIDNIGHT = Instant.parse("2030-01-01T00:00:00Z");

    private static Snapshot snapshot(String text) {
        var words = text.strip().split(" ", -1);
        long revision = switch (words[3]) {
            case "never" -> 500;
            case "earlier-release" -> 1_000_000_500;
            default -> Revisions.at(hour(words[3]), 0) + 500;
        };
        String uid = words[1].equals("-") ? null : words[1];
        return new Snapshot(
                words[2] + ".db",
                new Manifest(
                        1,
                        "shop/db",
                        words[0],
                        hour(words[2]).toString(),
                        4096,
                        "",
                        revision,
                        "3.6.18",
                        words.length == 4,
                        "",
                        null,
                        null,
                        uid,
                        null,
                        null));
    }

    private static Instant hour(String number) {
        return MIDNIGHT.plus(Duration.ofHours(Integer.parseInt(number)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one cluster                          | a u 2 never, a u 1 never                     | u | 2.db
            restored in place                    | b u 4 2, a u 3 never                         | u | 4.db
            deleted and restored                 | b v 3 2, a u 1 never                         | w | 3.db
            restored by an earlier release       | b - 3 earlier-release, a - 1 never           | u | 3.db
            none is verified                     | a u 2 never unverified, a u 1 never unverified | u | 2.db
            restored after it was created empty  | c v 4 3, b v 2 never, a u 1 never            | v | 4.db
            created again without data           | b v 2 never, a u 1 never                     | v | ambiguous
            the same, by an earlier release      | b - 3 never, a - 1 earlier-release           | b | ambiguous
            a copy that runs beside its original | b v 4 2, a u 3 never                         | w | ambiguous
            a copy that is newer than the own    | b v 3 2, a u 1 never                         | u | ambiguous
            the same, known by etcd's ID only    | b v 3 2, a - 1 never                         | a | ambiguous
            two of an earlier release in turns   | b - 3 earlier-release, a - 2 never, b - 1 earlier-release | w | ambiguous
            the newest is not verified           | b - 3 earlier-release unverified, a - 1 never | u | ambiguous
            """)
    void theNewestSnapshotIsChosenOnlyIfItContinuesAllOthers(String name, String stored, String own, String expected) {
        var snapshots =
                Stream.of(stored.split(",")).map(SnapshotChoiceTest::snapshot).toList();
        String chosen;
        try {
            chosen = SnapshotChoice.of(new Listing(snapshots, List.of(), List.of()), List.of(own))
                    .orElseThrow()
                    .key();
        } catch (SnapshotException e) {
            chosen = e.reason() == SnapshotException.Reason.SnapshotAmbiguous ? "ambiguous" : e.toString();
        }
        assertThat(chosen).isEqualTo(expected);
    }
}
