package io.operatorlib.benchmarks.etcd;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.operatorlib.etcd.EtcdOperator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Servers;

/**
 * Measures what {@code snapshot follow} costs etcd's clients, and the rate and memory of {@code snapshot replay}.
 *
 * <p>Two equal clusters of one member take batches of writes in turns, and an uploader watches one of them. It compresses and
 * encrypts into a folder, and shares the processors with etcd and the clients. The argument scales the run, in percent.
 */
public final class ContinuousBackupCost {
    private static final int CLIENTS = 16;
    private static final int PAIRS = 10;
    private static final int KEYS = 50_000;
    private static final int VALUE_BYTES = 256;
    private static final int EVENTS_PER_REVISION = 100;

    /** Longer than the uploader's pause between two segments. */
    private static final Duration UNTIL_STORED = Duration.ofSeconds(6);

    private final Path work;
    private final int percent;

    private ContinuousBackupCost(Path work, int percent) {
        this.work = work;
        this.percent = percent;
    }

    public static void main(String[] arguments) throws Exception {
        var work = Files.createTempDirectory("continuous-backup");
        try {
            Files.write(
                    work.resolve("key"),
                    new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded());
            var benchmark =
                    new ContinuousBackupCost(work, arguments.length == 0 ? 100 : Integer.parseInt(arguments[0]));
            benchmark.measureThroughput();
            benchmark.measureReplay(1_000 * benchmark.percent);
            benchmark.measureReplay(10_000 * benchmark.percent);
        } finally {
            MoreFiles.deleteRecursively(work, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private void measureThroughput() throws Exception {
        var batch = Duration.ofMillis(25L * percent);
        try (var plain = new Cluster();
                var watched = new Cluster();
                var uploader = watched.follow("stored a snapshot")) {
            watched.write(batch.multipliedBy(8)); // both JVMs compile
            plain.write(batch.multipliedBy(2));
            var clusters = List.of(plain, watched);
            var processes = List.of(plain.etcd, watched.etcd, uploader);
            var before = processes.stream()
                    .mapToLong(ContinuousBackupCost::readCpuMicros)
                    .toArray();
            var writes = new long[2][PAIRS];
            for (int pair = 0; pair < PAIRS; pair++) {
                for (int side : List.of(pair % 2, 1 - pair % 2)) {
                    writes[side][pair] = clusters.get(side).write(batch);
                }
            }
            long without = LongStream.of(writes[0]).sum();
            long with = LongStream.of(writes[1]).sum();
            long millis = batch.toMillis() * PAIRS;
            var costs = IntStream.range(0, PAIRS)
                    .mapToDouble(pair -> 100 - 100.0 * writes[1][pair] / writes[0][pair])
                    .summaryStatistics();
            System.out.printf(
                    "puts a second, %d clients: %d without the uploader, %d with it; cost %.1f %% (pairs: %.1f to %.1f %%)%n",
                    CLIENTS,
                    without * 1000 / millis,
                    with * 1000 / millis,
                    100 - 100.0 * with / without,
                    costs.getMin(),
                    costs.getMax());
            System.out.printf(
                    "CPU microseconds a put: etcd %d without, %d with; uploader %d, at a peak RSS of %d MiB%n",
                    (readCpuMicros(plain.etcd) - before[0]) / without,
                    (readCpuMicros(watched.etcd) - before[1]) / with,
                    (readCpuMicros(uploader) - before[2]) / with,
                    readPeakMebibytes(uploader));
            watched.stop(uploader);
        }
    }

    private void measureReplay(int events) throws InterruptedException {
        Command replay;
        try (var cluster = new Cluster()) {
            try (var uploader = cluster.follow("stored a snapshot")) {
                IntStream.range(1, events / EVENTS_PER_REVISION).parallel().forEach(cluster::writeRevision);
                System.out.printf("%d events: uploader's peak RSS %d MiB; ", events, readPeakMebibytes(uploader));
                cluster.stop(uploader);
            }
            // a new uploader records a hash at once, so the replay has to prove all events
            cluster.writeRevision(0);
            try (var uploader = cluster.follow("recording changes")) {
                Thread.sleep(UNTIL_STORED.toMillis());
                cluster.stop(uploader);
            }
            replay = program("replay")
                    .with("--from=" + cluster.store, "--to=latest", "--into=" + work.resolve(events + ".db"));
        }
        long start = System.nanoTime();
        try (var process = replay.separateErrors().start()) {
            long peak = 0;
            while (!process.endsWithin(Duration.ofMillis(20))) {
                peak = Math.max(peak, readPeakMebibytes(process));
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            var result = JsonParser.parseString(process.successful()).getAsJsonObject();
            System.out.printf(
                    "replay %.1f s with the JVM's start, %.0f events a second, peak RSS %d MiB, revision %s, proven up to %s%n",
                    seconds, events / seconds, peak, result.get("revision"), result.get("provenRevision"));
        }
    }

    /** With the heap of a container of 384 MiB. */
    private Command program(String command) {
        return Command.of(
                        Command.JAVA,
                        "-Xmx192m",
                        "-Xms16m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"))
                .with(
                        EtcdOperator.class.getName(),
                        "snapshot",
                        command,
                        "--cluster=shop/db",
                        "--keys=" + work.resolve("key"));
    }

    private static long readCpuMicros(ChildProcess child) {
        return child.process().info().totalCpuDuration().orElseThrow().toMillis() * 1000;
    }

    /** 0 when the process has ended. */
    static long readPeakMebibytes(ChildProcess child) {
        try {
            return Files.readAllLines(Path.of("/proc/" + child.process().pid() + "/status")).stream()
                    .filter(line -> line.startsWith("VmHWM"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                    .sum();
        } catch (IOException _) {
            return 0;
        }
    }

    private static PutRequest newPut(int number) {
        var random = new byte[VALUE_BYTES / 2];
        ThreadLocalRandom.current().nextBytes(random);
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/objects/" + number % KEYS))
                .setValue(ByteString.copyFromUtf8(HexFormat.of().formatHex(random)))
                .build();
    }

    private final class Cluster implements AutoCloseable {
        private final String host = Loopback.host();
        private final String store = "file://" + work.resolve("store-" + host);
        private final ChildProcess etcd = Servers.etcd(
                        Programs.etcd(6).resolve("etcd"), "only", host, work.resolve(host))
                .with("--unsafe-no-fsync=false")
                .start()
                .await(() -> Servers.listens(host, 2379));
        private final ManagedChannel channel =
                ManagedChannelBuilder.forAddress(host, 2379).usePlaintext().build();

        private KVGrpc.KVBlockingStub keys() {
            return KVGrpc.newBlockingStub(channel).withWaitForReady().withDeadlineAfter(Duration.ofMinutes(1));
        }

        ChildProcess follow(String awaitedLog) {
            var uploader = program("follow")
                    .with("--endpoints=http://" + host + ":2379", "--target=" + store, "--compression=gzip")
                    .start();
            return uploader.await(() -> uploader.output().contains(awaitedLog));
        }

        /** An uploader that has not kept up would look cheap. */
        void stop(ChildProcess uploader) {
            long revision = keys().range(
                            RangeRequest.newBuilder().setKey(newPut(0).getKey()).build())
                    .getHeader()
                    .getRevision();
            Command.signal("TERM", uploader.process().pid());
            if (!uploader.awaitExit().output().contains("\"storedRevision\":" + revision + ",")) {
                throw new IllegalStateException(
                        "the uploader has not reached revision " + revision + ": " + uploader.output());
            }
        }

        void writeRevision(int number) {
            var puts = TxnRequest.newBuilder();
            IntStream.range(0, EVENTS_PER_REVISION)
                    .forEach(index ->
                            puts.addSuccessBuilder().setRequestPut(newPut(number * EVENTS_PER_REVISION + index)));
            var _ = keys().txn(puts.build());
        }

        /** Returns the number of puts. */
        long write(Duration time) throws InterruptedException, ExecutionException {
            long end = System.nanoTime() + time.toNanos();
            var count = new AtomicInteger();
            var client = Executors.callable(() -> {
                while (end - System.nanoTime() > 0) {
                    var _ = keys().put(newPut(count.incrementAndGet()));
                }
            });
            var threads = Executors.newFixedThreadPool(CLIENTS);
            try {
                for (var result : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
                    result.get();
                }
            } finally {
                threads.shutdownNow();
            }
            return count.get();
        }

        @Override
        public void close() {
            channel.shutdownNow();
            etcd.close();
        }
    }
}
