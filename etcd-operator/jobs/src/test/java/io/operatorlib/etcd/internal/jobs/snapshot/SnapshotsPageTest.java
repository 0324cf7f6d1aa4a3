package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/** The page on snapshots against the code. */
final class SnapshotsPageTest {
    @Test
    void thePageHasEachReasonOnce() throws IOException {
        var page = Files.readString(Checkout.file("docs/etcd-operator/snapshots.md"));
        for (Reason reason : Reason.values()) {
            assertThat(page.split("\n\\| `" + reason + "` \\|", -1))
                    .as(reason.name())
                    .hasSize(2);
        }
    }
}
