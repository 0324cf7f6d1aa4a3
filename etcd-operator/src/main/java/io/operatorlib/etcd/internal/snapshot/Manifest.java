package io.operatorlib.etcd.internal.snapshot;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a snapshot. It is stored beside the file, as JSON, and later releases read it: fields are only added, and
 * {@link #FORMAT} rises when an older reader would misunderstand it.
 *
 * @param format the number of this format
 * @param cluster namespace, a slash, and name of the cluster
 * @param clusterId etcd's ID of the cluster, hexadecimal; a new or restored cluster of the same name has another one
 * @param takenAt when the snapshot began, in UTC
 * @param sizeBytes the size of the snapshot before any compression or encryption
 * @param sha256 the hash of the same bytes, hexadecimal
 * @param revision that of the last change in the snapshot
 * @param version that of the etcd member it is from
 * @param verified whether the stored file was read back and has the content of the living cluster
 * @param verification how that was found out, or why it could not be
 * @param resource the EtcdCluster, as it was when the snapshot began
 * @param owner the backup that took it, whose retention alone may delete it; null if an earlier release stored it
 * @param clusterUid the UID of the EtcdCluster, which a restore does not change; null if it is not known
 * @param encoding null if the file is a plain snapshot
 * @param extra true if it was taken outside the schedule, and does not count for {@code --keep}; otherwise null
 */
public record Manifest(
        int format,
        String cluster,
        String clusterId,
        String takenAt,
        long sizeBytes,
        String sha256,
        long revision,
        String version,
        boolean verified,
        String verification,
        @Nullable JsonObject resource,
        @Nullable String owner,
        @Nullable String clusterUid,
        @Nullable Encoded encoding,
        @Nullable Boolean extra) {
    /** That of an encoded snapshot. */
    public static final int FORMAT = 2;

    /** That of a plain snapshot, which all releases read. */
    public static final int PLAIN_FORMAT = 1;

    /** The ending of a manifest's name, where the snapshot has {@link #SNAPSHOT}. */
    public static final String ENDING = ".json";

    public static final String SNAPSHOT = ".db";

    /** In {@link #verification}: a member has another hash. Stored manifests are recognised by it, so it must not change. */
    public static final String DIFFERS = "its keys are not those of ";

    /** Likewise, it begins the cause if the pages of the file do not fit together. */
    public static final String MALFORMED = "the snapshot ";

    /** Likewise, it precedes the cause. */
    public static final String UNVERIFIED = "read back from the store, but not verified against the cluster: ";

    private static final Gson GSON =
            new GsonBuilder().disableHtmlEscaping().setPrettyPrinting().create();

    /**
     * How the file is compressed or encrypted.
     *
     * @param suffix what follows {@link #SNAPSHOT} in its name
     * @param keys the public keys, each of which opens it
     */
    public record Encoded(String suffix, long storedBytes, List<String> keys) {}

    /** Tells whether a key or URL ends like that of a plain or encoded snapshot. */
    public static boolean isSnapshot(String key) {
        return ObjectKeys.stripSuffix(key).endsWith(SNAPSHOT);
    }

    public static String keyOf(String snapshot) {
        return snapshot.substring(0, snapshot.lastIndexOf(SNAPSHOT)) + ENDING;
    }

    public static Manifest parse(String key, byte[] json) {
        try {
            var text = new String(json, StandardCharsets.UTF_8);
            var format = Objects.requireNonNull(GSON.fromJson(text, JsonObject.class))
                    .get("format");
            if (format.getAsInt() > FORMAT) {
                throw new SnapshotException(
                        Reason.NewerVersion,
                        key + " has format " + format + ", and this program reads up to " + FORMAT
                                + "; use the release of the operator that stored it, or a newer one");
            }
            var manifest = GSON.fromJson(text, Manifest.class);
            Objects.requireNonNull(manifest.sha256);
            Objects.requireNonNull(manifest.cluster);
            Objects.requireNonNull(manifest.clusterId);
            Objects.requireNonNull(manifest.version);
            Objects.requireNonNull(manifest.time());
            Objects.requireNonNull(manifest.suffix());
            manifest.keys().forEach(Objects::requireNonNull);
            return manifest;
        } catch (JsonParseException
                | NullPointerException
                | IllegalStateException
                | UnsupportedOperationException
                | DateTimeException
                | NumberFormatException e) {
            throw new SnapshotException(Reason.Damaged, key + " is not the manifest of a snapshot", e);
        }
    }

    public Manifest withoutResource() {
        return new Manifest(
                format,
                cluster,
                clusterId,
                takenAt,
                sizeBytes,
                sha256,
                revision,
                version,
                verified,
                verification,
                null,
                owner,
                clusterUid,
                encoding,
                extra);
    }

    public Instant time() {
        return Instant.parse(takenAt);
    }

    /** The public keys; none if the snapshot is not encrypted. */
    public List<String> keys() {
        return encoding == null ? List.of() : encoding.keys();
    }

    public String suffix() {
        return encoding == null ? "" : encoding.suffix();
    }

    /** Tells whether the verification has found a fault. A snapshot that could not be compared is merely unproven. */
    public boolean isContradicted() {
        return !verified
                && verification != null
                && (verification.contains(DIFFERS) || verification.startsWith(UNVERIFIED + MALFORMED));
    }

    public boolean isExtra() {
        return Boolean.TRUE.equals(extra);
    }

    public byte[] json() {
        return (GSON.toJson(this) + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
