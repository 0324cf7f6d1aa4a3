package io.operatorlib.etcd.internal.continuous.log;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an uploader answers to {@code GET /status}, as JSON. Operators of other releases read it, so fields are only added.
 *
 * @param clusterId of the etcd cluster that it watches; null before the first answer
 * @param receivedRevision up to which it has the changes, so that a compaction causes no gap
 * @param storedRevision up to which that cluster can be restored from the store; 0 if it cannot
 * @param lagSeconds since the last time at which the store is known to have had all changes
 * @param periods at most the {@link #MAX_PERIODS} newest ones, the oldest first
 * @param neededKeys the public keys that the kept snapshots and segments need
 * @param missingKeys those of them that the uploader does not have
 * @param reason why it does not work, as in a result of the command {@code snapshot}; null if it works
 * @param message what happened and what to do; null if it works
 * @param lastVerified when the newest verified snapshot of this backup was taken, in RFC 3339; null if there is none
 */
public record UploaderReport(
        @Nullable String clusterId,
        long receivedRevision,
        long storedRevision,
        long lagSeconds,
        List<Period> periods,
        List<String> neededKeys,
        List<String> missingKeys,
        @Nullable String reason,
        @Nullable String message,
        @Nullable String lastVerified) {
    /** Keeps the status of an EtcdBackup small. */
    public static final int MAX_PERIODS = 32;
}
