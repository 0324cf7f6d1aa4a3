package io.operatorlib.etcd.internal.jobs.snapshot.content;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The changes to a database that {@code etcdutl snapshot restore --bump-revision --mark-compacted} has just made. Each overwrites
 * a number of fixed size, so no page moves; bbolt has no checksums of these pages.
 *
 * <p>etcdutl adds an amount to the revision of the snapshot. The right amount depends on that revision, which is not known when the
 * arguments of a container are written. So the two numbers that etcdutl wrote are set afterwards.
 */
public final class RestoredDatabase {
    private RestoredDatabase() {}

    /** Bytes to write at an offset of the file. */
    public record Patch(long offset, ByteBuffer bytes) {}

    /** The changes with which etcd goes on at a higher revision, and has compacted all earlier ones. */
    public static List<Patch> raisedTo(KeyTree tree, long revision) {
        // a branch has a copy of a leaf's first key; bbolt leaves at least two keys in a leaf that it splits off
        var mark = tree.lastKey()
                .filter(last -> last.page().valueSize(last.element()) == 0)
                .filter(last -> last.element() > 0 || tree.leaves() == 1)
                .orElseThrow(() -> new ContentException("does not end with the revision that etcdutl adds"));
        var compaction = tree.compaction().orElseThrow(() -> new ContentException("is not marked as compacted"));
        return List.of(
                new Patch(mark.leaf().offset() + mark.page().keyStart(mark.element()), number(revision)),
                new Patch(compaction.leaf().offset() + compaction.valueStart(), number(revision)));
    }

    private static ByteBuffer number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(0, value);
    }

    /**
     * The changes that remove the alarms of members which no longer exist. With {@code CORRUPT} a member never becomes ready, and
     * with {@code NOSPACE} it refuses writes. etcd raises an alarm again if its cause remains.
     */
    public static List<Patch> withoutAlarms(KeyTree tree) {
        var leaves = tree.leavesOf("alarm");
        if (leaves.size() != 1) {
            return List.of(); // a leaf holds a hundred alarms, and only a root may be empty
        }
        var leaf = leaves.get(0);
        return List.of(new Patch(leaf.offset() + leaf.page().countStart(), ByteBuffer.allocate(Short.BYTES)));
    }
}
