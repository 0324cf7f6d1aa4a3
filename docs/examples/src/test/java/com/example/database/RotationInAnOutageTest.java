package com.example.database;

import static com.example.database.DatabaseOperator.CATALOG;
import static com.example.database.DatabaseOperator.ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.database.DatabaseOperator.Catalog;
import com.example.database.DatabaseOperator.Role;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.testing.InMemoryObjects;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimulatedKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** {@link FrozenServerIT} shows the same with a real PostgreSQL. */
@LargeOnly
class RotationInAnOutageTest {
    private static final String DATABASES = "/apis/example.com/v1/namespaces/default/databases";

    private final InMemoryObjects<Role> roles = new InMemoryObjects<>();
    private final InMemoryObjects<Catalog> catalogs = new InMemoryObjects<>();
    private boolean down;

    private final class FailingCatalogs implements ExternalClient<Catalog> {
        @Override
        public Map<String, Catalog> list(ExternalCall call) throws IOException {
            if (down) {
                throw new IOException("connection refused");
            }
            return catalogs.list(call);
        }

        @Override
        public void create(ExternalCall call, String name, Catalog wanted) {
            catalogs.create(call, name, wanted);
        }

        @Override
        public void update(ExternalCall call, String name, Catalog wanted) {
            catalogs.update(call, name, wanted);
        }

        @Override
        public void delete(ExternalCall call, String name) {
            catalogs.delete(call, name);
        }
    }

    private static String readPassword(SimCluster cluster) {
        var data =
                cluster.get(V1Secret.class, "shop-login").map(V1Secret::getData).orElseThrow();
        return new String(data.get("password"), StandardCharsets.UTF_8);
    }

    @Test
    void theSecretChangesAlthoughAListingThatThePlanReadsFails() {
        try (var sim = Sim.seeded(1)) {
            var simulatedRoles = SimulatedKind.of(sim, ROLE, roles);
            var simulatedCatalogs = SimulatedKind.of(sim, CATALOG, new FailingCatalogs());
            var cluster = SimCluster.running(
                    sim,
                    ports -> DatabaseOperator.operator(simulatedRoles.client(ports), simulatedCatalogs.client(ports)));
            cluster.create("/api/v1/namespaces/default/secrets", "{\"metadata\": {\"name\": \"admin\"}}");
            sim.pass(Duration.ofMinutes(1));
            cluster.create(DATABASES, """
                    {"apiVersion": "example.com/v1", "kind": "Database", "metadata": {"name": "shop"}, "spec": {"server": "admin"}}""");
            sim.pass(Duration.ofMinutes(2));
            String first = readPassword(cluster);

            down = true;
            sim.pass(Duration.ofMinutes(2));
            cluster.patch(DATABASES + "/shop", "{\"metadata\": {\"annotations\": {\"example.com/rotate\": \"now\"}}}");
            sim.pass(Duration.ofMinutes(1));
            String second = readPassword(cluster);
            assertThat(second).isNotEqualTo(first);

            down = false;
            sim.pass(Duration.ofMinutes(10));
            assertThat(roles.password("default_shop_user")).contains(second);
        }
    }
}
