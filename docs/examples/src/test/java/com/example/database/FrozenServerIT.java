package com.example.database;

import static com.example.database.DatabaseOperator.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Slow;

/**
 * A real PostgreSQL stops answering, and later goes on. The example allows ten calls a second, so 300 resources take a quarter of an hour:
 * {@code -Doperatorlib.frozen.resources=300 -Doperatorlib.tests.deadlineSeconds=0}.
 */
@Slow
class FrozenServerIT {
    private static final int RESOURCES = Integer.getInteger("operatorlib.frozen.resources", 20);

    /** The server counts as down after two minutes at most: one until the next listings, and one until their deadline. */
    private static final Duration FREEZE = Duration.ofMinutes(3);

    private static final Duration PATIENCE = Duration.ofMinutes(3).plusSeconds(3L * RESOURCES);
    private static final Duration SAMPLE = Duration.ofMillis(100);

    /** Measured with release 0.5.0 and 300 resources: eight listings, and eight more that were just past their deadline. */
    private static final int MOST_CONNECTIONS = 16;

    private static final KindRef DATABASES = KindRef.of(DATABASE);
    private static final KindRef SECRETS = KindRef.assumed("v1", "Secret");
    private static final String EDITED = "d7";

    private final RealScheduler scheduler = new RealScheduler();
    private final ApiServer server = ApiServer.create(scheduler);
    private final KubeClient client = new KubeClient(server.as(Caller.ADMIN));
    private long mostConnections;

    @Test
    void anEditReachesItsChildAndTheServerGetsNoStormOfConnections(@TempDir Path data) throws Exception {
        try (var postgres = new PostgresServer(data)) {
            RunningOperator running = DatabaseOperator.operator(new PostgresRoles(), new PostgresCatalogs())
                    .start(OperatorEnvironment.of(server.as(Caller.ADMIN), scheduler)
                            .clusterName("east"));
            try {
                Await.until("the operator is ready", running::ready);
                createAll(postgres);
                postgres.freeze(true);
                try {
                    editDuringFreeze(postgres, running);
                } finally {
                    postgres.freeze(false);
                }
                awaitAllReady();
                assertThat(postgres.ask("SELECT rolconnlimit FROM pg_roles WHERE rolname = 'default_d7_user'"))
                        .containsExactly("20");
            } finally {
                running.stop(Duration.ofSeconds(10));
            }
        }
    }

    private void createAll(PostgresServer postgres) {
        client.create(SECRETS, "default", Json.parse("""
                {"metadata": {"name": "admin"}, "stringData": {"url": "%s", "user": "admin", "password": "admin"}}
                """.formatted(postgres.url("postgres"))), "user");
        for (int i = 0; i < RESOURCES; i++) {
            client.create(DATABASES, "default", Json.parse("""
                    {"metadata": {"name": "d%d"}, "spec": {"server": "admin"}}""".formatted(i)), "user");
        }
        awaitAllReady();
    }

    /** The edit comes after two thirds of the freeze, and has the last third to reach the Secret. */
    private void editDuringFreeze(PostgresServer postgres, RunningOperator running) throws IOException {
        String password = readPassword();
        watch(postgres, running, FREEZE.multipliedBy(2).dividedBy(3));
        client.mergePatch(DATABASES, new ResourceKey("default", EDITED), Json.parse("""
                {"metadata": {"annotations": {"example.com/rotate": "now"}}, "spec": {"connections": 20}}"""), "user");
        Duration waited = Duration.ZERO;
        for (; readPassword().equals(password); waited = waited.plusSeconds(1)) {
            assertThat(waited).as("the wait for the Secret").isLessThan(FREEZE.dividedBy(3));
            watch(postgres, running, Duration.ofSeconds(1));
        }
        watch(postgres, running, FREEZE.dividedBy(3).minus(waited));

        System.out.println(
                "the edit took " + waited.toSeconds() + " s, and the server had " + mostConnections + " connections");
        assertThat(mostConnections).isBetween(1L, (long) MOST_CONNECTIONS);
        assertThat(get(EDITED).get("status").toString()).contains("each role can be listed");
    }

    private void watch(PostgresServer postgres, RunningOperator running, Duration time) throws IOException {
        for (long end = scheduler.nanoTime() + time.toNanos(); end - scheduler.nanoTime() > 0; ) {
            mostConnections = Math.max(mostConnections, postgres.countConnections());
            assertThat(running.healthy()).isTrue();
            Await.pause(SAMPLE);
        }
    }

    private void awaitAllReady() {
        Await.within(PATIENCE)
                .every(Duration.ofSeconds(1))
                .until(
                        "all databases are ready",
                        () -> IntStream.range(0, RESOURCES)
                                .mapToObj(i -> get("d" + i))
                                .allMatch(
                                        one -> SimCluster.holds(one, "Ready") && SimCluster.holds(one, "Reconciled")));
    }

    private JsonObject get(String name) {
        return client.get(DATABASES, new ResourceKey("default", name));
    }

    private String readPassword() {
        return Json.text(client.get(SECRETS, new ResourceKey("default", EDITED + "-login")), "data", "password");
    }
}
