package io.operatorlib.etcd.internal.jobs.snapshot.content;

import java.util.Arrays;

/** A set of 64-bit hashes in at most 32 bytes each, where a {@link java.util.HashSet} takes 60. */
final class HashSet64 {
    private static final int INITIAL_SLOTS = 1024;

    private long[] slots = new long[INITIAL_SLOTS];
    private int size;

    /** Adds a hash, and tells whether it is new. */
    boolean add(long hash) {
        if (size >= slots.length / 2) {
            grow();
        }
        boolean added = insert(slots, nonZero(hash));
        if (added) {
            size++;
        }
        return added;
    }

    /** Zero marks an empty slot. */
    private static long nonZero(long hash) {
        return hash == 0 ? 1 : hash;
    }

    private static boolean insert(long[] slots, long hash) {
        int slot = (int) hash & (slots.length - 1);
        while (slots[slot] != 0) {
            if (slots[slot] == hash) {
                return false;
            }
            slot = (slot + 1) & (slots.length - 1);
        }
        slots[slot] = hash;
        return true;
    }

    private void grow() {
        var larger = new long[slots.length * 2];
        Arrays.stream(slots).filter(hash -> hash != 0).forEach(hash -> insert(larger, hash));
        slots = larger;
    }
}
