package io.operatorlib.postgres.sim;

import io.operatorlib.postgres.Designation;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.instance.Server;
import io.operatorlib.testing.SimPorts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The model's PostgreSQL of one instance: each change of its data or its process is an effect. */
final class ModelServer implements Server {
    /** A parameter that needs a restart. */
    static final String NEEDS_RESTART = "shared_buffers";

    private static final Duration STARTS = Duration.ofMillis(200);
    private static final Duration PROMOTES = Duration.ofMillis(100);
    private static final Duration STOPS = Duration.ofMillis(100);
    private static final Duration COPIES = Duration.ofMillis(800);
    private static final Duration REWINDS = Duration.ofMillis(300);
    private static final Duration CHECKPOINT = Duration.ofMillis(300);

    /** As the operator sets {@code wal_receiver_timeout}. */
    private static final Duration HEARD_NOTHING = Duration.ofSeconds(5);

    /** How long a replica replays its own log after a start. */
    private static final Duration REPLAYS = Duration.ofMillis(300);

    /** How long a new session is waited for. */
    private static final Duration GIVES_UP = Duration.ofSeconds(10);

    private static final long RECORD = 256;

    final String name;
    private final PostgresModel world;
    private final SimPorts ports;
    private final BooleanSupplier alive;
    private final ModelData data;
    private final ModelEffects effects;
    private final ModelParameters parameters = new ModelParameters();

    /** Whether its processes stand still. */
    boolean still;

    /** Whether only the process that accepts connections stands still. */
    boolean postmasterHangs;

    private BooleanSupplier transferNeeded = () -> true;
    private boolean copying;
    private boolean started;
    private boolean recovering;
    private long upAt;
    private long checkpointAt;
    private ModelData.@Nullable Settings inForce;
    private ModelData.@Nullable Settings atStart;
    private long toldEnd;
    private long heardAt = Long.MIN_VALUE / 2;
    private boolean connected;
    private BooleanSupplier condition = SHUT;

    /** @param alive whether the pod's processes are there at all */
    ModelServer(String name, PostgresModel world, SimPorts ports, ModelData data, BooleanSupplier alive) {
        this.name = name;
        this.world = world;
        this.ports = ports;
        this.data = data;
        this.alive = alive;
        this.effects = new ModelEffects(name, world, ports);
    }

    // ---- what the world sees ----

    /** Whether it answers. */
    boolean up() {
        return running() && world.nanos() >= upAt && files().log.has(files().consistent);
    }

    boolean recovering() {
        return recovering;
    }

    /** Whether it has started and not yet read its own log: it asks nobody for more. */
    boolean replaying() {
        return recovering && world.nanos() < upAt + REPLAYS.toNanos();
    }

    /** Whether a client's write would be taken now. */
    boolean writable() {
        return up()
                && !recovering
                && admits()
                && !postmasterHangs
                && ModelParameters.clientError(parameters(), true).isEmpty();
    }

    boolean copying() {
        return copying;
    }

    boolean alive() {
        return alive.getAsBoolean();
    }

    Wal log() {
        return files().log;
    }

    ModelData data() {
        return data;
    }

    /** Whom its commits wait for: one of these. */
    List<String> waitsFor() {
        return inForce == null ? List.of() : inForce.told().synchronous();
    }

    /** The parameters of users that are in force. */
    Map<String, String> parameters() {
        return inForce == null ? Map.of() : inForce.parameters();
    }

    String upstream() {
        return inForce == null ? "" : inForce.upstream();
    }

    BooleanSupplier condition() {
        return condition;
    }

    void write(long bytes, String line) {
        files().log = log().append(log().timeline(), bytes, line);
    }

    /** Receives all that the other one has, or what it is told instead. */
    void receive(Optional<ModelServer> from, boolean heard) {
        if (from.isEmpty()) {
            connected = connected && !heard && world.nanos() - heardAt < HEARD_NOTHING.toNanos();
            return;
        }
        connected = true;
        heardAt = world.nanos();
        toldEnd = from.get().log().end();
        files().log = from.get().log();
    }

