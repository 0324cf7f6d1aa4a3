package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Measure;
import io.operatorlib.Resource;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus.MemberStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/** The gauges of a cluster, and the docs page about them. */
final class ClusterGaugesTest {
    private static final ClusterStatus.Database DATABASE = new ClusterStatus.Database(30L, 20L, 40, List.of("NOSPACE"));

    @Test
    void gaugesShowTheStatusInNumbers() {
        var status = new ClusterStatus(
                "Degraded",
                3,
                1,
                "3.6.18",
                "1",
                "db-a",
                "db-client",
                List.of(
                        member("db-a", "Voter", "Serving", null),
                        member("db-b", "Voter", "Silent", null),
                        member("db-c", "Voter", "Silent", "CrashLoopBackOff"),
                        member("db-d", "Learner", "Serving", null)),
                null,
                null,
                DATABASE,
                List.of("db-a"),
                null,
                null,
                null);
        var numbers = numbers(ClusterGauges.of(cluster(status)));
        assertThat(numbers)
                .containsEntry("etcd.cluster.size.desired {}", 3.0)
                .containsEntry("etcd.cluster.paused {}", 0.0)
                .containsEntry("etcd.cluster.members {health=Serving, role=Voter}", 1.0)
                .containsEntry("etcd.cluster.members {health=Silent, role=Voter}", 2.0)
                .containsEntry("etcd.cluster.members {health=Serving, role=Learner}", 1.0)
                .containsEntry("etcd.cluster.members {health=Lost, role=Voter}", 0.0)
                .containsEntry("etcd.cluster.members.troubled {}", 1.0)
                .containsEntry("etcd.cluster.database.size.bytes {}", 30.0)
                .containsEntry("etcd.cluster.database.size.in.use.bytes {}", 20.0)
                .containsEntry("etcd.cluster.members.corrupt {}", 1.0)
                .containsEntry("etcd.cluster.quota.bytes {}", 40.0)
                .containsEntry("etcd.cluster.alarms {alarm=NOSPACE}", 1.0)
                .containsEntry("etcd.cluster.alarms {alarm=CORRUPT}", 0.0)
                .containsEntry("etcd.cluster.leader.known {}", 1.0)
                .containsEntry("etcd.cluster.phase {phase=Degraded}", 1.0);
    }

    @Test
    void withoutAStatusOnlyTheSpecIsShown() {
        assertThat(numbers(ClusterGauges.of(cluster(null))))
                .hasSize(2)
                .containsEntry("etcd.cluster.size.desired {}", 3.0);
    }

    @Test
    void thePageDescribesEveryGauge() throws IOException {
        var page = Files.readString(Checkout.file("docs/etcd-operator/monitoring.md"));
        var status = new ClusterStatus(
                "Running", 0, 0, null, null, null, null, List.of(), null, null, DATABASE, null, null, null, null);
        for (Measure measure : ClusterGauges.of(cluster(status))) {
            assertThat(page).contains("| `" + measure.name().replace('.', '_') + "` |");
            measure.tags().keySet().forEach(tag -> assertThat(page).contains("`" + tag + "`"));
        }
    }

    private static Map<String, Double> numbers(List<Measure> measures) {
        return measures.stream()
                .collect(Collectors.toMap(
                        measure -> measure.name() + " " + new TreeMap<>(measure.tags()), Measure::value));
    }

    private static Resource<ClusterSpec, ClusterStatus> cluster(@Nullable ClusterStatus status) {
        var seen = new ClusterFixture("{'size':3,'version':'3.6.18'}").seen();
        return new Resource<>(seen.meta(), seen.spec(), status);
    }

    private static MemberStatus member(String name, String role, String health, @Nullable String message) {
        return new MemberStatus(name, "1", role, health, "3.6.18", message, null, null);
    }
}
