package io.operatorlib.etcd.sim.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.backup.SnapshotRequest;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.coreos.CoreOsOperator;
import io.operatorlib.etcd.internal.integrity.Comparison;
import io.operatorlib.etcd.internal.maintenance.Databases;
import io.operatorlib.etcd.internal.operator.Controllers;
import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.etcd.internal.reconcile.ClusterReconciler;
import io.operatorlib.etcd.internal.restore.RestoreRequest;
import io.operatorlib.etcd.internal.takeback.FirstCluster;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.tls.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Samples;
import testsupport.Slow;

/**
 * Three years of a cluster whose certificates the operator issues, with their real validity, while the operator crashes and members
 * restart. The first authority ends in that time. For the reconciler and for certificates, a simulated second is five days.
 *
 * <p>{@code -Doperatorlib.sim.seeds=20} runs more seeds. {@code CertificateLifetimesTest} runs thousands, without Kubernetes.
 */
@LargeOnly
class EtcdExpiryTest {
    private static final int SEEDS = Samples.size("operatorlib.sim.seeds", 1, 2);
    private static final int FIRST = Integer.getInteger("operatorlib.expiry.first", 1);
    private static final long PACE = Duration.ofDays(5).toSeconds();
    private static final Duration YEAR = Duration.ofDays(365);

    /** The operator asks for a reconcile twice a day. One in twenty days is cheaper, and leaves it less time. */
    private static final Duration SHORTEST_REQUEUE = Duration.ofSeconds(4);

    private final InstallManifestRbac role = TestCluster.shippedRole();

