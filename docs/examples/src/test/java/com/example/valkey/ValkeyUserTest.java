package com.example.valkey;

import static com.example.valkey.Shop.SOON;
import static com.example.valkey.ValkeyOperator.CLUSTER;
import static com.example.valkey.ValkeyOperator.USER;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.valkey.SimulatedValkey.Account;
import com.example.valkey.SimulatedValkey.Disk;
import com.example.valkey.ValkeyOperator.ClusterSpec;
import com.example.valkey.ValkeyOperator.UserSpec;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.testing.SimulatedMembers.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** What {@link io.operatorlib.external.ExternalSystem#hostedBy} promises, with the whole engine. */
@LargeOnly
class ValkeyUserTest {
    private final Shop shop = new Shop();

    @AfterEach
    void close() {
        shop.close();
    }

    private String reconciled() {
        return shop.message(USER, "cart", "Reconciled");
    }

    private void awaitDeletion() {
        shop.sim.eventually(
                SOON, "the user is gone", () -> shop.cluster.get(USER, "cart").isEmpty());
    }

    @Test
    void nothingIsCalledBeforeTheClusterExistsAndTheUserCanBeDeleted() {
        shop.cluster.create(USER, "cart", new UserSpec("shop", "cart:"));
        shop.sim.pass(SOON);

        assertThat(shop.calls).isZero();
        assertThat(reconciled()).contains("waiting until the ValkeyCluster shop exists");
        shop.cluster.delete(USER, "cart");
        awaitDeletion();
    }

    @Test
    void theAccountReturnsRightAfterEachRestartAndTheUserIsNotReadyMeanwhile() {
        shop.open(2);
        for (int restart = 0; restart < 12; restart++) {
            shop.cluster.delete(V1Pod.class, "shop-valkey-" + restart % 2);
            shop.sim.pass(Duration.ofMillis(500));
            assertThat(shop.cluster.isReady(USER, "cart")).isFalse();

            shop.sim.eventually(
                    SOON,
                    "the member is back",
                    () -> shop.valkey.members.answering("shop-valkey").size() == 2);
            shop.sim.eventually(
                    Duration.ofSeconds(1),
                    "the user can log in",
                    () -> shop.countAccounts() == 2 && shop.cluster.isReady(USER, "cart"));
        }
    }

    @Test
    void aMemberGetsTheAccountBackAlthoughTheNextOneOfAnUpgradeIsDown() {
        shop.open(3).cluster.edit(CLUSTER, "shop", spec -> new ClusterSpec(3, "valkey:2", spec.storage()));
        for (int member : List.of(2, 1, 0)) {
            Supplier<Optional<Member<Disk, Map<String, Account>>>> upgraded = () -> Optional.ofNullable(
                            shop.valkey.members.answering("shop-valkey").get(member))
                    .filter(found -> found.pod()
                            .getSpec()
                            .getContainers()
                            .get(0)
                            .getImage()
                            .equals("valkey:2"));
            shop.sim.eventually(SOON, "the member is back", () -> upgraded.get().isPresent());
            shop.sim.pass(Duration.ofSeconds(1));

            assertThat(upgraded.get().orElseThrow().memory()).containsKey("user-cart");
            assertThat(shop.cluster.isReady(USER, "cart")).isEqualTo(member == 0);
        }
    }

    @Test
    void aDeletionWaitsWhileNamesDoNotResolve() {
        shop.open(2).namesFail = true;
        shop.cluster.delete(USER, "cart");
        shop.sim.pass(Duration.ofHours(1));
        assertThat(reconciled()).contains("waiting until each account can be listed: shop-valkey");

        shop.namesFail = false;
        awaitDeletion();
        assertThat(shop.countAccounts()).isZero();
    }

    @Test
    void aDeletionWaitsWhileTheFirstPodIsReplaced() {
        shop.open(2).cluster.delete(V1Pod.class, "shop-valkey-0");
        shop.cluster.delete(USER, "cart");
        shop.sim.pass(Duration.ofSeconds(1));
        assertThat(reconciled()).contains("the members [0] are not ready");

        awaitDeletion();
        assertThat(shop.valkey.members.answering("shop-valkey")).hasSize(2);
        assertThat(shop.countAccounts()).isZero();
    }

    @Test
    void aDeletionWithTheClusterEndsWhenTheClaimsAreGone() {
        shop.open(2).cluster.delete(CLUSTER, "shop");
        shop.sim.pass(Duration.ofSeconds(5));
        shop.cluster.delete(USER, "cart");
        shop.sim.pass(Duration.ofHours(1));
        assertThat(reconciled()).contains("the claims data-shop-valkey-0, data-shop-valkey-1. Delete those claims");

        shop.valkey.hasBegun = false; // the user gives up the keys
        shop.cluster.delete(V1PersistentVolumeClaim.class, "data-shop-valkey-0");
        shop.sim.pass(SOON);
        assertThat(reconciled()).contains("the claims data-shop-valkey-1.");

        shop.cluster.delete(V1PersistentVolumeClaim.class, "data-shop-valkey-1");
        awaitDeletion();
    }

    @Test
    void aDeletionAfterTheClusterEndsWhenThatReturns() {
        shop.open(2).cluster.delete(CLUSTER, "shop");
        shop.sim.pass(SOON);
        shop.cluster.delete(USER, "cart");
        shop.sim.crash();
        shop.sim.pass(SOON);
        assertThat(reconciled()).contains("may return with the data");

        shop.createCluster(2);
        awaitDeletion();
        assertThat(shop.countAccounts()).isZero();
    }

    @Test
    void aUserCannotLeaveItsAccountBehindByNamingAnotherCluster() {
        shop.open(1).cluster.edit(USER, "cart", spec -> new UserSpec("gone", spec.keyPrefix()));
        shop.cluster.delete(USER, "cart");
        shop.sim.pass(SOON);
        assertThat(reconciled()).contains("names the ValkeyCluster shop again");

        shop.cluster.edit(USER, "cart", spec -> new UserSpec("shop", spec.keyPrefix()));
        awaitDeletion();
        assertThat(shop.countAccounts()).isZero();
    }

    @Test
    void aMistypedClusterDoesNotHoldADeletionOnceTheRealOneIsGone() {
        shop.open(1).cluster.edit(USER, "cart", spec -> new UserSpec("shpo", spec.keyPrefix()));
        shop.cluster.delete(CLUSTER, "shop");
        shop.sim.pass(SOON);
        shop.cluster.delete(USER, "cart");
        shop.sim.pass(SOON);
        assertThat(reconciled()).contains("the ValkeyCluster shop is gone, but may return");

        shop.valkey.hasBegun = false; // the user gives up the keys
        shop.cluster.delete(V1PersistentVolumeClaim.class, "data-shop-valkey-0");
        awaitDeletion();
    }

    @Test
    void aDeletionWaitsForAMemberThatHasNoSlotsYet() {
        shop.open(1).failingPods = Set.of("shop-valkey-1");
        shop.resize(2);
        shop.sim.pass(SOON);
        shop.cluster.delete(USER, "cart");
        shop.sim.pass(SOON);
        assertThat(reconciled()).contains("the members [1] are not ready");

        shop.resize(1);
        awaitDeletion();
    }
}
