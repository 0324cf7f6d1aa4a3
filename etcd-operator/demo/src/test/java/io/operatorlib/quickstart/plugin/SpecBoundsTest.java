package io.operatorlib.quickstart.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.ClaimMetadata;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResources;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.DisruptionBudget;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.maintenance.MaintenanceSteps;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.migration.SpecBounds;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import testsupport.Samples;

/** Gives the same generated specs to the dry run of a migration and to the operator, which have separate code for their rules. */
class SpecBoundsTest {
    private static final int SPECS = 5000;

    /** A field, and values for it on both sides of its bounds. */
    private static final List<String> FIELDS = """
            size: 1, 2, 3, 4, 5, 7
            version: '3.5.10', '3.5.35', 'v3.6.16', '3.7.3', '3.8.0'
            options.quotaBackendBytes: 0, -1, 16777215, 16777216, '16M', '16Mi', '0.015625Gi', '17e6', '1Ti', '16384Ki', '4000000000m'
            options.maxRequestBytes: 0, 1023, 1024, '1k', '1Ki', '16Mi', 16777217, 52428800, '128Mi', 134217729, '134M', '135M', '32Gi'
            options.signedTokens: true, false
            options.flags.auth-token: simple, ''
            disruptionBudget.enabled: true, false
            disruptionBudget.maxUnavailable: 0, 1, 2, 3
            tls.requireClientCertificate: true, false
            tls.clusterDomain: '', corp, '.cluster.local.', 'a b', '.', 'corp.7'
            tls.extraNames: [''], [old], ['*.Old.shop.'], ['10.0.0.1'], ['10.0.0.256'], ['fd00::7'], ['1:2:3'], ['old:2379'], [a_b], ['a-']
            authentication.users: [{name: a}], [{name: a, secret: ''}], [{name: a, secret: a}]
            clientService.type: '', ClusterIP, NodePort, LoadBalancer
            clientService.nodePort: 0, 30000
            clientService.loadBalancerSourceRanges: [''], ['10.0.0.0/8']
            clientService.labels: {team: a}, {app: a}, {etcd_node: a}, {'etcd.database.coreos.com/a': a}
            storage.persistent.labels: {team: a}, {app: a}
            maintenance.requests.moveLeaderTo: a
            """.lines().toList();

    private static final List<String> FLAGS = List.of("""
            auth-token-ttl bcrypt-cost backend-batch-interval backend-batch-limit log-level metrics grpc-keepalive-interval
            grpc-keepalive-min-time grpc-keepalive-timeout max-concurrent-streams max-snapshots max-wals cipher-suites tls-min-version
            tls-max-version compaction-batch-limit compaction-sleep-interval corrupt-check-time warning-apply-duration
            watch-progress-notify-interval cors name""".split("\\s", -1));

    private static final List<String> VALUES =
            List.of("", "0", "10", "010", "-1", "5s", "1h30m", ".5s", "warn", "WARN", "basic", "TLS1.3", "TLS1.1");

    private final Random random = new Random(Samples.firstSeed(1));

    @Test
    void theDryRunAndTheOperatorAcceptTheSameSpecs() {
        int accepted = 0;
        int refused = 0;
        for (int i = 0; i < SPECS; i++) {
            var generated = generate();
            var plugin = new SpecBounds(generated);
            var spec = new Gson().fromJson(generated.json(), ClusterSpec.class);
            var refusal = findRefusal(spec);
            if (!plugin.listProblems().isEmpty()) {
                refused++;
                assertThat(refusal)
                        .as("%s: %s", generated, plugin.listProblems())
                        .isPresent();
            } else if (plugin.listUnchecked().isEmpty()) {
                accepted++;
                assertThat(refusal).as("%s", generated).isEmpty();
                assertThat(plugin.findSnapshotResources().map(own -> own.text("limits.memory")))
                        .isEqualTo(ProgramResources.findRaisedMemory(spec.plainOptions()));
            }
        }
        System.out.println("of " + SPECS + " specs, " + accepted + " are accepted, and " + refused + " refused");
        assertThat(List.of(accepted, refused)).allMatch(count -> count > SPECS / 5);
    }

    private static Optional<String> findRefusal(ClusterSpec spec) {
        return SpecCheck.problem(Ownership.meta(new V1ObjectMeta().name("db")), spec)
                .or(() -> ClaimMetadata.problem(spec))
                .or(() -> DisruptionBudget.problem(spec))
                .or(() -> MaintenanceSteps.problem(spec));
    }

    private Doc generate() {
        var spec =
                Doc.parse("{size: 3, version: '3.6.16', storage: {persistent: {size: 8Gi}}, tls: {clients: Required}}");
        for (String line : FIELDS) {
            if (random.nextInt(8) == 0) {
                var parts = line.split(": ", 2);
                spec = spec.with(
                        parts[0], pick(Doc.parse("{all: [" + parts[1] + "]}").list("all")));
            }
        }
        if (random.nextInt(4) == 0) {
            spec = spec.with("options.autoCompactionMode", pick(List.of("periodic", "revision")))
                    .with("options.autoCompactionRetention", pick(List.of("", "1000", "30m")));
        }
        String flag = pick(FLAGS);
        for (String prefix : List.of("", "experimental-")) {
            if (random.nextInt(prefix.isEmpty() ? 3 : 8) == 0) {
                spec = spec.with("options.flags." + prefix + flag, pick(VALUES));
            }
        }
        return spec;
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