    private ModelData.Files files() {
        return Objects.requireNonNull(data.files, () -> name + " has no data");
    }

    // ---- the data ----

    @Override
    public boolean empty() {
        return data.files == null;
    }

    @Override
    public boolean standby() {
        return data.files != null && data.files.standby;
    }

    @Override
    public String system() {
        return data.files == null ? "" : data.files.system;
    }

    @Override
    public int timeline() {
        return data.files == null || data.hidesTimeline ? 0 : data.files.log.timeline();
    }

    @Override
    public long epoch() {
        return data.epoch;
    }

    @Override
    public void epoch(long number) throws IOException {
        if (data.epoch != number) {
            effects.run("notes epoch " + number, () -> data.epoch = number);
        }
    }

    @Override
    public void initialise(Designation told) throws IOException, InterruptedException {
        effects.pause(COPIES);
        epoch(told.epoch());
        effects.run("makes data", () -> {
            data.files = new ModelData.Files(world.newSystem(), Wal.first(), false);
        });
    }

    @Override
    public void copy(String host) throws IOException, InterruptedException {
        var from = world.reach(name, host);
        copying = from.isPresent();
        effects.pause(COPIES);
        // a frozen server keeps its connections open
        while (from.filter(source -> source.still && source.alive()).isPresent() && transferNeeded.getAsBoolean()) {
            effects.pause(COPIES);
        }
        copying = false;
        effects.run("copies " + host, () -> {
            ModelData.Files source = source(host);
            data.files = new ModelData.Files(source.system, source.log, true);
            data.files.replicator = true;
            data.files.parameters = source.parameters;
        });
    }

    @Override
    public void rewind(String host) throws IOException, InterruptedException {
        effects.pause(REWINDS);
        ModelData.Files mine = files();
        int there = ports.call(
                name + " compares with " + host,
                () -> world.reach(name, host)
                        .map(other -> other.data().files)
                        .map(files -> files.checkpoint)
                        .orElse(0));
        if (there == 0 || !world.rewinds()) {
            throw new IOException("pg_rewind failed");
        }
        if (there != mine.log.timeline() || mine.torn) {
            effects.run("begins to rewind", () -> mine.torn = true);
            effects.pause(REWINDS);
            effects.run("rewinds to " + host, () -> {
                ModelData.Files source = source(host);
                Wal common = mine.log.common(source.log);
                world.check(
                        mine.log.parting(source.log) == common.end(),
                        name + " was rewound to a testbed where its log did not part: " + mine.log.history() + " "
                                + source.log.history());
                mine.log = common;
                mine.consistent = source.log;
                mine.slots.clear();
                mine.parameters = source.parameters;
                mine.torn = false;
            });
        }
        effects.run("is to follow", () -> mine.standby = true);
    }

    @Override
    public void transferWhile(BooleanSupplier needed) {
        transferNeeded = needed;
    }

    @Override
    public void discard() throws IOException {
        effects.run("discards its data", () -> data.files = null);
    }

    @Override
    public boolean followable(String host) throws InterruptedException {
        effects.pause(Duration.ofMillis(20));
        return ports.call(
                name + " asks " + host,
                () -> world.reach(name, host)
                        .filter(other -> !other.recovering
                                && other.files().checkpoint == other.log().timeline())
                        .isPresent());
    }

    private ModelData.Files source(String host) throws IOException {
        return world.reach(name, host)
                .map(ModelServer::files)
                .filter(files -> files.replicator)
                .orElseThrow(() -> new IOException(host + " does not answer"));
    }

    // ---- the process ----

    @Override
    public boolean running() {
        if (started && checkpointAt > 0 && world.nanos() >= checkpointAt) {
            files().checkpoint = log().timeline();
            checkpointAt = 0;
        }
        return started && alive();
    }

    @Override
    public void start() throws IOException {
        effects.run("starts", () -> {
            started = !files().torn && ModelParameters.letStart(files());
            recovering = files().standby;
            upAt = world.nanos() + STARTS.toNanos();
            checkpointAt = recovering ? 0 : upAt;
            inForce = files().settings.orElse(null);
            atStart = inForce;
            connected = false;
            world.judge();
        });
    }

