package com.example.valkey;

import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Maximum;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Pattern;
import io.operatorlib.leader.LeaderElection;

/** Runs Valkey clusters, whose keys are spread over their members, and the accounts in them. */
public final class ValkeyOperator {
    // region valkey-types
    record ClusterSpec(
            @Minimum(1) @Maximum(100) @Default("3") int size,
            @Default("valkey/valkey:9.0.3") String image,
            @Pattern("^[1-9][0-9]*[MGT]i$") @Default("1Gi") String storage) {}

    record ClusterStatus(String address) {}

    record UserSpec(
            String cluster, @Pattern("^[A-Za-z0-9:_-]+$") String keyPrefix) {}

    record UserStatus(String account) {}

    static final Kind<ClusterSpec, ClusterStatus> CLUSTER =
            Kind.of("example.com", "v1", "ValkeyCluster", ClusterSpec.class, ClusterStatus.class);
    static final Kind<UserSpec, UserStatus> USER =
            Kind.of("example.com", "v1", "ValkeyUser", UserSpec.class, UserStatus.class);

    static Operator operator(Valkey valkey) {
        return Operator.named("valkey-operator")
                .crd(Crd.hub(CLUSTER))
                .crd(Crd.hub(USER))
                .controller(ClusterReconciler.controller(valkey))
                .controller(UserReconciler.controller(valkey));
    }
    // endregion

    private ValkeyOperator() {}

    static void main(String[] args) {
        operator(new JedisValkey())
                .leaderElection(LeaderElection.lease("valkey-operator"))
                .run(args);
    }
}
