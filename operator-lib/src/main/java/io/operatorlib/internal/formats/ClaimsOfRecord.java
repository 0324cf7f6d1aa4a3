package io.operatorlib.internal.formats;

import com.google.gson.JsonPrimitive;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The format of the remembered value that says for which claims a record counts: {@code HASH=KEY,UID,UID}, with the hash of the record's
 * value and the key of the mark. While the record changes, an entry for its former value follows after a semicolon.
 */
public final class ClaimsOfRecord {
    private ClaimsOfRecord() {}

    public static String keyOf(String record) {
        return Remembered.hashed("child.claims", record);
    }

    public static String format(String value, String uids) {
        return Remembered.hash(new JsonPrimitive(value)) + "=" + uids;
    }

    /** The UIDs for the present value of a record; empty if there is no record, or if it was written without its claims. */
    public static Optional<String> find(String record, Function<String, Optional<String>> remembered) {
        String[] entries = remembered.apply(keyOf(record)).orElse("").split(";", -1);
        return remembered
                .apply(record)
                .map(value -> format(value, ""))
                .flatMap(start -> Stream.of(entries)
                        .filter(entry -> entry.startsWith(start))
                        .map(entry -> entry.substring(start.length()))
                        .findFirst());
    }
}
