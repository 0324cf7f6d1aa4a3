package io.operatorlib.etcd.e2e.episodes;

import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.testing.apiproxy.Requests;
import io.operatorlib.testing.apiproxy.Rule;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.network.TcpProxy;
import io.operatorlib.testing.network.Traffic;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import testsupport.Command;

/** Injects faults into one etcd cluster, and into its operator. */
final class FaultInjector {
    /** Longer than a heartbeat, shorter than an election. */
    private static final Traffic DELAYED = Traffic.delayed(Duration.ofMillis(50), Duration.ofMillis(150));

    /** The operator makes a handful of writes to change a cluster. */
    private static final int LAST_WRITE = 6;

    private static final int[] PIECES = {1 << 20, 4 << 10};

    private final ChaosCluster cluster;
    private final EtcdAdmin admin;
    private final ProxiedMemberAccess access;
    private final String name;

    FaultInjector(ChaosCluster cluster, EtcdAdmin admin, ProxiedMemberAccess access, String name) {
        this.cluster = cluster;
        this.admin = admin;
        this.access = access;
        this.name = name;
    }

    /**
     * A member whose process runs.
     *
     * @param party its name in the network proxy
     */
    private record Running(String pod, String party, ProcessHandle process) {}

    /** A fault that is active; ending it tells whether it affected anything. */
    interface ActiveFault {
        boolean end();
    }

    /**
     * Injects a fault.
     *
     * @param choice a random number that selects a member or a write
     */
    ActiveFault inject(Fault fault, int choice) {
        if (fault instanceof Fault.Api api) {
            return counted(
                    api.kind().begin(cluster.proxy(), this::concerned),
                    api.kind().affectsWatches());
        }
        var plain = (Fault.Plain) fault;
        int write = 1 + choice % LAST_WRITE;
        return switch (plain) {
            case CRASH -> {
                boolean killed = cluster.killOperator();
                yield () -> killed;
            }
            case CRASH_BEFORE -> counted(writes().nth(write).crashBefore(cluster::killOperator), false);
            case CRASH_AFTER -> counted(writes().nth(write).crashAfter(cluster::killOperator), false);
            default -> inject(plain, running(), choice);
        };
    }

    private ActiveFault inject(Fault.Plain fault, List<Running> members, int choice) {
        if (members.size() < 2) {
            return () -> false;
        }
        var one = members.get(choice % members.size());
        var other = members.get((choice + 1) % members.size());
        return switch (fault) {
            case KILL -> {
                one.process().destroyForcibly();
                yield () -> true;
            }
            case STOP -> {
                Command.signal("STOP", one.process().pid());
                yield ended(() -> Command.signal("CONT", one.process().pid()));
            }
            case FULL -> fill(one.pod());
            case CUT -> between(one.party(), other.party(), Traffic.CUT);
            case MEMBERS_LATE -> between(one.party(), other.party(), DELAYED);
            case CLIENTS_LATE -> between(access.clients(), access.member(one.pod()), DELAYED);
            default -> {
                network().setOneWay(access.member(one.pod()), access.clients(), Traffic.CUT);
                yield ended(() -> network().heal(access.member(one.pod()), access.clients()));
            }
        };
    }

    private TcpProxy network() {
        return cluster.network();
    }

    private ActiveFault between(String one, String other, Traffic traffic) {
        network().set(one, other, traffic);
        return ended(() -> network().heal(one, other));
    }

    private static ActiveFault ended(Runnable end) {
        return () -> {
            end.run();
            return true;
        };
    }

    private static ActiveFault counted(Rule rule, boolean always) {
        return () -> {
            rule.end();
            return always || rule.hits() > 0;
        };
    }

    /** Selects the requests of this namespace, and all watches, because these cover all namespaces. */
    private boolean concerned(Call call) {
        return call.verb().equals("watch") || call.namespace().equals(name);
    }

    private Requests writes() {
        return cluster.proxy().on(call -> call.mutating() && call.namespace().equals(name));
    }

    /** Fills a member's disk; etcd exits at its next write. */
    ActiveFault fill(String member) {
        var disk = admin.volume(member);
        if (disk.isEmpty()) {
            return () -> false;
        }
        int before = admin.restarts(member);
        Path ballast = disk.get().resolve("ballast");
        for (int piece : PIECES) {
            fill(ballast, new byte[piece]);
        }
        return () -> {
            boolean counted = admin.restarts(member) > before;
            delete(ballast);
            return counted;
        };
    }

    /** Writes no more than the size of the disk: if it is being unmounted, the file system below it must not be filled. */
    private static void fill(Path file, byte[] piece) {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long written = 0; written < ChaosCluster.DISK_BYTES; written += piece.length) {
                out.write(piece);
            }
        } catch (IOException _) {
            // expected: the disk is full
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Running> running() {
        return admin.pods(name).stream()
                .map(pod -> pod.getAsJsonObject("metadata").get("name").getAsString())
                .flatMap(
                        pod -> EtcdAdmin.find(pod).map(process -> new Running(pod, name + "/" + pod, process)).stream())
                .toList();
    }
}
