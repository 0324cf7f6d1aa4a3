package io.operatorlib.etcd.model;

import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.JetcdEtcd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import testsupport.ChildProcess;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Servers;

/** Runs processes of real etcd on loopback addresses. */
final class RealTestbed implements EtcdTestbed {
    private static final Duration WRITE = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]*)\"");

    private final Path program;
    private final Path folder;
    private final String network;
    private final Etcd etcd;
    private final Runnable closeEtcd;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(WRITE).build();
    private final Map<String, ChildProcess> processes = new TreeMap<>();
    private final Map<String, Path> programs = new TreeMap<>();

    /**
     * Creates a testbed.
     *
     * @param network the first three bytes of the members' addresses
     */
    private RealTestbed(Path program, String network, Etcd etcd, Runnable closeEtcd) throws IOException {
        this.program = program;
        this.network = network;
        this.etcd = etcd;
        this.closeEtcd = closeEtcd;
        this.folder = Files.createTempDirectory("etcd-contract");
    }

    /** Creates a testbed for the operator's client. */
    static RealTestbed open() throws IOException {
        var etcd = new JetcdEtcd();
        return new RealTestbed(Programs.etcd().resolve("etcd"), Loopback.network(), etcd, etcd::close);
    }

    @Override
    public Node node(int number) {
        var host = "http://" + network + "." + number;
        return new Node("m" + number, host + ":2380", host + ":2379");
    }

    @Override
    public void runs(Node node, int minor) {
        programs.put(node.name(), Programs.etcd(minor).resolve("etcd"));
    }

    @Override
    public void start(Node node, List<Node> initialCluster, String state, String token, String... flags) {
        var own = node.flags(folder.resolve(node.name()).toString(), initialCluster, state, token);
        var command = Servers.etcd(programs.getOrDefault(node.name(), program), own)
                .with(List.of(flags))
                .appendLog(folder.resolve(node.name() + ".log"));
        processes.put(node.name(), command.start());
    }

    @Override
    public void stop(Node node) {
        process(node).terminate().awaitExit(Duration.ofSeconds(10));
    }

    @Override
    public void kill(Node node) {
        process(node).close();
    }

    @Override
    public void wipe(Node node) {
        delete(folder.resolve(node.name()));
    }

    @Override
    public boolean hasData(Node node) {
        return Files.exists(folder.resolve(node.name()));
    }

    @Override
    public void keep(Node node) {
        copy(folder.resolve(node.name()), folder.resolve(node.name() + ".kept"));
    }

    @Override
    public void setBack(Node node) {
        wipe(node);
        copy(folder.resolve(node.name() + ".kept"), folder.resolve(node.name()));
    }

    private static void copy(Path from, Path to) {
        try (var paths = Files.walk(from)) {
            for (var one : paths.toList()) {
                Files.copy(one, to.resolve(from.relativize(one)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public OptionalInt exitCode(Node node) {
        var process = process(node).process();
        return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
    }

    @Override
    public Etcd etcd() {
        return etcd;
    }

    @Override
    public boolean put(Node node, String key, String value) {
        return post(node, "put", "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}")
                .isPresent();
    }

    @Override
    public Optional<String> get(Node node, String key) {
        return post(node, "range", "{\"key\":\"" + base64(key) + "\"}")
                .map(VALUE::matcher)
                .filter(matcher -> matcher.find())
                .map(matcher -> new String(Base64.getDecoder().decode(matcher.group(1)), StandardCharsets.UTF_8));
    }

    @Override
    public boolean isHealthy(Node node) {
        return answer(HttpRequest.newBuilder(URI.create(node.clientUrl() + "/health")))
                .isPresent();
    }

    private Optional<String> post(Node node, String call, String body) {
        return answer(HttpRequest.newBuilder(URI.create(node.clientUrl() + "/v3/kv/" + call))
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private Optional<String> answer(HttpRequest.Builder question) {
        var request = question.timeout(WRITE).build();
        try {
            var reply = http.send(request, HttpResponse.BodyHandlers.ofString());
            return reply.statusCode() == 200 ? Optional.of(reply.body()) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private ChildProcess process(Node node) {
        var process = processes.get(node.name());
        if (process == null) {
            throw new IllegalArgumentException(node.name() + " was never started");
        }
        return process;
    }

    @Override
    public void await(Duration atMost, String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("not within " + atMost + ": " + what + "\n" + logs());
            }
            pass(POLL);
        }
    }

    @Override
    public void pass(Duration time) {
        try {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private String logs() {
        var text = new StringBuilder();
        for (var name : processes.keySet()) {
            try (var lines = Files.lines(folder.resolve(name + ".log"))) {
                var all = lines.toList();
                text.append(name).append(":\n");
                all.subList(Math.max(0, all.size() - 5), all.size())
                        .forEach(line -> text.append("  ").append(line).append('\n'));
            } catch (IOException e) {
                text.append(name).append(": ").append(e).append('\n');
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        processes.values().forEach(ChildProcess::close);
        closeEtcd.run();
        delete(folder);
    }

    private static void delete(Path path) {
        if (!Files.exists(path)) {
            return;
        }
        try (var paths = Files.walk(path)) {
            for (var one : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(one);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
