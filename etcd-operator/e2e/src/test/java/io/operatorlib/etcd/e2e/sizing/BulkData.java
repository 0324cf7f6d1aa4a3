package io.operatorlib.etcd.e2e.sizing;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.util.SplittableRandom;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** A million keys whose random values make a database of about the given size. Each value follows from the number of its key. */
record BulkData(Clients clients, int megabytes) {
    private static final int KEYS = 1_000_000;

    /** etcd allows 128 operations in a transaction. */
    private static final int KEYS_PER_WRITE = 125;

    private static final int KEYS_PER_READ = 2000;
    private static final int THREADS = 4;

    /** The part of etcd's pages that entries fill, and the bytes that an entry needs besides its value. */
    private static final double PAGE_USE = 0.85;

    private static final int ENTRY_OVERHEAD = 60;

    void write() throws Exception {
        var member = clients.connect(clients.listAddresses().get(0));
        var pool = new ForkJoinPool(THREADS);
        pool.submit(() -> IntStream.range(0, KEYS / KEYS_PER_WRITE).parallel().forEach(batch -> {
                    var puts = IntStream.range(batch * KEYS_PER_WRITE, (batch + 1) * KEYS_PER_WRITE)
                            .mapToObj(number -> Op.put(key(number), value(number), PutOption.DEFAULT))
                            .toArray(Op[]::new);
                    var _ = Clients.retry(() -> member.txn().Then(puts).commit().get(1, TimeUnit.MINUTES));
                }))
                .get();
        pool.shutdown();
    }

    /** Compares every key and value. The members take turns to answer. */
    void check() {
        for (int page = 0; page < KEYS / KEYS_PER_READ; page++) {
            int first = page * KEYS_PER_READ;
            var range =
                    GetOption.builder().withRange(key(first + KEYS_PER_READ)).build();
            var entries = clients.read(page, key(first), range);
            for (int at = 0; at < KEYS_PER_READ; at++) {
                if (at >= entries.size()
                        || !entries.get(at).getKey().equals(key(first + at))
                        || !entries.get(at).getValue().equals(value(first + at))) {
                    throw new AssertionError(key(first + at) + " is missing, or has another value");
                }
            }
        }
    }

    private static ByteSequence key(int number) {
        return Clients.bytes("/data/" + (KEYS + number)); // all of one length, so they sort by number
    }

    private ByteSequence value(int number) {
        var value = new byte[(int) (megabytes * PAGE_USE) - ENTRY_OVERHEAD];
        new SplittableRandom(number).nextBytes(value);
        return ByteSequence.from(value);
    }
}
