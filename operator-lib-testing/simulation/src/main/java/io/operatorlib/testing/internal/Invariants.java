package io.operatorlib.testing.internal;

import java.util.Set;

/** The names of the invariants that are checked in every run. Reports name the one that was violated. */
public final class Invariants {
    public static final String CONVERGES = "the operator converges";
    public static final String NO_IDLE_WRITES = "nothing is written in a steady state";
    public static final String NO_REPEATED_EFFECTS = "nothing is written again and again without a reason";
    public static final String PROGRESS = "the operator makes progress";
    public static final String NO_UNCAUGHT_EXCEPTION = "no exception ends a thread";
    public static final String NO_ESCAPED_EXCEPTION = "no exception escapes a reconciler";
    public static final String SAME_STATE = "the final state is the same as without faults";
    public static final String SAME_AS_FRESH = "the final state is the same as after a fresh start";
    public static final String SAME_CREATIONS = "no more objects are created than without faults";
    public static final String SAME_PASSWORDS = "passwords stay and match as without faults";
    public static final String SAME_RESTARTS = "pods are restarted as without faults";
    public static final String NO_EXPOSED_VALUES = "generated values appear only in Secrets";
    public static final String NO_ORPHANS = "nothing is created for a deleted owner";
    public static final String ONE_LEADER = "only the leader writes";
    public static final String GOOD_NEIGHBOUR = "the operator gets along with its neighbours";
    public static final String PERMISSIONS = "the operator has the permissions that it needs";

    public static final String CLEAN_DELETION = "a deletion ends, and leaves no more behind than without faults";

    /** The invariants that still apply after a check has added or deleted resources, of which a scenario's own know nothing. */
    public static final Set<String> GENERAL =
            Set.of(GOOD_NEIGHBOUR, NO_ESCAPED_EXCEPTION, NO_ORPHANS, NO_EXPOSED_VALUES, ONE_LEADER);

    private Invariants() {}
}
