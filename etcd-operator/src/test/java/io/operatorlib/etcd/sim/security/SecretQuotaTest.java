package io.operatorlib.etcd.sim.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.Sim;
import io.operatorlib.tls.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** A quota on Secrets that has no room for the spare CA or the copies of certificates stops nothing else. */
@LargeOnly
class SecretQuotaTest {
    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster = new TestCluster(sim, TestCluster.shippedRole()).withBudgets();

    @AfterEach
    void close() {
        sim.close();
    }

    private List<String> listSecrets() {
        return cluster.kubernetes().list(EtcdUsersTest.SECRETS).stream()
                .map(TestCluster::name)
                .toList();
    }

    private ApiFault limitTo(int secrets) {
        var quota = new ApiFault.Refuse(
                request -> request.method().mutating()
                        && request.path().endsWith("/secrets")
                        && listSecrets().size() >= secrets,
                403,
                "Forbidden",
                "exceeded quota: secrets",
                Duration.ZERO);
        sim.begin(quota);
        return quota;
    }

    private void supplyCertificates() {
        var validity = Duration.ofDays(36_500);
        var authority = Certificate.authority("ours", Instant.EPOCH, validity);
        var certificate = authority.issue("db", List.of("*.db.default.svc"), Instant.EPOCH, validity);
        var files = Map.of("tls.crt", certificate.chain(), "tls.key", certificate.key(), "ca.crt", authority.chain());
        cluster.kubernetes().create(EtcdUsersTest.SECRETS, """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "ours"}, "stringData": %s}""".formatted(new Gson().toJson(files)));
        cluster.editSpec("tls", """
                {"clients": "Required", "secrets": {"server": "ours", "client": "ours"}}""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db-ca-spare", "db-tls-copies"})
    @Slow
    void aClusterOfAnEarlierReleaseIsChangedAndGetsTheSecretLater(String secret) {
        cluster.editSpec("tls", "{\"clients\": \"Required\"}");
        cluster.editSpec("options", "{\"autoCompactionMode\": \"periodic\", \"autoCompactionRetention\": \"0\"}");
        if (secret.endsWith("copies")) {
            supplyCertificates();
        }
        cluster.withStorage().createOnVolumes(3);
        cluster.converges(3);
        var quota = limitTo(listSecrets().size() - 1);
        cluster.kubernetes().delete(EtcdUsersTest.SECRETS + "/" + secret);
        for (int i = 0; i < 100; i++) {
            sim.pass(Duration.ofMillis(100));
            assertThat(cluster.state().condition("Ready")).startsWith("True AllServing");
        }
        assertThat(cluster.state().condition("Reconciled")).contains(secret, "exceeded quota");
        assertThat(cluster.state().condition("SettingsSafe"))
                .startsWith("False SecretQuotaFull")
                .contains(secret, "raise the quota");

        cluster.editSpec("resources", "{\"requests\": {\"cpu\": \"123m\"}}");
        sim.eventually(
                Duration.ofMinutes(2),
                "all pods are changed",
                () -> cluster.kubernetes().list(TestCluster.PODS).stream()
                                .filter(pod -> pod.toString().contains("123m"))
                                .count()
                        == 3);
        sim.eventually(
                TestCluster.CONVERGED,
                "it is ready again",
                () -> cluster.state().condition("Ready").startsWith("True"));

        sim.end(quota);
        sim.eventually(
                TestCluster.CONVERGED, "it is created", () -> listSecrets().contains(secret));
        cluster.converges(3);
        sim.pass(Duration.ofSeconds(10));
        assertThat(cluster.state().condition("SettingsSafe")).startsWith("True");
    }

    @Test
    void theSpareMakesRoomForANewMember() {
        cluster.editSpec("tls", "{\"clients\": \"Required\"}");
        cluster.create(3);
        cluster.converges(3);
        limitTo(listSecrets().size());

        cluster.editSpec("resources", "{\"requests\": {\"cpu\": \"123m\"}}");
        cluster.isChanged("123m");

        sim.eventually(
                TestCluster.CONVERGED, "the spare is back", () -> listSecrets().contains("db-ca-spare"));
    }
}
