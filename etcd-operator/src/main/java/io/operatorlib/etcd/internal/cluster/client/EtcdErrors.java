package io.operatorlib.etcd.internal.cluster.client;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdException.Reason;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Translates gRPC errors of etcd: by their code, and by their whole description where one code has several meanings. etcd
 * has no other identifier for an error, and its own client does the same. No other class reads a description.
 *
 * @see <a href="https://github.com/etcd-io/etcd/blob/main/api/v3rpc/rpctypes/error.go">etcd's list of errors</a>
 */
public final class EtcdErrors {
    private static final String PREFIX = "etcdserver: ";

    private EtcdErrors() {}

    /** The errors that their code does not identify. The codes differ between etcd 3.4 and 3.7; the descriptions do not. */
    enum Known {
        UNHEALTHY("unhealthy cluster", Reason.UNHEALTHY),
        TOO_FEW_STARTED("re-configuration failed due to not enough started members", Reason.UNHEALTHY),
        NOT_IN_SYNC("can only promote a learner member which is in sync with leader", Reason.NOT_IN_SYNC),
        TOO_MANY_LEARNERS("too many learner members in cluster", Reason.TOO_MANY_LEARNERS),
        NOT_LEADER("not leader", Reason.NOT_LEADER),
        NO_USER("user name is empty", Reason.AUTHENTICATION),
        WRONG_PASSWORD("authentication failed, invalid user ID or password", Reason.AUTHENTICATION),
        OLD_TOKEN("revision of auth store is old", Reason.AUTHENTICATION),
        VOTES_ALREADY("can only promote a learner member", Reason.ALREADY),
        MEMBER_EXISTS("member ID already exist", Reason.ALREADY),
        PEER_URL_EXISTS("Peer URLs already exists", Reason.ALREADY),
        USER_EXISTS("user name already exists", Reason.ALREADY),
        ROLE_EXISTS("role name already exists", Reason.ALREADY),
        AUTHENTICATION_OFF("authentication is not enabled", null),
        FROM_LEARNER("rpc not supported for learner", null),
        COMPACTED("mvcc: required revision has been compacted", null),
        DOWNGRADING("cluster has a downgrade job in progress", null);

        private final String description;

        /** Null if the code decides. */
        private final @Nullable Reason reason;

        Known(String description, @Nullable Reason reason) {
            this.description = PREFIX + description;
            this.reason = reason;
        }

        boolean matches(Status status) {
            return description.equals(status.getDescription());
        }
    }

    public static Reason reason(Status status) {
        for (var known : Known.values()) {
            if (known.reason != null && known.matches(status)) {
                return known.reason;
            }
        }
        return switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, INTERNAL, UNKNOWN -> Reason.NO_ANSWER;
            case NOT_FOUND -> Reason.NOT_FOUND;
            case PERMISSION_DENIED, UNAUTHENTICATED -> Reason.AUTHENTICATION;
            default -> Reason.REFUSED;
        };
    }

    /** The description as it was sent, for people. */
    static String quote(Status status) {
        return String.valueOf(status.getDescription());
    }

    /** The text of an error: etcd's own message, or that of the code. It never varies, because it appears in conditions. */
    public static String message(Status status) {
        String message = status.getDescription();
        if (message != null && message.startsWith(PREFIX)) {
            return message;
        }
        return switch (status.getCode()) {
            case UNAVAILABLE -> "unreachable";
            case DEADLINE_EXCEEDED -> "no answer in time";
            default -> "gRPC " + status.getCode();
        };
    }

    /** Tells whether etcd has issued no token because authentication is off. */
    public static boolean needsNoUser(Status status) {
        return Known.AUTHENTICATION_OFF.matches(status);
    }

    /** Sends a request, and translates its error. */
    public static <R> R call(Supplier<R> request) {
        try {
            return request.get();
        } catch (StatusRuntimeException e) {
            throw translate(e);
        }
    }

    static EtcdException translate(StatusRuntimeException e) {
        return new EtcdException(reason(e.getStatus()), message(e.getStatus()), e);
    }
}
