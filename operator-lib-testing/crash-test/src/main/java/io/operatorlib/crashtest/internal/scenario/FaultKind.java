package io.operatorlib.crashtest.internal.scenario;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The kinds of fault. Their names are part of the command line. */
public enum FaultKind {
    KILLED_AFTER(
            "the operator was killed after %s",
            "is work marked as done before it is done, or is it not safe to repeat?"),
    KILLED_BEFORE(
            "the operator was killed before %s",
            "does this write depend on memory, or on an earlier write of the same reconcile?"),
    REPLY_LOST("the reply to %s was lost", "does a retry assume that the first attempt had no effect?"),
    CONFLICT(
            "another client changed the object just before %s",
            "is a conflict dropped, and not retried with the current object?"),
    SERVER_ERROR(
            "%s failed with status 500",
            "is the error swallowed, does the retry skip this write, or does it come later than the patience?"),
    OUTAGE(
            "%s and its retries failed with status 500 for a few seconds",
            "is the error swallowed, do the retries end too early, or come later than the patience?"),
    STALE_WATCH("the watch event for %s came late", "is the cache expected to show the operator's own write?"),
    STALE_RESTART(
            "the operator restarted after the last step and read the state from before %s",
            "does the operator act on a cached object without checking its UID or version?"),
    KILLED_THEN_DELETED(
            "the operator was killed after %s and stayed down during the deletion",
            "is something created before the finalizer is stored, or without an owner?"),
    MISSED_EVENTS(
            "the operator was down during %s",
            "does the work depend on an event or on memory, and not on the present state?"),
    RESTARTED(
            "the operator was restarted after %s",
            "is a value generated anew or kept in memory, or was a change not watched?"),
    RECREATED(
            "the resources were deleted after %s, and created again",
            "does a child lack an owner, an update or a removal, or is something remembered by name?"),
    EDIT_REVERTED(
            "the edit of %s was reverted and made again",
            "is what an earlier spec asked for never updated or removed?"),
    EDIT_REFUSED(
            "the operator's writes in %s were refused, a pod or child was lost, and the edit was reverted",
            "does an unfinished change block the way back, or does an error stay in the status?"),
    CHILD_DELETED("a user deleted %s", "is this kind not watched, or is the child created only once?"),
    COPIED(
            "the resources were exported after %s, applied under other names, and the copies deleted",
            "do two resources share a child's name, a selector, or an ID in an annotation?"),
    COPIED_TO_NAMESPACE(
            "the resources were exported after %s, applied in another namespace, and the copies deleted",
            "does a name, a key or a list leave out the namespace?");

    private final String sentence;
    private final String hint;

    FaultKind(String sentence, String hint) {
        this.sentence = sentence;
        this.hint = hint;
    }

    /** The typical bug, as a question. */
    public String hint() {
        return hint;
    }

    /** Whether a user does this between two steps. Such kinds are tried only on request. */
    public boolean isUserAction() {
        return compareTo(RESTARTED) >= 0;
    }

    /** Whether a fault of this kind names a write. */
    public boolean hitsWrite() {
        return this != MISSED_EVENTS && !isUserAction();
    }

    static FaultKind parse(String name) {
        return Stream.of(values())
                .filter(kind -> kind.toString().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new CannotTestException("unknown fault '" + name + "'; use one of " + List.of(values())));
    }

    String describe(String place) {
        return sentence.replace("%s", place);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
