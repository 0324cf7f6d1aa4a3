package compatibility.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.BlindSpots;
import io.operatorlib.testing.CrashPoints;
import io.operatorlib.testing.HarmTable;
import io.operatorlib.testing.Scenario;
import io.operatorlib.testing.ShippedRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the operator with no more rights than the roles that it prints. */
class CacheRolesTest {
    private static final Duration SOON = Duration.ofMinutes(5);

    @Test
    void itsRolesAreEnoughEvenWhenItCrashesOrMissesEvents(@TempDir Path folder) throws IOException {
        ShippedRole role = ShippedRole.read("cache-operator", manifest(folder));
        Scenario published = sim -> {
            var world = CacheWorld.restricted(sim, role);
            sim.eventually(
                    SOON,
                    "the kind is served",
                    () -> world.cluster().server().served().stream()
                            .anyMatch(kind -> kind.kind().equals("Cache")));
            world.cluster().create("/apis/example.com/v1/namespaces/default/caches", """
                    {"apiVersion": "example.com/v1", "kind": "Cache", "metadata": {"name": "shop"},
                     "spec": {"replicas": 1, "hosts": ["shop.example.com"]}}""");
            sim.eventually(
                    SOON, "the host name is published", () -> world.records().containsKey("shop.example.com"));
            world.cluster().delete(CacheChaosTest.SHOP);
            sim.eventually(
                    SOON,
                    "the cache is gone",
                    () -> world.cluster().get(CacheChaosTest.SHOP).isEmpty());
            assertThat(world.records()).isEmpty();
            assertThat(world.cluster().roleUse().forbidden()).isEmpty();
        };
        HarmTable crashes = CrashPoints.of("roles", 1, 20, published).orThrow();
        HarmTable missed = BlindSpots.of("roles", 1, BlindSpots.Ways.BY_TURNS, 60, published)
                .orThrow();
        assertThat(crashes.runs() + missed.runs()).isGreaterThan(3);
    }

    private static Path manifest(Path folder) throws IOException {
        String roles = CacheOperator.operator(new HostsFolder(folder), seen -> new CacheAgent.Members(new TreeMap<>()))
                .roles();
        return Files.writeString(
                folder.resolve("install.yaml"),
                String.join("---\n", """
                {apiVersion: v1, kind: Namespace, metadata: {name: cache-operator}}
                """, """
                {apiVersion: v1, kind: ServiceAccount, metadata: {name: cache-operator, namespace: cache-operator}}
                """, binding("cache-operator"), binding("cache-operator-plans"), roles));
    }

    private static String binding(String role) {
        return """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: %1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %1$s}
                subjects: [{kind: ServiceAccount, name: cache-operator, namespace: cache-operator}]
                """.formatted(role);
    }
}
