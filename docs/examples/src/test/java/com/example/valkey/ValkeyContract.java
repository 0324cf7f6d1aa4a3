package com.example.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.RealServers;
import com.example.valkey.Valkey.Login;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Programs;

/**
 * One life of a real Valkey cluster under a writer. The operator is a process with only its generated role, and kubectl and Jedis judge it.
 *
 * <p>The cluster has the images {@code valkey:9.0}, {@code valkey:9.1} and {@code valkey:9.1-rebuilt}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // begin sets the fields
abstract class ValkeyContract {
    private static final String CLUSTER =
            "{apiVersion: example.com/v1, kind: ValkeyCluster, metadata: {name: shop}, spec: {size: %d, image: 'valkey:%s', storage: %s}}";
    private static final String USER =
            "{apiVersion: example.com/v1, kind: ValkeyUser, metadata: {name: cart}, spec: {cluster: shop, keyPrefix: 'cart:'}}";

    final Deque<AutoCloseable> started = new ArrayDeque<>();

    private Path admin;
    private ChildProcess operator;
    private Login login;
    private Writer writer;

    void begin(Path kubeconfig) throws IOException {
        admin = kubeconfig;
        command("create --validate=false -f -")
                .input(ValkeyOperator.operator(new JedisValkey()).rbacManifests())
                .run()
                .successful();
        for (String role : List.of("valkey-operator", "valkey-operator-plans")) {
            kubectl("create clusterrolebinding " + role + " --clusterrole=" + role + " --user=operator");
        }
        JsonObject config = new Gson()
                .toJsonTree(KubeYaml.read(Files.readString(admin)).get(0))
                .getAsJsonObject();
        Json.objects(config, "users")
                .forEach(user -> user.getAsJsonObject("user").addProperty("as", "operator"));
        Files.writeString(admin.resolveSibling("operator"), config.toString());
        startOperator();
        started.push(() -> operator.close());

        apply(USER);
        await(() -> assertThat(message("valkeyuser/cart", "Reconciled"))
                .contains("waiting until the ValkeyCluster shop exists"));
        apply(CLUSTER.formatted(3, "9.0", "1Gi"));
        awaitReady("valkeycluster/shop");
        awaitReady("valkeyuser/cart");
        login = new Login("user-cart", password("cart-login"));
        writer = new Writer(this::addresses, login).start();
        started.push(writer);
        until("the writer has keys", () -> writer.acknowledged() > 200);
    }

    @Test
    @Order(1)
    void noKeyIsLostAndNoClaimIsLeftAlthoughTheOperatorIsKilledInEachChange() {
        change(5, "9.0", () -> addresses().size() == 5);
        change(2, "9.0", () -> !get("statefulset/shop-valkey", ".spec.replicas").equals("5"));
        change(3, "9.0", () -> addresses().size() == 3);
        change(3, "9.1", () -> get("pods", ".items[*].spec.containers[0].image").contains("9.1"));
        for (String address : addresses()) {
            try (var member = connect(address, new Login("default", password("shop-admin")))) {
                assertThat(member.info("server")).contains("valkey_version:9.1");
            }
        }
    }

    private void change(int size, String version, BooleanSupplier halfway) {
        apply(CLUSTER.formatted(size, version, "1Gi"));
        until("the change is under way", halfway);
        Command.signal("KILL", operator.process().pid());
        operator.awaitExit();
        startOperator();
        awaitReady("valkeycluster/shop");
        assertThat(get("persistentvolumeclaims", ".items[*].metadata.name").split(" "))
                .containsExactlyElementsOf(IntStream.range(0, size)
                        .mapToObj(member -> "data-shop-valkey-" + member)
                        .toList());
        assertAllKeysExist();
    }

    private void assertAllKeysExist() {
        int before = writer.acknowledged();
        until("the writer goes on", () -> writer.acknowledged() > before + 100);
        awaitReady("valkeyuser/cart");
        assertThat(writer.findLost()).isEmpty();
        System.out.println("all " + writer.acknowledged() + " keys exist");
    }

    /** The regular listing would take up to a minute. */
    @Test
    @Order(2)
    void aUserCanLogInSoonAfterItsMemberIsBack() {
        var administrator = new Login("default", password("shop-admin"));
        Map<String, Long> back = new HashMap<>();
        Map<String, Duration> delays = new HashMap<>();
        apply(CLUSTER.formatted(3, "9.1-rebuilt", "1Gi"));
        until("the user can log in to three new pods", () -> {
            for (String pod : kubectl(
                            "get pods --no-headers -o custom-columns=:.spec.containers[0].image,:.status.podIP")
                    .lines()
                    .toList()) {
                String address = pod.substring(pod.strip().lastIndexOf(' ') + 1).strip();
                if (pod.contains("rebuilt") && !address.equals("<none>") && canLogIn(address, administrator)) {
                    long since = back.computeIfAbsent(address, _ -> System.nanoTime());
                    if (canLogIn(address, login)) {
                        delays.putIfAbsent(address, Duration.ofNanos(System.nanoTime() - since));
                    }
                }
            }
            return delays.size() == 3;
        });
        System.out.println("from the start of each member to the user's login: " + delays.values());
        awaitReady("valkeycluster/shop");
        assertAllKeysExist();
    }

    @Test
    @Order(3)
    void claimsAreEnlargedIfTheirClassAllowsIt() {
        String storageClass =
                "storageclass/" + get("persistentvolumeclaim/data-shop-valkey-0", ".spec.storageClassName");
        kubectl("patch " + storageClass + " -p {\"allowVolumeExpansion\":false}");
        apply(CLUSTER.formatted(3, "9.1-rebuilt", "2Gi"));
        await(() -> assertThat(message("valkeycluster/shop", "WorkloadsUpToDate"))
                .contains("refuses to enlarge", "data-shop-valkey-2"));
        System.out.println(message("valkeycluster/shop", "WorkloadsUpToDate"));
        awaitReady("valkeycluster/shop");

        kubectl("patch " + storageClass + " -p {\"allowVolumeExpansion\":true}");
        await(() -> assertThat(get("persistentvolumeclaims", ".items[*].spec.resources.requests.storage"))
                .isEqualTo("2Gi 2Gi 2Gi"));

        apply(CLUSTER.formatted(3, "9.1-rebuilt", "1Gi"));
        await(() ->
                assertThat(message("valkeycluster/shop", "WorkloadsUpToDate")).contains("cannot shrink to 1Gi"));
        assertAllKeysExist();
    }

    @Test
    @Order(4)
    void aUserWhoIsDeletedAfterItsClusterCannotLogInWhenThatReturns() {
        writer.close();
        kubectl("delete valkeycluster shop");
        until("the pods are gone", () -> addresses().isEmpty());
        kubectl("delete valkeyuser cart --wait=false");
        await(() -> assertThat(message("valkeyuser/cart", "Reconciled"))
                .contains("may return with the data", "data-shop-valkey-0"));
        System.out.println(message("valkeyuser/cart", "Reconciled"));

        apply(CLUSTER.formatted(1, "9.1", "2Gi"));
        awaitReady("valkeycluster/shop");
        until("the user is gone", () -> get("valkeyuser/cart", ".metadata.name").isEmpty());
        assertThat(addresses()).singleElement().matches(address -> !canLogIn(address, login));
        try (var member = connect(addresses().get(0), new Login("default", password("shop-admin")))) {
            assertThat(member.dbSize()).isGreaterThanOrEqualTo(writer.acknowledged());
        }
    }

    private void startOperator() {
        operator = Command.java(WithoutProbes.class, "-XX:TieredStopAtLevel=1")
                .env("KUBECONFIG", admin.resolveSibling("operator").toString())
                .appendLog(admin.resolveSibling("operator.log"))
                .start();
    }

    /** Tests that run at the same time would compete for the port of the probes. */
    public static final class WithoutProbes {
        private WithoutProbes() {}

        static void main(String[] args) {
            ValkeyOperator.operator(new JedisValkey()).withoutHttpServer().run(args);
        }
    }

    private static Jedis connect(String address, Login as) {
        var member = new Jedis(address, Valkey.PORT, 300);
        try {
            member.auth(as.name(), as.password());
            return member;
        } catch (JedisException e) {
            member.close();
            throw e;
        }
    }

    private static boolean canLogIn(String address, Login as) {
        try {
            connect(address, as).close();
            return true;
        } catch (JedisException _) {
            return false;
        }
    }

    private List<String> addresses() {
        String all = get("pods", ".items[*].status.podIP");
        return all.isEmpty() ? List.of() : List.of(all.split(" "));
    }

    private String password(String secret) {
        return new String(
                Base64.getDecoder().decode(get("secret/" + secret, ".data.password")), StandardCharsets.UTF_8);
    }

    private void awaitReady(String resource) {
        await(() -> {
            String ready = ".status.conditions[?(@.type=='Ready')]";
            assertThat(get(resource, ready + ".status}/{" + ready + ".observedGeneration"))
                    .as(() -> get(resource, ".status"))
                    .isEqualTo("True/" + get(resource, ".metadata.generation"));
        });
    }

    private String message(String resource, String condition) {
        return get(resource, ".status.conditions[?(@.type=='" + condition + "')].message");
    }

    private String get(String object, String path) {
        return kubectl("get --ignore-not-found " + object + " -o jsonpath={" + path + "}")
                .strip();
    }

    /** Repeats the request until the CRD is there. */
    private void apply(String manifest) {
        await(() -> command("apply --server-side -f -")
                .input("---\n" + manifest)
                .run()
                .successful());
    }

    String kubectl(String line) {
        return command(line).run().successful();
    }

    private Command command(String line) {
        return Command.of(Programs.kubectl(), "--kubeconfig", admin, line.split(" "));
    }

    private static void await(Await.Assertion assertion) {
        Await.within(RealServers.PATIENCE).every(Duration.ofMillis(500)).untilAsserted(assertion);
    }

    private static void until(String what, BooleanSupplier condition) {
        Await.within(RealServers.PATIENCE).every(Duration.ofMillis(200)).until(what, condition);
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }
}
