package io.operatorlib.benchmarks.etcd;

import static com.google.common.base.Preconditions.checkState;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.operatorlib.etcd.EtcdOperator;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.segment.SegmentReader;
import io.operatorlib.etcd.internal.jobs.segment.SegmentWriter;
import io.operatorlib.etcd.internal.jobs.snapshot.Catalog;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ValueLimits;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Servers;

/**
 * Measures {@code snapshot follow} beside 10,000 snapshots, and {@code snapshot replay} of a day's segments, with an S3 server whose
 * requests take 0 and 50 ms longer. It fails if a result is wrong or late. The argument scales the run, in percent.
 *
 * <p>All files are compressed and encrypted. They are written into the server's folder, because an uploader would need a day: the
 * snapshots are copies of a real one, and the segments have the changes and the hash of a real etcd.
 */
public final class SlowStore {
    private static final List<Duration> DELAYS = List.of(Duration.ofMillis(50), Duration.ZERO);
    private static final int SNAPSHOTS = 10_000;
    private static final Duration UPLOADER_GOAL = Duration.ofSeconds(30);
    private static final int SEGMENTS = 17_280;
    private static final Duration REPLAY_GOAL = Duration.ofMinutes(2);
    private static final Duration BETWEEN_SEGMENTS = Duration.ofSeconds(5);
    private static final int PUTS_PER_REVISION = 10;
    private static final int KEY_GROUPS = 5_000;
    private static final int VALUE_BYTES = 256;
    private static final Duration DEADLINE = Duration.ofMinutes(20);
    private static final String CLUSTER = "shop/db";
    private static final String OWNER = "shop/hourly";
    private static final String CHANGES = ObjectKeys.locateChanges(CLUSTER, OWNER);

