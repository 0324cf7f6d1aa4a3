package com.example.valkey;

import static java.util.Objects.requireNonNull;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.ExternalAction;
import io.operatorlib.Pods;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The calls of Valkey, behind an interface so that tests can replace them. */
interface Valkey {
    int PORT = 6379;

    // region valkey-calls
    sealed interface Change extends ExternalAction {
        /** Introduces a member to the others. The first member gets all slots. */
        record Join(int member) implements Change {}

        /** Begins to move slots with their keys. Valkey moves them all or none. */
        record Move(int from, int to, int slots) implements Change {}

        /** Lets the others forget a member that has no slots. */
        record Remove(int member) implements Change {}
    }

    Ring ring(Servers servers) throws IOException;

    void change(Servers servers, Change change, Duration timeout) throws IOException;

    /** The prefix of the keys that an account may use on one member. */
    Optional<String> findAccount(Server server, String name) throws IOException;

    void putAccount(Server server, Login login, String keyPrefix, Duration timeout) throws IOException;

    void deleteAccount(Server server, String name, Duration timeout) throws IOException;
    // endregion

    /** A member, and the administrator's password. */
    record Server(String address, String password) {
        @Override
        public String toString() {
            return address;
        }
    }

    /** What a user logs in with. */
    record Login(String name, String password) {
        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * The members that can be asked.
     *
     * @param silent those whose pods have started, and are not ready
     */
    record Servers(SortedMap<Integer, Server> ready, Set<Integer> silent) {
        static Servers of(List<V1Pod> pods, String password) {
            var ready = new TreeMap<Integer, Server>();
            var silent = new TreeSet<Integer>();
            for (V1Pod pod : pods) {
                String name = requireNonNull(pod.getMetadata().getLabels()).get("statefulset.kubernetes.io/pod-name");
                if (name == null) {
                    continue; // such as an exporter, to which a user has given the label
                }
                String address =
                        pod.getStatus() == null ? null : pod.getStatus().getPodIP();
                if (address != null && Pods.isReady(pod) && pod.getMetadata().getDeletionTimestamp() == null) {
                    ready.put(ordinal(name), new Server(address, password));
                } else if (address != null) {
                    silent.add(ordinal(name));
                }
            }
            return new Servers(ready, silent);
        }

        static int ordinal(String pod) {
            return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
        }

        Server get(int member) {
            return Optional.ofNullable(ready.get(member))
                    .orElseThrow(
                            () -> new ActionRejectedException("MemberNotReady", "member " + member + " is not ready"));
        }

        @Override
        public String toString() {
            return ready.values().toString();
        }
    }
}
