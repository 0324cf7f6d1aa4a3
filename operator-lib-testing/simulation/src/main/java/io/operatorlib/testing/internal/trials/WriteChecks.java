package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The rules for each write of the operator, which hold beside every neighbour. */
final class WriteChecks {
    /** No plan needs so many writes of one object in {@link #WITHIN}; an operator that does not wait makes them. */
    private static final int MOST_WRITES = 100;

    private static final Duration WITHIN = Duration.ofSeconds(10);

    private final Sim sim;
    private final History history;
    private final Consumer<String> violated;
    private final Map<ObjectKey, Deque<Duration>> times = new HashMap<>();
    private final Map<ObjectKey, History.Change> lastByOthers = new HashMap<>();

    WriteChecks(Sim sim, History history, Consumer<String> violated) {
        this.sim = sim;
        this.history = history;
        this.violated = violated;
    }

    void check(History.Change change) {
        if (!change.byOperator()) {
            lastByOthers.put(change.id(), change);
            return;
        }
        JsonObject before = change.before();
        JsonObject after = change.after();
        if (before != null && change.id().name().contains(Marks.MARK)) {
            violated.accept("the operator " + change.verb() + " " + change.id() + ", which belongs to somebody else");
        }
        if (before != null && after != null) {
            checkOwner(change, before, after);
            checkMarks(change, before, after);
        }
        checkRate(change);
    }

    private void checkOwner(History.Change change, JsonObject before, JsonObject after) {
        var former = history.controller(before).filter(history.resources()::contains);
        var next = history.controller(after);
        if (former.isPresent() && next.isPresent() && !former.equals(next)) {
            violated.accept("the operator took " + change.id() + " from its owner " + former.get() + " and gave it to "
                    + next.get());
        }
    }

    private void checkMarks(History.Change change, JsonObject before, JsonObject after) {
        Map<String, JsonElement> left = Marks.in(after);
        Marks.in(before).forEach((path, value) -> {
            JsonElement now = left.get(path);
            if (now == null) {
                violated.accept("the operator removed " + path + " from " + change.id() + ", which another controller"
                        + " had written");
            } else if (!Json.equal(now, value)) {
                violated.accept("the operator changed " + path + " of " + change.id() + ", which another controller had"
                        + " written: "
                        + ((value instanceof JsonObject old && now instanceof JsonObject fresh)
                                ? Json.diff(old, fresh)
                                : now));
            }
        });
    }

    private void checkRate(History.Change change) {
        var recent = times.computeIfAbsent(change.id(), _ -> new ArrayDeque<>());
        recent.addLast(sim.elapsed());
        if (recent.size() < MOST_WRITES) {
            return;
        }
        Duration took = sim.elapsed().minus(recent.removeFirst());
        if (took.compareTo(WITHIN) < 0) {
            var other = lastByOthers.get(change.id());
            violated.accept("the operator wrote " + change.id() + " " + MOST_WRITES + " times within "
                    + took.toMillis() + " ms\n" + (other == null ? "" : "last write of others: " + other + "\n")
                    + "last write of the operator: " + change);
        }
    }
}
