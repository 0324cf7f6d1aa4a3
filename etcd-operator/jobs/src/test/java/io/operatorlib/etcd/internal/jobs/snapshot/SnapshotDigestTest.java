package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;

class SnapshotDigestTest {
    @Test
    void aCopiedDatabaseIsRefusedWithThePathUnderWhichItIsRestored() {
        var database = new byte[8192];
        ByteBuffer.wrap(database).order(ByteOrder.LITTLE_ENDIAN).putInt(16, 0xED0CDAED);
        var digest = new SnapshotDigest();
        digest.update(database, 0, database.length);

        assertThatThrownBy(() -> digest.finish("rescued.db")).hasMessageContaining("ends with /member/snap/db");
    }
}
