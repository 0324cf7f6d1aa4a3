package io.operatorlib.etcd.internal.cluster.client;

import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusResponse;
import io.operatorlib.etcd.EtcdException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the status of a learner from its metrics, which need no user. With authentication, the call {@code Status} needs a token. A
 * learner issues none, and refuses those of other members if it has another key or kind of token, or has got its data as a snapshot.
 */
public final class LearnerMetrics {
    private static final Pattern ID = Pattern.compile("(?m)^etcd_server_id\\{server_id=\"([0-9a-f]{1,16})\"} 1$");
    private static final Pattern VERSION =
            Pattern.compile("(?m)^etcd_server_version\\{server_version=\"([^\"]+)\"} 1$");

    /** The commit index, as a floating-point number such as {@code 1.234567e+06}. */
    private static final Pattern INDEX =
            Pattern.compile("(?m)^etcd_server_proposals_committed_total (\\d+(\\.\\d+)?(e\\+\\d+)?)$");

    private LearnerMetrics() {}

    /** An answer with the ID, the version and the commit index of the member. */
    public static Answer read(Target learner, Duration atMost) {
        try {
            String metrics = MemberHttp.get(learner, "/metrics", atMost);
            var status = StatusResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setMemberId(Long.parseUnsignedLong(find(ID, metrics), 16)))
                    .setVersion(find(VERSION, metrics))
                    .setRaftIndex((long) Double.parseDouble(find(INDEX, metrics)));
            return new Answer(null, status.build(), "", List.of());
        } catch (EtcdException _) {
            return Answer.none("its metrics cannot be read at its client port");
        }
    }

    private static String find(Pattern metric, String metrics) {
        var matcher = metric.matcher(metrics);
        if (!matcher.find()) {
            throw new EtcdException(EtcdException.Reason.NO_ANSWER, "no metric matches " + metric);
        }
        return matcher.group(1);
    }
}
