package io.operatorlib.internal.engine.write;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delays the reconciles that nothing but our own writes causes. A plan that differs each time by itself, for example by
 * the current time in its status, is written each time. Each write causes an event, and each event a reconcile: without
 * a delay that repeats as fast as the API server answers.
 *
 * <p><b>Flow.</b> The events for a resource are compared with the versions that its writes returned. As long as all of
 * them are about its own writes, and each reconcile only repeats writes of the reconciles before it, the next one waits
 * for {@link UnstableObjects#DELAY}.
 *
 * <p><b>Guarantees.</b> A change by another client, changed external state and the time that a plan has asked for start a
 * reconcile at once. So does a write of an object that was not written before: that is progress. The first repetition
 * is never delayed, because a resource normally shows in its status what its own writes have changed.
 *
 * <p><b>Limits.</b> One entry for each resource whose last reconcile changed something, with one text for each object
 * that it wrote.
 */
public final class RepeatedWrites {

    /** So many events between two reconciles are not all about our own writes. */
    private static final int MOST_EVENTS = 1_000;

    private final Map<ResourceKey, Causes> causes = new HashMap<>();
    private final Map<ResourceKey, Chain> chains = new HashMap<>();
    private final UnstableObjects unstable;

    /** @param primary the kind of the controller's resources */
    public RepeatedWrites(KindRef primary) {
        this.unstable = new UnstableObjects(primary);
    }

    /** A version of an object; for a deletion, the UID instead. */
    private record Version(ObjectRef object, String version) {}

    /** What has happened to a resource since its last reconcile began. */
    private static final class Causes {
        private final Set<Version> events = new HashSet<>();
        private boolean others;
    }

    /** Successive reconciles of a resource that all have changed something. */
    private static final class Chain {
        private final Set<String> effects = new HashSet<>();
        private Set<Version> written = new HashSet<>();
        private Set<Version> writtenBefore = Set.of(); // by the last but one: the handling of an event can be late
        private List<String> statusFields = List.of();
        private int repetitions;
        private long notBefore;
        private @Nullable Long asked;

        private boolean caused(@Nullable Causes since) {
            return since == null
                    || (!since.others
                            && since.events.stream()
                                    .allMatch(event -> written.contains(event) || writtenBefore.contains(event)));
        }
    }

    /**
     * Why the next reconcile on account of own writes is delayed.
     *
     * @param statusFields the fields of the status that the last reconcile changed
     */
    public record Delay(Duration time, List<String> statusFields) {}

    /** Records a change of an object that concerns a resource. */
    public synchronized void changed(ResourceKey resource, KindRef kind, Change change) {
        unstable.changed(resource, kind, change);
        var since = causes.computeIfAbsent(resource, _ -> new Causes());
        if (since.others || since.events.size() >= MOST_EVENTS) {
            causedByOthers(resource);
            return;
        }
        var after = change.after();
        since.events.add(new Version(
                new ObjectRef(kind, change.key()),
                after == null ? Objects.requireNonNull(change.before()).uid() : after.resourceVersion()));
    }

    /** Records a cause that is no write of ours. */
    public synchronized void changed(ResourceKey resource) {
        unstable.forget(resource);
        causedByOthers(resource);
    }

    /** Paces the writes to which other controllers react. */
    UnstableObjects unstable() {
        return unstable;
    }

    private void causedByOthers(ResourceKey resource) {
        var since = causes.computeIfAbsent(resource, _ -> new Causes());
        since.others = true;
        since.events.clear();
    }

    /** Records a write for a resource, with the version that it returned. */
    synchronized void written(ResourceKey resource, ObjectRef object, String version) {
        chains.computeIfAbsent(resource, _ -> new Chain()).written.add(new Version(object, version));
    }

    /** Records which fields of its status a resource is about to change. */
    synchronized void statusChanges(ResourceKey resource, List<String> fields) {
        chains.computeIfAbsent(resource, _ -> new Chain()).statusFields = List.copyOf(fields);
    }

    /**
     * Begins a reconcile, if it is time for it. All replies to earlier writes must have been recorded.
     *
     * @return how long it has to wait; zero if it may begin
     */
    public synchronized Duration begin(ResourceKey resource, long now) {
        var since = causes.remove(resource);
        var chain = chains.get(resource);
        if (chain == null) {
            return Duration.ZERO;
        }
        if (!chain.caused(since)) {
            chain.effects.clear();
            chain.repetitions = 0;
        } else if (chain.notBefore - now > 0 && !(chain.asked != null && chain.asked - now <= 0)) {
            return Duration.ofNanos(chain.notBefore - now);
        }
        chain.writtenBefore = chain.written;
        chain.written = new HashSet<>();
        return Duration.ZERO;
    }

    /**
     * Ends a reconcile.
     *
     * @param effects what it changed, as text
     * @param requeueAfter when the plan asks for the next one
     * @param retryAfter when it is retried; zero if it has not failed
     * @return the delay of the next one, if that is caused by own writes only; empty if there is none
     */
    public synchronized Optional<Delay> end(
            ResourceKey resource,
            List<String> effects,
            Optional<Duration> requeueAfter,
            Duration retryAfter,
            long now) {
        requeueAfter.ifPresent(interval -> unstable.asks(resource, interval));
        if (effects.isEmpty()) {
            chains.remove(resource);
            return Optional.empty();
        }
        var chain = chains.computeIfAbsent(resource, _ -> new Chain());
        chain.repetitions = chain.effects.addAll(effects) ? 0 : chain.repetitions + 1;
        chain.asked = requeueAfter
                .filter(time -> time.compareTo(UnstableObjects.DELAY.cap()) < 0)
                .map(time -> now + time.toNanos())
                .orElse(null);
        chain.notBefore = now;
        if (chain.repetitions > 0 && !retryAfter.isZero()) {
            chain.notBefore = now + retryAfter.toNanos();
        } else if (chain.repetitions > 1) {
            Duration time = UnstableObjects.DELAY.delay(chain.repetitions - 1);
            chain.notBefore = now + time.toNanos();
            return Optional.of(new Delay(time, chain.statusFields));
        }
        return Optional.empty();
    }

    /** Forgets a resource that no longer exists. */
    public synchronized void forget(ResourceKey resource) {
        causes.remove(resource);
        chains.remove(resource);
        unstable.forget(resource);
    }
}
