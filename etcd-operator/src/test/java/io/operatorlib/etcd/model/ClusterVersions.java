package io.operatorlib.etcd.model;

import java.time.Duration;

/**
 * The versions of members. The leader raises the cluster version some seconds after all members run a newer minor version. A
 * member that skips a minor version fails, or makes the others fail, as measured on real etcd.
 */
final class ClusterVersions {
    private static final int SLOWEST_CHECK_MILLIS = 2_800;
    private static final int FASTEST_CHECK_MILLIS = 1_700;

    /** The minor version whose members panic at an entry of {@link #POISONS}. */
    private static final int POISONED = 4;

    private static final int POISONS = 6;

    /** From this minor version on, a flag for the former store of etcd is an error. */
    private static final int WITHOUT_V2 = 6;

    private final EtcdModel model;

    ClusterVersions(EtcdModel model) {
        this.model = model;
    }

    /** The exit code of a process that cannot start with its version; 0 if it can. */
    int exitCode(EtcdProcess process) {
        int minor = process.release.minor();
        if (minor >= WITHOUT_V2 && process.flags.hasV2Flag()) {
            return 2;
        }
        if (minor >= WITHOUT_V2 && process.dir.isChecked()) {
            return 2;
        }
        if (minor == POISONED && process.dir.isPoisoned()) {
            return 2;
        }
        return minor < process.applied().minor() ? 1 : 0;
    }

    /** Called when a member has got the leader's log. */
    void joined(EtcdProcess leader, EtcdProcess member) {
        int cluster = leader.applied().minor();
        int newest = Math.max(leader.release.minor(), member.release.minor());
        int oldest = Math.min(leader.release.minor(), member.release.minor());
        if (cluster == 0 || newest <= cluster + 1) {
            return;
        }
        model.violation("a member of 3." + newest + " runs in a cluster of version 3." + cluster);
        if (oldest == POISONED && newest == POISONS) {
            for (var process : model.running(leader.dir.clusterId())) {
                if (process.release.minor() == POISONED) {
                    process.dir.poison();
                    fail(process, "panic: not implemented");
                }
            }
        } else {
            fail(leader.release.minor() == newest ? leader : member, "panic: unmarshal should never fail");
        }
    }

    /** A request of {@code /health}. etcd 3.4 writes an entry to the log for it. */
    boolean isHealthy(EtcdProcess asked) {
        boolean healthy = model.canRead(asked);
        if (healthy && asked.release.minor() == POISONED) {
            model.running(asked.dir.clusterId()).forEach(process -> process.dir.check());
        }
        return healthy;
    }

    private void fail(EtcdProcess process, String why) {
        model.after(Duration.ofMillis(1), () -> model.exit(process, 2, why));
    }

    /** Lets the leader compare versions later, if there is a reason to. */
    void settle(EtcdProcess leader) {
        if (!leader.versionDue && differs(leader)) {
            leader.versionDue = true;
            boolean first = leader.applied().minor() == 0;
            model.after(
                    first ? model.between(10, 50) : model.between(FASTEST_CHECK_MILLIS, SLOWEST_CHECK_MILLIS), () -> {
                        leader.versionDue = false;
                        if (leader.running() && leader.leads) {
                            compare(leader);
                        }
                    });
        }
    }

    private boolean differs(EtcdProcess leader) {
        int cluster = leader.applied().minor();
        if (cluster == 0 || leader.applied().downgradeTo() != 0) {
            return true;
        }
        for (var process : model.running(leader.dir.clusterId())) {
            if (process.release.minor() != cluster) {
                return true;
            }
        }
        return false;
    }

    private void compare(EtcdProcess leader) {
        var state = leader.applied();
        int lowest = Integer.MAX_VALUE;
        int highest = 0;
        for (var peer : state.peers()) {
            var process = model.running(leader.dir.clusterId()).stream()
                    .filter(running ->
                            running.id() == peer.id() && (running == leader || model.connected(leader, running)))
                    .findFirst();
            if (process.isEmpty()) {
                return; // the version of a member that is down is not known
            }
            lowest = Math.min(lowest, process.get().release.minor());
            highest = Math.max(highest, process.get().release.minor());
        }
        int target = state.downgradeTo() == 0 ? lowest : state.downgradeTo();
        if (state.downgradeTo() != 0 && highest == target && state.minor() == target) {
            var _ = model.propose(leader, new LogEntry.Downgrade(0));
        } else if (target > state.minor() || (state.downgradeTo() != 0 && target < state.minor())) {
            var _ = model.propose(leader, new LogEntry.SetVersion(target));
        }
    }
}
