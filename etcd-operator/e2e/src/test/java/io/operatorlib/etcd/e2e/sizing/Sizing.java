package io.operatorlib.etcd.e2e.sizing;

import io.etcd.jetcd.options.GetOption;
import io.operatorlib.etcd.e2e.nodes.RealCluster;
import io.operatorlib.etcd.e2e.sizing.RecordingWriter.Write;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.story.Teller;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;

/**
 * Times the operations on a large cluster with TLS and users, while an application writes. It fails if a write is lost or a
 * container fails. The cluster sets no memory limit, so that the operator's programs have the limits that they are shipped with.
 */
public final class Sizing {
    private static final String WRITTEN = "/written/";
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(50);

    /** A restore to a time may lack the writes of so long before it, as the manual says. */
    private static final Duration PRECISION = Duration.ofSeconds(3);

    private interface Operation {
        void run() throws Exception;
    }

    private final Site site;
    private final int size;
    private final Clients clients;
    private final BulkData data;
    private final Containers containers;
    private final RecordingWriter writer = new RecordingWriter();
    private final List<String> rows = new ArrayList<>();

    private Sizing(Site site, int megabytes, int size) throws Exception {
        this.site = site;
        this.size = size;
        site.apply("EtcdCluster", "db", "size: " + size + ", version: " + site.version + ", " + Site.SETTINGS);
        site.awaitAtRest(size);
        this.clients = new Clients(site);
        this.data = new BulkData(clients, megabytes);
        this.containers = new Containers(site);
    }

    /** Takes an empty folder, the megabytes of the database, and the number of members. */
    public static void main(String[] args) throws Exception {
        Site.run(
                Path.of(args[0]), site -> new Sizing(site, Integer.parseInt(args[1]), Integer.parseInt(args[2])).run());
    }

    private void run() throws Exception {
        writer.start(BETWEEN_WRITES, clients::listAddresses, this::put);
        writer.awaitWrite();
        measure("write the data", data::write);
        measure("encrypted backup", this::backUp);
        rows.add("snapshot: " + Json.object(site.get("EtcdBackup", "once"), "status", "snapshot"));
        if (size == 1) {
            restoreSnapshot();
        } else {
            rows.addAll(new EtcdTools(site, clients).compare());
            maintain(restoreToTimeAndUndo());
        }
        site.teller.chapter("| operation | time | longest pause of the writer | peaks |");
        rows.forEach(site.teller::say);
        if (!containers.listFailures().isEmpty()) {
            throw new AssertionError("containers have failed: " + containers.listFailures());
        }
    }

    private void backUp() throws Exception {
        site.apply("EtcdBackup", "once", "cluster: db, " + Site.ENCRYPTED_STORE);
        site.awaitTrue("EtcdBackup", "once", "Ready");
        String verified = site.describe("EtcdBackup", "once", "Verified");
        if (!verified.startsWith("True")) {
            throw new AssertionError("the snapshot is not verified: " + verified);
        }
    }

    private void restoreSnapshot() throws Exception {
        var requested = Instant.parse(Json.text(site.get("EtcdBackup", "once"), "metadata", "creationTimestamp"));
        var later = writer.awaitWrite();
        String key = Json.text(site.get("EtcdBackup", "once"), "status", "snapshot", "key");
        measure("restore", () -> restore("back", "backup: once, snapshot: " + key.substring(key.lastIndexOf('/') + 1)));
        check(
                write -> write.clusterId() != later.clusterId()
                        || write.acknowledged().isBefore(requested),
                write -> write.clusterId() == later.clusterId() && write.sent().isAfter(later.sent()));
    }

    /** Returns the writes that the undo has discarded. */
    private Predicate<Write> restoreToTimeAndUndo() throws Exception {
        measure("start a continuous backup", site::startContinuousBackup);
        var time = awaitRestorableTime();
        long original = writer.awaitWrite().clusterId();
        measure("restore to a time", () -> restore("back", "backup: continuous, to: {time: '" + time + "'}"));
        check(
                write -> write.clusterId() != original || write.acknowledged().isBefore(time.minus(PRECISION)),
                write -> write.clusterId() == original && write.sent().isAfter(time));
        site.awaitTrue("EtcdBackup", "continuous", "Continuous");

        long restored = writer.awaitWrite().clusterId();
        Predicate<Write> discarded = write -> write.clusterId() == restored;
        measure("undo", () -> restore("undo", "undo: back"));
        site.cluster.kubectl("delete pvc --wait=false -l etcd.database.coreos.com/retired-by -n " + Site.NAMESPACE);
        check(discarded.negate(), discarded);
        site.awaitTrue("EtcdBackup", "continuous", "Continuous");
        return discarded;
    }

