package io.operatorlib.etcd.internal.maintenance;

import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.MaintenanceSpec;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.Optional;

/** The kinds of requests. Leadership moves last, because the others may move it, too. */
enum Request {
    REPLACE("replaceMember"),
    RESTART("restartAt"),
    DEFRAGMENT("defragmentAt"),
    MOVE_LEADER("moveLeaderAt");

    static final String PATH = "spec.maintenance.requests.";

    private final String field;

    Request(String field) {
        this.field = field;
    }

    static MaintenanceSpec.Requests of(ClusterSpec spec) {
        return Objects.requireNonNullElse(MaintenanceSpec.of(spec).requests(), MaintenanceSpec.Requests.NONE);
    }

    String field() {
        return field;
    }

    /** The field as the user has written it. */
    Optional<String> text(ClusterSpec spec) {
        var requests = of(spec);
        return Optional.ofNullable(
                switch (this) {
                    case REPLACE -> requests.replaceMember();
                    case RESTART -> requests.restartAt();
                    case DEFRAGMENT -> requests.defragmentAt();
                    case MOVE_LEADER -> requests.moveLeaderAt();
                });
    }

    /** The name of the member, or the time in UTC; empty if there is no valid request. */
    Optional<String> value(ClusterSpec spec) {
        return this == REPLACE ? text(spec) : time(spec).map(Instant::toString);
    }

    /** Empty if there is no valid time. */
    Optional<Instant> time(ClusterSpec spec) {
        try {
            return text(spec)
                    .filter(_ -> this != REPLACE)
                    .map(text -> OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** Why the field is refused; empty if it is valid or missing. */
    Optional<String> problem(ClusterSpec spec) {
        return text(spec)
                .filter(_ -> value(spec).isEmpty())
                .map(text -> PATH + field + " is " + text + ", which is no time: write it as 2030-12-24T02:30:00Z");
    }
}
