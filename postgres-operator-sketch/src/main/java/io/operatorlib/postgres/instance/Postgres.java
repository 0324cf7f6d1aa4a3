package io.operatorlib.postgres.instance;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.gson.Gson;
import com.google.gson.JsonParser;
import io.operatorlib.leader.FencingProxy;
import io.operatorlib.postgres.Designation;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.PostgresCluster;
import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The PostgreSQL in this pod, controlled with its own command-line programs. */
final class Postgres implements Server {
    private static final Logger LOG = LoggerFactory.getLogger(Postgres.class);

    /** The agent's own session must work with any parameters of users, must not wait for a replica, and must log no password. */
    private static final String SESSION_OPTIONS =
            "-c statement_timeout=5s -c synchronous_commit=local -c log_statement=none"
                    + " -c default_transaction_read_only=off -c session_preload_libraries= -c local_preload_libraries=";

    /**
     * Only the agent can reach the socket, so it needs no password that a user could change. The fencing proxy connects from
     * the pod's own address. Other pods can only replicate.
     */
    private static final String ACCESS = """
            local all all trust
            host all all samehost scram-sha-256
            host postgres replicator all scram-sha-256
            host replication replicator all scram-sha-256
            """;

    /** The parameters that all instances share and users cannot set. */
    private static final String SETTINGS = """
            wal_level = 'replica'
            wal_retrieve_retry_interval = '500ms'
            wal_receiver_timeout = '5s'
            wal_sender_timeout = '5s'
            wal_keep_size = '128MB'
            max_slot_wal_keep_size = '1GB'
            max_wal_senders = '20'
            max_replication_slots = '20'
            unix_socket_permissions = '0700'
            port = '%d'
            """.formatted(PostgresCluster.REPLICATION_PORT);

