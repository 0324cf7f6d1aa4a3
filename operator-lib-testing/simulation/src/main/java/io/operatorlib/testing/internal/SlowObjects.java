package io.operatorlib.testing.internal;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** The objects of one run's simulated kinds that take time for a creation or an update. */
public final class SlowObjects {
    /** An object, which is named as in "cache orders". */
    public record Id(String owner, String name) {}

    private record Work(long until, boolean creates) {}

    private final LongSupplier nanos;
    private final Map<Id, Work> work = new HashMap<>();
    private final Set<String> disturbed = new LinkedHashSet<>();
    private boolean used;

    SlowObjects(LongSupplier nanos) {
        this.nanos = nanos;
    }

    public void begin(Id object, Duration time, boolean creates) {
        used = true;
        work.put(object, new Work(nanos.getAsLong() + time.toNanos(), creates));
    }

    public void forget(Id object) {
        work.remove(object);
    }

    public boolean isBusy(Id object) {
        Work last = work.get(object);
        return last != null && nanos.getAsLong() < last.until();
    }

    /** Records a write that a busy object has refused. */
    public void addRefusal(Id object) {
        disturbed.add(object.name());
    }

    /** Whether any object has been busy. */
    public boolean wereUsed() {
        return used;
    }

    public boolean isAnyBusy() {
        return work.keySet().stream().anyMatch(this::isBusy);
    }

    /** How long it takes until all objects have been idle for this time; zero if they have. */
    public Duration untilIdleFor(Duration time) {
        long now = nanos.getAsLong();
        return Duration.ofNanos(work.values().stream()
                .mapToLong(last -> last.until() + time.toNanos() - now)
                .reduce(0, Math::max));
    }

    /** The names of the objects that are being created now. */
    public List<String> listUnfinished() {
        var names = new TreeSet<String>();
        work.forEach((object, last) -> {
            if (last.creates() && isBusy(object)) {
                names.add(object.name());
            }
        });
        return List.copyOf(names);
    }

    /** The names of the objects that have got a write while they were busy. */
    public List<String> listDisturbed() {
        return List.copyOf(disturbed);
    }
}
