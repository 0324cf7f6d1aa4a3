package io.operatorlib.etcd.e2e.sizing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import testsupport.Await;

/**
 * An application that writes one new key after another, and moves to the next server after a failure. It records when each write
 * was acknowledged and by which cluster, from which follows what a restore must keep and what it must discard.
 */
final class RecordingWriter {
    /** @param clusterId of the etcd cluster that has acknowledged the write; a restore changes the ID */
    record Write(String key, Instant sent, Instant acknowledged, long clusterId) {}

    interface Put {
        /** Writes a key, and returns the ID of the cluster that has acknowledged it. */
        long send(String server, String key) throws Exception;
    }

    private final List<Write> writes = new ArrayList<>();

    void start(Duration pause, Supplier<List<String>> servers, Put put) {
        var thread = new Thread(() -> write(pause, servers, put), "writer");
        thread.setDaemon(true);
        thread.start();
    }

    synchronized List<Write> listWrites() {
        return List.copyOf(writes);
    }

    /** Waits for a write that is sent from now on, and returns it. */
    Write awaitWrite() {
        int next = listWrites().size() + 1;
        Await.until("a write is acknowledged", () -> listWrites().size() > next);
        return listWrites().get(next);
    }

    /** The longest time without an acknowledgement since an instant. */
    Duration measureLongestPause(Instant since) {
        awaitWrite();
        var longest = Duration.ZERO;
        var last = since;
        for (var write : listWrites()) {
            if (write.acknowledged().isAfter(last)) {
                var pause = Duration.between(last, write.acknowledged());
                longest = pause.compareTo(longest) > 0 ? pause : longest;
                last = write.acknowledged();
            }
        }
        return longest;
    }

    private void write(Duration pause, Supplier<List<String>> servers, Put put) {
        List<String> known = List.of();
        int turn = 0;
        for (long number = 0; ; number++) {
            Await.pause(pause);
            try {
                known = known.isEmpty() ? servers.get() : known;
                if (!known.isEmpty()) {
                    var sent = Instant.now();
                    long clusterId = put.send(known.get(turn % known.size()), "write-" + number);
                    add(new Write("write-" + number, sent, Instant.now(), clusterId));
                }
            } catch (Exception _) { // not acknowledged, so the key may exist or not
                known = List.of();
                turn++;
            }
        }
    }

    private synchronized void add(Write write) {
        writes.add(write);
    }
}
