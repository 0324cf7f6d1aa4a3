package io.operatorlib.etcd.internal.continuous.log;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells apart the histories of an etcd cluster. If its volumes are set back to an earlier copy, it keeps its ID, and uses revisions a
 * second time. A backup Job does not know of that, so each snapshot and each segment belongs to a history by its time.
 */
public record Histories(Set<Break> breaks) {
    public static final Histories UNBROKEN = new Histories(Set.of());

    /** Only the snapshots and segments of one history fit together. */
    public record History(String clusterId, int number) {}

    /**
     * The name of a file beside the segments, with which an uploader begins a new history. A snapshot from between the two times may
     * be of either history, so no segment follows it.
     *
     * @param ended the end of the last segment of the abandoned history
     * @param noticed all later snapshots and segments are of the new history
     */
    public record Break(String clusterId, Instant ended, Instant noticed) {
        private static final Pattern KEY =
                Pattern.compile(".+/history-([0-9a-f]{1,16})-(\\d{1,15})-(\\d{1,15})\\.json");

        /** Empty if the key is that of another file. */
        public static Optional<Break> parse(String key) {
            return Optional.of(KEY.matcher(key))
                    .filter(Matcher::matches)
                    .map(name -> new Break(
                            name.group(1),
                            Instant.ofEpochMilli(Long.parseLong(name.group(2))),
                            Instant.ofEpochMilli(Long.parseLong(name.group(3)))));
        }

        public String key(String folder) {
            return folder + "/history-" + clusterId + "-" + ended.toEpochMilli() + "-" + noticed.toEpochMilli()
                    + ".json";
        }
    }

    public History at(String clusterId, Instant time) {
        int passed = 0;
        for (var any : breaks) {
            if (any.clusterId().equals(clusterId)) {
                passed += (time.isAfter(any.ended()) ? 1 : 0) + (time.isAfter(any.noticed()) ? 1 : 0);
            }
        }
        return new History(clusterId, passed);
    }

    public History of(Segment segment) {
        return at(segment.clusterId(), segment.until());
    }

    /** Tells whether no later history of the cluster is known. */
    public boolean isLast(History history) {
        return history.equals(at(history.clusterId(), Instant.MAX));
    }
}