    /** A time with writes between the uploader's snapshot and itself, and with writes after it. */
    private static Instant awaitRestorableTime() {
        Await.pause(Duration.ofSeconds(10));
        var time = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        Await.pause(Duration.ofSeconds(10));
        return time;
    }

    private void restore(String name, String source) throws Exception {
        var began = Instant.now();
        long replaced = writer.awaitWrite().clusterId();
        site.apply("EtcdRestore", name, "cluster: db, clusterId: '" + site.admin.clusterId("db") + "', " + source);
        site.awaitTrue("EtcdRestore", name, "Ready");
        site.awaitAtRest(size);
        writer.awaitWrite();
        var first = writer.listWrites().stream()
                .filter(write -> write.sent().isAfter(began) && write.clusterId() != replaced)
                .findFirst()
                .orElseThrow();
        addRow("| the restored data serves | " + Teller.seconds(Duration.between(began, first.acknowledged())) + " |");
    }

    private void maintain(Predicate<Write> discarded) throws Exception {
        String member = site.admin.members("db").get(0).name();
        measure("replace a member", () -> request("replaceMember: " + member));
        if (site.admin.members("db").stream().anyMatch(each -> each.name().equals(member))) {
            throw new AssertionError(member + " has not been replaced");
        }
        measure("defragment", () -> request("defragmentAt: '" + Instant.now().truncatedTo(ChronoUnit.SECONDS) + "'"));

        String next = Command.of(Programs.etcd(7).resolve("etcd"), "--version")
                .run()
                .successful()
                .replaceFirst("(?s)etcd Version: (\\S+).*", "$1");
        site.cluster.load(RealCluster.etcdImage(RealCluster.scripts(), site.folder, next));
        measure("upgrade to " + next, () -> upgrade(next));
        check(discarded.negate(), discarded);
        site.awaitTrue("EtcdBackup", "continuous", "Continuous");
    }

    private void request(String field) throws Exception {
        site.admin.edit("db", "{maintenance: {requests: {" + field + "}}}");
        site.awaitTrue("EtcdCluster", "db", "RequestsCompleted");
        site.awaitAtRest(size);
    }

    private void upgrade(String version) throws Exception {
        site.admin.edit("db", "{version: '" + version + "'}");
        site.await(
                "all members run " + version,
                () -> site.describe("EtcdCluster", "db", "Ready"),
                () -> Json.text(site.get("EtcdCluster", "db"), "status", "version")
                        .equals(version));
        site.awaitAtRest(size);
    }

    private void measure(String name, Operation operation) throws Exception {
        site.emptyReleasedVolumes();
        site.teller.chapter(name);
        var began = Instant.now();
        operation.run();
        var time = Duration.between(began, Instant.now());
        var pause = writer.measureLongestPause(began);
        addRow("| %s | %s | %s | %s |"
                .formatted(name, Teller.seconds(time), Teller.seconds(pause), containers.takePeaks()));
    }

    private void addRow(String row) {
        rows.add(row);
        site.teller.say(row);
    }

    private long put(String member, String key) throws Exception {
        var reply = clients.connect(member).put(Clients.bytes(WRITTEN + key), Clients.bytes(key));
        return reply.get(2, TimeUnit.SECONDS).getHeader().getClusterId();
    }

    /** Checks the million keys, and that the cluster has the writes that it must keep and none that it must discard. */
    private void check(Predicate<Write> kept, Predicate<Write> discarded) throws Exception {
        data.check();
        var writes = writer.listWrites();
        var stored = clients
                .read(
                        0,
                        Clients.bytes(WRITTEN),
                        GetOption.builder().isPrefix(true).build())
                .stream()
                .map(entry -> entry.getValue().toString())
                .collect(Collectors.toSet());
        for (var write : writes) {
            boolean present = stored.contains(write.key());
            if (present ? discarded.test(write) : kept.test(write)) {
                throw new AssertionError(write + (present ? " has not been discarded" : " is lost"));
            }
        }
        addRow("checked: all keys; %d writes kept, %d discarded as requested, none lost"
                .formatted(
                        writes.stream().filter(kept).count(),
                        writes.stream().filter(discarded).count()));
    }
}
