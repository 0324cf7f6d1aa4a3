package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.AuthSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.restore.seed.RestoreAttempt;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a user must know about a restore that goes on all the same. */
final class RestoreWarnings {

    static final String RESTART_CLIENTS = "RestartClients";

    private RestoreWarnings() {}

    /** The warning of the program that has fetched the data, which runs before the new member starts. */
    static <S> Plan<S> addOfFetch(Plan<S> plan, PodView pod) {
        return new RestoreAttempt(pod)
                .findFetched()
                .filter(fetched -> fetched.warning() != null)
                .map(fetched -> plan.warningEvent(
                        "RestoreInDoubt",
                        "the restore continues with revision " + fetched.revision() + ", but " + fetched.warning()))
                .orElse(plan);
    }

    /**
     * Names the clients that hang after a restore; empty if there are none. etcd's default token has the Raft index of its login, and a
     * member answers only when it has reached that index, which starts again with a restore.
     *
     * @param members the template of the restored members
     */
    static Optional<String> describeClients(ClusterSpec spec, MemberTemplate members) {
        if (!spec.requiresUsers()
                || members.signsTokens()
                || members.extraFlags().stream().anyMatch(flag -> flag.startsWith("--auth-token=jwt"))) {
            return Optional.empty();
        }
        var declared = Stream.ofNullable(spec.authentication())
                .flatMap(auth -> auth.declared().stream())
                .filter(user -> user.secret() != null)
                .map(AuthSpec.User::name);
        return Optional.of(
                "restart the clients that log in with a password, such as "
                        + Stream.concat(declared, Stream.of("root")).collect(Collectors.joining(", "))
                        + ": their requests hang until they log in again. With spec.options.signedTokens in the EtcdCluster, they need no restart");
    }
}
