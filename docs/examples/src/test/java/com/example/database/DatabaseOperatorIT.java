package com.example.database;

import static com.example.database.DatabaseOperator.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Servers;

/** The operator on a real PostgreSQL and a real kube-apiserver, with only its generated roles. SQL is the oracle. */
class DatabaseOperatorIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final KindRef DATABASES = KindRef.of(DATABASE);
    private static final KindRef SECRETS = KindRef.assumed("v1", "Secret");
    private static final KindRef NAMESPACES = KindRef.assumed("v1", "Namespace");
    private static final String ODD_USER = "Zoë\"; DROP ROLE \"x'%s? {call} \\";
    private static final String OWN_ROLES = "SELECT rolname FROM pg_roles WHERE rolname !~ '^pg_'";

    private static final String BINDING = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: database-operator%1$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: database-operator%1$s}
            subjects: [{kind: User, name: operator}]
            ---
            """;

    private final Scheduler scheduler = new RealScheduler();
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private PostgresServer postgres;
    private KubeClient client;
    private RunningOperator running;

    @BeforeEach
    void start(@TempDir Path folder, @TempDir Path data) throws Exception {
        postgres = new PostgresServer(data);
        started.push(postgres);
        var server = new KubeApiServerProcess(Programs.kubernetes());
        started.push(server);
        client = new KubeClient(server.api());
        Path admin = Files.writeString(folder.resolve("admin"), server.kubeconfig());
        started.push(Servers.controllerManager(admin, "namespace")
                .log(folder.resolve("log"))
                .start());
        Operator operator = DatabaseOperator.operator(new PostgresRoles(), new PostgresCatalogs());
        Command.of(Programs.kubectl(), "--kubeconfig", admin, "create", "--validate=false", "-f", "-")
                .input(BINDING.formatted("") + BINDING.formatted("-plans") + operator.rbacManifests())
                .run()
                .successful();
        Path limited = Files.writeString(
                folder.resolve("operator"), server.kubeconfig().replace("{token:", "{as: operator, token:"));
        running = operator.start(OperatorEnvironment.of(KubeApis.fromKubeconfig(limited), scheduler)
                .clusterName("east"));
        started.push(() -> running.stop(Duration.ofSeconds(10)));
        await(() -> assertThat(running.ready()).as("%s", running.problems()).isTrue());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Test
    void aDatabaseSurvivesMishapsAndGoesWithItsNamespace() throws Exception {
        createNamespace("one");
        client.create(
                DATABASES,
                "one",
                json(Map.of(
                        "apiVersion",
                        "example.com/v1",
                        "kind",
                        "Database",
                        "metadata",
                        Map.of("name", "shop"),
                        "spec",
                        Map.of("server", "admin"))),
                "user");
        awaitReady("one");
        logIn("one", "one_shop_user", "CREATE TABLE orders AS SELECT 'tea'");
        logIn("one", "one_shop_user", "COMMENT ON DATABASE one_shop IS 'from a migration'");
        assertThat(postgres.ask("SELECT oid FROM pg_database WHERE datname = 'one_shop'"))
                .containsExactly(Json.text(get("one"), "status", "oid"));

        repairsARoleThatIsDroppedByHand();
        givesARestoredResourceItsOwnDatabase();
        carriesOutAnEditAfterARestartOfTheServer();
        leavesATakenNameAlone();
        asksBeforeItReplacesADroppedDatabase();

        postgres.ask("ALTER DATABASE two_shop RENAME TO before_restore");
        List.of("one", "two")
                .forEach(name -> client.delete(NAMESPACES, new ResourceKey("", name), DeleteOptions.DEFAULT));
        leavesARenamedDatabaseToTheAdministrator();
        await(() -> assertThat(List.of("one", "two"))
                .allMatch(name ->
                        client.find(NAMESPACES, new ResourceKey("", name)).isEmpty()));
        assertThat(postgres.ask(OWN_ROLES)).containsExactlyInAnyOrder(PostgresServer.ADMIN, "west");
        assertThat(postgres.ask("SELECT datname FROM pg_database WHERE NOT datistemplate"))
                .containsExactly("postgres");
    }

    private void repairsARoleThatIsDroppedByHand() throws Exception {
        postgres.ask("DROP ROLE one_shop_user");
        running.trigger(DATABASE, new ResourceKey("one", "shop")); // in place of waiting for the next listing
        await(() -> assertThat(logIn("one", "one_shop_user", "TABLE orders")).containsExactly("tea"));
    }

    /** With the requests of a backup tool: a creation, and then a patch that restores the managed fields. */
    private void givesARestoredResourceItsOwnDatabase() throws Exception {
        createNamespace("two");
        restore(SECRETS, "shop-login");
        restore(DATABASES, "shop");
        awaitReady("two");
        assertThat(logIn("two", "two_shop_user", "SELECT current_database()")).containsExactly("two_shop");
    }

    private void restore(KindRef kind, String name) {
        JsonObject object = client.get(kind, new ResourceKey("one", name));
        JsonObject meta = Json.object(object, "metadata");
        JsonObject fields = Json.with(new JsonObject(), "managedFields", meta.get("managedFields"));
        meta.keySet().retainAll(List.of("name", "labels", "annotations", "finalizers"));
        client.create(kind, "two", object, "velero");
        client.mergePatch(
                kind, new ResourceKey("two", name), Json.with(new JsonObject(), "metadata", fields), "velero");
    }

    private void carriesOutAnEditAfterARestartOfTheServer() throws Exception {
        postgres.stop();
        edit(Map.of("user", ODD_USER, "connections", 7));
        await(() -> assertThat(SimCluster.holds(get("one"), "Ready")).isFalse());
        postgres.start();
        awaitReady("one");
        assertThat(logIn("one", ODD_USER, "TABLE orders")).containsExactly("tea");
        assertThat(postgres.ask(OWN_ROLES + " AND rolconnlimit = 7")).containsExactly(ODD_USER);
        assertThat(postgres.ask(OWN_ROLES)).doesNotContain("one_shop_user");
    }

    /** It belongs to a resource of the same namespace and name in another Kubernetes cluster. */
    private void leavesATakenNameAlone() throws Exception {
        postgres.ask("CREATE ROLE west LOGIN PASSWORD 'theirs'; COMMENT ON ROLE west IS 'west/databases/one/shop'");
        edit(Map.of("user", "west"));
        await(() -> assertThat(get("one").toString())
                .contains("Perform the creation of the role west: ERROR: role \\\"west\\\" already exists"));
        assertThat(postgres.ask("postgres", "west", "theirs", "SELECT 1")).containsExactly("1");
        assertThat(logIn("one", ODD_USER, "TABLE orders")).containsExactly("tea");
    }

    private void asksBeforeItReplacesADroppedDatabase() throws Exception {
        postgres.ask("DROP DATABASE two_shop WITH (FORCE)");
        running.trigger(DATABASE, new ResourceKey("two", "shop"));
        await(() -> assertThat(get("two").toString()).contains("ObjectLost"));
        assertThat(postgres.ask("SELECT datname FROM pg_database")).doesNotContain("two_shop");

        String record = get("two").toString().replaceFirst(".*remove the annotation (\\S+) from.*", "$1");
        client.mergePatch(
                DATABASES,
                new ResourceKey("two", "shop"),
                Json.parse("{\"metadata\": {\"annotations\": {\"" + record + "\": null}}}"),
                "user");
        awaitReady("two");
        assertThat(logIn("two", "two_shop_user", "SELECT current_database()")).containsExactly("two_shop");
    }

    /** The last backup would not find it. */
    private void leavesARenamedDatabaseToTheAdministrator() throws Exception {
        await(() -> assertThat(get("two").toString()).contains("owner of database before_restore"));
        postgres.ask("DROP DATABASE before_restore");
        running.trigger(DATABASE, new ResourceKey("two", "shop"));
    }

    private void createNamespace(String name) {
        client.create(NAMESPACES, "", json(Map.of("metadata", Map.of("name", name))), "user");
        var login =
                Map.of("url", postgres.url("postgres"), "user", PostgresServer.ADMIN, "password", PostgresServer.ADMIN);
        client.create(SECRETS, name, json(Map.of("metadata", Map.of("name", "admin"), "stringData", login)), "user");
    }

    private List<String> logIn(String namespace, String user, String sql) {
        String encoded = Json.text(client.get(SECRETS, new ResourceKey(namespace, "shop-login")), "data", "password");
        return postgres.ask(
                namespace + "_shop",
                user,
                new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8),
                sql);
    }

    private void edit(Map<String, ?> spec) {
        client.mergePatch(DATABASES, new ResourceKey("one", "shop"), json(Map.of("spec", spec)), "user");
    }

    private JsonObject get(String namespace) {
        return client.get(DATABASES, new ResourceKey(namespace, "shop"));
    }

    private static JsonObject json(Map<String, ?> fields) {
        return Codec.SHARED.encodePatch(fields);
    }

    private void awaitReady(String namespace) throws InterruptedException {
        await(() -> assertThat(SimCluster.holds(get(namespace), "Ready"))
                .as("%s", get(namespace).get("status"))
                .isTrue());
    }

    private void await(Runnable assertion) {
        Await.within(PATIENCE).untilAsserted(IllegalStateException.class, assertion::run);
    }
}
