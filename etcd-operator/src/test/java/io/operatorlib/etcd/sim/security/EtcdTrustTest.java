package io.operatorlib.etcd.sim.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.Sim;
import io.operatorlib.tls.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Slow;

/** Certificates and CAs change, while no member accepts plain text and all {@link Handshakes} succeed. */
@LargeOnly
class EtcdTrustTest {
    private static final Duration LONG = Duration.ofDays(36_500);
    private static final Certificate FIRST_CA = Certificate.authority("first", Instant.EPOCH, LONG);
    private static final Certificate SECOND_CA = Certificate.authority("second", Instant.EPOCH, LONG);
    private static final Certificate FIRST = issue(FIRST_CA);
    private static final Certificate SECOND = issue(SECOND_CA);
    private static final String OURS = "secrets: {server: ours, client: ours}";
    private static final String ISSUED = "secrets: null";
    private static final String VALIDATED = OURS + ", updates: Validated";
    private static final Duration READ = Duration.ofSeconds(35);

    private final Sim sim = Sim.seeded(1);
    private final Handshakes handshakes = new Handshakes(sim);
    private final TestCluster cluster = handshakes.cluster;

    @AfterEach
    void close() {
        sim.close();
    }

    private static Certificate issue(Certificate authority) {
        return authority.issue("db", List.of("*.db.default.svc"), Instant.EPOCH, LONG);
    }

    private void start(boolean persistent, String tls) {
        for (String name : List.of("ours", "other")) {
            cluster.kubernetes()
                    .create(
                            EtcdUsersTest.SECRETS,
                            Json.parse("{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}}")
                                    .toString());
        }
        write("ours", FIRST, FIRST_CA);
        edit(tls);
        if (persistent) {
            cluster.withStorage().createOnVolumes(3);
        } else {
            cluster.create(3);
        }
        cluster.converges(3);
    }

    private void write(String secret, Certificate certificate, Certificate authority) {
        var files = new TreeMap<>(
                Map.of("tls.crt", certificate.chain(), "tls.key", certificate.key(), "ca.crt", authority.chain()));
        cluster.kubernetes()
                .patch(EtcdUsersTest.SECRETS + "/" + secret, new Gson().toJson(Map.of("stringData", files)));
    }

    private void edit(String tls) {
        cluster.editSpec("tls", Json.parse("{clients: Required, " + tls + "}").toString());
    }

    private void await(String what, BooleanSupplier holds) {
        sim.eventually(TestCluster.CONVERGED, what, holds);
    }

    private void settles(String what, BooleanSupplier holds) {
        await(what, () -> cluster.isComplete() && holds.getAsBoolean());
    }