    @Test
    @Slow
    void noConnectionFailsBecauseACertificateOrAnAuthorityHasEnded() {
        for (int seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try (var sim = Sim.seeded(seed)) {
                new Run(sim).live();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "replay: -Dtest=EtcdExpiryTest -Doperatorlib.sim.seeds=1 -Doperatorlib.expiry.first=" + seed,
                        e);
            }
        }
        System.out.println("expiry of certificates: " + SEEDS + " seeds, 0 outages");
    }

    @Test
    void theCheckFindsTheOutageOfAnOperatorThatIsAwayForAYear() {
        assertThatThrownBy(() -> {
                    try (var sim = Sim.seeded(1)) {
                        new Run(sim).cluster.sim().crash(YEAR.multipliedBy(2).dividedBy(PACE));
                        sim.pass(YEAR.plusDays(30).dividedBy(PACE));
                        sim.changed();
                        sim.pass(Duration.ofSeconds(1));
                    }
                })
                .hasStackTraceContaining("has expired");
    }

    private final class Run {
        private final Sim sim;
        private final Instant beginning;
        private final TestCluster cluster;
        private final Certificate first;
        private final Map<String, IssuedSecret> secrets = new TreeMap<>();

        /** etcd reads its certificate for each connection, and the authorities only when it starts. */
        private final IdentityHashMap<EtcdProcess, String> trusted = new IdentityHashMap<>();

        private final Map<List<String>, Instant> ends = new HashMap<>();
        private final Set<String> changed = new TreeSet<>();

        Run(Sim sim) {
            this.sim = sim;
            beginning = sim.scheduler().now().minus(sim.elapsed());
            cluster = TestCluster.of(
                            sim,
                            role,
                            etcd -> Operator.named("etcd-operator")
                                    .crd(CustomResources.CLUSTERS_TODAY)
                                    .controller(Controllers.clusters(etcd).reconcile(this::plan))
                                    .options(ControllerOptions.of(ClusterSpec.KIND)
                                            .expectsFailedPolls()))
                    .withBudgets();
            cluster.kubernetes().server().observe(request -> {
                if (request.changed() && request.resource().equals("secrets")) {
                    changed.add(request.name());
                }
            });
            cluster.editSpec("tls", "{\"clients\": \"Required\"}");

            cluster.editSpec("paused", "true");
            if (sim.seed() % 2 == 0) {
                cluster.create(3);
            } else {
                cluster.withStorage().createOnVolumes(3);
            }
            var age = YEAR.multipliedBy(4).minusDays(sim.scheduler().random().nextInt(300));
            first = Certificate.authority("first", beginning.minus(age), YEAR.multipliedBy(6));
            storeAuthority();
            sim.always("all certificates are accepted", this::check);
            cluster.editSpec("paused", "false");
            cluster.converges(3);
        }

        private void storeAuthority() {
            var owner = cluster.kubernetes().get(TestCluster.CLUSTERS + "/db").orElseThrow();
            var files =
                    new TreeMap<>(Map.of("ca.crt", first.chain(), "tls.crt", first.chain(), "tls.key", first.key()));
            cluster.kubernetes().create(EtcdUsersTest.SECRETS, """
                    {"apiVersion": "v1", "kind": "Secret", "stringData": %s,
                     "metadata": {"name": "db-ca", "labels": {"app": "etcd"}, "ownerReferences": [{"controller": true,
                       "apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdCluster", "name": "db", "uid": "%s"}]}}""".formatted(
                            new Gson().toJson(files), Json.text(owner, "metadata", "uid")));
        }

        private Instant today() {
            return beginning.plus(sim.elapsed().multipliedBy(PACE));
        }

        /** The operator is away for two months at most, and then runs for three at least. */
        void live() {
            var random = sim.scheduler().random();
            while (today().isBefore(beginning.plus(YEAR.multipliedBy(3)))) {
                sim.pass(Duration.ofDays(random.nextInt(150, 300)).dividedBy(PACE));
                if (random.nextBoolean()) {
                    sim.crash(Duration.ofDays(random.nextInt(1, 60)).dividedBy(PACE));
                } else if (cluster.isComplete()) {
                    cluster.model().kill(cluster.model().running(_ -> true).get(random.nextInt(3)));
                }
            }
            cluster.converges(3);
            check();
            assertThat(first.expiry().orElseThrow()).isBefore(today());
            assertThat(secret("db-client").authorities()).doesNotContain(first.chain());
        }

        /** Checks the time up to now with the Secrets as they were, and then as they are. */
        private void check() {
            if (!changed.isEmpty()) {
                connect();
                changed.forEach(name -> cluster.kubernetes()
                        .get(EtcdUsersTest.SECRETS + "/" + name)
                        .ifPresent(json ->
                                secrets.put(name, IssuedSecret.of(JSON.deserialize(json.toString(), V1Secret.class)))));
                changed.clear();
            }
            var running = cluster.model().running(_ -> true);
            trusted.keySet().retainAll(running);
            running.forEach(member ->
                    trusted.putIfAbsent(member, secret(member.flags.name()).authorities()));
            connect();
        }

        private IssuedSecret secret(String name) {
            return Objects.requireNonNull(secrets.get(name), name);
        }

        /** Opens a connection between all members, and between each of them and an application. */
        private void connect() {
            var today = today();
            trusted.forEach((member, authorities) -> {
                accept("db-client", authorities, today);
                accept(member.flags.name(), secret("db-client").authorities(), today);
                trusted.keySet().forEach(other -> accept(other.flags.name(), authorities, today));
            });
        }

        private void accept(String name, String authorities, Instant today) {
            var certificate = secret(name).certificate();
            var end = ends.computeIfAbsent(List.of(certificate.chain(), authorities), _ -> {
                var signer = Stream.of(authorities.split("(?=-----BEGIN)", -1))
                        .filter(certificate::isSignedBy)
                        .findFirst()
                        .orElseThrow(
                                () -> new AssertionError("the certificate of " + name + " is not trusted on " + today));
                return Collections.min(List.of(
                        certificate.expiry().orElseThrow(),
                        new Certificate(signer, "").expiry().orElseThrow()));
            });
            if (today.isAfter(end)) {
                throw new AssertionError("the certificate of " + name + " has expired on " + end);
            }
        }

        /** The operator's own reconciler, on the fast calendar. */
        private Plan<ClusterStatus> plan(Observed<ClusterSpec, ClusterStatus> seen) {
            var plan = ClusterReconciler.plan(FirstCluster.observe(seen.resource())
                    .owned(
                            PodView.class,
                            seen.owned(PodView.class).stream()
                                    .map(pod -> shifted(pod, Duration.between(seen.now(), today())))
                                    .toList())
                    .owned(SnapshotRequest.class, seen.owned(SnapshotRequest.class))
                    .owned(V1ConfigMap.class, seen.owned(V1ConfigMap.class))
                    .owned(V1PodDisruptionBudget.class, seen.owned(V1PodDisruptionBudget.class))
                    .owned(IssuedSecret.class, seen.owned(IssuedSecret.class))
                    .watched(V1PersistentVolumeClaim.class, seen.watched(V1PersistentVolumeClaim.class))
                    .watched(CoreOsOperator.class, seen.watched(CoreOsOperator.class))
                    .watched(RestoreRequest.class, seen.watched(RestoreRequest.class))
                    .externalState(Membership.class, seen.externalState(Membership.class))
                    .externalState(ClusterVersion.class, seen.externalState(ClusterVersion.class))
                    .externalState(NamedSecrets.class, seen.externalState(NamedSecrets.class))
                    .externalState(Databases.class, seen.externalState(Databases.class))
                    .externalState(Comparison.class, seen.externalState(Comparison.class))
                    .externalState(Survivors.class, seen.externalState(Survivors.class))
                    .lastOutcome(seen.lastOutcome())
                    .nonce(seen.nonce())
                    .now(today())
                    .build());
            return plan.requeueAfter()
                    .map(time -> plan.requeueAfter(Collections.max(List.of(time.dividedBy(PACE), SHORTEST_REQUEUE))))
                    .orElse(plan);
        }
    }

    /** A pod that terminates keeps its time for that, or its node would count as lost at once. */
    private static PodView shifted(PodView pod, Duration by) {
        var end = pod.endsAt();
        return end == null
                ? pod
                : new PodView(
                        pod.namespace(),
                        pod.name(),
                        pod.uid(),
                        pod.resourceVersion(),
                        pod.madeAt(),
                        pod.labels(),
                        pod.annotations(),
                        end.plus(by),
                        pod.graceSeconds(),
                        pod.gated(),
                        pod.bound(),
                        pod.phase(),
                        pod.address(),
                        pod.conditions(),
                        pod.containers(),
                        pod.problem(),
                        pod.restoreSteps(),
                        pod.owners(),
                        pod.health(),
                        pod.start(),
                        pod.unrequested());
    }
}
