package io.operatorlib.internal.formats;

import io.operatorlib.Meta;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Tells the work of a cleanup from earlier work. The keys have a form that all releases hide from the reconciler. */
public final class CleanupRecords {
    /** On an object that a cleanup has made: the UID of the resource. */
    public static final String ANNOTATION = "operatorlib.io/cleanup-of";

    /** The value that lists the keys which a cleanup has added. */
    public static final String ADDED = Remembered.hashed("child.cleanup", "keys");

    private CleanupRecords() {}

    /** The key that says that a cleanup has renewed a record from before the deletion. Its value is the UID of the resource. */
    public static String keyOfRenewal(String record) {
        return Remembered.hashed("child.renewed", record);
    }

    /** Tells whether a record exists, and is about work from before the deletion. */
    public static boolean isEarlier(String record, Meta resource, Function<String, Optional<String>> remembered) {
        return resource.deleting()
                && remembered.apply(record).isPresent()
                && !List.of(remembered.apply(ADDED).orElse("").split(",", -1)).contains(record)
                && !remembered.apply(keyOfRenewal(record)).equals(Optional.of(resource.uid()));
    }
}