    static List<Boolean> onVolumes() {
        return EtcdTlsTest.onVolumes();
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Sampled
    void aSwitchToSuppliedCertificatesIsRevertedInEachRoundAndThenCompleted(boolean persistent) {
        start(persistent, ISSUED);
        handshakes.checkFromNowOn();
        edit(OURS);
        await("one member trusts both", () -> handshakes.countTrusting(FIRST_CA) == 1);
        edit(ISSUED);
        settles("the CA is dropped", () -> handshakes.countTrusting(FIRST_CA) == 0);

        edit(OURS);
        await("one member has switched", () -> handshakes.countShowing(FIRST) == 1);
        edit(ISSUED);
        settles("it is back", () -> handshakes.countShowing(FIRST) == 0);

        edit(OURS);
        settles("all have switched", () -> handshakes.countShowing(FIRST) == 3);
        cluster.isStable();
    }

    @Test
    @Slow
    void switchesToOtherSecretsAndToIssuedCertificatesSurviveLostRepliesAndLeaveNothingBehind() {
        start(true, OURS);
        handshakes.checkFromNowOn();
        var endOfFaults = sim.injectAtWrites(() -> 5, () -> CrashPoint.Moment.REPLY_LOST);
        write("other", SECOND, SECOND_CA);
        edit("secrets: {server: other, client: other}");
        await("one member has switched", () -> handshakes.countShowing(SECOND) == 1);
        edit(ISSUED);
        settles("all have switched", () -> handshakes.countShowing(FIRST) + handshakes.countShowing(SECOND) == 0);
        endOfFaults.run();

        sim.pass(Duration.ofMinutes(59));
        assertThat(handshakes.countTrusting(FIRST_CA)).isEqualTo(3);
        settles(
                "the CAs are dropped",
                () -> handshakes.countTrusting(FIRST_CA) + handshakes.countTrusting(SECOND_CA) == 0);
        assertThat(cluster.kubernetes().list(TestCluster.PODS).toString()).doesNotContain("db-tls-copies");
        assertThat(cluster.kubernetes().get(EtcdUsersTest.SECRETS + "/db-tls-copies"))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Slow
    void aCaIsReplacedInOneWriteWhichCanBeReverted(boolean persistent) {
        start(persistent, VALIDATED);
        handshakes.checkFromNowOn();
        write("ours", SECOND, SECOND_CA);
        await("one member trusts both", () -> handshakes.countTrusting(SECOND_CA) == 1);
        cluster.editSpec("paused", "true"); // or the round would end before the Secret is read again
        write("ours", FIRST, FIRST_CA);
        sim.pass(READ);
        cluster.editSpec("paused", "false");
        settles("the CA is dropped", () -> handshakes.countTrusting(SECOND_CA) == 0);

        write("ours", SECOND, SECOND_CA);
        settles("all have the new certificate", () -> handshakes.countShowing(SECOND) == 3);
        write("ours", FIRST, FIRST_CA);
        settles("all have the former one", () -> handshakes.countShowing(FIRST) == 3);
        cluster.isStable();
    }

    @Test
    void anInvalidOrDeletedSecretReachesNoMemberAndStopsNoReplacement() {
        start(false, VALIDATED);
        handshakes.checkFromNowOn();
        write("ours", new Certificate(FIRST.chain(), SECOND.key()), SECOND_CA);
        sim.pass(READ);
        cluster.kubernetes().delete(EtcdUsersTest.SECRETS + "/ours");
        sim.pass(READ);
        cluster.faults().losePod(true);
        sim.pass(READ);

        settles("the new member has the copy", () -> handshakes.countShowing(FIRST) == 3);
    }

    @Test
    void byDefaultARenewalNeedsNoOperatorAndWhatDoesNotWorkIsTakenBack() {
        start(true, OURS);
        var renewed = issue(FIRST_CA);
        write("ours", renewed, FIRST_CA);
        assertThat(handshakes.countShowing(renewed)).isEqualTo(3);
        sim.pass(READ);

        write("ours", new Certificate("", ""), FIRST_CA);
        sim.pass(READ);
        assertThat(handshakes.countShowing(renewed)).isEqualTo(3);

        handshakes.checkFromNowOn();
        write("ours", SECOND, SECOND_CA);
        settles("all have the new certificate", () -> handshakes.countShowing(SECOND) == 3);
    }

    @Test
    void copiesAreRenewedDuringAPauseAndPodsSeeTheOriginalsWithoutThem() {
        start(false, VALIDATED);
        cluster.editSpec("paused", "true");
        var renewed = issue(FIRST_CA);
        write("ours", renewed, FIRST_CA);
        assertThat(handshakes.countShowing(FIRST)).isEqualTo(3);
        sim.pass(READ);
        assertThat(handshakes.countShowing(renewed)).isEqualTo(3);

        cluster.kubernetes().delete(EtcdUsersTest.SECRETS + "/db-tls-copies");
        write("ours", FIRST, FIRST_CA);
        assertThat(handshakes.countShowing(FIRST)).isEqualTo(3);
    }

    @Test
    void membersWithoutVolumesAndTheirClientsSurviveTheDeletionOfTheCa() {
        start(false, ISSUED);
        handshakes.checkFromNowOn();
        var before = List.copyOf(cluster.state().listed());
        var signer = signer();
        cluster.kubernetes().delete(EtcdUsersTest.SECRETS + "/db-ca");

        settles(
                "all are replaced",
                () -> Collections.disjoint(before, cluster.state().listed()));
        assertThat(signer()).isEqualTo(signer);
    }

    @Test
    void theSpareAlsoReplacesTheCaOfAHibernatedCluster() {
        start(true, ISSUED);
        var signer = signer();
        cluster.resize(0);
        await("it hibernates", cluster::isComplete);

        cluster.kubernetes().delete(EtcdUsersTest.SECRETS + "/db-ca");
        sim.pass(READ);
        handshakes.checkFromNowOn();
        cluster.resize(3);

        cluster.converges(3);
        assertThat(signer()).isEqualTo(signer);
    }

    private String signer() {
        return Json.text(
                cluster.kubernetes().get(EtcdUsersTest.SECRETS + "/db-ca").orElseThrow(), "data", "tls.crt");
    }
}
