package io.operatorlib.etcd.model;

import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.model.auth.ModelAuth;
import io.operatorlib.etcd.model.database.ModelDatabases;
import io.operatorlib.etcd.model.integrity.ModelCorruption;
import io.operatorlib.etcd.model.snapshot.ModelUploaders;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A model of etcd: processes, their data directories, and the network between them, in virtual time.
 *
 * <p><b>Flow.</b> After each change (a process starts or ends, a connection is cut, an entry is committed) {@link #settle} updates
 * the connections, and then the role of each process according to {@link Raft}.
 *
 * <p><b>Guarantees.</b> {@link #violations()} records acknowledged writes that a later leader does not have, and all other
 * violations of invariants.
 *
 * <p><b>Limits.</b> It has no watches or leases, and the sizes of databases do not follow their keys.
 */
public final class EtcdModel {
    /** etcd's HealthInterval: membership changes are refused until peers have been connected for this time. */
    public static final Duration HEALTH_INTERVAL = Duration.ofSeconds(5);

    private final ModelAuth auth = new ModelAuth();
    private final ModelDatabases databases = new ModelDatabases(this, this::after);
    private final ModelUploaders uploaders = new ModelUploaders(this);
    private final Scheduler scheduler;
    private final ModelCorruption corruption = new ModelCorruption(this);
    private final Runnable changed;
    private final EventQueue agenda;
    private final List<EtcdProcess> processes = new ArrayList<>();
    private final TreeSet<String> cuts = new TreeSet<>();
    private final WriteLog ledger = new WriteLog();
    private final Raft raft;
    private final FirstStart firstStart;
    private final ClusterVersions versions;
    private final List<String> violations = new ArrayList<>();
    private final TreeSet<String> failing = new TreeSet<>();
    private Duration extraStartTime = Duration.ZERO;
    private long requests;
    private final EtcdProcess.ServiceHistory history = new EtcdProcess.ServiceHistory();
    private Duration stopping = Duration.ofMillis(50);
    private boolean settling;
    private boolean resolves = true;

    /** @param changed is called after every change */
    public EtcdModel(Scheduler scheduler, Runnable changed) {
        this.scheduler = scheduler;
        this.changed = changed;
        this.agenda = new EventQueue(scheduler);
        this.versions = new ClusterVersions(this);
        this.raft = new Raft(this, ledger, versions);
        this.firstStart = new FirstStart(this);
        scheduler.fork("etcd", () -> agenda.run(this::settle));
    }

    public Instant wallClock() {
        return scheduler.now();
    }

    long now() {
        return scheduler.nanoTime();
    }

    void after(Duration time, Runnable body) {
        agenda.after(time, body);
    }

    Duration between(int fromMillis, int toMillis) {
        return Duration.ofMillis(scheduler.random().nextInt(fromMillis, toMillis));
    }

    /** The violations of invariants so far. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    public void violation(String what) {
        violations.add(what);
        changed();
    }

    /** Reports a change that affects no connection and no role. */
    public void changed() {
        changed.run();
    }

    /** Counts a request to change the members or the leader, even if it fails. */
    void requested() {
        requests++;
    }

    public long requests() {
        return requests;
    }

    /** The IDs of the clusters that have ever committed an entry, in the order of their first commits. */
    public List<Long> clusters() {
        return ledger.clusters();
    }

    /** The last committed state of a cluster. */
    public AppliedState agreed(long clusterId) {
        return ledger.agreed(clusterId);
    }

    /** The tokens with which clusters were bootstrapped, by cluster ID. */
    public Map<Long, String> tokens() {
        return firstStart.tokens();
    }

    /** Sets a listener that is called before a process bootstraps a cluster. */
    public void begins(Consumer<EtcdFlags> listener) {
        firstStart.beforeBootstrap(listener);
    }

    public List<EtcdProcess> running(long clusterId) {
        return running(process -> process.dir.clusterId() == clusterId);
    }

    public List<EtcdProcess> running(Predicate<EtcdProcess> which) {
        return processes.stream()
                .filter(process -> process.running() && which.test(process))
                .toList();
    }

    /** The process that listens for clients at this URL. */
    Optional<EtcdProcess> atClientUrl(String url) {
        var authority = EtcdFlags.authority(url);
        return running(process ->
                        process.awake() && process.clientAuthority().equals(authority) && process.flags.listensAt(url))
                .stream()
                .findFirst();
    }

    /** The leader of a cluster, if it has one that is connected to a majority. */
    public Optional<EtcdProcess> leader(long clusterId) {
        return running(clusterId).stream()
                .filter(process -> process.leads && hasMajority(process))
                .max(Comparator.comparingLong(process -> process.dir.term()));
    }

    /** Tells whether a process has been the leader for this time. */
    public boolean leadsFor(EtcdProcess process, Duration time) {
        return process.leads && now() - process.leadsSince >= time.toNanos();
    }

    /** The processes that serve linearizable reads, or did within this time; at most one of each member. */
    public List<EtcdProcess> servedWithin(Duration time) {
        history.update(running(this::canRead), now());
        return history.within(time, now());
    }

    /** Sets how long a process serves on after SIGTERM. */
    public void stopsAfter(Duration time) {
        stopping = time;
    }

    /** Cuts the connection between two addresses. */
    public void cut(String one, String other) {
        cuts.add(one + " " + other);
        cuts.add(other + " " + one);
        settle();
    }

    public void heal() {
        cuts.clear();
        settle();
    }

    /** SIGSTOP: the process neither receives nor sends anything, and does not notice that time passes. */
    public void pause(EtcdProcess process) {
        process.paused = true;
        settle();
    }

    /** SIGCONT. */
    public void resume(EtcdProcess process) {
        process.paused = false;
        settle();
    }

    /** Begins or ends a defragmentation: the process serves no reads meanwhile. */
    public void defragments(EtcdProcess process, boolean whether) {
        process.defragments = whether;
        settle();
    }

    /** Makes each start of a member fail until it {@link #recovers}. */
    public void fails(String member) {
        failing.add(member);
    }

    public void recovers(String member) {
        failing.remove(member);
    }

    /** Switches DNS on or off. While it is off, existing connections stay, and no new ones are possible. */
    public void resolves(boolean whether) {
        resolves = whether;
        settle();
    }

    /** Delays each start by this time from now on. */
    public void slowStarts(Duration longer) {
        extraStartTime = longer;
    }

    // ---- processes ----

    public EtcdProcess start(
            EtcdFlags flags,
            EtcdRelease release,
            String address,
            DataDir dir,
            UnaryOperator<String> names,
            IntConsumer exited) {
        var process = new EtcdProcess(flags, release, address, dir, names, exited);
        if (processes.stream().anyMatch(other -> other.dir == dir)) {
            violation("two processes on one data directory: " + process);
        }
        processes.add(process);
        after(between(30, 80).plus(extraStartTime), () -> boot(process));
        return process;
    }

    /** Makes a data directory with the keys of a snapshot, as {@code etcdutl snapshot restore} does. */
    public void restore(EtcdFlags flags, DataDir dir, Map<String, String> keys) {
        firstStart.restore(flags, dir, keys);
    }

    /** SIGTERM: a leader transfers its leadership before it exits. */
    void terminate(EtcdProcess process) {
        if (process.running() && process.leads) {
            process.synced.stream()
                    .filter(successor -> process.applied().votes(successor.id()))
                    .max(Comparator.comparingLong(EtcdProcess::id))
                    .ifPresent(raft::lead);
        }
        after(stopping, () -> exit(process, 0, "received SIGTERM"));
    }

    public void kill(EtcdProcess process) {
        exit(process, 137, "killed");
    }

    void exit(EtcdProcess process, int code, String why) {
        if (process.state != EtcdProcess.State.ENDED) {
            processes.remove(process);
            process.end(code, why);
            settle();
        }
    }

    private void boot(EtcdProcess process) {
        if (process.state != EtcdProcess.State.STARTING) {
            return;
        }
        if (failing.contains(process.flags.name())) {
            exit(process, 1, "it cannot start");
            return;
        }
        // etcd knows the IANA names only, and checks them before it touches its data directory
        var unknown = process.flags.cipherSuites().stream()
                .filter(name -> !name.startsWith("TLS_"))
                .findFirst();
        if (unknown.isPresent()) {
            exit(process, 1, "unexpected TLS cipher suite \"" + unknown.get() + "\"");
            return;
        }
        int usage = versions.exitCode(process);
        if (usage != 0) {
            exit(process, usage, "its version cannot run here");
            return;
        }
        var refusal = process.dir.isEmpty() ? firstStart.of(process) : startWithData(process);
        if (!refusal.isEmpty()) {
            exit(process, 1, refusal);
            return;
        }
        process.state = EtcdProcess.State.RUNNING;
    }

    /** Starts on existing data; returns why that fails, or an empty text. */
    private String startWithData(EtcdProcess process) {
        process.applied()
                .peer(process.id())
                .filter(peer -> !EtcdFlags.host(peer.peerUrl()).equals(EtcdFlags.host(process.flags.peerUrl()))
                        || !process.flags.listensAt(peer.peerUrl()))
                .ifPresent(peer -> violation("I18: " + process + " is listed at " + peer.peerUrl()));
        return "";
    }

    // ---- connections ----

    boolean isCut(EtcdProcess one, EtcdProcess other) {
        return !cuts.isEmpty() && cuts.contains(one.address + " " + other.address);
    }

    /** Tells whether two members reach each other by their names. */
    boolean connected(EtcdProcess one, EtcdProcess other) {
        return one.awake()
                && other.awake()
                && one.dir.clusterId() == other.dir.clusterId()
                && !isCut(one, other)
                && one.speaksWith(other)
                && (resolves ? one.finds(other) && other.finds(one) : one.connectedSince.containsKey(other));
    }

    boolean hasMajority(EtcdProcess process) {
        int count = 0;
        for (var other : running(process.dir.clusterId())) {
            boolean here = other == process || connected(process, other);
            count += here && process.applied().votes(other.id()) ? 1 : 0;
        }
        return count >= process.applied().majority();
    }

    /** Tells whether a member can serve a quorum read. */
    public boolean canRead(EtcdProcess process) {
        var leader = process.leader;
        return process.awake()
                && !process.defragments
                && leader != null
                && leader.leads
                && hasMajority(leader)
                && leader.dir.termAt(leader.dir.committed()) == leader.dir.term()
                && (leader == process || leader.synced.contains(process));
    }

    /** Answers a request of {@code /health}. */
    boolean isHealthy(EtcdProcess process) {
        return versions.isHealthy(process);
    }

    /** Updates connections and roles after a change. */
    void settle() {
        if (settling) {
            return;
        }
        settling = true;
        for (var process : List.copyOf(processes)) {
            if (process.running()) {
                refreshConnections(process);
                leaveIfRemoved(process);
            }
        }
        for (var process : List.copyOf(processes)) {
            if (process.running()) {
                raft.settle(process);
            }
        }
        history.update(running(this::canRead), now());
        settling = false;
        changed();
    }

    private void refreshConnections(EtcdProcess process) {
        for (var other : processes) {
            if (other != process) {
                if (connected(process, other)) {
                    process.connectedSince.putIfAbsent(other, now());
                } else {
                    process.connectedSince.remove(other);
                }
            }
        }
        process.connectedSince.keySet().removeIf(other -> !other.running());
    }

    private void leaveIfRemoved(EtcdProcess process) {
        boolean removed = process.applied().hasRemoved(process.id())
                || running(process.dir.clusterId()).stream()
                        .anyMatch(other ->
                                connected(process, other) && other.applied().hasRemoved(process.id()));
        if (removed) {
            process.follow(null);
            after(Duration.ofMillis(100), () -> exit(process, 0, "the member has been permanently removed"));
        }
    }

    /** Proposes a change at a member; returns whether it was committed. */
    public boolean propose(EtcdProcess asked, LogEntry.Change change) {
        return raft.propose(asked, change);
    }

    /** The hashes of members, and the alarm CORRUPT. */
    public ModelCorruption corruption() {
        return corruption;
    }

    /** Transfers leadership; returns whether that succeeded. */
    boolean transfer(EtcdProcess leader, EtcdProcess successor) {
        return raft.transfer(leader, successor);
    }

    /** The sizes of the databases, and the alarm NOSPACE. */
    public ModelDatabases databases() {
        return databases;
    }

    /** The users and roles, which all clusters of a model share. */
    public ModelAuth auth() {
        return auth;
    }

    public ModelUploaders uploaders() {
        return uploaders;
    }
}
