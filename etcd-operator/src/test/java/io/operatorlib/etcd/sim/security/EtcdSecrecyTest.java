package io.operatorlib.etcd.sim.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;
import testsupport.LargeOnly;

/** Searches the log, and each version of the objects of a cluster, for private keys and passwords. */
@LargeOnly
@Isolated("changes the level of the log")
class EtcdSecrecyTest {
    private static final String API = "/apis/etcd.database.coreos.com/v1/namespaces/default/";
    private static final Map<String, String> COLLECTIONS = Map.of(
            "pods",
            TestCluster.PODS,
            "configmaps",
            "/api/v1/namespaces/default/configmaps",
            "persistentvolumeclaims",
            "/api/v1/namespaces/default/persistentvolumeclaims",
            "events",
            "/apis/events.k8s.io/v1/namespaces/default/events",
            "jobs",
            "/apis/batch/v1/namespaces/default/jobs",
            "etcdclusters",
            TestCluster.CLUSTERS,
            "etcdbackups",
            API + "etcdbackups",
            "etcdrestores",
            API + "etcdrestores",
            "secrets",
            EtcdUsersTest.SECRETS);

    private final Logger ours = (Logger) LoggerFactory.getLogger("io.operatorlib");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Set<String> texts = new HashSet<>();
    private final Set<String> secrets = new HashSet<>(Set.of("PRIVATE KEY"));

    @BeforeEach
    void listen() {
        log.start();
        ours.addAppender(log);
        ours.setAdditive(false);
        ours.setLevel(Level.TRACE);
    }

    @AfterEach
    void stopListening() {
        ours.setLevel(null);
        ours.setAdditive(true);
        ours.detachAppender(log);
    }

    private void record(TestCluster cluster, LoggedRequest request) {
        String collection = COLLECTIONS.get(request.resource());
        if (collection != null && request.changed()) {
            cluster.kubernetes().get(collection + "/" + request.name()).ifPresent(object -> {
                if (request.resource().equals("secrets")) {
                    remember(object);
                } else {
                    texts.add(object.toString());
                }
            });
        }
    }

    /** Each key and password as a text, in Base64, and as the bytes that a model class prints. */
    private void remember(JsonObject secret) {
        texts.add(Json.object(secret, "metadata").toString());
        for (String file : List.of("password", "tls.key", "next.key")) {
            String encoded = Json.text(secret, "data", file);
            if (!encoded.isEmpty()) {
                byte[] bytes = Base64.getDecoder().decode(encoded);
                secrets.addAll(List.of(encoded, Arrays.toString(bytes)));
                new String(bytes, StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.length() > 12)
                        .forEach(secrets::add);
            }
        }
    }

    @Test
    void noKeyOrPasswordIsInALogAnEventAStatusAnArgumentOrAConfigMap() {
        try (var sim = Sim.seeded(1)) {
            var cluster = TestCluster.converting(sim, TestCluster.shippedRole())
                    .withBudgets()
                    .withStorage()
                    .withJobs();
            cluster.kubernetes().server().observe(request -> record(cluster, request));
            play(sim, cluster);
        }
        log.list.forEach(line -> texts.add("log: " + line.getFormattedMessage() + line.getKeyValuePairs()
                + line.getMDCPropertyMap() + ThrowableProxyUtil.asString(line.getThrowableProxy())));
        for (String expected : List.of(
                "log: ",
                "UsersChanged",
                "SecretInvalid",
                "--peer-key-file",
                "ETCDCTL_PASSWORD",
                "etcdcluster.json",
                "fetch-snapshot")) {
            assertThat(texts.stream().anyMatch(text -> text.contains(expected)))
                    .as("the search covers %s", expected)
                    .isTrue();
        }
        assertThat(texts.stream().filter(text -> text.contains("cannot be decoded")))
                .isEmpty();
        assertThat(secrets).contains("second-of-root").hasSizeGreaterThan(30);
        assertThat(texts.stream().filter(text -> secrets.stream().anyMatch(text::contains)))
                .isEmpty();
    }

    private static void play(Sim sim, TestCluster cluster) {
        EtcdUsersTest.password(cluster, "root", "first-of-root");
        EtcdUsersTest.password(cluster, "shop", "first-of-shop");
        cluster.editSpec("userSecret", "\"root\"");
        cluster.editSpec("authentication", EtcdUsersTest.SHOP);
        cluster.editSpec("tls", "{\"clients\": \"Required\"}");
        // steps that fail are logged and reported with their text
        var endOfFaults = sim.injectAtWrites(() -> 4, () -> CrashPoint.Moment.REPLY_LOST);
        cluster.createOnVolumes(1);
        cluster.converges(1);
        EtcdUsersTest.password(cluster, "shop", "too-long-".repeat(9));
        EtcdUsersTest.reports(cluster, "SecretInvalid");
        EtcdUsersTest.password(cluster, "shop", "second-of-shop");
        EtcdUsersTest.password(cluster, "root", "second-of-root");
        EtcdUsersTest.accepts(cluster, "root", "second-of-root");
        cluster.kubernetes().delete(EtcdUsersTest.SECRETS + "/db-ca");
        sim.pass(Duration.ofMinutes(2));
        endOfFaults.run();
        cluster.converges(1);
        finish(cluster, "EtcdBackup", "\"store\": {\"type\": \"S3\", \"path\": \"b/etcd\"}");
        finish(cluster, "EtcdRestore", RestoreFields.complete(cluster, "store: {type: S3, path: 'b/etcd'}"));
    }

    private static void finish(TestCluster cluster, String kind, String spec) {
        String collection = API + kind.toLowerCase(Locale.ROOT) + "s";
        cluster.kubernetes().create(collection, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "%s", "metadata": {"name": "once"},
                 "spec": {"cluster": "db", %s}}""".formatted(kind, spec));
        cluster.eventually(
                TestCluster.CONVERGED,
                kind,
                () -> cluster.kubernetes().list(collection).stream()
                        .anyMatch(object -> SimCluster.holds(object, "Ready")));
    }
}
