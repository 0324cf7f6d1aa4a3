package com.example.valkey;

import static com.example.valkey.Shop.SOON;
import static com.example.valkey.ValkeyOperator.CLUSTER;
import static com.example.valkey.ValkeyOperator.USER;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.valkey.ValkeyOperator.ClusterSpec;
import com.example.valkey.ValkeyOperator.UserSpec;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** What {@link io.operatorlib.Members} promises, with the whole engine. Each test also demands that no key is lost. */
@LargeOnly
class ValkeyMembersTest {
    private static final String SET = "/apis/apps/v1/namespaces/default/statefulsets/shop-valkey";

    private final Shop shop = new Shop();

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void theSizeIsHeldWhileValkeyDoesNotAnswer() {
        shop.open(3).namesFail = true;
        shop.resize(1);
        shop.sim.pass(Duration.ofHours(1));

        assertThat(shop.replicas()).isEqualTo(3);
        assertThat(shop.message(CLUSTER, "shop", "Ready")).contains("their number stays 3", "shop-valkey");

        shop.namesFail = false;
        shop.awaitReady();
        assertThat(shop.claims()).containsExactly("data-shop-valkey-0");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 8, 11, 14, 17})
    void aScaleDownCanBeTakenBackAfterSomeEffects(int effects) {
        shop.open(3);
        int before = shop.sim.effects().size();
        shop.resize(1);
        shop.sim.eventually(
                SOON, "the scale-down is under way", () -> shop.sim.effects().size() >= before + effects);

        shop.resize(3);
        shop.awaitReady();

        assertThat(shop.valkey.members.disks("shop-valkey").values()).hasSize(3).allMatch(disk -> disk.slots > 5000);
        assertThat(shop.cluster.list(V1PersistentVolumeClaim.class).toString())
                .doesNotContain("former-member: ", "former-member=");
    }

    @Test
    void aStatefulSetThatIsDeletedBeforeTheDrainReturnsWithAllMembers() {
        shop.open(3).namesFail = true;
        shop.resize(1);
        shop.cluster.delete(V1StatefulSet.class, "shop-valkey");
        shop.sim.pass(SOON);
        assertThat(shop.replicas()).isEqualTo(3);

        shop.namesFail = false;
        shop.awaitReady();
        assertThat(shop.replicas()).isEqualTo(1);
    }

    @Test
    void aScaleDownOfTheStatefulSetByHandIsUndoneWithoutAnAnswer() {
        shop.open(3).namesFail = true;
        shop.resize(1);
        shop.cluster.patch(SET, "{\"spec\": {\"replicas\": 0}}");
        shop.sim.pass(SOON);

        assertThat(shop.replicas()).isEqualTo(3);
        assertThat(shop.cluster.isReady(CLUSTER, "shop")).isFalse();
    }

    @Test
    void aClaimIsNotDeletedOnAnAnswerFromBeforeItsPodHasGone() {
        shop.open(2).resize(1);
        shop.sim.eventually(SOON, "the size is lowered", () -> shop.replicas() == 1);
        var disks = List.copyOf(shop.valkey.members.disks("shop-valkey").values());
        disks.get(1).ring = disks.get(0).ring;
        for (int member : List.of(0, 1)) {
            disks.get(member).slots = Ring.SLOTS / 2;
            disks.get(0).ring.put(member, Ring.SLOTS / 2);
        }

        shop.awaitReady();
        assertThat(shop.claims()).containsExactly("data-shop-valkey-0");
    }

    @Test
    void aLargerSizeReachesEachClaimAndASmallerOneIsReported() {
        shop.open(2).cluster.edit(CLUSTER, "shop", spec -> new ClusterSpec(2, spec.image(), "2Gi"));
        shop.sim.pass(SOON);
        assertThat(shop.cluster.list(V1PersistentVolumeClaim.class))
                .extracting(claim -> claim.getStatus().getCapacity().get("storage"))
                .containsExactly(Quantity.fromString("2Gi"), Quantity.fromString("2Gi"));
        assertThat(shop.message(CLUSTER, "shop", "WorkloadsUpToDate")).isEmpty();

        shop.cluster.edit(CLUSTER, "shop", spec -> new ClusterSpec(2, spec.image(), "1Gi"));
        shop.sim.pass(SOON);
        assertThat(shop.message(CLUSTER, "shop", "WorkloadsUpToDate"))
                .contains("request 2Gi, and cannot shrink to 1Gi");
    }

    @Test
    void aPollThatIsNotDueCallsNothingAndFailsNothing() {
        shop.createCluster(1);
        shop.sim.pass(Duration.ofSeconds(1));

        assertThat(shop.replicas()).isEqualTo(1);
        assertThat(shop.calls).isZero();
        assertThat(shop.message(CLUSTER, "shop", "Reconciled")).doesNotContain("Poll");
        shop.sim.eventually(Duration.ofSeconds(5), "the cluster is ready", () -> shop.cluster.isReady(CLUSTER, "shop"));
    }

    @Test
    void theLongestNameWorks() {
        String name = "a.".repeat(120) + "b";
        shop.cluster.create(CLUSTER, name, new ClusterSpec(2, "valkey:1", "1Gi"));
        shop.cluster.create(USER, "c".repeat(253), new UserSpec(name, "cart:"));

        shop.sim.eventually(
                SOON,
                "both are ready",
                () -> shop.cluster.isReady(CLUSTER, name) && shop.cluster.isReady(USER, "c".repeat(253)));
        assertThat(shop.cluster.list(V1StatefulSet.class).get(0).getMetadata().getName())
                .hasSize(52);
    }

    @Test
    void membersThatVanishFromTheAnswerWhileTheyAreDownKeepTheirClaims() {
        shop.open(3).valkey.hasBegun = false; // the first volume is lost
        var first = shop.valkey.members.disks("shop-valkey").values().iterator().next();
        first.ring = new TreeMap<>(Map.of(0, Ring.SLOTS));
        shop.failingPods = Set.of("shop-valkey-1", "shop-valkey-2");
        shop.sim.pass(Duration.ofSeconds(1));
        shop.failingPods.forEach(pod -> shop.cluster.delete(V1Pod.class, pod));
        shop.resize(1);
        shop.sim.pass(Duration.ofHours(1));

        assertThat(shop.claims()).hasSize(3);
        assertThat(shop.message(CLUSTER, "shop", "Ready"))
                .contains("the members [1, 2] are ready", "data-shop-valkey-2");
    }

    @Test
    void membersThatNeverStartedGoWithTheirClaimsAfterARevert() {
        shop.open(1).failingPods = Set.of("shop-valkey-1", "shop-valkey-2");
        shop.resize(3);
        shop.sim.pass(SOON);
        assertThat(shop.claims()).hasSize(3);

        shop.resize(1);
        shop.awaitReady();
        assertThat(shop.claims()).containsExactly("data-shop-valkey-0");
    }
}
