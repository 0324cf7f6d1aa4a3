package io.operatorlib.internal.formats.earlier;

import com.google.gson.JsonObject;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Json;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the annotation of a Job whose start, and not whose success, a remembered value records. Later plans leave such a Job out, and none would
 * start it again. So if pruning deleted it before its success, its work would count as done.
 */
public final class RecordedJobs {
    /** The keys of the values, with commas between them. */
    private static final String RECORDED_BY = "operatorlib.io/recorded-by";

    private RecordedJobs() {}

    public static boolean isRecorded(JsonObject job) {
        return !readKeys(job).isEmpty();
    }

    /** Tells whether the pods of a Job name an object. Its kind is not compared, so this may spare more than they need. */
    public static boolean mayNeed(JsonObject job, String name) {
        return Json.object(job, "spec", "template", "spec").toString().contains(":\"" + name + "\"");
    }

    /** Tells a user why the Job stays, and how to go on. */
    public static String explain(JsonObject job, boolean failed) {
        String state = failed
                ? " has failed, but its start is remembered: read its logs, and delete it"
                : " stays until it has succeeded, because its start is remembered. If it cannot start, read its Events, and delete it";
        String annotations = Stream.of(readKeys(job).split(",", -1))
                .map(key -> Remembered.PREFIX + key)
                .collect(Collectors.joining(" or "));
        return "Job " + Json.key(job).name() + state
                + ". To run it again, then remove the annotation that records it from this resource: " + annotations;
    }

    private static String readKeys(JsonObject job) {
        return Json.text(job, "metadata", "annotations", RECORDED_BY);
    }
}
