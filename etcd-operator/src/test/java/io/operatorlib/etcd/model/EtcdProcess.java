package io.operatorlib.etcd.model;

import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A process of the model, from its start to its exit. */
public final class EtcdProcess {
    /** The state of a process. */
    enum State {
        STARTING,
        RUNNING,
        ENDED
    }

    public final EtcdFlags flags;
    public final EtcdRelease release;
    public final String address;
    public final DataDir dir;

    /** Resolves a host name for this process; returns the name itself if it does not resolve. */
    final UnaryOperator<String> names;

    private final String peerHost;
    private final String peerPort;
    private final String peerAuthority;
    private final String clientAuthority;
    private final IntConsumer exited;

    State state = State.STARTING;

    /** Whether it is stopped by SIGSTOP. */
    boolean paused;

    /** Whether it defragments its database, and serves no reads meanwhile. */
    boolean defragments;

    String exitMessage = "";
    int exitCode;
    public boolean leads;
    long leadsSince;

    @Nullable
    EtcdProcess leader;

    boolean versionDue;
    boolean electionDue;
    boolean stepDownDue;
    boolean publishDue;

    /** On the leader: up to which index each member's log is known to equal its own. */
    final Map<Long, Integer> match = new LinkedHashMap<>();

    /** On the leader: the processes that receive each new entry at once. */
    final Set<EtcdProcess> synced = new LinkedHashSet<>();

    final Set<EtcdProcess> syncDue = new LinkedHashSet<>();

    /** The times since which other processes have been connected without interruption. */
    final Map<EtcdProcess, Long> connectedSince = new LinkedHashMap<>();

    EtcdProcess(
            EtcdFlags flags,
            EtcdRelease release,
            String address,
            DataDir dir,
            UnaryOperator<String> names,
            IntConsumer exited) {
        this.flags = flags;
        this.release = release;
        this.address = address;
        this.dir = dir;
        this.names = names;
        this.exited = exited;
        this.peerHost = EtcdFlags.host(flags.peerUrl());
        this.peerPort = port(flags.peerUrl());
        // at its own address, and the port on which it listens
        this.peerAuthority = address + port(flags.listenPeer());
        this.clientAuthority = (address.contains(":") ? "[" + address + "]" : address) + port(flags.listenClient());
    }

    public long id() {
        return dir.memberId();
    }

    public AppliedState applied() {
        return dir.applied();
    }

    boolean running() {
        return state == State.RUNNING;
    }

    /** Tells whether it runs and is not stopped. */
    boolean awake() {
        return running() && !paused;
    }

    /** Tells whether it listens at a URL, whose host has been resolved to an address. */
    boolean isAt(String resolved, String url) {
        return resolved.equals(address + port(url)) && flags.listensAt(url);
    }

    String clientAuthority() {
        return clientAuthority;
    }

    /** A URL with its host resolved by this process. */
    String resolve(String url) {
        var host = EtcdFlags.host(url);
        return names.apply(host) + EtcdFlags.authority(url).substring(host.length());
    }

    /** Tells whether this process reaches another one by that process's name. */
    boolean finds(EtcdProcess other) {
        var there = names.apply(other.peerHost);
        var whole = other.peerAuthority;
        return whole.length() == there.length() + other.peerPort.length()
                && whole.startsWith(there)
                && whole.endsWith(other.peerPort);
    }

    /** Tells whether this process and another one can connect with the encryption that the member list says. */
    boolean speaksWith(EtcdProcess other) {
        return !(flags.hasPeerCertificate() || other.flags.hasPeerCertificate()) // no member has TLS
                || (answersAt(other) && other.answersAt(this));
    }

    private boolean answersAt(EtcdProcess caller) {
        String url = applied().peer(id()).map(AppliedState.Peer::peerUrl).orElse(flags.peerUrl());
        return flags.listensAt(url) && (caller.flags.hasPeerCertificate() || !url.startsWith("https"));
    }

    private static String port(String url) {
        return url.substring(url.lastIndexOf(':'));
    }

    /** The number of voting members that have been connected for this time, including itself. */
    int connectedFor(Duration time, long now) {
        int count = 0;
        for (var voter : applied().voters()) {
            boolean self = voter.id() == id();
            count += self || connectedSince(voter.id()) <= now - time.toNanos() ? 1 : 0;
        }
        return count;
    }

    /** The time since which a member has been connected; {@code Long.MAX_VALUE} if it is not. */
    long connectedSince(long memberId) {
        long since = Long.MAX_VALUE;
        for (var entry : connectedSince.entrySet()) {
            if (entry.getKey().id() == memberId) {
                since = Math.min(since, entry.getValue());
            }
        }
        return since;
    }

    void follow(@Nullable EtcdProcess newLeader) {
        leads = newLeader == this;
        leader = newLeader;
        match.clear();
        synced.clear();
        syncDue.clear();
    }

    void end(int code, String why) {
        state = State.ENDED;
        exitMessage = why;
        exitCode = code;
        follow(null);
        connectedSince.clear();
        exited.accept(code);
    }

    static List<String> urls(String url) {
        return url.isEmpty() ? List.of() : List.of(url);
    }

    @Override
    public String toString() {
        return flags.name() + "@" + address;
    }

    /** The last process of each member that served linearizable reads, and when it stopped. */
    static final class ServiceHistory {
        private final Map<String, Service> members = new TreeMap<>();

        /** @param until in nanoseconds; empty while the process serves */
        private record Service(EtcdProcess process, OptionalLong until) {}

        /** Records which processes serve from now on. */
        void update(List<EtcdProcess> serving, long now) {
            members.replaceAll((_, service) ->
                    service.until().isEmpty() ? new Service(service.process(), OptionalLong.of(now)) : service);
            serving.forEach(process -> members.put(process.flags.name(), new Service(process, OptionalLong.empty())));
        }

        /** The processes that serve, or did within this time; at most one of each member. */
        List<EtcdProcess> within(Duration time, long now) {
            return members.values().stream()
                    .filter(service -> now - service.until().orElse(now) < time.toNanos())
                    .map(Service::process)
                    .toList();
        }
    }
}
