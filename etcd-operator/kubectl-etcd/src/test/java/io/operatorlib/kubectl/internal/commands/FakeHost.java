package io.operatorlib.kubectl.internal.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Host;
import io.operatorlib.kubectl.internal.io.Kubectl;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A machine with virtual time, whose kubectl serves objects from memory. It begins with the healthy cluster shop/db. */
public final class FakeHost implements Host {
    public static final String CLUSTER = "etcdclusters/db";
    public static final String LEASE = "leases/etcd-operator";
    public static final String SNAPSHOT = "20301224T023000.000Z-5f0c91ab.db";
    static final List<String> MEMBERS = List.of("db-a", "db-b", "db-c");

    /** By plural and name. */
    public final Map<String, Doc> objects = new LinkedHashMap<>();

    public final List<Doc> created = new ArrayList<>();
    public final List<List<String>> calls = new ArrayList<>();

    /** A pattern for the verb and the plural. */
    public String forbidden = "";

    /** Runs before and after each call of kubectl. */
    public Runnable aroundCall = () -> {};

    /** Answers a command in a pod. */
    public Function<List<String>, Result> onExec = _ -> new Result(0, "", "");

    public Runnable onSleep = () -> {};
    Supplier<String> answer = () -> "";
    Consumer<Map<String, String>> onAttach = _ -> {};
    public boolean terminal;
    public boolean leaseRenewed = true;
    public int columns = 80;
    Duration clockError = Duration.ZERO;
    String log = "";
    public String jobState = "terminated";

    private Instant serverTime = Instant.parse("2030-12-24T12:00:00Z");
    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    public FakeHost() {
        add(CLUSTER, "{spec: {size: 3, storage: {persistent: {}}}, status: {clusterId: '12e4', leader: db-a}}");
        set(CLUSTER, "metadata.creationTimestamp", "2030-01-01T00:00:00Z");
        var members = new ArrayList<Doc>();
        for (String name : MEMBERS) {
            members.add(Doc.parse("{role: Voter, health: Serving, version: '3.6.16'}")
                    .with("name", name));
            add("pods/" + name, """
                    {metadata: {labels: {app: etcd, etcd_cluster: db, 'etcd.database.coreos.com/role': voter}},
                     spec: {nodeName: node-%s, containers: [{name: etcd}]},
                     status: {containerStatuses: [{name: etcd, state: {running: {}}}]}}""".formatted(name.substring(3)));
            report("pods/" + name, "Ready", true, "", "");
        }
        set(CLUSTER, "status.members", members);
        report(CLUSTER, "Ready", true, "AllServing", "all 3 members serve");
        report(CLUSTER, "Available", true, "QuorumServes", "etcd answers");
        add(
                LEASE,
                "{spec: {holderIdentity: operator-1_x, leaseDurationSeconds: 15, renewTime: '2030-12-24T11:00:00Z'}}");
        set(LEASE, "metadata.namespace", "etcd-operator");
        add(
                "etcdbackups/nightly",
                "{spec: {cluster: db, store: {path: b}, schedule: {keep: 1}}, status: {lastVerified: '2030-12-24T02:30:00Z'}}");
        add("cronjobs/nightly-backup", """
                {metadata: {labels: {app: etcd-backup}}, spec: {jobTemplate: {
                  metadata: {annotations: {'etcd.database.coreos.com/backup-uid': nightly}},
                  spec: {template: {spec: {containers: [{name: snapshot, args: [snapshot, save, '--cluster', 'shop/db',
                    '--endpoints', e, '--target', 's3://b', '--s3-path-style', '--keep', '1']}]}}}}}}""");
        store(snapshot());
    }

    public static Doc snapshot() {
        return Doc.parse("{clusterId: '12e4', revision: 7, verified: true, takenAt: '2030-12-24T02:30:00Z'}")
                .with("key", "shop/db/" + SNAPSHOT);
    }

    void store(Doc... snapshots) {
        log = "a line of the log\n"
                + Doc.NONE
                        .with("choice.revision", 7)
                        .with("choice.snapshot", SNAPSHOT)
                        .with("snapshots", List.of(snapshots));
    }

    public Doc get(String key) {
        return objects.getOrDefault(key, Doc.NONE);
    }

    public void add(String key, String json) {
        assertThat(Doc.parse(json).exists()).as(json).isTrue();
        String name = key.split("/")[1];
        objects.put(
                key,
                Doc.parse(json)
                        .with("metadata.name", name)
                        .with("metadata.uid", name)
                        .with("metadata.namespace", "shop")
                        .with("metadata.generation", 1)
                        .with("metadata.creationTimestamp", serverTime.toString()));
    }

    public void set(String key, String path, Object value) {
        objects.put(key, get(key).with(path, value));
    }

    public void report(String key, String type, boolean status, String reason, String message) {
        var conditions = new ArrayList<>(get(key).list("status.conditions"));
        conditions.removeIf(any -> any.is("type", type));
        conditions.add(Doc.of(Map.of(
                "type",
                type,
                "status",
                status ? "True" : "False",
                "reason",
                reason,
                "message",
                message,
                "observedGeneration",
                get(key).number("metadata.generation"),
                "lastTransitionTime",
                serverTime.toString())));
        set(key, "status.conditions", conditions);
        set(key, "status.observedGeneration", get(key).number("metadata.generation"));
    }

