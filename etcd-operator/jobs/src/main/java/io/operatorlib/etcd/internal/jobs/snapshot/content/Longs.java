package io.operatorlib.etcd.internal.jobs.snapshot.content;

import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;

/** A list of numbers that grows in blocks, which need not be on the heap. */
final class Longs {
    private static final int BLOCK_BITS = 17;
    private static final int BLOCK = 1 << BLOCK_BITS;

    private final KeyHash.Memory memory;
    private final List<LongBuffer> blocks = new ArrayList<>();
    private int size;

    Longs(KeyHash.Memory memory) {
        this.memory = memory;
    }

    void add(long value) {
        if (size >> BLOCK_BITS == blocks.size()) {
            blocks.add(memory.allocate(BLOCK));
        }
        set(size++, value);
    }

    void set(int index, long value) {
        blocks.get(index >> BLOCK_BITS).put(index & (BLOCK - 1), value);
    }

    long get(int index) {
        return blocks.get(index >> BLOCK_BITS).get(index & (BLOCK - 1));
    }

    int size() {
        return size;
    }
}
