package io.operatorlib.etcd.model;

import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Runs members of the model in virtual time. */
public final class ModelTestbed implements EtcdTestbed {
    private final Sim sim;
    private final EtcdModel model;
    private final ModelEtcdClient etcd;
    private final Map<String, DataDir> dirs = new TreeMap<>();
    private final Map<String, EtcdProcess> processes = new TreeMap<>();
    private final Map<String, Integer> kept = new TreeMap<>();
    private final Map<String, Integer> exits = new TreeMap<>();
    private final Map<String, EtcdRelease> releases = new TreeMap<>();

    public ModelTestbed(long seed) {
        sim = Sim.seeded(seed);
        model = new EtcdModel(sim.scheduler(), sim::changed);
        etcd = new ModelEtcdClient(model, sim.ports());
    }

    public EtcdModel model() {
        return model;
    }

    @Override
    public Node node(int number) {
        var host = "http://10.0.0." + number;
        return new Node("m" + number, host + ":2380", host + ":2379");
    }

    @Override
    public void start(Node node, List<Node> initialCluster, String state, String token, String... more) {
        var command = new ArrayList<String>();
        command.add("etcd");
        command.addAll(node.flags("/data", initialCluster, state, token));
        command.addAll(List.of(more));
        exits.remove(node.name());
        var process = model.start(
                EtcdFlags.parse(command),
                releases.getOrDefault(node.name(), ModelEtcdClient.RELEASE),
                EtcdFlags.host(node.peerUrl()),
                dir(node),
                host -> host,
                code -> exits.put(node.name(), code));
        processes.put(node.name(), process);
    }

    @Override
    public void stop(Node node) {
        model.terminate(process(node));
        await(
                Duration.ofSeconds(10),
                node.name() + " has ended",
                () -> exitCode(node).isPresent());
    }

    @Override
    public void kill(Node node) {
        model.kill(process(node));
    }

    @Override
    public void wipe(Node node) {
        dirs.remove(node.name());
    }

    @Override
    public void keep(Node node) {
        kept.put(node.name(), dir(node).length());
    }

    @Override
    public void setBack(Node node) {
        dir(node).setBack(Objects.requireNonNull(kept.get(node.name())));
    }

    @Override
    public boolean hasData(Node node) {
        return !dir(node).isEmpty();
    }

    @Override
    public void runs(Node node, int minor) {
        releases.put(node.name(), new EtcdRelease(minor, 0));
    }

    private DataDir dir(Node node) {
        return dirs.computeIfAbsent(node.name(), _ -> new DataDir());
    }

    @Override
    public OptionalInt exitCode(Node node) {
        var code = exits.get(node.name());
        return code == null ? OptionalInt.empty() : OptionalInt.of(code);
    }

    @Override
    public Etcd etcd() {
        return etcd;
    }

    @Override
    public boolean isHealthy(Node node) {
        return model.isHealthy(process(node));
    }

    @Override
    public boolean put(Node node, String key, String value) {
        var asked = process(node);
        boolean voter = asked.running() && asked.applied().votes(asked.id());
        return voter && model.propose(asked, new LogEntry.Put(key, value));
    }

    @Override
    public Optional<String> get(Node node, String key) {
        var asked = process(node);
        boolean voter = asked.running() && asked.applied().votes(asked.id());
        return voter && model.canRead(asked) ? asked.applied().value(key) : Optional.empty();
    }

    private EtcdProcess process(Node node) {
        var process = processes.get(node.name());
        if (process == null) {
            throw new IllegalArgumentException(node.name() + " was never started");
        }
        return process;
    }

    @Override
    public void await(Duration atMost, String what, BooleanSupplier condition) {
        var end = sim.elapsed().plus(atMost);
        while (!condition.getAsBoolean()) {
            if (sim.elapsed().compareTo(end) > 0) {
                throw new AssertionError("not within " + atMost + ": " + what);
            }
            pass(Duration.ofMillis(50));
        }
    }

    @Override
    public void pass(Duration time) {
        sim.pass(time);
    }

    @Override
    public void close() {
        sim.close();
    }
}
