package io.operatorlib.etcd.internal.jobs.snapshot.content;

/**
 * The largest pieces with etcd's values that the snapshot program holds in memory. They grow with the heap, because the operator gives
 * the program more memory if a cluster accepts large requests. So too little memory ends with advice, and not with a crash.
 */
public final class ValueLimits {
    /** Ends the message about a piece that is too large. */
    public static final String ADVICE =
            "If etcd has values of more than 16Mi, set a memory limit of 40 times the largest"
                    + " one in pod.resources of the backup or the restore";

    private ValueLimits() {}

    /** For a page of the database, which has up to four values. */
    public static int pageBytes() {
        return Math.clamp(Runtime.getRuntime().maxMemory() / 4, 64 << 20, 1 << 30);
    }

    /** For a response of a watch, and so for an event. The least, 32 MiB, holds the deletion of about 400,000 objects of Kubernetes. */
    public static int responseBytes() {
        return pageBytes() / 2;
    }
}