    /** The image's {@code operator.args} without its class archive, in a container of 384 MiB. */
    private static final List<String> POD_OPTIONS = List.of(
            "-XX:MaxRAM=384m",
            "-XX:+UseSerialGC",
            "-Xms12m",
            "-XX:NewSize=4m",
            "-XX:NewRatio=3",
            "-XX:SurvivorRatio=3",
            "-XX:MinHeapFreeRatio=20",
            "-XX:MaxHeapFreeRatio=40",
            "-XX:MaxRAMPercentage=50",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:-UsePerfData");

    private final Path work;
    private final String host;
    private final ManagedChannel channel;
    private final Encoding encoding;
    private long revision = 1;
    private long peakMebibytes;
    private Duration cpu = Duration.ZERO;
    private boolean late;

    private SlowStore(Path work, String host, ManagedChannel channel) throws Exception {
        this.work = work;
        this.host = host;
        this.channel = channel;
        var key = new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded();
        encoding = Encoding.of(Optional.of(Files.write(work.resolve("key"), key)), Optional.of("gzip"));
    }

    public static void main(String[] arguments) throws Exception {
        int percent = arguments.length == 0 ? 100 : Integer.parseInt(arguments[0]);
        var work = Files.createTempDirectory("slow-store");
        String host = Loopback.host();
        var channel =
                ManagedChannelBuilder.forAddress(host, 2379).usePlaintext().build();
        try (var etcd = Servers.etcd(Programs.etcd(6).resolve("etcd"), "only", host, work.resolve("etcd"))
                        .start();
                var s3 = Servers.startS3(Programs.s3Server(), host, work.resolve("s3"))) {
            etcd.await(() -> Servers.listens(host, 2379));
            var benchmark = new SlowStore(work, host, channel);
            for (var delay : DELAYS) {
                benchmark.measureUploader(SNAPSHOTS * percent / 100, delay);
            }
            benchmark.measureReplay(SEGMENTS * percent / 100);
            System.out.printf(
                    "the S3 server took %d s of CPU%n",
                    s3.process().info().totalCpuDuration().orElseThrow().toSeconds());
            checkState(!benchmark.late, "a goal was missed");
        } finally {
            channel.shutdownNow();
            MoreFiles.deleteRecursively(work, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private void measureUploader(int snapshots, Duration delay) throws Exception {
        String bucket = "snapshots-" + delay.toMillis();
        storeSnapshots(bucket, snapshots, Instant.now());
        var changed = writeRevision();
        printHeading(snapshots + " snapshots", delay);
        long start = System.nanoTime();
        try (var proxy = new DelayingProxy(host, delay);
                var uploader = reach(proxy, backup("follow", "s3://" + bucket)).start()) {
            var recorded = measure(
                    "a new uploader stores a change",
                    start,
                    uploader,
                    proxy,
                    () -> findLastChange(bucket).isPresent());
            judge(recorded, UPLOADER_GOAL);
        }
        var segment = findLastChange(bucket).orElseThrow();
        var stored = new ArrayList<KeyValue>();
        try (var in = encoding.decode(segment.key(), Files.newInputStream(locate(bucket, segment.key())))) {
            SegmentReader.read(
                    segment, in, new SegmentReader.Limit(ValueLimits.responseBytes(), ValueLimits.ADVICE), entry -> {
                        if (entry instanceof LogEntry.Change change) {
                            stored.add(change.event().getKv());
                        }
                    });
        }
        checkState(stored.equals(changed), "%s has other changes than etcd", segment.key());
    }

    private void measureReplay(int segments) throws IOException {
        String bucket = "segments";
        var time = Instant.now().minus(BETWEEN_SEGMENTS.multipliedBy(segments));
        String clusterId = storeSnapshots(bucket, 1, time);
        for (int left = segments; left > 0; left--) {
            var until = time.plus(BETWEEN_SEGMENTS);
            var segment = new Segment(CHANGES, clusterId, revision, revision + 1, time, until, encoding.suffix());
            try (var out = encoding.encode(Files.newOutputStream(locate(bucket, segment.key())))) {
                var writer = new SegmentWriter(out);
                for (var changed : writeRevision()) {
                    writer.write(new LogEntry.Change(
                            until, Event.newBuilder().setKv(changed).build()));
                }
                if (left == 1) {
                    var hash = MaintenanceGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(DEADLINE)
                            .hashKV(HashKVRequest.getDefaultInstance());
                    writer.write(new LogEntry.Hash(revision, hash.getCompactRevision(), hash.getHash()));
                }
                writer.finish(segment);
            }
            time = until;
        }
        for (var delay : DELAYS) {
            printHeading(segments + " segments of " + PUTS_PER_REVISION + " puts", delay);
            judge(replay(bucket, delay), REPLAY_GOAL);
        }
    }

    private Duration replay(String bucket, Duration delay) throws IOException {
        var file = work.resolve("replayed.db");
        var command = program("replay").with("--from=s3://" + bucket, "--to=latest", "--into=" + file);
        long start = System.nanoTime();
        try (var proxy = new DelayingProxy(host, delay);
                var process = reach(proxy, command).separateErrors().start()) {
            var time = measure(
                    "a replay ends",
                    start,
                    process,
                    proxy,
                    () -> !process.process().isAlive());
            var result = parse(process.successful());
            checkState(result.get("verified").getAsBoolean(), "the replay is not proven: %s", result);
            var status = run(Command.of(Programs.etcd(6).resolve("etcdutl"), "snapshot", "status", "-w", "json", file));
            checkState(status.get("revision").getAsLong() == revision, "etcd is at revision %s: %s", revision, status);
            Files.delete(file);
            return time;
        }
    }

    private void printHeading(String content, Duration delay) {
        peakMebibytes = 0;
        System.out.printf(
                "%s, %d ms a request (load average %.1f)%n",
                content,
                delay.toMillis(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    /** Waits for a state. The time includes the start of the JVM. */
    private Duration measure(
            String state, long start, ChildProcess process, DelayingProxy proxy, BooleanSupplier reached) {
        process.await(() -> {
            if (System.nanoTime() - start > DEADLINE.toNanos()) {
                throw new IllegalStateException("waited in vain until " + state + ": " + process.output());
            }
            peakMebibytes = Math.max(peakMebibytes, ContinuousBackupCost.readPeakMebibytes(process));
            cpu = process.process().info().totalCpuDuration().orElse(cpu);
            return reached.getAsBoolean();
        });
        var time = Duration.ofNanos(System.nanoTime() - start);
        System.out.printf(
                "  %s after %.1f s; CPU %d s; peak RSS %d MiB; %s%n",
                state, time.toMillis() / 1e3, cpu.toSeconds(), peakMebibytes, proxy.describeTraffic());
        return time;
    }

    private void judge(Duration time, Duration goal) {
        if (time.compareTo(goal) > 0) {
            System.out.printf("  MISSED: the goal is %d s%n", goal.toSeconds());
            late = true;
        }
    }

    private Optional<Segment> findLastChange(String bucket) {
        return Stream.ofNullable(locate(bucket, CHANGES).toFile().list())
                .flatMap(Stream::of)
                .flatMap(name -> Segment.parse(CHANGES + "/" + name).stream())
                .filter(segment -> segment.after() < revision && segment.last() == revision)
                .findFirst();
    }

    /** Fills a new bucket with hourly copies of one snapshot, and returns etcd's ID of the cluster. */
    private String storeSnapshots(String bucket, int count, Instant newest) throws IOException {
        writeRevision();
        var folder = work.resolve("originals");
        var saved = run(backup("save", "file://" + folder));
        String original = CLUSTER + "/" + ObjectKeys.name(saved.get("key").getAsString());
        var manifest = parse(Files.readString(folder.resolve(Manifest.keyOf(original))));
        Files.createDirectories(locate(bucket, CHANGES));
        for (int hours = 0; hours < count; hours++) {
            var time = newest.minus(Duration.ofHours(hours));
            String key = Catalog.newKey(CLUSTER, time);
            for (String suffix : List.of("", encoding.suffix())) {
                Files.createLink(locate(bucket, key + suffix), folder.resolve(original + suffix));
            }
            manifest.addProperty("takenAt", time.toString());
            Files.writeString(locate(bucket, Manifest.keyOf(key)), manifest.toString());
        }
        return saved.get("clusterId").getAsString();
    }

    /** Returns the changed keys as etcd has stored them, in the order of their events. */
    private List<KeyValue> writeRevision() {
        String group = "/objects/" + revision % KEY_GROUPS + "/";
        var request = TxnRequest.newBuilder();
        var random = new byte[VALUE_BYTES / 2];
        for (int index = 0; index < PUTS_PER_REVISION; index++) {
            ThreadLocalRandom.current().nextBytes(random);
            request.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(ByteString.copyFromUtf8(group + index))
                    .setValue(ByteString.copyFromUtf8(HexFormat.of().formatHex(random)));
        }
        request.addSuccessBuilder()
                .getRequestRangeBuilder()
                .setKey(ByteString.copyFromUtf8(group))
                .setRangeEnd(ByteString.copyFromUtf8(group + "~"));
        var answer = KVGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(DEADLINE)
                .txn(request.build());
        revision = answer.getHeader().getRevision();
        return answer.getResponses(PUTS_PER_REVISION).getResponseRange().getKvsList();
    }

    private Path locate(String bucket, String key) {
        return work.resolve("s3/data").resolve(bucket).resolve(key);
    }

    private Command program(String command) {
        return Command.of(Command.JAVA, POD_OPTIONS, "-Djava.io.tmpdir=" + work)
                .with("-cp", System.getProperty("java.class.path"), EtcdOperator.class.getName())
                .with("snapshot", command, "--cluster=" + CLUSTER, "--owner=" + OWNER, "--keys=" + work.resolve("key"))
                .clearEnv();
    }

    private Command backup(String command, String target) {
        return program(command)
                .with("--endpoints=http://" + host + ":2379", "--target=" + target, "--compression=gzip");
    }

    private static Command reach(DelayingProxy proxy, Command program) {
        return program.with("--store-endpoint=" + proxy.url(), "--s3-path-style")
                .env(Servers.S3_CREDENTIALS);
    }

    private static JsonObject run(Command command) {
        return parse(command.separateErrors().run(DEADLINE).successful());
    }

    private static JsonObject parse(String json) {
        return JsonParser.parseString(json).getAsJsonObject();
    }
}
