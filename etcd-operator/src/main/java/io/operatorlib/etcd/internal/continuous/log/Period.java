package io.operatorlib.etcd.internal.continuous.log;

import org.jspecify.annotations.Nullable;

/**
 * Revisions of one etcd cluster that can all be restored. Its JSON is part of the results of programs.
 *
 * @param from the first time that can be restored, in RFC 3339; null if these revisions can be named only by number
 * @param until the last one; null likewise
 */
public record Period(
        String clusterId,
        long fromRevision,
        long toRevision,
        @Nullable String from,
        @Nullable String until) {
    public String describe() {
        String revisions = "revisions " + fromRevision + " to " + toRevision;
        return from == null ? revisions : from + " to " + until + " (" + revisions + ")";
    }
}
