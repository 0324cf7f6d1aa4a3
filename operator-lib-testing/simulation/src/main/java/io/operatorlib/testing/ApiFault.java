package io.operatorlib.testing;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.testing.internal.api.ErrorStatus;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;

/** A fault between a program and the API server. It is active from its beginning to its end. */
public sealed interface ApiFault {

    /**
     * The API server rejects requests with an error, and does not carry them out.
     *
     * @param which the rejected requests
     * @param code the HTTP status
     * @param reason the reason in the {@code Status} object
     * @param retryAfter the value of the header {@code Retry-After}; zero for none
     */
    record Refuse(Predicate<ApiRequest> which, int code, String reason, String message, Duration retryAfter)
            implements ApiFault {
        /** An error with a message that names the simulation. */
        public Refuse(Predicate<ApiRequest> which, int code, String reason, Duration retryAfter) {
            this(which, code, reason, "injected by the simulation", retryAfter);
        }

        /** Rejects every write with a conflict. */
        public static Refuse conflicts() {
            return new Refuse(request -> request.method().mutating(), 409, "Conflict", Duration.ZERO);
        }

        /** Rejects every request because of too many requests. */
        public static Refuse tooManyRequests(Duration retryAfter) {
            return new Refuse(_ -> true, 429, "TooManyRequests", retryAfter);
        }

        /** Rejects every request that continues from a resource version or from a page of a list, as expired. */
        public static Refuse expired() {
            return new Refuse(
                    request -> request.query().containsKey("resourceVersion")
                            || request.query().containsKey("continue"),
                    410,
                    "Expired",
                    Duration.ZERO);
        }

        /** Rejects every write, as a server that is not available. */
        public static Refuse writes() {
            return new Refuse(request -> request.method().mutating(), 503, "ServiceUnavailable", Duration.ZERO);
        }

        /** Rejects every request with an internal error. */
        public static Refuse internalErrors() {
            return new Refuse(_ -> true, 500, "InternalError", Duration.ZERO);
        }

        /** The server's response. */
        public ApiResponse response() {
            var plain = ErrorStatus.response(code, reason, message);
            return retryAfter.isZero()
                    ? plain
                    : new ApiResponse(
                            code,
                            Map.of("content-type", "application/json", "retry-after", retryAfter.toSeconds() + ""),
                            plain.body());
        }

        @Override
        public String toString() {
            return "Refuse[" + code + " " + reason + "]";
        }
    }

    /** Requests reach the server late, or not at all if their deadline is earlier. */
    record Delay(Duration time) implements ApiFault {}

    /** Requests are carried out, and their replies arrive late, or not at all if the deadline is earlier. */
    record SlowReplies(Duration time) implements ApiFault {}

    /** Open watches end, and new ones end immediately. */
    record CutWatches() implements ApiFault {}

    /** Watches stay open and deliver nothing until the fault is over. */
    record FreezeWatches() implements ApiFault {}

    /** Watches stay open and deliver nothing. When the fault is over they end as expired, and their events are lost. */
    record SkipEvents() implements ApiFault {}

    /**
     * The API server is stale: reads that accept any state return an old one, and watches that continue from it deliver
     * nothing new.
     *
     * @param revision the revision of the old state
     */
    record OldView(long revision) implements ApiFault {}

    /** Watches deliver their events late. */
    record LagWatches(Duration time) implements ApiFault {}

    /** Requests are carried out, and their replies are lost. */
    record LoseReplies(Predicate<ApiRequest> which) implements ApiFault {
        /** Loses the replies to all writes. */
        public static LoseReplies ofWrites() {
            return new LoseReplies(request -> request.method().mutating());
        }

        @Override
        public String toString() {
            return "LoseReplies";
        }
    }

    /** Requests are carried out, and a gateway answers them with status 504. */
    record GatewayTimeouts(Predicate<ApiRequest> which) implements ApiFault {
        @Override
        public String toString() {
            return "GatewayTimeouts";
        }
    }

    /** The API server is down: connections are refused immediately, and watches end. */
    record Down() implements ApiFault {}

    /** The network is partitioned: requests time out, and watches end. */
    record Partition() implements ApiFault {}
}
