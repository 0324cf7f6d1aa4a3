package io.operatorlib.etcd.internal.jobs.upload;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.operatorlib.etcd.internal.jobs.snapshot.Arguments;
import io.operatorlib.etcd.internal.jobs.snapshot.EtcdAccess;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.SaveCommand;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * {@code snapshot follow}: stores the changes of a cluster until the process is told to end.
 *
 * <p><b>Flow.</b> etcd → {@link Follower} → {@link Recording} → {@link Spool} → {@link Shipper} → store. Beside that, the {@link
 * Inspector} reads users and hashes, and the {@link Keeper} takes snapshots and deletes old segments. {@code --timeout} limits each
 * snapshot. With {@code --port}, {@code GET /status} at {@code POD_IP}, or else on loopback, answers with the report, which is also the result.
 *
 * <p><b>Guarantees.</b> It changes nothing in etcd. All its lasting state is in the store, and each segment is true by itself, so
 * uploaders may overlap or be killed. It outlasts failures of etcd and of the store, except refused credentials.
 */
public final class FollowCommand {
    private static final Logger LOG = Logger.getLogger(FollowCommand.class.getName());

    private static final Duration UNLIMITED = Duration.ofDays(36_500);
    private static final Duration POLL = Duration.ofMillis(100);

    /** For the last changes to arrive. */
    private static final Duration DRAIN = Duration.ofSeconds(3);

    /** Within the 25 seconds for which the program delays its end. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(20);

    private static final int MAX_PORT = 65_535;

    /** For the operator and the kubelet, and for a client that stalls. */
    private static final int STATUS_THREADS = 4;

    private final Spool spool;
    private final Source inspected;
    private final StoreSession shipping;
    private final StoreSession keeping;
    private final Follower follower;
    private final Uploader uploader;
    private final Progress ofSnapshots = new Progress();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> crash = new AtomicReference<>();

    private FollowCommand(Arguments arguments) {
        var clock = InstantSource.system();
        var access = new EtcdAccess(arguments.environment());
        var target = arguments.target("--target");
        String owner = arguments.find("--owner").orElse(SaveCommand.COMMAND);
        Supplier<Encoding> encodings = arguments::readEncoding;
        // wrong options end the program now, not in the first snapshot
        var _ = List.of(
                encodings.get(),
                arguments.store(ofSnapshots),
                arguments.number("--keep"),
                arguments.number("--max-age-days"));
        var inventory = new Inventory(ObjectKeys.locateChanges(arguments.cluster(), owner));
        Runnable snapshot = () -> {
            ofSnapshots.limit(arguments.timeout());
            // the keeper deletes the changes
            var result = SaveCommand.run(arguments.with("--extra", "true"), ofSnapshots, (_, _, _) -> {});
            LOG.info("stored a snapshot result=" + result);
        };
        spool = new Spool(Path.of(System.getProperty("java.io.tmpdir")), Spool.MAX_BYTES, encodings);
        inspected = new GrpcSource(arguments.endpoints(), access, clock);
        shipping = new StoreSession(progress -> target.open(arguments.store(progress)));
        keeping = new StoreSession(progress -> target.open(arguments.store(progress)));
        var history = new StoredHistory(
                new StoreSession(progress -> target.open(arguments.store(progress))), inventory, encodings);
        follower = new Follower(new GrpcSource(arguments.endpoints(), access, clock), history, spool, clock);
        uploader = new Uploader(
                follower,
                new Inspector(inspected, clock),
                new Shipper(spool, shipping, inventory),
                new Keeper(arguments.cluster(), owner, keeping, inventory, snapshot, clock),
                encodings,
                clock);
    }

    /** Runs until {@code progress} is interrupted. It fails if the store then does not take the last changes. */
    public static JsonObject run(Arguments arguments, Progress progress) {
        var command = new FollowCommand(arguments);
        var port = arguments.number("--port");
        if (port.isEmpty()) {
            return command.follow(progress);
        }
        var server = listen(arguments.environment().getOrDefault("POD_IP", "127.0.0.1"), port.getAsInt());
        var threads = Executors.newFixedThreadPool(STATUS_THREADS);
        try {
            server.setExecutor(threads);
            server.createContext("/status", command::answer);
            server.start();
            return command.follow(progress);
        } finally {
            server.stop(0);
            threads.shutdownNow();
        }
    }

    private static HttpServer listen(String host, int port) {
        if (port > MAX_PORT) {
            throw Arguments.usage("--port is at most " + MAX_PORT + ", not " + port);
        }
        try {
            return HttpServer.create(new InetSocketAddress(host, port), 0);
        } catch (IOException e) {
            throw new SnapshotException(Reason.BadArgument, "--port " + port + " cannot be used: " + e.getMessage(), e);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = new Gson().toJson(uploader.report()).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private JsonObject follow(Progress progress) {
        progress.limit(UNLIMITED);
        var following = start(Uploader.Task.FOLLOW, stopping, this::finishWatch);
        var others = List.of(
                start(Uploader.Task.SHIP, stopped, shipping::close),
                start(Uploader.Task.KEEP, stopping, keeping::close),
                start(Uploader.Task.INSPECT, stopping, inspected::disconnect));
        var refusal = Optional.<SnapshotException>empty();
        while (!isInterrupted(progress) && crash.get() == null && refusal.isEmpty()) {
            Uninterruptibles.sleepUninterruptibly(POLL);
            refusal = uploader.findLastingRefusal();
        }
        boolean complete = stop(following, others);
        if (crash.get() != null) {
            throw new IllegalStateException(crash.get());
        }
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        var report = uploader.report();
        if (!complete) {
            throw new SnapshotException(
                    Reason.Interrupted,
                    "the changes after revision " + report.storedRevision()
                            + " were not stored, and the next uploader reads them from etcd again: "
                            + Objects.requireNonNullElse(report.message(), "the store is slow"));
        }
        return new Gson().toJsonTree(report).getAsJsonObject();
    }

    private static boolean isInterrupted(Progress progress) {
        try {
            progress.check();
            return Thread.currentThread().isInterrupted();
        } catch (SnapshotException _) {
            return true;
        }
    }

    private Thread start(Uploader.Task task, CountDownLatch end, Runnable last) {
        return Thread.ofPlatform()
                .name("uploader-" + task)
                .daemon()
                .uncaughtExceptionHandler((_, thrown) -> crash.compareAndSet(null, thrown))
                .start(() -> {
                    var pause = Duration.ZERO;
                    while (!Uninterruptibles.awaitUninterruptibly(end, pause)) {
                        pause = uploader.step(task);
                    }
                    last.run();
                });
    }

    private void finishWatch() {
        try (follower) {
            follower.drain(DRAIN);
        } catch (SnapshotException e) {
            LOG.warning("the last changes may be missing message=" + e.getMessage());
        }
    }

    /** Returns whether all that was received is stored. */
    private boolean stop(Thread following, List<Thread> others) {
        long end = System.nanoTime() + SHUTDOWN.toNanos();
        stopping.countDown();
        ofSnapshots.interrupt();
        boolean complete = false;
        while (!complete && end - System.nanoTime() > 0) {
            Uninterruptibles.sleepUninterruptibly(POLL);
            complete = !following.isAlive() && spool.first().isEmpty();
        }
        stopped.countDown();
        others.forEach(
                thread -> Uninterruptibles.joinUninterruptibly(thread, Duration.ofNanos(end - System.nanoTime())));
        spool.close();
        return complete;
    }
}
