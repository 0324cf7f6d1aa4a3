package io.operatorlib.crashtest.internal.run;

import io.operatorlib.testing.internal.state.Difference;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One thing that is wrong in a run.
 *
 * @param key identifies it across runs, and is stored in users' files of known findings
 * @param difference for {@link Kind#WRONG_STATE}
 */
public record Symptom(
        Kind kind, String key, String text, @Nullable Difference difference) {

    public enum Kind {
        MISSING_PERMISSION,
        CRASH_LOOP,
        HOT_LOOP,
        WRONG_STATE,
        /** A state that differs from an earlier one of the same run. */
        AFTER_USER_ACTION,
        UNMET_WAIT
    }

    public static Symptom missingPermission(String request) {
        return new Symptom(
                Kind.MISSING_PERMISSION,
                "forbidden: " + request,
                "the operator lacks the permission to " + request,
                null);
    }

    public static Symptom crashLoop(String log) {
        return new Symptom(
                Kind.CRASH_LOOP,
                "crash loop",
                "the operator exits after every start"
                        + Logs.crashMessage(log).map(line -> ": " + line).orElse(""),
                null);
    }

    public static Symptom hotLoop(String write) {
        return new Symptom(
                Kind.HOT_LOOP, "hot loop: " + write, "the operator repeats \"" + write + "\" in a hot loop", null);
    }

    static Symptom unmetWait(String condition) {
        return new Symptom(
                Kind.UNMET_WAIT, "wait: " + condition, "the wait for \"" + condition + "\" does not end", null);
    }

    static Symptom failedCheck(String name, String message) {
        return new Symptom(Kind.UNMET_WAIT, "check: " + name, "the check \"" + name + "\" fails: " + message, null);
    }

    /** Extra objects are identified by their kind, because their names can be random. */
    public static Symptom of(Difference difference) {
        String key = difference.leftOver()
                ? "extra " + difference.field().object().kind()
                : difference.field().toString();
        return new Symptom(Kind.WRONG_STATE, key, difference.toString(), difference);
    }

    static Symptom ofAction(String key, String text) {
        return new Symptom(Kind.AFTER_USER_ACTION, key, text, null);
    }

    /** Adds the moment of a user action at which this was seen. */
    Symptom at(String moment) {
        return new Symptom(
                kind == Kind.WRONG_STATE ? Kind.AFTER_USER_ACTION : kind, key, text + " (" + moment + ")", null);
    }

    public static Set<String> keys(List<Symptom> symptoms) {
        return symptoms.stream().map(Symptom::key).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
