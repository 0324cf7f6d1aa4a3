package io.operatorlib.etcd.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.tls.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/**
 * The operator's {@link CertificateIssuer} with real certificates in virtual time, from the seventh year of an authority until after
 * its end. The operator crashes between writes and stays away for up to 100 days, members restart, and an application reads its
 * Secret once a day. Kubernetes and the rollout are reduced to a few lines, so a seed is cheap; {@code EtcdExpiryTest} has both.
 *
 * <p>{@code -Doperatorlib.expiry.seeds=10000} runs more seeds, and {@code -Doperatorlib.expiry.first=N} begins with another one.
 */
final class CertificateLifetimesTest {
    private static final int SEEDS = Samples.size("operatorlib.expiry.seeds", 2, 10);
    private static final int FIRST = Integer.getInteger("operatorlib.expiry.first", 1);
    private static final String SPEC = "{'size':3,'version':'3.6.18','tls':{'clients':'Required'}}";
    private static final String CLIENT = "db-client";
    private static final Duration DAY = Duration.ofDays(1);

    @LargeOnly
    @Test
    @Sampled
    void noConnectionFailsBecauseOfACertificate() {
        for (int seed = FIRST; seed < FIRST + SEEDS; seed++) {
            new Run(seed, 100).live();
        }
        System.out.println("lifetimes of certificates: " + SEEDS + " seeds, 0 outages");
    }

    @LargeOnly
    @Test
    void applicationsGetADayToTrustANewAuthorityAlsoAfterACrashBeforeTheirSecretWasWritten() {
        new Run(58, 100).live();
    }

    @Test
    void theCheckFindsTheOutageAfterALongerAbsence() {
        assertThatThrownBy(() -> new Run(1, 1_000).live()).hasMessageContaining("has expired");
    }

    private static final class Run {
        private final int seed;
        private final int longestAbsenceDays;
        private final SplittableRandom random;
        private final ClusterFixture cluster = new ClusterFixture(SPEC).formed().known();
        private final Map<String, V1Secret> secrets = new TreeMap<>();

        /** The authorities that each member read when it started. */
        private final Map<String, String> trusted = new TreeMap<>();

        private final Map<List<String>, Instant> ends = new HashMap<>();
        private final Certificate first;
        private IssuedSecret application;
        private Instant nextRead;

        Run(int seed, int longestAbsenceDays) {
            this.seed = seed;
            this.longestAbsenceDays = longestAbsenceDays;
            random = new SplittableRandom(seed);
            reconcile(false);
            first = secret("db-ca").certificate();
            cluster.now = cluster.now.plus(DAY.multipliedBy(random.nextInt(2_190, 2_430)));
            reconcile(false);
            ClusterFixture.SEEDS.forEach(this::restart);
            application = secret(CLIENT);
            nextRead = cluster.now.plus(upTo(DAY));
        }

        void live() {
            while (cluster.now.isBefore(first.expiry().orElseThrow())) {
                boolean complete = reconcile(true);
                boolean rolls = complete && rollOut();
                boolean rotates = !secret("db-ca")
                        .authorities()
                        .equals(secret("db-ca").certificate().chain());
                if (!complete || !rotates || random.nextInt(20) == 0) {
                    pass(upTo(DAY.multipliedBy(complete ? longestAbsenceDays : longestAbsenceDays / 10)));
                    if (!complete) {
                        reconcile(false);
                    }
                } else {
                    pass(upTo(rolls ? Duration.ofMinutes(10) : Duration.ofHours(12)));
                }
                if (random.nextInt(10) == 0) { // a container restarts in its pod
                    String member = ClusterFixture.SEEDS.get(random.nextInt(3));
                    trusted.put(member, secret(member).authorities());
                }
            }
            assertThat(trusted.values()).as("seed %d", seed).noneMatch(text -> text.contains(first.chain()));
        }

