package io.operatorlib.etcd.internal.cluster.arbiter;

import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * Running work, or a state of the members, for which some proposals have to wait. {@link Arbiter#blocks} says which.
 *
 * @param cause what the user reads meanwhile
 * @param deadline from which it counts no more; empty if it lasts as long as its cause
 * @param exempt the members whose proposals it does not concern
 */
public record Hold(Kind kind, Report cause, Optional<Instant> deadline, Set<String> exempt) {
    /** The kinds of hold. If several apply, the first is named. */
    public enum Kind {
        /** The quorum depends on members whose volume claims are terminating, and would go with their pods. */
        LAST_COPY,
        /** A member is being defragmented. */
        DEFRAGMENTATION,
        /** The data of a voting member differs from that of the others. */
        CORRUPTION,
        /** The member that replaces another one gets time to answer. */
        SUCCESSOR,
        /** A voting member does not serve, reports an error, or no leader is known. */
        UNHEALTHY,
        /** The client Service does not lead to a member, although its etcd serves. */
        NOT_READY,
        /** A member has just joined or restarted, and more are to follow. */
        CHANGE,
        /** A learner or a restore may be copying the database. */
        COPY,
        /** The data has not been compared or measured since the last edit, a certificate is missing, or peers are still connecting. */
        UNCHECKED,
        /** The members are hashing their data, or are about to. */
        HASHING,
        /** A continuous backup has not read all changes yet. It always has a deadline. */
        UPLOAD
    }

    public static Hold of(Kind kind, Report cause) {
        return new Hold(kind, cause, Optional.empty(), Set.of());
    }

    public Hold until(Instant time) {
        return new Hold(kind, cause, Optional.of(time), exempt);
    }

    public Hold except(Collection<String> members) {
        return new Hold(kind, cause, deadline, Set.copyOf(members));
    }
}
