package io.operatorlib.enginetests.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.leader.FencingPolicy;
import io.operatorlib.leader.LeaderElection;
import org.junit.jupiter.api.Test;

/** The arguments of a fencing policy. {@link FencingPolicyIT} applies one to a real kube-apiserver. */
class FencingPolicyTest {
    @Test
    void theNameOfAPolicyHasTheNamespaceOfItsLease() {
        var policy = FencingPolicy.of(LeaderElection.lease("writer").namespace("shop"), "shop:writer");
        assertThat(policy.yaml()).contains("name: shop.writer-fence\n", "policyName: shop.writer-fence\n");
    }

    @Test
    void invalidNamesAreRefused() {
        var election = LeaderElection.lease("writer");
        assertThatThrownBy(() -> FencingPolicy.of(election, "default:writer")).hasMessageContaining("namespace");
        assertThatThrownBy(() -> FencingPolicy.of(election.namespace("default"), "writer"))
                .hasMessageContaining("account");
        assertThatThrownBy(() -> FencingPolicy.of(election.namespace("default"), "default:writer")
                        .fencing("", "pods\""))
                .hasMessageContaining("resource");
    }
}
