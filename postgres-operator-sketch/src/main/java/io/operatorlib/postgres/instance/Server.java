package io.operatorlib.postgres.instance;

import io.operatorlib.postgres.Designation;
import io.operatorlib.postgres.InstanceState.Data;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * PostgreSQL in one pod: its data, its process, and the fencing proxy through which clients connect. For one thread, except
 * {@link #admits}. A method that throws may have taken effect. Each is safe to call again.
 */
public interface Server {
    /** All clients may connect. */
    BooleanSupplier OPEN = () -> true;

    /** No client may connect. */
    BooleanSupplier SHUT = () -> false;

    // ---- the data ----

    boolean empty();

    /** Tells whether the data is a replica's; if not, a primary has written it. */
    boolean standby();

    /** PostgreSQL's identifier of the data, also while PostgreSQL is stopped; empty if unknown. */
    default String system() {
        return "";
    }

    /** The latest timeline of which the data has some log, also while PostgreSQL is stopped; 0 if unknown. */
    int timeline();

    /** The epoch in which a primary last wrote this data; 0 for never. */
    long epoch();

    /** Stores the epoch. It is called before the first write, so that no write belongs to an epoch that is not recorded. */
    void epoch(long number) throws IOException;

    /** Creates the data of a new cluster, completely or not at all. */
    void initialise(Designation designation) throws IOException, InterruptedException;

    /** Copies the primary's data, completely or not at all. */
    void copy(String host) throws IOException, InterruptedException;

    /** Rewinds data that has diverged from the primary's to the point where the two part, so that it can stream from there. */
    void rewind(String host) throws IOException, InterruptedException;

    /** Lets a later {@link #copy} or {@link #rewind} fail as soon as this condition no longer holds. */
    default void transferWhile(BooleanSupplier needed) {}

    void discard() throws IOException;

    /** Tells whether another instance is a primary that can be followed: its control file names its current timeline. */
    boolean followable(String host) throws IOException, InterruptedException;

    // ---- the process ----

    boolean running();

    void start() throws IOException;

    /**
     * Stops PostgreSQL if it is running.
     *
     * @param orderly whether it first sends the rest of the log to the replicas and writes a checkpoint
     */
    void stop(boolean orderly) throws IOException, InterruptedException;

    /**
     * Sets all parameters. Those that need no restart take effect immediately.
     *
     * <p>The parameters of users change only if the designation's {@code restart} names this instance, or if it has none
     * yet: so a value with which PostgreSQL does not start affects one instance. Values that PostgreSQL refuses change
     * nothing; see {@link #refusal}.
     *
     * @param upstream the host of the primary to follow; empty for none
     * @return whether a parameter has changed
     */
    boolean configure(Designation designation, String upstream) throws IOException, InterruptedException;

    /** Tells whether it has the parameters of users that the designation of the last {@link #configure} names. */
    default boolean configured() {
        return true;
    }

    /** Why PostgreSQL refuses these parameters, or did not start; empty if neither is the case. */
    default String refusal() {
        return "";
    }

    /**
     * Makes a replica the primary, on the timeline with the number of the epoch. If two replicas that cannot see each other
     * were promoted to the same timeline, neither they nor their replicas could tell the two logs apart.
     */
    void promote(long epoch) throws IOException, InterruptedException;

    /** The state of PostgreSQL; empty if it does not answer. */
    Optional<Data> look() throws InterruptedException;

    /** Tells whether the last answer to {@link #look} came from a replica that has paused the replay of its log. */
    default boolean replayPaused() {
        return false;
    }

    /** Creates the user with which replicas connect, and gives it this pod's password. */
    void admitReplicas() throws InterruptedException;

    /** Keeps the log that these replicas have not received yet, and no log for any other. */
    void keepFor(List<String> replicas) throws InterruptedException;

    // ---- its clients ----

    /**
     * Opens a new session, as a client would, and returns PostgreSQL's error; empty after a success. A server that does not
     * answer at all is killed.
     *
     * @param write whether the session must also be allowed to write
     */
    default String tryClient(boolean write) throws IOException, InterruptedException {
        return "";
    }

    /** Lets clients connect only while this condition holds. Connections that were opened under another condition end. */
    void admitWhile(BooleanSupplier holds);

    /** Tells whether clients may connect now. Safe to call from any thread. */
    boolean admits();
}