        private Duration upTo(Duration longest) {
            return Duration.ofSeconds(random.nextLong(1, longest.toSeconds()));
        }

        private void pass(Duration time) {
            connect();
            var end = cluster.now.plus(time);
            if (nextRead.isBefore(end)) {
                cluster.now = nextRead;
                connect();
                application = secret(CLIENT);
                nextRead = nextRead.plus(
                        DAY.multipliedBy(Duration.between(nextRead, end).toDays() + 1));
            }
            cluster.now = end;
            connect();
        }

        /** Returns false if the operator has crashed before its last write. */
        private boolean reconcile(boolean mayCrash) {
            var steps = Planned.steps(new CertificateIssuer(cluster.view()).plan());
            int written = mayCrash && random.nextInt(3) == 0 ? random.nextInt(steps.size() + 1) : steps.size();
            steps.subList(0, written).forEach(this::write);
            cluster.secrets.clear();
            secrets.values().forEach(secret -> cluster.secrets.add(IssuedSecret.of(secret)));
            return written == steps.size();
        }

        private void write(Planned step) {
            if (step instanceof Planned.Create create && create.object() instanceof V1Secret secret) {
                secrets.put(secret.getMetadata().uid("uid").getName(), secret);
                return;
            }
            var patch = (Planned.Patch) step;
            var secret = Objects.requireNonNull(secrets.get(patch.name()));
            ((Map<?, ?>) Objects.requireNonNull(patch.patch().get("data")))
                    .forEach((file, text) -> secret.putDataItem(
                            (String) file, Base64.getDecoder().decode((String) text)));
        }

        /** Gives one member a new pod, if its template is not the declared one. */
        private boolean rollOut() {
            var seen = cluster.seen();
            var declared = MemberTemplate.of(seen);
            var behind = seen.owned(PodView.class).stream()
                    .filter(pod -> !pod.template()
                            .orElseThrow()
                            .differingFields(declared)
                            .isEmpty())
                    .findFirst();
            behind.ifPresent(pod -> restart(pod.name()));
            return behind.isPresent();
        }

        private void restart(String member) {
            var seen = cluster.seen();
            cluster.pods.put(
                    member,
                    ClusterFixture.running(
                            new MemberPod(seen, cluster.record(), MemberTemplate.of(seen), ClusterFixture.INITIAL_DATA)
                                    .seed(member)));
            trusted.put(member, secret(member).authorities());
        }

        private IssuedSecret secret(String name) {
            return cluster.secrets.stream()
                    .filter(secret -> secret.name().equals(name))
                    .findFirst()
                    .orElseThrow();
        }

        private void connect() {
            trusted.forEach((member, authorities) -> {
                accept(application, member, authorities);
                accept(secret(CLIENT), member, authorities);
                accept(secret(member), "the application", application.authorities());
                trusted.keySet().forEach(other -> accept(secret(other), member, authorities));
            });
        }

        private void accept(IssuedSecret shown, String other, String authorities) {
            var certificate = shown.certificate();
            var end = ends.computeIfAbsent(List.of(certificate.chain(), authorities), _ -> {
                var signer = Stream.of(authorities.split("(?=-----BEGIN)", -1))
                        .filter(certificate::isSignedBy)
                        .findFirst()
                        .orElseThrow(() -> outage(shown, "is not trusted by " + other));
                return Collections.min(List.of(
                        certificate.expiry().orElseThrow(),
                        new Certificate(signer, "").expiry().orElseThrow()));
            });
            if (cluster.now.isAfter(end)) {
                throw outage(shown, "has expired");
            }
        }

        private AssertionError outage(IssuedSecret shown, String why) {
            return new AssertionError("the certificate of " + shown.name() + " " + why + " on " + cluster.now
                    + "; replay: -Dtest=CertificateLifetimesTest -Doperatorlib.expiry.seeds=1 -Doperatorlib.expiry.first="
                    + seed);
        }
    }
}