    public List<String> keys(String plural) {
        return objects.keySet().stream()
                .filter(key -> key.startsWith(plural + "/"))
                .toList();
    }

    /** Runs the plugin, and returns all that it has printed. */
    public String expect(int exitCode, String words) {
        return expect(exitCode, List.of(words.split(" ", -1)));
    }

    public String expect(int exitCode, List<String> words) {
        out = new StringWriter();
        err = new StringWriter();
        assertThat(KubectlEtcd.run(this, words)).as("%s%s", err, out).isEqualTo(exitCode);
        return (err.toString() + out).replace(System.lineSeparator(), "\n");
    }

    public String result() {
        return out.toString();
    }

    @Override
    public Result run(List<String> command, String input) {
        aroundCall.run();
        calls.add(command);
        var result = command.contains("exec") ? onExec.apply(command) : serve(command, input);
        aroundCall.run();
        return result;
    }

    private Result serve(List<String> command, String input) {
        if (leaseRenewed) {
            set(LEASE, "spec.renewTime", serverTime.toString());
        }
        var words = command.stream()
                .skip(command.get(1).equals("-n") ? 3 : 1)
                .filter(any -> !any.startsWith("-"))
                .toList();
        var given = Doc.parse(input);
        String key = words.size() > 1
                ? words.get(1).replace(".v1." + Resources.GROUP, "")
                : given.text("kind").toLowerCase(Locale.ROOT) + "s/" + given.name();
        String request = words.get(0) + " " + key.split("/")[0];
        if (request.matches(forbidden)) {
            return new Result(1, "", "Error from server (Forbidden): User cannot " + request);
        }
        Object output = switch (words.get(0)) {
            case "get" ->
                key.contains("/") ? (get(key).exists() ? get(key) : "") : list(key, option(command, "--selector="));
            case "create" -> command.contains("--dry-run=server") ? given : create(key, given);
            case "delete" -> String.valueOf(objects.remove(key));
            case "patch" -> patch(key, command);
            case "logs" -> log;
            default -> "";
        };
        return new Result(0, output.toString(), "");
    }

    private static String option(List<String> command, String start) {
        return command.stream()
                .filter(any -> any.startsWith(start))
                .findFirst()
                .orElse(start)
                .substring(start.length());
    }

    private Doc list(String plural, String selector) {
        return Doc.NONE.with(
                "items",
                keys(plural).stream()
                        .map(this::get)
                        .filter(any -> selector.isEmpty()
                                || Stream.of(selector.split(","))
                                        .allMatch(term ->
                                                any.is("metadata.labels." + term.split("=")[0], term.split("=")[1])))
                        .toList());
    }

    private Doc create(String key, Doc object) {
        created.add(object);
        add(key, object.toString());
        if (object.is("kind", "Job")) {
            add(
                    "pods/" + object.name(),
                    "{metadata: {labels: {job-name: %s}}, status: {containerStatuses: [{name: %s, state: {%s: {}}}]}}"
                            .formatted(
                                    object.name(),
                                    object.list("spec.template.spec.containers")
                                            .get(0)
                                            .text("name"),
                                    jobState));
        }
        return get(key);
    }

    private Doc patch(String key, List<String> command) {
        if (command.contains("--dry-run=server")) {
            return get(key).with(
                            "metadata.managedFields",
                            List.of(Map.of("manager", Kubectl.MANAGER, "time", serverTime.toString())));
        }
        var patch = Doc.parse(option(command, "--patch="));
        if (!patch.has("spec.maintenance")) {
            objects.put(key, get(key).merge(patch));
        }
        String requests = "spec.maintenance.requests.";
        patch.at(requests).fields().forEach((name, value) -> set(key, requests + name, value));
        set(key, "metadata.generation", get(key).number("metadata.generation") + 1);
        return get(key);
    }

    @Override
    public Instant now() {
        return serverTime.plus(clockError);
    }

    @Override
    public void sleep(Duration time) {
        serverTime = serverTime.plus(time);
        onSleep.run();
    }

    @Override
    public int attach(List<String> command, Consumer<Map<String, String>> editEnvironment) {
        calls.add(command);
        var environment = new HashMap<>(Map.of("ETCDCTL_USER", "of another cluster"));
        editEnvironment.accept(environment);
        onAttach.accept(environment);
        return 42;
    }

    @Override
    public Background start(List<String> command) {
        return new Background(
                command.contains("exec") ? run(command, "").out() : "Forwarding from 127.0.0.1:1 -> 2379", () -> {});
    }

    @Override
    public boolean hasTerminal() {
        return terminal;
    }

    @Override
    public int columns() {
        return columns;
    }

    @Override
    public String readLine() {
        return answer.get();
    }

    @Override
    public PrintWriter out() {
        return new PrintWriter(out);
    }

    @Override
    public PrintWriter err() {
        return new PrintWriter(err);
    }
}
