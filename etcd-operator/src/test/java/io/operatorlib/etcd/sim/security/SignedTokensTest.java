package io.operatorlib.etcd.sim.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.cluster.secrets.TokenKey;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Slow;

/** The key for tokens and the members that use it. */
@LargeOnly
class SignedTokensTest {

    private static final String KEY = EtcdUsersTest.SECRETS + "/db-token-key";

    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster = new TestCluster(sim, TestCluster.shippedRole());

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    @Slow
    void aRunningClusterSwitchesGetsANewKeyAndSwitchesBack() {
        cluster.create(3);
        cluster.converges(3);
        assertThat(cluster.kubernetes().get(KEY)).isEmpty();

        cluster.editSpec("options", "{\"signedTokens\": true}");
        String first = awaitKeyOtherThan("");
        assertThat(pods()).allMatch(pod -> pod.toString().matches(".*--auth-token=jwt.*,ttl=315360000s.*"));

        cluster.kubernetes().delete(KEY);
        String second = awaitKeyOtherThan(first);
        assertThat(second).isNotEmpty();

        cluster.editSpec("options", "{\"signedTokens\": false}");
        assertThat(awaitKeyOtherThan(second)).isEmpty();
        assertThat(pods()).noneMatch(pod -> pod.toString().contains("token-key"));
    }

    @Test
    void theFirstPodsOfANewClusterHaveTheKeyAndStay() {
        cluster.editSpec("options", "{\"signedTokens\": true, \"flags\": {\"auth-token-ttl\": \"600\"}}");
        cluster.create(3);
        cluster.eventually(TestCluster.CONVERGED, "there are pods", () -> pods().size() == 3);
        var first = pods().stream().map(Json::key).toList();

        awaitKeyOtherThan("");

        assertThat(pods())
                .allMatch(pod -> pod.toString().contains(",ttl=600s"))
                .map(Json::key)
                .isEqualTo(first);
    }

    @Test
    void aNewPasswordOfRootReplacesTheKeyAndThatOfAnotherUserDoesNot() {
        EtcdUsersTest.password(cluster, "root", "r1");
        EtcdUsersTest.password(cluster, "shop", "s1");
        cluster.editSpec("userSecret", "\"root\"");
        cluster.editSpec(
                "authentication", "{\"enabled\": true, \"users\": [{\"name\": \"shop\", \"secret\": \"shop\"}]}");
        cluster.editSpec("options", "{\"signedTokens\": true}");
        cluster.create(3);
        cluster.eventually(TestCluster.CONVERGED, "there are pods", () -> pods().size() == 3);
        String first = fingerprints().get(0);
        EtcdUsersTest.accepts(cluster, "root", "r1");

        EtcdUsersTest.password(cluster, "shop", "s2");
        EtcdUsersTest.accepts(cluster, "shop", "s2");
        assertThat(awaitKeyOtherThan("")).isEqualTo(first);

        EtcdUsersTest.password(cluster, "root", "r2");
        assertThat(awaitKeyOtherThan(first)).isNotEmpty();
        EtcdUsersTest.accepts(cluster, "root", "r2");
    }

    private String awaitKeyOtherThan(String former) {
        cluster.eventually(
                Duration.ofMinutes(15),
                "all members have another key",
                () -> fingerprints().size() == 1 && !fingerprints().contains(former));
        cluster.converges(3);
        cluster.isStable();
        return fingerprints().get(0);
    }

    private List<String> fingerprints() {
        return pods().stream()
                .map(pod -> Json.text(pod, "metadata", "annotations", TokenKey.FINGERPRINT))
                .distinct()
                .toList();
    }

    private List<JsonObject> pods() {
        return Json.objects(
                cluster.kubernetes().get("/api/v1/namespaces/default/pods").orElseThrow(), "items");
    }
}
