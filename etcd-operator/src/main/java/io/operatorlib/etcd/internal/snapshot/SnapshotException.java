package io.operatorlib.etcd.internal.snapshot;

import org.jspecify.annotations.Nullable;

/** A failure of the snapshot command. Its message says what happened and what to do; its reason is for programs. */
public final class SnapshotException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What failed. The names are part of the command's result, and may only be added to. */
    public enum Reason {
        /** An argument is missing, unknown, or has no valid value. */
        BadArgument,
        /** The bucket does not exist. */
        BucketMissing,
        /** The store does not know the credentials, or there are none. */
        WrongCredentials,
        /** The store knows the credentials, and they do not permit the request. */
        AccessDenied,
        /** The bucket is in another region than the one given. */
        WrongRegion,
        /** There is no room for the snapshot. */
        StoreFull,
        /** The store cannot be reached, or answers with errors of its own. */
        StoreUnavailable,
        /** The store refuses a request for a reason that is not listed here. */
        StoreRefused,
        /** No member of the cluster answers, or its answer broke off. */
        EtcdUnreachable,
        /** etcd requires a user, or refuses the one given. */
        EtcdCredentials,
        /** There is no such snapshot. */
        SnapshotMissing,
        /** No snapshot is named, and the newest one may not be the one that is meant. */
        SnapshotAmbiguous,
        /** The file is not a snapshot of etcd. */
        NotASnapshot,
        /** The file was a snapshot, and is cut or changed. */
        Damaged,
        /** The snapshot is one of another cluster. */
        AnotherCluster,
        /** The snapshot is one of a newer etcd, or was stored by a newer operator. */
        NewerVersion,
        /** The keys cannot be read, or none of them opens an encrypted file. */
        KeyMissing,
        /** The time or the revision to restore is in no period that can be restored. */
        TargetUnavailable,
        /** The time for the command is over. */
        Timeout,
        /** The process was told to end. */
        Interrupted,
        /** An error in this program. */
        InternalError
    }

    private final Reason reason;

    public SnapshotException(Reason reason, String message) {
        this(reason, message, null);
    }

    public SnapshotException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