    @Override
    public void stop(boolean orderly) throws IOException, InterruptedException {
        if (running()) {
            effects.pause(STOPS);
            effects.run("stops" + (orderly ? "" : " at once"), () -> {
                if (orderly) {
                    world.lastWords(this);
                } else {
                    world.ended(this);
                }
                started = false;
            });
        }
    }

    @Override
    public boolean configure(Designation told, String upstream) throws IOException {
        var next = new ModelData.Settings(told, upstream, parameters.takeOver(name, files(), told));
        if (files().settings.filter(next::same).isPresent()) {
            return false;
        }
        effects.run("is configured", () -> {
            files().settings = Optional.of(next);
            files().parameters = Optional.of(next.parameters());
            if (started) {
                connected &= upstream.equals(upstream());
                inForce = next;
            }
        });
        return true;
    }

    @Override
    public boolean configured() {
        return parameters.configured();
    }

    @Override
    public String refusal() {
        return parameters.refusal();
    }

    @Override
    public void promote(long epoch) throws IOException, InterruptedException {
        effects.pause(PROMOTES);
        effects.run("is promoted", () -> {
            if (!up() || !recovering) {
                throw new IOException("it is no standby that runs");
            }
            files().log = log().append((int) Math.max(log().timeline() + 1, epoch), RECORD, "");
            files().standby = false;
            recovering = false;
            checkpointAt = world.nanos() + CHECKPOINT.toNanos();
            world.judge();
        });
    }

    @Override
    public Optional<Data> look() {
        return ports.call(name + " looks", () -> {
            if (!up()) {
                return Optional.empty();
            }
            var settings = Objects.requireNonNull(inForce);
            boolean pending = atStart != null
                    && !Objects.equals(
                            atStart.parameters().get(NEEDS_RESTART),
                            settings.parameters().get(NEEDS_RESTART));
            return Optional.of(new Data(
                    recovering,
                    files().system,
                    log().timeline(),
                    replaying() ? 0 : log().end(),
                    recovering && connected ? toldEnd : 0,
                    recovering && connected,
                    pending,
                    settings.told().synchronousNames()));
        });
    }

    @Override
    public void admitReplicas() {
        if (up() && !files().replicator) {
            effects.runIgnoringFailure("admits replicas", () -> files().replicator = true);
        }
    }

    @Override
    public void keepFor(List<String> replicas) {
        if (up() && !files().slots.equals(new TreeSet<>(replicas))) {
            effects.runIgnoringFailure("keeps for " + replicas, () -> {
                files().slots.clear();
                files().slots.addAll(replicas);
            });
        }
    }

    // ---- its clients ----

    @Override
    public String tryClient(boolean write) throws InterruptedException {
        if (postmasterHangs) {
            effects.pause(GIVES_UP);
            world.ended(this);
            started = false;
            postmasterHangs = false;
            return "PostgreSQL does not answer";
        }
        return up() ? ModelParameters.clientError(parameters(), write) : "FATAL: the database system is starting up";
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // as in FencingProxy, a new condition ends the connections
    public void admitWhile(BooleanSupplier holds) {
        if (condition != holds) {
            condition = holds;
            world.judge();
        }
    }

    @Override
    public boolean admits() {
        return alive() && condition.getAsBoolean();
    }

    @Override
    public String toString() {
        var files = data.files;
        return name + (alive() ? "" : " dead") + (still ? " still" : "")
                + (running() ? recovering ? " replica of " + upstream() : " primary" : " stopped")
                + (connected ? " streaming" : "") + (writable() ? " writable" : "") + " epoch " + data.epoch
                + (files == null
                        ? " no data"
                        : " " + files.log.history() + " to " + files.log.end()
                                + (files.standby ? " standby" : "") + (files.torn ? " torn" : "")
                                + " slots " + files.slots + " waits for " + waitsFor());
    }
}
