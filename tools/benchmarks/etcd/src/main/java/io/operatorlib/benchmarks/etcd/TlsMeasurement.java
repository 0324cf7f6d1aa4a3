package io.operatorlib.benchmarks.etcd;

import io.etcd.jetcd.Client;
import io.grpc.netty.GrpcSslContexts;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.JetcdEtcd;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.testing.story.Teller;
import io.operatorlib.tls.Certificate;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * Changes a cluster of three from plain text to TLS, renews its certificate, replaces its authority and turns authentication on,
 * by the operator and then by hand, while a client writes. The client knows all members, goes to the next one when one fails, and
 * is a user by its certificate.
 *
 * <p>The certificates are in a named Secret, because the operator takes days to replace an authority of its own.
 */
final class TlsMeasurement {
    private static final String PREFIX = "tls/";
    private static final Duration VALIDITY = Duration.ofDays(90);
    private static final int HANDSHAKE_MILLIS = 10_000;

    /** So many writes are acknowledged before and after each step. */
    private static final int WRITES = 200;

    private final EtcdAdmin admin;
    private final SortedMap<String, Path> etcds;
    private final Path folder;

    /** @param folder for the cluster by hand */
    TlsMeasurement(EtcdAdmin admin, SortedMap<String, Path> etcds, Path folder) {
        this.admin = admin;
        this.etcds = etcds;
        this.folder = folder;
    }

    private enum Change {
        PLAIN_TO_TLS,
        LEAF_RENEWAL,
        CA_ROTATION,
        AUTHENTICATION_ON
    }

    private record Result(Duration time, long acknowledged, long lost, LoadWriter.Gap gap) {}

    void run(int rounds) throws Exception {
        // otherwise the first run alone would include the time in which this JVM loads and compiles the writer's TLS
        byHand(etcds.values().iterator().next(), "warm-up", Map.of());
        for (var etcd : etcds.entrySet()) {
            var operator = new ArrayList<Map<Change, Result>>();
            var byHand = new ArrayList<Map<Change, Result>>();
            for (int round = 0; round < rounds; round++) {
                String name = "tls-" + etcd.getKey().replace('.', '-') + "-" + round;
                operator.add(new Run(new SecuredByOperator(admin, name, etcd.getKey()), name).all(Map.of()));
                admin.delete(name);
                Timing.until("nothing of " + name, () -> admin.remainingObjects(name) == 0);
                byHand.add(byHand(etcd.getValue(), "by-hand", operator.get(round)));
            }
            for (var change : Change.values()) {
                print(etcd.getKey() + " " + change, operator, byHand, List.of(change));
            }
            print(etcd.getKey() + " all steps", operator, byHand, List.of(Change.values()));
        }
    }

    private Map<Change, Result> byHand(Path etcd, String name, Map<Change, Result> other) throws Exception {
        try (var three = ManualCluster.create(etcd, folder);
                var client = new JetcdEtcd()) {
            return new Run(new SecuredByHand(three, client, folder), name).all(other);
        }
    }

    private static void print(
            String title, List<Map<Change, Result>> operator, List<Map<Change, Result>> byHand, List<Change> changes) {
        System.out.println(title + ": operator " + row(operator, changes) + "; by hand " + row(byHand, changes));
    }

    private static String row(List<Map<Change, Result>> runs, List<Change> changes) {
        List<List<Result>> rounds = runs.stream()
                .map(run -> changes.stream()
                        .map(change -> Objects.requireNonNull(run.get(change)))
                        .toList())
                .toList();
        var results = rounds.stream().flatMap(List::stream).toList();
        var gaps = rounds.stream()
                .map(round -> round.stream()
                        .mapToLong(result -> result.gap().length().toMillis())
                        .max()
                        .orElseThrow())
                .sorted()
                .toList();
        return results.stream().mapToLong(Result::lost).sum() + " of "
                + results.stream().mapToLong(Result::acknowledged).sum() + " writes lost, longest gap: median "
                + gaps.get(gaps.size() / 2) + " ms of " + gaps;
    }

    /** All changes of one cluster, and its application. */
    private static final class Run {
        private final SecuredCluster cluster;
        private final String name;
        private Certificate authority = Certificate.authority("first", Instant.now(), VALIDITY);
        private Certificate leaf;
        private volatile Credentials application = Credentials.NONE;

        Run(SecuredCluster cluster, String name) {
            this.cluster = cluster;
            this.name = name;
            this.leaf = issue(authority, name);
        }

        private static Certificate issue(Certificate authority, String cluster) {
            var names = List.of(
                    "*." + cluster + ".default.svc",
                    "localhost",
                    "127.0.0.1",
                    ManualCluster.host(1),
                    ManualCluster.host(2),
                    ManualCluster.host(3));
            return authority.issue(SecuredCluster.USER, names, Instant.now(), VALIDITY);
        }

