package io.operatorlib.internal.cache;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the requests to list all objects again, and which of them are fulfilled. Only a list that began after a request
 * fulfils it: an earlier one may show an older state. Any thread may request; only the informer's thread lists.
 */
final class Relists {
    private final AtomicLong requested = new AtomicLong();
    private volatile long begun;
    private volatile long ended;

    /** Adds a request, and returns its number. */
    long request() {
        return requested.incrementAndGet();
    }

    /** Tells whether a request is newer than the beginning of the last list. */
    boolean waiting() {
        return requested.get() > begun;
    }

    void listBegins() {
        begun = requested.get();
    }

    /** The result of the last list is in the store. */
    void listEnded() {
        ended = begun;
    }

    boolean fulfilled(long request) {
        return ended >= request;
    }
}
