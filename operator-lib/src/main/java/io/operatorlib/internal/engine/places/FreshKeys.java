package io.operatorlib.internal.engine.places;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.queue.DelayQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses the keys that get an extra thread while a controller's workers are waiting. A state machine without threads or a clock.
 *
 * <p>A key is <em>fresh</em> from the event or the timer that queues it until its reconcile begins, so a retry never is. Events of different keys that follow each other
 * within a second are a <em>burst</em>. A reconcile is <em>sick</em> if it takes more than three seconds, or fails after waiting. Nothing tells which
 * server a reconcile will call, so a burst is judged by trying one of its keys:
 *
 * <ol>
 *   <li>If a resource's last reconcile was sick, only an edit makes it fresh.
 *   <li>Each key of a small burst gets an extra thread.
 *   <li>A large burst gets one extra thread at a time. While that reconcile waits, the burst's keys of its namespace are a <em>crowd</em>, and one of
 *       another namespace is tried. With two such namespaces, the whole burst is a crowd. A sick reconcile leaves its crowd to the workers for good.
 *   <li>The last key of a crowd is tried once the burst has ended, because it may be a user's edit that has just followed the crowd.
 *   <li>Timers get at most two extra threads.
 *   <li>Keys of namespaces in which nothing runs come first, and then the newest.
 * </ol>
 *
 * <p><b>Limits.</b> A healthy resource that changes in the middle of a crowd's burst, and in the crowd's namespace, waits with the crowd. So does one that
 * was edited before the operator started. If resources fall sick one by one, they can take all extra threads until their deadline.
 */
public final class FreshKeys {
    /** The most extra threads of a controller. With its four workers, a server that hangs has at most 14 of its reconciles. */
    public static final int MOST_EXTRAS = 10;

    /** Resources of one namespace that fall sick one by one leave some extra threads to the other namespaces. */
    private static final int MOST_IN_NAMESPACE = 6;

    /** Timers are spread out, so their resources fall sick one by one. They must not take the extra threads that edits need. */
    private static final int MOST_FOR_TIMERS = 2;

    /** One commit or one {@code kubectl apply} changes its resources faster than this. */
    private static final long GAP = Duration.ofSeconds(1).toNanos();

    /** A busy cluster may never pause, and an earlier crowd must not count against its later events. */
    private static final long LONGEST_BURST = Duration.ofSeconds(30).toNanos();

    /** So many resources a person may change at once, and they are too few to overrun a server. */
    private static final int SMALL_BURST = 4;

    /** One slow namespace may have a webhook of its own. A second one suggests a server that all share. */
    private static final int SLOW_NAMESPACES = 2;

    /** An edit takes several reconciles, between which its children change or a poll answers. */
    private static final long FOLLOW_UPS = Duration.ofSeconds(10).toNanos();

    /** A plan with several writes behind a webhook is slow too, and so are the first reconciles of a JVM. */
    private static final Duration HEALTHY = Duration.ofSeconds(3);

    /** More than the keys that can be running or delayed at a time, so that one of the candidates is ready. */
    private static final int CANDIDATES = 64;

    private final Map<Cause, Burst> latest = new EnumMap<>(Cause.class);
    private final Map<ResourceKey, Entry> entries = new HashMap<>();
    private final TreeMap<Long, Entry> byArrival = new TreeMap<>();
    private final Map<ResourceKey, Extra> extras = new HashMap<>();
    private final Set<ResourceKey> sick = new HashSet<>();
    /** When an extra thread has served each key, the earliest first. */
    private final Map<ResourceKey, Long> served = new LinkedHashMap<>();

    private final DelayQueue<ResourceKey> timers = new DelayQueue<>();

    private long arrivals;

    /** Why a key is queued. Each cause has its own bursts, so the events of children cannot hide a user's edit. */
    public enum Cause {
        /** The resource was created, edited or deleted. */
        EDIT,
        /** Something else that it observes has changed. */
        INPUT,
        /** An input has changed shortly after an extra thread has served the resource. */
        FOLLOW_UP,
        /** The time has come for which its last plan has asked. */
        TIMER
    }

    /** How a reconcile has ended. */
    public enum End {
        DONE,
        FAILED,
        /** It has to be repeated before it has done its work, as when the caches lag. */
        UNFINISHED,
        GONE
    }

    private record Entry(ResourceKey key, long number, Burst burst) {}

    private record Extra(Burst burst, long began) {}

    private static final class Burst {
        private final Cause cause;
        private final long began;
        private final Set<ResourceKey> keys = new HashSet<>();
        private final Map<String, Long> lastInNamespace = new HashMap<>();
        private final Set<String> sickNamespaces = new HashSet<>();
        private long last;
        private long lastNumber;

        Burst(Cause cause, long began) {
            this.cause = cause;
            this.began = began;
        }

        /** Events elsewhere can prolong a burst, so it also ends for a key whose own namespace has paused. */
        boolean hasEnded(ResourceKey key, long now) {
            return now - lastInNamespace.getOrDefault(key.namespace(), last) >= GAP
                    || now - last >= GAP
                    || now - began >= LONGEST_BURST;
        }

        boolean isLarge() {
            return keys.size() > SMALL_BURST;
        }

        /** @param suspects the namespaces in which a key of this burst has been slow */
        boolean isCrowd(ResourceKey key, Set<String> suspects) {
            return isLarge() && (suspects.size() >= SLOW_NAMESPACES || suspects.contains(key.namespace()));
        }
    }

