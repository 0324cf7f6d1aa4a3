package io.operatorlib.etcd.internal.jobs.snapshot.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LastLeavesTest {
    private static final int PAGE = 4096;

    @Test
    void theLeafOfTheSnapshotOutlastsManyThatEtcdWroteLater() {
        var file = new byte[5000 * PAGE];
        writeLeaf(file, 0, 1, 99);
        writeLeaf(file, 1, 3, 100);
        for (int number = 4; number < 5000; number++) {
            writeLeaf(file, number, 1, 100L + number);
        }

        var kept = read(file, 100).byOffset();

        assertThat(kept).doesNotContainKey(0L).hasSizeLessThan(2048);
        assertThat(kept.get((long) PAGE)).isEqualTo(Arrays.copyOfRange(file, PAGE, 4 * PAGE));
    }

    @Test
    void whateverFreePagesContainOnlyBytesOfTheFileAreKept() {
        var random = new Random(1);
        var file = new byte[2000 * PAGE];
        random.nextBytes(file);
        for (int number = 0; number < 1990; number += 1 + random.nextInt(3)) {
            writeLeaf(file, number, 1 + random.nextInt(3), number);
            file[number * PAGE + random.nextInt(64)] = (byte) random.nextInt();
        }

        assertThat(read(file, 0).byOffset())
                .isNotEmpty()
                .allSatisfy((offset, leaf) -> assertThat(leaf)
                        .isEqualTo(Arrays.copyOfRange(file, offset.intValue(), offset.intValue() + leaf.length)));
    }

    private static LastLeaves read(byte[] file, long revisionBefore) {
        var leaves = new LastLeaves(revisionBefore);
        for (int number = 0; number < file.length / PAGE; number++) {
            leaves.add(Arrays.copyOfRange(file, number * PAGE, (number + 1) * PAGE), number);
        }
        return leaves;
    }

    /** Writes a leaf with one key, which lies in its last page. */
    private static void writeLeaf(byte[] file, int number, int pages, long revision) {
        int key = pages * PAGE - 100;
        var leaf = ByteBuffer.wrap(file).position(number * PAGE).putLong(number * PAGE + key, revision);
        leaf.order(ByteOrder.LITTLE_ENDIAN)
                .putLong(number)
                .putShort((short) Page.LEAF)
                .putShort((short) 1)
                .putInt(pages - 1);
        leaf.putInt(0).putInt(key - Page.HEADER).putInt(17).putInt(0);
    }
}
