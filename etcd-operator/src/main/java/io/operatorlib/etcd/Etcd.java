package io.operatorlib.etcd;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The client through which the operator talks to etcd: it reads the membership and the version of a cluster, and
 * changes them. Calls block until they are answered or their deadline has passed; implementations set the deadline of reads.
 *
 * <p>A change that is refused or gets no answer throws {@link EtcdException}; implementations do not retry. They are safe for
 * use by many threads.
 */
public interface Etcd {
    /** A membership change is committed within milliseconds; with a slow disk it may take a second. */
    Duration CHANGE_DEADLINE = Duration.ofSeconds(5);

    /**
     * The address of a member.
     *
     * @param peerUrl the URL in the member list, for example {@code http://db-x2x4z.db.default.svc:2380}
     * @param clientUrl where it listens for clients, with an IP address rather than a name: {@code http://10.0.0.7:2379}
     */
    record Endpoint(String peerUrl, String clientUrl) {}

    /**
     * The same client, with credentials for a cluster that needs them. It shares the connections of this one, and need not be closed.
     * Clients without credentials return themselves.
     */
    default Etcd with(Credentials credentials) {
        return this;
    }

    /** The same client, which logs in as this user, and as that of its credentials only if etcd refuses this one. */
    default Etcd preferring(String user, String password) {
        return this;
    }

    /**
     * Reads the member list and the health of each member. The list comes from a quorum read, so it is not older than this call.
     * Each member that has an endpoint is asked for its status, with a deadline of its own. An endpoint at which another
     * cluster or another member answers counts as silent.
     *
     * @param clusterId the ID of the cluster that must answer
     * @throws EtcdException with {@link EtcdException.Reason#NO_QUORUM} if no member could serve the quorum read
     */
    Membership observe(long clusterId, List<Endpoint> endpoints);

    /**
     * Adds a member as a learner, which has no vote.
     *
     * @param ask the member to which the request is sent
     * @param atMost the deadline, as for each of these changes: a request that could not be sent before it is never sent
     */
    void addLearner(Endpoint ask, String peerUrl, Duration atMost);

    /** Promotes a learner to a voting member; {@link EtcdException.Reason#NOT_IN_SYNC} until it has the leader's data. */
    void promote(Endpoint ask, long memberId, Duration atMost);

    /**
     * Changes the URL at which the other members reach a member. It must listen there.
     *
     * @param ask another member, if there is one
     */
    default void updatePeerUrl(Endpoint ask, long memberId, String peerUrl, Duration atMost) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not change the URLs of members");
    }

    /** Removes a member. Its process exits by itself. */
    void remove(Endpoint ask, long memberId, Duration atMost);

    /** Transfers leadership to another voting member. The request must go to the leader. */
    void moveLeader(Endpoint leader, long memberId, Duration atMost);

    /**
     * Reads the version on which all members agree.
     *
     * @param clusterId the ID of the cluster that must answer
     * @throws EtcdException with {@link EtcdException.Reason#NO_ANSWER} if a member does not answer, or if they do not agree:
     *     the version is about to change
     */
    default ClusterVersion version(long clusterId, List<Endpoint> endpoints) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not read versions");
    }

    /**
     * Makes etcd prepare its data for an earlier minor version. That is complete when {@link #version} returns it.
     *
     * @param version for example {@code 3.5}
     */
    default void enableDowngrade(Endpoint ask, String version, Duration atMost) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not change versions");
    }

    /**
     * Prepares the data of all members of a cluster that began with etcd 3.4, because later versions misread it. It changes
     * nothing that clients see but the revision, and can take minutes.
     *
     * @param minor the version that a member runs next: 6 for 3.6
     * @param ask the member to which requests are sent
     * @param members all members
     * @param timeout is asked before each group of writes how long that may take; throws if no write may begin any more
     */
    default void prepareUpgrade(int minor, Endpoint ask, List<Endpoint> members, Supplier<Duration> timeout) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not change versions");
    }

    /**
     * What a member knows that answers without a quorum.
     *
     * @param term the last term of which it knows
     * @param index the last entry of the log that it knows to be committed
     * @param revision of its keys
     */
    record Survivor(String peerUrl, long term, long index, long revision) {}

    /**
     * Asks each member for what it knows. That needs no quorum.
     *
     * @param clusterId the ID of the cluster that must answer
     * @return those that answered
     */
    default List<Survivor> survivors(long clusterId, List<Endpoint> endpoints) {
        return List.of();
    }

    /**
     * Clears all alarms that the cluster of a member has.
     *
     * @param atMost the deadline of all requests together
     */
    default void clearAlarms(Endpoint ask, Duration atMost) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not clear alarms");
    }

    /**
     * The database of one member.
     *
     * @param size of its file in bytes, which counts against the quota
     * @param sizeInUse the part of it that a defragmentation does not free
     * @param noSpace whether the cluster has the alarm NOSPACE
     */
    record Database(long memberId, long size, long sizeInUse, long revision, boolean noSpace) {}

    /**
     * Asks each member for the size of its database.
     *
     * <pre>{@code
     * long free = etcd.databases(clusterId, endpoints).stream().mapToLong(db -> db.size() - db.sizeInUse()).sum();
     * }</pre>
     *
     * @param clusterId the ID of the cluster that must answer
     * @return those that answered
     */
    default List<Database> databases(long clusterId, List<Endpoint> endpoints) {
        return List.of();
    }

    /**
     * Makes a member rewrite its database without the free space. It answers nothing until it has finished.
     *
     * @param atMost how long to wait for the end. After that the call returns, and the member goes on
     */
    default void defragment(Endpoint member, Duration atMost) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not defragment");
    }

    /**
     * Deletes the history before a revision, unless it is deleted already.
     *
     * @param atMost how long to wait until the space is free. After that the call returns, and the members go on
     */
    default void compact(Endpoint ask, long revision, Duration atMost) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not compact");
    }

    /** Clears the alarms NOSPACE, also those of former members, and no others. */
    default void clearNoSpaceAlarms(Endpoint ask, Duration atMost) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not clear alarms");
    }

    /** Cancels a downgrade that was enabled and not finished. */
    default void cancelDowngrade(Endpoint ask, Duration atMost) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not change versions");
    }

    /** The hashes of a voting member's data. */
    default EtcdIntegrity integrity(Endpoint member) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not compare members");
    }

    /** The users and roles of the cluster of a voting member, which runs etcd 3.5 or later. */
    default EtcdAuth auth(Endpoint ask) {
        throw new EtcdException(EtcdException.Reason.REFUSED, "this client does not manage users");
    }
}
