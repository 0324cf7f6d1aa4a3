package io.operatorlib.internal.http;

import java.util.concurrent.Semaphore;

/**
 * The shares of the heap that the requests of a {@link WebhookServer} may take. The <em>need</em> of a request is what its handler
 * estimates for the parsed body and the answer.
 *
 * <ol>
 *   <li>The text of large bodies has a tenth of the heap.
 *   <li>The needs of large bodies have a quarter, and those of small ones a twelfth. So a usual review never waits for a large one.
 *   <li>A request that needs more than its whole share waits until it has that share alone.
 *   <li>A request that would leave the rest of the operator too little even then can never fit.
 * </ol>
 */
final class ReviewMemory {
    /** A list of five thousand objects of three kilobytes. */
    static final int LARGEST_BODY = 16 * 1024 * 1024;

    /** With the other shares, this leaves a quarter of the heap to the caches and the reconciles. */
    private static final int LARGEST_NEED_PERCENT = 55;

    private static final int KIB = 1024;

    private final long heap;
    private final Share arriving;
    private final Share large;
    private final Share small;

    /** @param heap the most bytes that the JVM can have */
    ReviewMemory(long heap) {
        this.heap = heap;
        // A body that is late holds half of this at most, so any other one still fits. The heap of a generated pod has
        // no room for a second body of the largest size, so only a smaller one fits there.
        this.arriving = new Share(Math.max(largestBody(), Math.min(2L * LARGEST_BODY, heap / 10)));
        this.large = new Share(heap / 4);
        this.small = new Share(heap / 12);
    }

    long heap() {
        return heap;
    }

    /** The most bytes of a body. A heap below 128 MiB lowers it. */
    int largestBody() {
        return (int) Math.min(LARGEST_BODY, heap / 8);
    }

    /** The most that one request may need. */
    long largestNeed() {
        return heap / 100 * LARGEST_NEED_PERCENT;
    }

    /** Waits until there is room for the text of a large body. */
    Reservation reserveText(int bytes) throws InterruptedException {
        return arriving.reserve(bytes);
    }

    /** Waits until there is room for the need of a request. */
    Reservation reserveNeed(long bytes, boolean smallBody) throws InterruptedException {
        return (smallBody ? small : large).reserve(bytes);
    }

    /** Memory that a request has, until it closes this. */
    interface Reservation extends AutoCloseable {
        @Override
        void close();
    }

    /** Serves requests in the order of their arrival. It counts KiB, because a heap can have more bytes than an int. */
    private static final class Share {
        private final int size;
        private final Semaphore free;

        Share(long bytes) {
            this.size = toKib(bytes);
            this.free = new Semaphore(size, true);
        }

        Reservation reserve(long bytes) throws InterruptedException {
            int taken = Math.min(size, toKib(bytes));
            free.acquire(taken);
            return () -> free.release(taken);
        }

        private static int toKib(long bytes) {
            return (int) Math.min(Integer.MAX_VALUE, (bytes + KIB - 1) / KIB);
        }
    }
}
