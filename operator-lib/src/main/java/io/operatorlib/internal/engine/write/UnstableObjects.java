package io.operatorlib.internal.engine.write;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.pods.Revision;
import io.operatorlib.internal.queue.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Paces the writes of an object that never comes to rest. {@link RepeatedWrites} cannot do that where another controller
 * reacts to each write, as to a Deployment's: its events look like progress.
 *
 * <p><b>Flow.</b> There are three causes. In each the step fails while its write is held back for a growing time, and names the
 * fields that differ.
 *
 * <ul>
 *   <li>The object is another one in each plan, for example because it contains the time or an identity hash code. After
 *       {@link #PROMPT} such writes in a row the plan is made again. If it has the same object, the change was real, and is
 *       written at once.
 *   <li>Another client has changed the object back after each of {@link #PROMPT_REPAIRS} equal writes.
 *   <li>A Job has been created {@link #PROMPT_RUNS} times, each time for another input.
 * </ul>
 *
 * <p><b>Guarantees.</b> A change of the spec, of external state or of an object without an owner starts the counts anew, and
 * a plan that asks for an interval is written at that interval. Two plans that have seen different objects may differ.
 *
 * <p><b>Limits.</b> One small entry for each object that a resource has updated since the last such change, and
 * the last Job of each name.
 */
public final class UnstableObjects {
    /**
     * The first delay is as long as a few reconciles with their writes. At the longest one, a thousand such resources
     * cause two writes a second.
     */
    static final Backoff DELAY = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(10));

    private static final int PROMPT = 2;

    /** A person who edits an object by hand gives up sooner. */
    private static final int PROMPT_REPAIRS = 10;

    /** Leaves room for inputs that follow other children while those start. */
    private static final int PROMPT_RUNS = 4;

    /** An event may have arrived before or after the observation of the next plan, so it excuses two. */
    private static final int EXCUSED_PLANS = 2;

    /** A change within this time after a write is an answer to it. An autoscaler looks every 15 seconds. */
    private static final Duration ANSWER = Duration.ofSeconds(30);

    /** Enough to find the mistake. */
    private static final int NAMED_FIELDS = 3;

    private final KindRef primary;
    private final Map<ResourceKey, Map<Write, Series>> resources = new HashMap<>();
    private final Map<ResourceKey, Duration> intervals = new HashMap<>();

    private final Map<ResourceKey, Map<ObjectRef, Runs>> jobs = new HashMap<>();

    private record Runs(int count, long at, JsonObject last) {}

    private record Write(ObjectRef target, NoOpWriteCache.Part part) {}

    private static final class Series {
        private int writes;
        private int repairs;
        private long written;
        private long writtenAt;
        private long planned;
        private boolean reverted;
        private boolean hasDependents;
        private int excused;
        private @Nullable JsonObject held;
    }

    UnstableObjects(KindRef primary) {
        this.primary = primary;
    }

    /**
     * Checks that a write which would change an object may be sent now.
     *
     * @throws StaleObservationException if a second plan has to confirm the content
     * @throws StepRefusedException if the write is held back
     */
    synchronized void check(
            ResourceKey resource,
            ObjectRef target,
            NoOpWriteCache.Part part,
            JsonObject content,
            JsonObject live,
            long now) {
        Series series = resources.getOrDefault(resource, Map.of()).get(new Write(target, part));
        if (series == null) {
            return;
        }
        long planned = Fingerprint.of(content);
        Duration since = Duration.ofNanos(now - series.writtenAt);
        if (planned == series.planned) {
            unchanged(resource, target, part);
        }
        series.planned = planned;
        boolean excused = series.excused > 0;
        series.excused = Math.max(0, series.excused - 1);
        if (planned == series.written) {
            if (!series.reverted) {
                series.reverted = true;
                series.repairs = since.compareTo(ANSWER) < 0 ? series.repairs + 1 : 0;
            }
            if (tooSoon(resource, series.repairs - PROMPT_REPAIRS, since)) {
                throw new StepRefusedException(
                        StepRefusedException.REVERTED,
                        "another client changes " + differences(content, live)
                                + " back after each write, so the object is"
                                + " written less and less often. Leave the field to one of them: kubectl get -o yaml"
                                + " --show-managed-fields names the other");
            }
        } else if (tooSoon(resource, series.writes - PROMPT + 1, since)) {
            JsonObject before = series.held;
            series.held = content;
            if (before == null || excused) {
                throw new StaleObservationException(target + " has been another object in each of the last plans");
            }
            throw new StepRefusedException(
                    StepRefusedException.UNSTABLE,
                    "the object is another one in each plan, so it is written less and less often. It differs in "
                            + differences(content, before) + ". Remove the time, a random value or Objects.hash of byte"
                            + " arrays from it; Resources.contentHash is stable");
        }
    }

    /** Throws {@link StepRefusedException} unless a Job may be created now. */
    public synchronized void checkRun(ResourceKey resource, DesiredObject job, long now) {
        Runs runs = jobs.getOrDefault(resource, Map.of()).get(job.target());
        if (runs != null
                && !sameInput(runs.last(), job.json())
                && tooSoon(resource, runs.count() - PROMPT_RUNS + 1, Duration.ofNanos(now - runs.at()))) {
            throw new StepRefusedException(
                    StepRefusedException.UNSTABLE,
                    "the Job has another input after each run, so it is started less and less often. It differs in "
                            + differences(job.json(), runs.last())
                            + ". Remove the time or a random value from it, or name its input with Rollout.oncePer");
        }
    }

    /** Records the creation of a Job. */
    public synchronized void ran(ResourceKey resource, DesiredObject job, long now) {
        Map<ObjectRef, Runs> own = jobs.computeIfAbsent(resource, _ -> new HashMap<>());
        own.values().removeIf(runs -> now - runs.at() > 2 * DELAY.cap().toNanos());
        Runs before = own.get(job.target());
        int count = before == null || sameInput(before.last(), job.json()) ? 1 : before.count() + 1;
        own.put(job.target(), new Runs(count, now, job.json()));
    }

    private static boolean sameInput(JsonObject one, JsonObject other) {
        return Stream.of(Revision.ANNOTATION, Revision.SUBMITTED)
                .allMatch(name -> Json.text(one, "metadata", "annotations", name)
                        .equals(Json.text(other, "metadata", "annotations", name)));
    }

    /** @param excess the number of writes beyond those that are prompt */
    private boolean tooSoon(ResourceKey resource, int excess, Duration since) {
        return excess > 0
                && since.compareTo(DELAY.delay(excess)) < 0
                && since.compareTo(intervals.getOrDefault(resource, DELAY.cap())) < 0;
    }

    /** Records a write that has changed an object. */
    synchronized void written(
            ResourceKey resource, ObjectRef target, NoOpWriteCache.Part part, JsonObject content, long now) {
        Series series = resources
                .computeIfAbsent(resource, _ -> new HashMap<>())
                .computeIfAbsent(new Write(target, part), _ -> new Series());
        long written = Fingerprint.of(content);
        if (written != series.written) {
            series.writes++;
            series.repairs = 0;
        }
        series.written = written;
        series.planned = written;
        series.writtenAt = now;
        series.reverted = false;
        series.hasDependents = List.of("apps", "batch").contains(target.kind().group())
                || BuiltInKinds.known(target.kind()).isEmpty();
    }

    /** Records that a plan has the same object as the one before. */
    public synchronized void unchanged(ResourceKey resource, ObjectRef target, NoOpWriteCache.Part part) {
        Series series = resources.getOrDefault(resource, Map.of()).get(new Write(target, part));
        if (series != null) {
            series.writes = 0;
            series.held = null;
        }
    }

    /** Records after which time the last plan wants the next one. */
    synchronized void asks(ResourceKey resource, Duration interval) {
        if (resources.containsKey(resource) || jobs.containsKey(resource)) {
            intervals.put(resource, interval);
        }
    }

    /** Starts the count anew if a change is one of the resource's inputs, and not a possible answer to its writes. */
    synchronized void changed(ResourceKey resource, KindRef kind, Change change) {
        Map<Write, Series> writes = resources.getOrDefault(resource, Map.of());
        var object = new ObjectRef(kind, change.key());
        if ((writes.isEmpty() && !jobs.containsKey(resource))
                || jobs.getOrDefault(resource, Map.of()).containsKey(object)
                || writes.keySet().stream().anyMatch(write -> write.target().equals(object))) {
            return;
        }
        StoredObject before = change.before();
        StoredObject after = change.after();
        boolean input = before == null || after == null || !after.sameButForStatus(before);
        boolean owned = !Objects.requireNonNullElse(after, before).owners().isEmpty();
        boolean itself = kind.equals(primary) && change.key().equals(resource);
        if (input && (!owned || itself)) {
            if (!itself || before == null || after == null || !differOnlyInJobs(before, after)) {
                forget(resource);
            }
        } else if (!itself) {
            // a pod may change because its workload was written, but hardly because of a ConfigMap or a Service
            for (Series series : writes.values()) {
                series.excused = EXCUSED_PLANS;
                series.writes = series.hasDependents ? series.writes : 0;
            }
        }
    }

    /** The record of a success is a result of the Job, and no new input. */
    private static boolean differOnlyInJobs(StoredObject before, StoredObject after) {
        return (mayRemember(before) || mayRemember(after)) && hashWithoutJobs(before) == hashWithoutJobs(after);
    }

    /** Saves parsing, and is false for a projection that has failed. */
    private static boolean mayRemember(StoredObject resource) {
        String text = resource.broken() ? "" : resource.text();
        return text.contains(Remembered.PREFIX) || text.contains(RememberedValues.HEADER);
    }

    private static long hashWithoutJobs(StoredObject resource) {
        JsonObject json = resource.json();
        JsonObject annotations = Json.object(json, "metadata", "annotations");
        annotations.keySet().removeIf(name -> JobRun.isRecord(name) || name.equals(RememberedValues.HEADER));
        Json.object(json, "metadata").add("annotations", annotations);
        return Fingerprint.withoutStatus(json);
    }

    synchronized void forget(ResourceKey resource) {
        resources.remove(resource);
        jobs.remove(resource);
        intervals.remove(resource);
    }

    /** The paths at which another object differs from the planned one. Members that only the other has do not count. */
    private static String differences(JsonObject planned, JsonObject other) {
        var found = new ArrayList<String>();
        addDifferences("", planned, other, found);
        return found.isEmpty() ? "the set of its fields" : String.join(", ", found);
    }

    private static void addDifferences(String path, JsonElement a, @Nullable JsonElement b, List<String> found) {
        if (found.size() == NAMED_FIELDS || Json.equal(a, b)) {
            return;
        }
        if (a instanceof JsonObject x && b instanceof JsonObject y) {
            x.asMap().forEach((name, value) -> addDifferences(path + "." + name, value, y.get(name), found));
        } else if (a instanceof JsonArray x && b instanceof JsonArray y && x.size() == y.size()) {
            for (int i = 0; i < x.size(); i++) {
                addDifferences(path + "[" + i + "]", x.get(i), y.get(i), found);
            }
        } else {
            found.add(path);
        }
    }
}
