package io.operatorlib.etcd.model;

import io.operatorlib.etcd.Etcd;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Runs members of real etcd or of the model, for {@link EtcdContract}. */
public interface EtcdTestbed extends AutoCloseable {
    /** The name and URLs of a member; its data belongs to the name. */
    record Node(String name, String peerUrl, String clientUrl) {
        public Etcd.Endpoint endpoint() {
            return new Etcd.Endpoint(peerUrl, clientUrl);
        }

        /**
         * The flags with which the member starts.
         *
         * @param initialCluster the members in {@code --initial-cluster}
         * @param state {@code new} or {@code existing}
         */
        public List<String> flags(String dataDir, List<Node> initialCluster, String state, String token) {
            return List.of(
                    "--name=" + name,
                    "--data-dir=" + dataDir,
                    "--listen-peer-urls=" + peerUrl,
                    "--initial-advertise-peer-urls=" + peerUrl,
                    "--listen-client-urls=" + clientUrl,
                    "--advertise-client-urls=" + clientUrl,
                    "--initial-cluster="
                            + initialCluster.stream()
                                    .map(member -> member.name() + "=" + member.peerUrl())
                                    .collect(Collectors.joining(",")),
                    "--initial-cluster-state=" + state,
                    "--initial-cluster-token=" + token);
        }
    }

    /** The node with this number; the first is 1. */
    Node node(int number);

    /**
     * Starts a member.
     *
     * @param initialCluster the members in {@code --initial-cluster}
     * @param state {@code new} or {@code existing}
     * @param flags more flags
     */
    void start(Node node, List<Node> initialCluster, String state, String token, String... flags);

    /** Sets the minor version with which a member starts from now on. */
    void runs(Node node, int minor);

    /** Sends SIGTERM and waits until the process has ended. */
    void stop(Node node);

    /** Sends SIGKILL and waits until the process has ended. */
    void kill(Node node);

    /** Deletes the data of a member that does not run. */
    void wipe(Node node);

    /** Tells whether a member has ever written anything. */
    boolean hasData(Node node);

    /** Copies the data of a member that does not run, for {@link #setBack}. */
    void keep(Node node);

    /** Replaces the data of a member that does not run by the copy. */
    void setBack(Node node);

    /** The exit code of a process that has ended; empty while it runs. */
    OptionalInt exitCode(Node node);

    Etcd etcd();

    /** Requests {@code /health}, as probes do; returns whether the answer is positive. */
    boolean isHealthy(Node node);

    /** Writes at a member; returns whether the write was acknowledged within two seconds. */
    boolean put(Node node, String key, String value);

    /** Does a quorum read at a member. */
    Optional<String> get(Node node, String key);

    /** Lets time pass until the condition holds. */
    void await(Duration atMost, String what, BooleanSupplier condition);

    /** Lets time pass. */
    void pass(Duration time);

    @Override
    void close();
}
