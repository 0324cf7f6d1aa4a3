package io.operatorlib.etcd.model.database;

import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.EtcdProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The sizes of the members' databases, their defragmentation, and the alarm NOSPACE. All clusters of a model share their content.
 *
 * <p>A file grows with its content, and shrinks only by a defragmentation. A new member gets a copy of the largest one.
 */
public final class ModelDatabases {
    public static final long MIB = 1 << 20;

    /** What a busy disk was measured to copy in a second. */
    private static final long BYTES_PER_SECOND = 50 * MIB;

    /** A client cannot know what has changed in this time before its request. */
    private static final Duration UNNOTICED = Duration.ofSeconds(5);

    private final EtcdModel model;
    private final BiConsumer<Duration, Runnable> later;
    private final Map<Long, Long> files = new TreeMap<>();
    private final List<EtcdProcess> busy = new ArrayList<>();
    private final List<String> defragmented = new ArrayList<>();
    private long values = 20_480;
    private long history;
    private long revision = 1;
    private boolean alarm;
    private boolean diskFails;
    private boolean diskIsFull;
    private int attempts;
    private int compactions;

    /** @param later runs a change after a time */
    public ModelDatabases(EtcdModel model, BiConsumer<Duration, Runnable> later) {
        this.model = model;
        this.later = later;
    }

    /** A client adds values, and overwrites others. That stops at the quota, and raises the alarm. */
    public void write(long newValues, long overwritten) {
        var members = model.running(_ -> true);
        long quota =
                members.stream().mapToLong(member -> member.flags.quota()).min().orElse(0);
        if (alarm || members.isEmpty()) {
            return;
        }
        long room = Math.max(0, quota - inUse());
        values += Math.min(newValues, room);
        history += Math.min(overwritten, room - Math.min(newValues, room));
        revision++;
        for (var member : members) {
            files.put(member.id(), size(member));
            alarm |= size(member) >= member.flags.quota();
        }
        model.changed();
    }

    /** A client deletes values; they stay in the history. */
    public void delete(long bytes) {
        values -= bytes;
        history += bytes;
        revision++;
    }

    /** A client, or etcd itself, deletes the history. */
    public void compactByItself() {
        history = 0;
    }

    /** Makes each defragmentation fail at its end, or work again. */
    public void diskFails(boolean whether) {
        diskFails = whether;
    }

    /** Makes each defragmentation fail at once, or work again. */
    public void diskIsFull(boolean whether) {
        diskIsFull = whether;
    }

    public long inUse() {
        return values + history;
    }

    public long size(EtcdProcess member) {
        long copy = files.values().stream().max(Long::compare).orElse(0L);
        return Math.max(files.computeIfAbsent(member.id(), _ -> copy), inUse());
    }

    public boolean hasAlarm() {
        return alarm;
    }

    /** The members whose defragmentations have succeeded, in their order. */
    public List<String> defragmented() {
        return List.copyOf(defragmented);
    }

    /** The number of defragmentations that have begun. */
    public int attempts() {
        return attempts;
    }

    /** How often the operator has deleted history. */
    public int compactions() {
        return compactions;
    }

    /** The members that defragment now. */
    public List<EtcdProcess> busy() {
        return model.running(busy::contains);
    }

    /** The errors in the status of each member. */
    public List<String> errors() {
        return alarm ? List.of("memberID:1 alarm:NOSPACE ") : List.of();
    }

    /** The answer of a member to a request for its status. */
    public Etcd.Database status(EtcdProcess member) {
        return new Etcd.Database(member.id(), size(member), inUse(), revision, alarm);
    }

    /** Begins a defragmentation, and returns how long it takes. */
    public Duration defragment(EtcdProcess member) {
        if (!busy().isEmpty()) {
            model.violation("I35: " + member + " was asked to defragment while " + busy() + " did");
        }
        // only the alarm justifies a defragmentation beside a learner
        long voters = member.applied().peers().stream()
                .filter(peer -> !(alarm && peer.learner()))
                .count();
        long served = model.servedWithin(UNNOTICED).stream()
                .filter(other -> member.applied().votes(other.id()))
                .count();
        if (served < voters) {
            model.violation(
                    "I35: " + member + " was defragmented while " + served + " of " + voters + " members served");
        }
        if (voters > 1 && model.canRead(member) && model.leadsFor(member, UNNOTICED)) {
            model.violation("I35: " + member + " was defragmented while it was the leader");
        }
        if (diskIsFull) {
            throw new EtcdException(EtcdException.Reason.REFUSED, "write db.tmp: no space left on device");
        }
        var duration = Duration.ofMillis(10 + inUse() * 1000 / BYTES_PER_SECOND);
        attempts++;
        busy.add(member);
        model.defragments(member, true);
        later.accept(duration, () -> {
            if (busy().contains(member) && !diskFails) {
                files.put(member.id(), inUse());
                defragmented.add(member.flags.name());
            }
            busy.remove(member);
            model.defragments(member, false);
        });
        return duration;
    }

    /** Deletes the history for the operator. */
    public void compact(long before) {
        if (before > revision) {
            throw new EtcdException(
                    EtcdException.Reason.REFUSED, "etcdserver: mvcc: required revision is a future revision");
        }
        compactions += history > 0 ? 1 : 0;
        history = 0;
    }

    /** Clears the alarm for the operator. */
    public void disarm() {
        for (var member : model.running(process -> process.applied().votes(process.id()) && model.canRead(process))) {
            if (size(member) >= member.flags.quota()) {
                model.violation("I36: the alarm NOSPACE was cleared while " + member + " was full");
            }
        }
        alarm = false;
        model.changed();
    }
}
