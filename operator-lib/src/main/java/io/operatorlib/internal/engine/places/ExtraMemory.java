package io.operatorlib.internal.engine.places;

/**
 * Limits the memory that an operator's calls hold beside the places of its controllers. A call that does not fit now waits for a place, or keeps the
 * one that it has.
 */
public final class ExtraMemory {
    /** A third of the heap that the generated manifest gives an operator. The caches, the places and the webhooks need the rest. */
    static final long BYTES = 64L << 20;

    /** What a call holds on the heap whatever its resource, mostly the buffers of its TLS connection. Its thread takes as much again outside the heap. */
    public static final long OF_THREAD = 128L << 10;

    private long used;

    /** Counts the memory of a fresh key's reconcile, and returns false if there is no room for it. */
    public boolean reserveForFreshKey(long bytes) {
        return reserve(bytes, BYTES);
    }

    /** The same for any other call. A crowd can have hundreds of those, so they leave a quarter of the room to fresh keys. */
    public boolean reserve(long bytes) {
        return reserve(bytes, BYTES - BYTES / 4);
    }

    private synchronized boolean reserve(long bytes, long limit) {
        if (used + bytes > limit) {
            return false;
        }
        used += bytes;
        return true;
    }

    public synchronized void release(long bytes) {
        used -= bytes;
    }
}
