package io.operatorlib.internal.pods;

/** The findings of one observation. */
@FunctionalInterface
public interface Inspection {
    /** Those for the workload with a UID. */
    Findings of(String uid);
}
