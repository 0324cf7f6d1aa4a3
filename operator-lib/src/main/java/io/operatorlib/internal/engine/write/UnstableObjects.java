package io.operatorlib.internal.engine.write;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Paces the writes of an object that is another one in each plan, for example because it contains the time or an identity
 * hash code. {@link RepeatedWrites} cannot do that where another controller reacts to each write, as to a Deployment's: its
 * events look like progress.
 *
 * <p><b>Flow.</b> After {@link #PROMPT} writes in a row, each with another content, the next one is held back for a growing
 * time, and the plan is made again. If that plan has the same object, the change was real, and it is written at once.
 * Otherwise the step fails, and names the fields that differ.
 *
 * <p><b>Guarantees.</b> A change of the spec, of external state or of an object without an owner starts the count anew, and
 * a plan that asks for an interval is written at that interval.
 *
 * <p><b>Limits.</b> One entry for each object that the last plan which had it has changed.
 */
final class UnstableObjects {
    private static final int PROMPT = 2;

    /** Enough to find the mistake. */
    private static final int NAMED_FIELDS = 3;

    private final Map<ResourceKey, Map<Write, Series>> resources = new HashMap<>();
    private final Map<ResourceKey, Duration> intervals = new HashMap<>();

    private record Write(ObjectRef target, NoOpWriteCache.Part part) {}

    private static final class Series {
        private int writes;
        private long writtenAt;
        private long planned;
        private @Nullable JsonObject held;
    }

    /**
     * Checks that a write which would change an object may be sent now.
     *
     * @throws StaleObservationException if a second plan has to confirm the content
     * @throws StepRefusedException if the content has changed again
     */
    synchronized void check(
            ResourceKey resource, ObjectRef target, NoOpWriteCache.Part part, JsonObject content, long now) {
        Series series = resources.getOrDefault(resource, Map.of()).get(new Write(target, part));
        if (series == null) {
            return;
        }
        long planned = Fingerprint.of(content);
        if (planned == series.planned) {
            unchanged(resource, target, part);
            return;
        }
        series.planned = planned;
        if (series.writes < PROMPT
                || now - series.writtenAt >= pause(resource, series).toNanos()) {
            return;
        }
        JsonObject before = series.held;
        series.held = content;
        if (before == null) {
            throw new StaleObservationException(target + " has been another object in each of the last plans");
        }
        List<String> fields = new ArrayList<>();
        differences("", before, content, fields);
        throw new StepRefusedException(
                StepRefusedException.UNSTABLE,
                "the object is another one in each plan, so it is written less and less often. It differs in "
                        + String.join(", ", fields) + ". Remove the time, a random value or Objects.hash of byte"
                        + " arrays from it; Resources.contentHash is stable");
    }

    private Duration pause(ResourceKey resource, Series series) {
        Duration pause = RepeatedWrites.DELAY.delay(series.writes - PROMPT + 1);
        Duration interval = intervals.getOrDefault(resource, pause);
        return interval.compareTo(pause) < 0 ? interval : pause;
    }

    /** Records a write that has changed an object. */
    synchronized void written(
            ResourceKey resource, ObjectRef target, NoOpWriteCache.Part part, JsonObject content, long now) {
        Series series = resources
                .computeIfAbsent(resource, any -> new HashMap<>())
                .computeIfAbsent(new Write(target, part), any -> new Series());
        series.writes++;
        series.writtenAt = now;
        series.planned = Fingerprint.of(content);
    }

    /** Records that a plan has an object as it is. */
    synchronized void unchanged(ResourceKey resource, ObjectRef target, NoOpWriteCache.Part part) {
        var writes = resources.get(resource);
        if (writes != null && writes.remove(new Write(target, part)) != null && writes.isEmpty()) {
            forget(resource);
        }
    }

    /** Records after which time the last plan wants the next one. */
    synchronized void asks(ResourceKey resource, Duration interval) {
        if (resources.containsKey(resource)) {
            intervals.put(resource, interval);
        }
    }

    /** Starts the count anew if a change is one of the resource's inputs, and not a possible answer to its writes. */
    synchronized void changed(ResourceKey resource, KindRef kind, Change change) {
        var writes = resources.get(resource);
        if (writes == null) {
            return;
        }
        StoredObject before = change.before();
        StoredObject after = change.after();
        var object = new ObjectRef(kind, change.key());
        boolean input = before == null || after == null || !after.sameButForStatus(before);
        boolean owned = !Objects.requireNonNullElse(after, before).owners().isEmpty();
        if (input
                && (!owned || change.key().equals(resource))
                && writes.keySet().stream().noneMatch(write -> write.target().equals(object))) {
            forget(resource);
        }
    }

    synchronized void forget(ResourceKey resource) {
        resources.remove(resource);
        intervals.remove(resource);
    }

    private static void differences(String path, @Nullable JsonElement a, @Nullable JsonElement b, List<String> found) {
        if (found.size() == NAMED_FIELDS || Json.equal(a, b)) {
            return;
        }
        if (a instanceof JsonObject x && b instanceof JsonObject y && x.keySet().equals(y.keySet())) {
            x.keySet().forEach(name -> differences(path + "." + name, x.get(name), y.get(name), found));
        } else if (a instanceof JsonArray x && b instanceof JsonArray y && x.size() == y.size()) {
            for (int i = 0; i < x.size(); i++) {
                differences(path + "[" + i + "]", x.get(i), y.get(i), found);
            }
        } else {
            found.add(path.isEmpty() ? "." : path);
        }
    }
}