    /** Notes the event that is about to queue a key. */
    public synchronized void arrive(ResourceKey key, Cause given, long now) {
        Entry before = entries.get(key);
        Cause cause = given == Cause.INPUT && isFollowedUp(key, now) ? Cause.FOLLOW_UP : given;
        boolean isRoutine = cause == Cause.INPUT || cause == Cause.TIMER;
        if ((isRoutine && sick.contains(key)) || (before != null && cause != Cause.EDIT)) {
            return;
        }
        Burst burst = latest.get(cause);
        if (burst == null || burst.hasEnded(key, now)) {
            burst = new Burst(cause, now);
            latest.put(cause, burst);
        }
        remove(key);
        var entry = new Entry(key, ++arrivals, burst);
        if (burst.keys.add(key)) {
            burst.last = now;
            burst.lastInNamespace.put(key.namespace(), now);
        }
        burst.lastNumber = entry.number;
        entries.put(key, entry);
        byArrival.put(entry.number, entry);
    }

    /** Notes that a key will be queued at this time, because its last plan has asked for that. The next reconcile ends its timers. */
    public synchronized void setTimer(ResourceKey key, long time) {
        timers.putIfEarlier(key, time);
    }

    /** Each timer arrives with the time at which it was due, because bursts are told apart by those times. */
    private void admitTimers(long now) {
        for (var left = timers.left(now); left.isPresent() && left.getAsLong() <= 0; left = timers.left(now)) {
            arrive(timers.poll(now).orElseThrow(), Cause.TIMER, now + left.getAsLong());
        }
    }

    private boolean isFollowedUp(ResourceKey key, long now) {
        for (var times = served.values().iterator(); times.hasNext() && now - times.next() >= FOLLOW_UPS; ) {
            times.remove();
        }
        return served.containsKey(key) || extras.containsKey(key);
    }

    /**
     * The keys that may get the next extra thread, the best first. Some may not be ready in the queue.
     *
     * @param busy the namespaces in which reconciles run
     */
    public synchronized List<ResourceKey> listCandidates(Set<String> busy, long now) {
        if (extras.size() >= MOST_EXTRAS) {
            return List.of();
        }
        admitTimers(now);
        boolean takesTimer = extras.values().stream()
                        .filter(extra -> extra.burst.cause == Cause.TIMER)
                        .count()
                < MOST_FOR_TIMERS;
        var untried = new HashSet<Burst>();
        var inNamespace = new HashMap<String, Integer>();
        var suspects = new HashMap<Burst, Set<String>>();
        extras.forEach((key, extra) -> {
            inNamespace.merge(key.namespace(), 1, Integer::sum);
            if (now - extra.began >= HEALTHY.toNanos()) {
                extra.burst.sickNamespaces.add(key.namespace());
            }
            if (now - extra.began >= CallTimes.SLOW.toNanos()) {
                suspects.computeIfAbsent(extra.burst, burst -> new HashSet<>(burst.sickNamespaces))
                        .add(key.namespace());
            } else if (extra.burst.isLarge()) {
                untried.add(extra.burst);
            }
        });
        var found = new ArrayList<ResourceKey>();
        for (var newest = byArrival.descendingMap().values().iterator();
                newest.hasNext() && found.size() < CANDIDATES; ) {
            Entry entry = newest.next();
            Burst burst = entry.burst;
            boolean isLast = entry.number == burst.lastNumber;
            boolean isCrowd = burst.isCrowd(entry.key, suspects.getOrDefault(burst, burst.sickNamespaces));
            if (!isLast && burst.isCrowd(entry.key, burst.sickNamespaces)) {
                newest.remove();
                entries.remove(entry.key);
            } else if ((!isCrowd || (isLast && now - burst.last >= GAP))
                    && !untried.contains(burst)
                    && (takesTimer || burst.cause != Cause.TIMER)
                    && inNamespace.getOrDefault(entry.key.namespace(), 0) < MOST_IN_NAMESPACE) {
                found.add(entry.key);
            }
        }
        found.sort(Comparator.comparing(key -> busy.contains(key.namespace())));
        return List.copyOf(found);
    }

    /** Notes that an extra thread has got a key. */
    public synchronized void beginExtra(ResourceKey key, long now) {
        Entry entry = entries.get(key);
        extras.put(key, new Extra(entry == null ? new Burst(Cause.INPUT, now) : entry.burst, now));
    }

    /** Notes that a worker or an extra thread begins to reconcile a key, which serves all its events so far. */
    public synchronized void begin(ResourceKey key) {
        timers.remove(key);
        remove(key);
    }

    /** Notes the end of any reconcile, before its key is returned to the queue. */
    public synchronized void end(ResourceKey key, End end, Duration took, long now) {
        boolean isSick = took.compareTo(end == End.FAILED ? CallTimes.SLOW : HEALTHY) >= 0;
        if (isSick && end != End.GONE) {
            sick.add(key);
        } else if (end != End.UNFINISHED) {
            sick.remove(key);
        }
        served.remove(key);
        Extra extra = extras.get(key);
        if (extra != null && isSick) {
            extra.burst.sickNamespaces.add(key.namespace());
        }
        if (extra != null && (end == End.DONE || end == End.UNFINISHED) && !isSick) {
            served.put(key, now);
            if (end == End.UNFINISHED) {
                arrive(key, Cause.FOLLOW_UP, now);
            }
        } else if ((isSick || end == End.FAILED)
                && Optional.ofNullable(entries.get(key))
                        .filter(entry -> entry.burst.cause != Cause.EDIT)
                        .isPresent()) {
            remove(key); // the events of its own writes do not make a sick or failing resource fresh
        }
    }

    /** Notes that an extra thread is done with its key, whatever has become of the reconcile. */
    public synchronized void endExtra(ResourceKey key) {
        extras.remove(key);
    }

    private void remove(ResourceKey key) {
        Entry entry = entries.remove(key);
        if (entry != null) {
            byArrival.remove(entry.number);
        }
    }
}
