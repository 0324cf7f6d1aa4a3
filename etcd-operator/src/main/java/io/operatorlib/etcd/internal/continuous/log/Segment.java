package io.operatorlib.etcd.internal.continuous.log;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a stored file with whole, consecutive revisions. Names alone tell what can be restored, so a listing needs no key.
 *
 * <p>A segment with {@code from} states that the cluster was at revision {@code after} then, at {@code last} at {@code until},
 * and that the uploader saw the changes between as they happened. Segments may overlap.
 *
 * @param folder see {@code ObjectKeys.locateChanges}
 * @param clusterId etcd's ID of the cluster, as in the manifests of its snapshots
 * @param after the revision before its first one
 * @param last its last revision; equal to {@code after} if nothing has changed
 * @param from null if the uploader was catching up, so that the times of the changes are unknown
 * @param suffix that of its compression and encryption
 */
public record Segment(
        String folder,
        String clusterId,
        long after,
        long last,
        @Nullable Instant from,
        Instant until,
        String suffix) {
    private static final String UNTIMED = "untimed";
    private static final Pattern KEY = Pattern.compile(
            "(.+)/([0-9a-f]{1,16})-(\\d{1,18})-(\\d{1,18})-(\\d{1,15}|untimed)-(\\d{1,15})\\.seg((?:\\.gz)?(?:\\.age)?)");

    public Segment {
        // shared strings more than halve the memory for the 17,000 segments of each day
        folder = folder.intern();
        clusterId = clusterId.intern();
        suffix = suffix.intern();
        from = from == null ? null : from.truncatedTo(ChronoUnit.MILLIS);
        until = until.truncatedTo(ChronoUnit.MILLIS);
    }

    /** Empty if the key is that of another file. */
    public static Optional<Segment> parse(String key) {
        return Optional.of(KEY.matcher(key))
                .filter(Matcher::matches)
                .map(name -> new Segment(
                        name.group(1),
                        name.group(2),
                        Long.parseLong(name.group(3)),
                        Long.parseLong(name.group(4)),
                        name.group(5).equals(UNTIMED) ? null : Instant.ofEpochMilli(Long.parseLong(name.group(5))),
                        Instant.ofEpochMilli(Long.parseLong(name.group(6))),
                        name.group(7)))
                .filter(segment ->
                        segment.after <= segment.last && segment.key().equals(key));
    }

    public String key() {
        return folder + "/" + name() + suffix;
    }

    /** The part of the key that a copy keeps, also a decrypted one. */
    public String name() {
        return clusterId + "-" + after + "-" + last + "-" + (from == null ? UNTIMED : from.toEpochMilli()) + "-"
                + until.toEpochMilli() + ".seg";
    }
}