    /** The major version in what {@code postgres --version} prints. */
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d+)");

    /** With {@code log_error_verbosity = verbose}, an error code precedes the message. */
    private static final Pattern TLS_REFUSED = Pattern.compile("LOG: +(\\w{5}: )?SSL configuration was not reloaded$");

    /**
     * A socket that cannot exist. A replica without any address would never ask for more log, and only by that it shows that
     * it has replayed its own.
     */
    private static final String NO_PRIMARY = "primary_conninfo = 'host=/dev/null'\n";

    private final Settings settings;
    private final Scheduler scheduler;
    private final Path data;
    private final Path fresh;
    private final Path run;
    private final Path epochFile;
    private final Path passwords;
    private final Programs programs;
    private final ParameterFile parameters;
    private final AlterSystemFile alterSystem;
    private final FencingProxy gate;

    /** The empty history files of a promotion that has not ended. A replica does not start with them. */
    private final List<Path> reservedTimelines = new ArrayList<>();

    private @Nullable Process process;
    private @Nullable Psql psql;
    private String role = Sql.AGENT;
    private boolean roleWorks = true;
    private boolean replayPaused;

    /** A reload only logs a mistake in the TLS settings, but the next start fails. A restart shows that while other instances serve. */
    private volatile boolean tlsRefused;

    private volatile String startError = "";
    private BooleanSupplier transferNeeded = () -> true;

    /**
     * The settings that do not change while the process runs.
     *
     * @param programs the prefix of each program's name: a folder with a slash at the end, or nothing to search the PATH
     */
    record Settings(
            Path folder,
            String programs,
            String name,
            String address,
            String superuserPassword,
            String replicationPassword) {}

    Postgres(Settings settings, Scheduler scheduler) throws IOException {
        this.scheduler = scheduler;
        this.settings = settings;
        this.data = settings.folder().resolve("data");
        this.fresh = settings.folder().resolve("data.new");
        this.run = settings.folder().resolve("run");
        this.epochFile = settings.folder().resolve("epoch");
        this.passwords = settings.folder().resolve("pgpass");
        this.programs = new Programs(settings.programs(), passwords);
        this.parameters = new ParameterFile(data, settings.folder(), programs);
        this.alterSystem = new AlterSystemFile(data, programs);
        Files.createDirectories(run);
        deleteLocks(data, run);
        Files.deleteIfExists(passwords);
        Files.createFile(passwords, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(passwords, "*:*:*:replicator:" + settings.replicationPassword() + "\n");
        this.gate = FencingProxy.listen(
                new InetSocketAddress(settings.address(), PostgresCluster.CLIENT_PORT),
                new InetSocketAddress(settings.address(), PostgresCluster.REPLICATION_PORT),
                scheduler);
    }

    /**
     * Deletes the lock files that PostgreSQL leaves behind when it is killed with its container. Each contains a process ID,
     * which may belong to another process in this container. PostgreSQL would wait for that process to end, and never start.
     *
     * @param run the folder of the sockets and their lock files
     */
    static void deleteLocks(Path data, Path run) throws IOException {
        Files.deleteIfExists(data.resolve("postmaster.pid"));
        MoreFiles.deleteDirectoryContents(run, RecursiveDeleteOption.ALLOW_INSECURE);
    }

    // ---- the data ----

    @Override
    public boolean empty() {
        return !Files.exists(data);
    }

    @Override
    public boolean standby() {
        return Files.exists(data.resolve("standby.signal"));
    }

    @Override
    public String system() {
        // the control file begins with the identifier
        try (var control = Files.newInputStream(data.resolve("global/pg_control"))) {
            var bytes = ByteBuffer.wrap(control.readNBytes(Long.BYTES)).order(ByteOrder.nativeOrder());
            return bytes.remaining() < Long.BYTES ? "" : String.valueOf(bytes.getLong());
        } catch (IOException _) {
            return "";
        }
    }

    @Override
    public int timeline() {
        // the name of a segment of the log begins with its timeline
        try (var files = Files.list(data.resolve("pg_wal"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[0-9A-F]{24}"))
                    .mapToInt(name -> Integer.parseInt(name.substring(0, 8), 16))
                    .max()
                    .orElse(0);
        } catch (IOException _) {
            return 0;
        }
    }

    @Override
    public long epoch() {
        try {
            return Files.exists(epochFile) ? Long.parseLong(Files.readString(epochFile)) : 0;
        } catch (IOException | NumberFormatException _) {
            return 0;
        }
    }

    @Override
    public void epoch(long number) throws IOException {
        if (epoch() != number) {
            Path next = epochFile.resolveSibling("epoch.new");
            Files.writeString(next, String.valueOf(number));
            Files.move(next, epochFile, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    @Override
    public void initialise(Designation designation) throws IOException, InterruptedException {
        clear();
        Path password = settings.folder().resolve("password");
        Files.writeString(password, settings.superuserPassword());
        programs.run("initdb -U postgres --auth=scram-sha-256 --data-checksums --encoding=UTF8 --locale=C --pwfile="
                + password + " -D " + fresh);
        Files.delete(password);
        Files.writeString(fresh.resolve("postgresql.conf"), "include 'operator.conf'\n");
        epoch(designation.epoch());
        Files.move(fresh, data, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void copy(String host) throws IOException, InterruptedException {
        clear();
        programs.runWhile("pg_basebackup -X stream -c fast -D " + fresh + " -d " + source(host), transferNeeded);
        Files.writeString(fresh.resolve("standby.signal"), "");
        Files.move(fresh, data, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void rewind(String host) throws IOException, InterruptedException {
        programs.runWhile("pg_rewind -D " + data + " --source-server=" + source(host), transferNeeded);
        Files.writeString(data.resolve("standby.signal"), "");
    }

    @Override
    public void transferWhile(BooleanSupplier needed) {
        transferNeeded = needed;
    }

    @Override
    public void discard() throws IOException {
        clear();
        Files.move(data, fresh, StandardCopyOption.ATOMIC_MOVE); // a half-deleted folder would pass for data
        clear();
    }

    private void clear() throws IOException {
        if (Files.exists(fresh)) {
            MoreFiles.deleteRecursively(fresh, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    @Override
    public boolean followable(String host) throws IOException, InterruptedException {
        try (var there = connect(source(host), "-c statement_timeout=5s")) {
            return there.ask(Sql.FOLLOWABLE).equals(Optional.of("t"));
        }
    }

    /** The keepalives end a copy whose network has failed without notice. */
    private static String source(String host) {
        return "postgresql://replicator@" + host + ":" + PostgresCluster.REPLICATION_PORT
                + "/postgres?connect_timeout=3&keepalives_idle=10&keepalives_interval=5&keepalives_count=4";
    }

    // ---- the process ----

    @Override
    public boolean running() {
        return process != null && process.isAlive();
    }

    @Override
    public void start() throws IOException {
        String written = Files.readString(data.resolve("PG_VERSION")).strip();
        var version = VERSION.matcher(programs.output("postgres --version"));
        if (version.find() && !version.group(1).equals(written)) {
            throw new IOException(
                    "the image contains PostgreSQL " + version.group(1) + ", and the data is of PostgreSQL " + written
                            + ": set spec.image to an image with PostgreSQL " + written);
        }
        if (standby() && process != null && !process.isAlive() && process.exitValue() != 0) {
            alterSystem.raiseLimits();
            for (Path history : reservedTimelines) {
                Files.deleteIfExists(history);
            }
        }
        reservedTimelines.clear();
        closeSession();
        tlsRefused = false;
        process = programs.startServer("postgres -D " + data, scheduler, this::inspectLog, error -> startError = error);
    }

    private void inspectLog(String line) {
        if (TLS_REFUSED.matcher(line).find()) {
            tlsRefused = true;
        }
    }

    @Override
    public void stop(boolean orderly) throws IOException, InterruptedException {
        Process running = process;
        if (running != null && running.isAlive()) {
            try {
                programs.run("pg_ctl stop -w -t 20 -D " + data + " -m " + (orderly ? "fast" : "immediate"));
            } catch (IOException e) {
                LOG.warn("PostgreSQL did not stop and is killed problem={}", e.getMessage());
                running.destroyForcibly();
            }
            running.waitFor();
        }
    }

    @Override
    public boolean configure(Designation designation, String upstream) throws IOException, InterruptedException {
        boolean others = parameters.update(designation, settings.name());
        // if a name occurs twice, PostgreSQL takes the last one
        var text = new StringBuilder("include '" + ParameterFile.NAME + "'\n");
        text.append(SETTINGS)
                .append("""
                cluster_name = '%s'
                synchronous_standby_names = '%s'
                listen_addresses = '%s'
                unix_socket_directories = '%s'
                """.formatted(settings.name(), designation.synchronousNames(), settings.address(), run));
        text.append(
                upstream.isEmpty()
                        ? NO_PRIMARY
                        : """
                        primary_conninfo = '%s&application_name=%s&passfile=%s'
                        primary_slot_name = '%s'
                        """.formatted(source(upstream), settings.name(), passwords, Sql.slot(settings.name())));
        boolean access = write("pg_hba.conf", ACCESS);
        boolean reset = !designation.synchronous().isEmpty() && alterSystem.resetSynchronousSettings();
        boolean changed = write("operator.conf", text.toString()) || access || others || reset;
        if (others) {
            tlsRefused = false;
        }
        if (changed && running()) {
            programs.run("pg_ctl reload -D " + data);
        }
        return changed;
    }

    private boolean write(String name, String text) throws IOException {
        Path file = data.resolve(name);
        boolean other = !Files.exists(file) || !Files.readString(file).equals(text);
        if (other) {
            Files.writeString(file, text);
        }
        return other;
    }

    @Override
    public boolean configured() {
        return parameters.upToDate();
    }

    @Override
    public String refusal() {
        String error = startError;
        return parameters.refusal().isEmpty() && !error.isEmpty()
                ? "PostgreSQL does not start: " + error
                : parameters.refusal();
    }

    @Override
    public void promote(long epoch) throws IOException, InterruptedException {
        // PostgreSQL takes the first timeline without a history file; an empty file reserves a number
        for (long taken = 2; taken < epoch; taken++) {
            Path history = data.resolve("pg_wal").resolve(String.format("%08X.history", taken));
            if (!Files.exists(history)) {
                reservedTimelines.add(Files.createFile(history));
            }
        }
        programs.run("pg_ctl promote -w -D " + data);
        reservedTimelines.clear();
        // writes the new timeline to the control file soon; no need to wait for it
        programs.start("psql -Xqc checkpoint " + here());
    }

    @Override
    public Optional<Data> look() throws InterruptedException {
        return ask(Sql.STATE).filter(answer -> !answer.isEmpty()).map(answer -> {
            startError = "";
            var state = JsonParser.parseString(answer).getAsJsonObject();
            replayPaused = state.remove("replayPaused").getAsBoolean();
            state.addProperty(
                    "pendingRestart", tlsRefused || state.get("pendingRestart").getAsBoolean());
            return new Gson().fromJson(state, Data.class);
        });
    }

    @Override
    public boolean replayPaused() {
        return replayPaused;
    }

    @Override
    public void admitReplicas() throws InterruptedException {
        var _ = ask(Sql.replicator(settings.replicationPassword()));
    }

    @Override
    public void keepFor(List<String> replicas) throws InterruptedException {
        var _ = ask(Sql.slots(replicas));
    }

    /** The result of a statement; empty if the server is not running or fails. A server that hangs is killed. */
    private Optional<String> ask(String sql) throws InterruptedException {
        if (!running()) {
            return Optional.empty();
        }
        try {
            if (psql == null || !psql.open()) {
                // new data, and that of an earlier release, has no role for the agent yet
                role = roleWorks ? role : role.equals(Sql.AGENT) ? Sql.SUPERUSER : Sql.AGENT;
                roleWorks = false;
                psql = connect(here(), SESSION_OPTIONS);
            }
            var answer = psql.ask(sql);
            roleWorks |= answer.isPresent();
            return answer;
        } catch (Psql.Hung _) {
            killHungServer();
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private void killHungServer() throws InterruptedException {
        LOG.warn("PostgreSQL does not answer and is killed");
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    private void closeSession() {
        if (psql != null) {
            psql.close();
            psql = null;
        }
    }

    private String here() {
        return "postgresql://" + role + "@/postgres?host=" + run + "&port=" + PostgresCluster.REPLICATION_PORT;
    }

    private Psql connect(String connection, String options) throws IOException {
        var environment = Map.of("PGPASSFILE", passwords.toString(), "PGOPTIONS", options);
        return Psql.connect(settings.programs() + "psql", connection, environment, scheduler);
    }

    // ---- its clients ----

    @Override
    public String tryClient(boolean write) throws IOException, InterruptedException {
        String ownRole = ask(Sql.AGENT_ROLE).orElse(role);
        if (!ownRole.equals(role)) {
            role = ownRole;
            closeSession();
        }
        var error = programs.tryStatement(here(), write ? Sql.EMPTY_WRITE : "select");
        if (error.isEmpty()) {
            killHungServer();
        }
        return error.orElse("PostgreSQL does not answer");
    }

    @Override
    public void admitWhile(BooleanSupplier holds) {
        gate.forwardWhile(holds);
    }

    @Override
    public boolean admits() {
        return gate.forwards();
    }
}
