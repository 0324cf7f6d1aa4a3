package io.operatorlib.postgres;

// region state
/**
 * The state of an instance, as the instance reports it.
 *
 * @param data the state of its data now, or when PostgreSQL last ran
 * @param leaseFree whether no instance held the Lease when this one looked, which it did before it read its data's state
 * @param term the highest term of the Lease that it has seen
 * @param revision of the designation that it has read
 * @param epoch in which it last wrote its data as a primary; 0 for never
 * @param fit whether it could serve clients as the primary; if not, the problem tells why
 * @param problem the last problem; empty for none
 */
public record InstanceState(
        String name,
        Role role,
        Data data,
        boolean leaseFree,
        long term,
        long revision,
        long epoch,
        boolean fit,
        String problem) {
    // endregion

    /** What an instance is at the moment. */
    public enum Role {
        /** It does not answer. */
        SILENT,
        /** It has no data. */
        EMPTY,
        /** It has a replica's data, and PostgreSQL is not running, or still starting. */
        STOPPED,
        /** It has a former primary's data, and PostgreSQL is not running, or still starting. */
        FORMER,
        REPLICA,
        PRIMARY
    }

    /**
     * The state of PostgreSQL and its data.
     *
     * @param recovering whether it is a replica
     * @param system PostgreSQL's identifier of the data; empty if unknown
     * @param received the end of its write-ahead log, as a position in bytes; 0 for a replica that has started and not yet
     *     read all of its own log
     * @param told the end of the primary's log, as the primary last reported it; negative if the primary may have
     *     written on without this replica
     * @param streaming whether it is receiving the primary's log
     * @param pendingRestart whether a changed parameter is not in force: the instance has not taken it over yet, or it
     *     takes effect only after a restart
     * @param synchronous its {@code synchronous_standby_names}: the replicas for which its commits wait
     */
    public record Data(
            boolean recovering,
            String system,
            int timeline,
            long received,
            long told,
            boolean streaming,
            boolean pendingRestart,
            String synchronous) {

        /** An unknown state. */
        public static final Data NONE = new Data(false, "", 0, 0, 0, false, false, "");

        /** Tells whether it is a replica that does not know yet how much of the log it has received. */
        boolean unread() {
            return recovering && received == 0;
        }

        /** The part of this state that remains valid after PostgreSQL has stopped. */
        public Data stopped() {
            return new Data(false, system, timeline, received, 0, false, false, "");
        }
    }

    /**
     * The words in {@link #problem} by which an agent reports that its replica does not replay the log. Operators and agents of
     * different releases share them, so they must not change.
     */
    public static final String REPLAY_PAUSED = "its replay is paused";

    /** The state of an instance that does not answer. */
    static final InstanceState SILENT =
            new InstanceState("", Role.SILENT, Data.NONE, false, 0, -1, 0, false, "it does not answer");

    boolean replica() {
        return role == Role.REPLICA;
    }

    boolean primary() {
        return role == Role.PRIMARY;
    }

    /** Tells whether it is the primary, or a replica that streams and could take over. */
    boolean serves() {
        return primary() || (data.streaming() && fit);
    }

    /** Tells whether it is a replica whose clients read old data. It may still stream, confirm commits and take over. */
    boolean replayPaused() {
        return replica() && problem.contains(REPLAY_PAUSED);
    }

    /** Tells whether its commits wait for this standby, or for one of several that include it. */
    boolean waitsFor(String standby) {
        return data.synchronous().contains('"' + standby + '"');
    }
}
