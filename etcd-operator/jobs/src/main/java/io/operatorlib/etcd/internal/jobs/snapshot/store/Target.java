package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.nio.file.Path;
import java.util.List;

/**
 * The place that a user names: {@code s3://BUCKET/PREFIX}, {@code azblob://CONTAINER/PREFIX}, {@code gs://BUCKET/PREFIX} or
 * {@code file:///PATH}. Every character stands for itself.
 *
 * @param scheme with its colon and two slashes
 * @param bucket empty for a folder
 * @param path the prefix without slashes at its ends, or the absolute path of the folder
 */
public record Target(String scheme, String bucket, String path) {
    static final String FILE = "file://";
    private static final String S3 = "s3://";
    private static final String AZURE = "azblob://";
    private static final String GOOGLE = "gs://";

    /** Reads the URL of a target. */
    public static Target parse(String url) {
        if (url.startsWith(FILE + "/")) {
            return new Target(FILE, "", url.substring(FILE.length()));
        }
        for (String scheme : List.of(S3, AZURE, GOOGLE)) {
            if (url.startsWith(scheme)) {
                var parts = url.substring(scheme.length()).split("/", 2);
                if (!parts[0].isEmpty()) {
                    return new Target(scheme, parts[0], parts.length == 1 ? "" : trim(parts[1]));
                }
            }
        }
        throw new SnapshotException(
                Reason.BadArgument,
                "write s3://BUCKET/PREFIX, azblob://CONTAINER/PREFIX, gs://BUCKET/PREFIX or file:///ABSOLUTE/PATH, not \""
                        + url + "\"");
    }

    private static String trim(String prefix) {
        return prefix.replaceAll("^/+|/+$", "");
    }

    /** The folder that an object is in. */
    public Target parent() {
        int slash = path.lastIndexOf('/');
        return new Target(scheme, bucket, path.substring(0, scheme.equals(FILE) ? slash + 1 : Math.max(slash, 0)));
    }

    /** The name of an object in its folder. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The name in the bucket of a key below this target. */
    String object(String key) {
        return path.isEmpty() ? key : path + "/" + key;
    }

    /** The reverse of {@link #object}. */
    String key(String object) {
        return object.substring(object("").length());
    }

    String url(String key) {
        return scheme + bucket + "/" + object(key);
    }

    /** Opens the store. Only now is its library loaded. */
    public SnapshotStore open(StoreOptions options) {
        return switch (scheme) {
            case S3 -> new S3Store(this, options);
            case AZURE -> new AzureStore(this, options);
            // an HMAC key can sign only S3 requests
            case GOOGLE ->
                new S3Access(options).keys().isPresent() && !options.workloadIdentity()
                        ? new S3Store(this, options.withDefaultEndpoint(GoogleStore.ENDPOINT))
                        : new GoogleStore(this, options.withDefaultEndpoint(GoogleStore.ENDPOINT));
            default -> FolderStore.shared(Path.of(path));
        };
    }

    /** The folder for a common prefix in a listing, which ends with a slash. */
    String folder(String commonPrefix) {
        return key(commonPrefix).replaceFirst("/$", "");
    }
}
