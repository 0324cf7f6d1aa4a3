package io.operatorlib.kubectl.internal.base;

import io.operatorlib.kubectl.internal.io.Doc;
import java.util.Set;

/** Judges an EtcdBackup for which a command waits. */
public final class Backups {
    /** Failures that may pass without a user. */
    private static final Set<String> PASSING =
            Set.of("PodNotRunning", "StoreUnavailable", "EtcdUnreachable", "Interrupted", "SnapshotFailed");

    private Backups() {}

    /** Tells whether further waiting for an EtcdBackup is pointless. */
    public static boolean hasFailed(Doc backup, Wait wait) {
        boolean failing = backup.is("status.phase", "Failing") || backup.is("status.phase", "Suspended");
        return wait.lasts("failing", failing)
                || (failing && !PASSING.contains(backup.condition("Ready").text("reason")));
    }
}
