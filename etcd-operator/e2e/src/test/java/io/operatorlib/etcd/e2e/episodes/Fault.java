package io.operatorlib.etcd.e2e.episodes;

import io.operatorlib.testing.apiproxy.internal.ApiFaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A fault that is injected while a cluster changes. */
sealed interface Fault {

    /** Faults of members, of their connections, and of the operator. */
    enum Plain implements Fault {
        KILL("a member is killed"),
        STOP("a member is stopped"),
        CUT("two members are cut off"),
        MEMBERS_LATE("the connection of two members is slow"),
        CLIENTS_LATE("the connection of clients and a member is slow"),
        CLIENTS_UNHEARD("clients get no answers from a member"),
        FULL("a member's disk is full"),
        CRASH("the operator is killed"),
        CRASH_BEFORE("the operator is killed before a write"),
        CRASH_AFTER("the operator is killed after a write");

        private final String description;

        Plain(String description) {
            this.description = description;
        }

        @Override
        public String description() {
            return description;
        }
    }

    /** Faults between the operator and the API server. */
    record Api(ApiFaultKind kind) implements Fault {
        @Override
        public String description() {
            return kind.description();
        }
    }

    String description();

    /** Tells whether it occurs at the next write of the operator. */
    default boolean waitsForWrite() {
        return this == Plain.CRASH_BEFORE
                || this == Plain.CRASH_AFTER
                || (this instanceof Api api && !api.kind().affectsWatches());
    }

    /** All faults that are possible on this machine. */
    static List<Fault> all(boolean disksCanBeFull) {
        var all = new ArrayList<Fault>();
        Stream.of(Plain.values())
                .filter(fault -> disksCanBeFull || fault != Plain.FULL)
                .forEach(all::add);
        Stream.of(ApiFaultKind.values()).forEach(fault -> all.add(new Api(fault)));
        return List.copyOf(all);
    }
}
