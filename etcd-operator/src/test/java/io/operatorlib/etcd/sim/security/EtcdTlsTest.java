package io.operatorlib.etcd.sim.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/** Clusters with TLS on the model of etcd, in which members connect only where both speak the same. */
@LargeOnly
class EtcdTlsTest {
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";
    private static final String REQUIRED = "{\"clients\": \"Required\"}";

    private static void play(boolean persistent, String tls, Consumer<TestCluster> story) {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole()).withBudgets();
            cluster.editSpec("tls", tls);
            if (persistent) {
                cluster.withStorage().createOnVolumes(3);
            } else {
                cluster.create(3);
            }
            cluster.converges(3);
            story.accept(cluster);
            cluster.isStable();
        }
    }

    static List<Boolean> onVolumes() {
        return Samples.everyNth(2, List.of(true, false));
    }

    @Slow
    @ParameterizedTest
    @MethodSource("onVolumes")
    @Sampled
    void aClusterWithTlsFormsHealsAndResizes(boolean persistent) {
        play(persistent, REQUIRED, cluster -> {
            cluster.isChanged("--peer-cert-file");
            if (!persistent) {
                cluster.faults().losePod(true);
                cluster.converges(3);
            }
            cluster.resize(5);
            cluster.converges(5);
            cluster.resize(1);
            cluster.converges(1);
        });
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Slow
    void aRunningClusterChangesToTlsAndBack(boolean persistent) {
        play(persistent, "null", cluster -> {
            var before = cluster.state().listed();
            cluster.editSpec("tls", REQUIRED);
            cluster.isChanged("--listen-peer-urls=https://0.0.0.0:2382\"");
            if (persistent) {
                assertThat(cluster.state().listed()).isEqualTo(before);
            }
            cluster.editSpec("tls", "{\"clients\":\"Disabled\"}");
            cluster.isChanged("--listen-peer-urls=http://0.0.0.0:2380\"");
        });
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Sampled
    void theMembersWhosePeerPortIsOpenGetNewPodsAndNoOthersDo(boolean persistent) {
        play(persistent, REQUIRED, cluster -> {
            String path = "/api/v1/namespaces/default/pods";
            var before = cluster.kubernetes().list(path);
            for (var pod : before.subList(0, 2)) {
                cluster.kubernetes()
                        .patch(
                                path + "/" + TestCluster.name(pod),
                                "{\"metadata\":{\"annotations\":{\"" + Annotations.PEER_PORT + "\":null}}}");
            }
            cluster.isChanged(Annotations.PEER_PORT);

            assertThat(cluster.kubernetes().list(path))
                    .map(pod -> Json.text(pod, "metadata", "uid"))
                    .filteredOn(uid -> before.toString().contains(uid))
                    .containsExactly(Json.text(before.get(2), "metadata", "uid"));
        });
    }

    @Test
    void theMembersThatCouldStartEmptyGetNewPodsOnTheirVolumesAndNoOthersDo() {
        play(true, REQUIRED, cluster -> {
            var before = cluster.kubernetes().list(TestCluster.PODS);
            cluster.kubernetes()
                    .patch(
                            TestCluster.PODS + "/" + TestCluster.name(before.get(0)),
                            "{\"metadata\":{\"annotations\":{\"" + Annotations.JOIN_STATE + "\":null}}}");
            cluster.isChanged("\"" + Annotations.JOIN_STATE + "\":");

            var after = cluster.kubernetes().list(TestCluster.PODS);
            assertThat(after)
                    .map(TestCluster::name)
                    .isEqualTo(before.stream().map(TestCluster::name).toList());
            assertThat(after)
                    .map(Json::uid)
                    .doesNotContain(Json.uid(before.get(0)))
                    .contains(Json.uid(before.get(1)), Json.uid(before.get(2)));
        });
    }

    @Test
    void clientsAreChangedToTlsWhilePlainTextIsAccepted() {
        play(true, "{\"clients\": \"Optional\"}", cluster -> {
            cluster.isChanged("--listen-client-urls=http://0.0.0.0:2379,https://0.0.0.0:2379\"");
            cluster.editSpec("tls", REQUIRED);
            cluster.isChanged("--listen-client-urls=https://0.0.0.0:2379\"");

            cluster.editSpec("tls", "{\"requireClientCertificate\": false}");
            cluster.isChanged("tls.key\",\"--peer-cert-file");
        });
    }

    /** The members restart one after the other to trust the new authority, and then get certificates from it. */
    @Test
    void aClusterWhoseAuthorityWasDeletedWithItsSpareGetsAnotherOne() {
        play(true, REQUIRED, cluster -> {
            var former = certificates(cluster);
            cluster.kubernetes().delete(SECRETS + "/db-ca-spare");
            cluster.kubernetes().delete(SECRETS + "/db-ca");
            cluster.eventually(Duration.ofMinutes(2), "all certificates are new", () -> {
                var now = certificates(cluster);
                return cluster.isComplete()
                        && now.size() == former.size()
                        && now.stream().noneMatch(former::contains);
            });
        });
    }

    /** The certificates of the members and of their clients. */
    private static List<String> certificates(TestCluster cluster) {
        return cluster.kubernetes().list(SECRETS).stream()
                .filter(secret -> !TestCluster.name(secret).matches("db-ca(-spare)?"))
                .map(secret -> Json.text(secret, "data", "tls.crt"))
                .toList();
    }
}
