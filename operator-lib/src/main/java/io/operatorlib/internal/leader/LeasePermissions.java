package io.operatorlib.internal.leader;

import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;

/** Checks the permissions that a leader election needs. */
final class LeasePermissions {
    private static final Logger LOG = Loggers.get(LeasePermissions.class);

    private static final List<String> NEEDED = List.of("get", "create", "update");
    private static final List<String> USEFUL = List.of("watch");

    private LeasePermissions() {}

    /** The missing permissions in a few words; empty if none is missing, or if the access review fails. */
    static String missing(LeaseClient client, LeaderElection election, Duration deadline) {
        try {
            List<String> missing = client.missing(NEEDED, deadline);
            if (!missing.isEmpty()) {
                LOG.error(
                        "leader election lacks permissions on leases.coordination.k8s.io lease={} missing={}",
                        client,
                        missing);
                return "no permission to " + String.join(", ", missing) + " leases.coordination.k8s.io " + client;
            }
            if (!client.missing(USEFUL, deadline).isEmpty()) {
                LOG.warn(
                        "leader election lacks the permission to watch leases.coordination.k8s.io and polls instead lease={} every={}",
                        client,
                        election.retry());
            }
        } catch (ApiException | KubeApi.NoReplyException e) {
            LOG.debug("the permissions could not be checked lease={}", client, e);
        }
        return "";
    }
}