        /** @param other without restarts, the longest gap grows with the time alone, so such a step lasts as long as in that run */
        Map<Change, Result> all(Map<Change, Result> other) throws Exception {
            var results = new EnumMap<Change, Result>(Change.class);
            for (var change : Change.values()) {
                try (var writer = LoadWriter.start(PREFIX + change + "/", this::urls, this::client)) {
                    writes(writer);
                    writer.forgetGaps();
                    long begin = System.nanoTime();
                    make(change, writer);
                    writes(writer);
                    var compared = other.get(change);
                    if (compared != null && (change == Change.LEAF_RENEWAL || change == Change.AUTHENTICATION_ON)) {
                        Thread.sleep(Math.max(
                                0, compared.time().minus(Timing.since(begin)).toMillis()));
                    }
                    var time = Timing.since(begin);
                    long lost = writer.stopAndCountLost();
                    var gap = writer.longestGap();
                    results.put(change, new Result(time, writer.acknowledged(), lost, gap));
                    System.out.println("  " + name + " " + change + ": " + Teller.seconds(time) + ", longest gap "
                            + gap.length().toMillis() + " ms with the failed tries " + gap.tries());
                }
            }
            return results;
        }

        private static void writes(LoadWriter writer) throws Exception {
            long goal = writer.acknowledged() + WRITES;
            Timing.until(WRITES + " writes", () -> writer.acknowledged() >= goal);
        }

        private void make(Change change, LoadWriter writer) throws Exception {
            switch (change) {
                case PLAIN_TO_TLS -> {
                    cluster.store(leaf, authority.chain());
                    cluster.acceptTls();
                    warmUp();
                    load(authority.chain());
                    writes(writer);
                    cluster.requireTls();
                }
                case LEAF_RENEWAL -> renew(authority.chain());
                case CA_ROTATION -> {
                    var next = Certificate.authority("second", Instant.now(), VALIDITY);
                    String both = authority.chain() + next.chain();
                    load(both);
                    cluster.trust(leaf, both);
                    authority = next;
                    renew(both);
                    cluster.trust(leaf, next.chain());
                }
                case AUTHENTICATION_ON -> cluster.requireUsers(PREFIX);
            }
        }

        /** The first TLS connection of a JVM takes a second or more, which is no gap of the cluster. */
        private void warmUp() throws Exception {
            try (var client = encrypted("https://" + cluster.members().get(0), credentials(authority.chain()))) {
                client.getClusterClient().listMember().get(HANDSHAKE_MILLIS, TimeUnit.MILLISECONDS);
            }
        }

        private void renew(String authorities) throws Exception {
            leaf = issue(authority, name);
            cluster.store(leaf, authorities);
            for (String member : cluster.members()) {
                Timing.until(member + " shows its new certificate", () -> showsLeaf(member, authorities));
            }
            load(authorities);
        }

        private boolean showsLeaf(String member, String authorities) throws Exception {
            Thread.sleep(500); // handshakes without a pause would slow the writer down
            var url = URI.create("https://" + member);
            try (var socket = (SSLSocket)
                    leaf.clientContext(authorities).getSocketFactory().createSocket(url.getHost(), url.getPort())) {
                socket.setSoTimeout(HANDSHAKE_MILLIS);
                byte[] shown = socket.getSession().getPeerCertificates()[0].getEncoded();
                return leaf.chain()
                        .replaceAll("\\s", "")
                        .contains(Base64.getEncoder().encodeToString(shown));
            }
        }

        /** The application reads its files again, and opens new connections. */
        private void load(String authorities) {
            application = credentials(authorities);
        }

        private Credentials credentials(String authorities) {
            return new Credentials(authorities, leaf.chain(), leaf.key(), "", "");
        }

        /** The writer keeps one client for each URL, so other credentials give other URLs. */
        private List<String> urls() {
            var now = application;
            return cluster.members().stream()
                    .map(member -> now.equals(Credentials.NONE)
                            ? "http://" + member
                            : "https://" + member + "#" + now.hashCode())
                    .toList();
        }

        private Client client(String url) {
            return url.startsWith("https") ? encrypted(url, application) : MemberAccess.client(url);
        }

        private static Client encrypted(String url, Credentials with) {
            try {
                return Client.builder()
                        .target("dns:///" + URI.create(url).getAuthority())
                        .authority("localhost")
                        .sslContext(GrpcSslContexts.forClient()
                                .trustManager(stream(with.authorities()))
                                .keyManager(stream(with.certificate()), stream(with.key()))
                                .build())
                        .waitForReady(false)
                        .build();
            } catch (SSLException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
