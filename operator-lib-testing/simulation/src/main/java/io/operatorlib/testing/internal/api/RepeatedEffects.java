package io.operatorlib.testing.internal.api;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.state.Glob;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds an object or an external system that an operator changes again and again while nothing else changes.
 *
 * <p><b>Flow.</b> Each effect is counted by its target. Everything that can be a reason for another effect resets the counts:
 * a watch event about a write of another client, another answer of an external system, a target that was not changed before, a
 * refused request, an exception, a fault, a restart.
 *
 * <p><b>Limits.</b> Leases and Events are written again and again on purpose, and are not counted.
 */
public final class RepeatedEffects {
    /** Status, finalizer and the like of one change take fewer writes of one object. */
    private static final int MOST = 4;

    /** What happens less often than {@link #MOST} times in this time is a refresh rather than a loop. */
    private static final Duration WITHIN = Duration.ofMinutes(1);

    /** Fields that differ after every write, and the names of their writers. */
    private static final Set<String> BOOKKEEPING = Set.of("resourceVersion", "managedFields", "generation");

    /** The most changed fields that a report names. */
    private static final int SHOWN = 5;

    private final Kernel kernel;
    private final Set<String> ownVersions = new HashSet<>();
    private final Set<String> ownDeletes = new HashSet<>();
    private final Map<String, Optional<Object>> answers = new HashMap<>();
    private final Map<String, Deque<Long>> times = new HashMap<>();
    private final Map<String, JsonObject> last = new HashMap<>();
    private final List<String> intended = new ArrayList<>();
    private long disturbances;
    private boolean allowed;
    private Optional<String> violation = Optional.empty();

    /** Counts the effects of one operator over all its restarts. */
    public RepeatedEffects(Kernel kernel) {
        this.kernel = kernel;
        kernel.check(
                Invariants.NO_REPEATED_EFFECTS,
                () -> violation.ifPresent(text -> {
                    throw new AssertionError(text);
                }));
    }

    /** Ends the search, for an operator that repeats its writes on purpose. */
    public void allow() {
        allowed = true;
        violation = Optional.empty();
    }

    /** Accepts the repetition of the effects that match a {@link Glob} pattern. */
    public void allow(String pattern) {
        intended.addAll(List.of(pattern, pattern + "?*"));
    }

    /** Whether an effect is repeated on purpose. The query of a request is ignored. */
    boolean isIntended(String effect) {
        return intended.stream().anyMatch(pattern -> Glob.matches(pattern, effect));
    }

    /** Whether a write is repeated on purpose. A creation also matches with the object's name after its path. */
    boolean isIntended(ApiRequest request) {
        if (intended.isEmpty()) {
            return false;
        }
        if (request.method() == ApiRequest.Method.POST
                && request.body().startsWith("{")
                && Json.parse(request.body()).get("metadata") instanceof JsonObject meta) {
            String name = text(meta, meta.has("name") ? "name" : "generateName");
            if (isIntended("POST " + request.path() + "/" + name)) {
                return true;
            }
        }
        return isIntended(request.toString());
    }

    /**
     * Records a write that the API server has answered.
     *
     * @param counts whether it is an effect of the operator, rather than a write that it repeats by design
     */
    void wrote(ApiRequest request, int status, String answer, boolean counts) {
        if (allowed) {
            return;
        }
        if (status >= 300) {
            times.clear();
            return;
        }
        JsonObject object = answer.startsWith("{") ? Json.parse(answer) : new JsonObject();
        if (!(object.get("metadata") instanceof JsonObject meta)) {
            return; // a server of a test that answers something else
        }
        boolean onPurpose = isIntended(request);
        var name = name(object) + (request.path().endsWith("/status") ? "'s status" : "");
        if (request.method() == ApiRequest.Method.DELETE) {
            var parts = request.path().split("/", -1);
            ownDeletes.add(parts[parts.length - 1]);
            changed("the deletion of " + request.path());
            return;
        }
        var version = text(meta, "resourceVersion");
        boolean changed = ownVersions.add(version);
        if (!changed || !counts || onPurpose || Set.of("Lease", "Event").contains(text(object, "kind"))) {
            return;
        }
        var before = last.put(name, object);
        changed(name)
                .ifPresent(how -> violated(name + " was written " + how
                        + (before == null ? "" : " Changed by the last write: " + differences(before, object) + ".")));
    }

    /** Records an event that the operator is about to get. */
    void heard(WatchEvent event) {
        boolean own = event.type().equals("DELETED")
                ? ownDeletes.contains(event.object().substring(event.object().lastIndexOf('/') + 1))
                : event.revision().isPresent()
                        && ownVersions.contains(Long.toString(event.revision().getAsLong()));
        if (!own) {
            times.clear();
        }
    }

    /** Records the answer of an external system. */
    void read(String what, @Nullable Object answer) {
        var now = Optional.ofNullable(answer);
        if (!now.equals(answers.put(what, now))) {
            times.clear();
        }
    }

    /** Records a call that has changed an external system. */
    void performedExternal(String what) {
        if (isIntended(what)) {
            return;
        }
        changed(what).ifPresent(how -> violated("\"" + what + "\" was carried out " + how));
    }

    /** Counts an effect, and describes the repetition if there were too many. */
    private Optional<String> changed(String target) {
        if (disturbances != kernel.disturbances()) {
            disturbances = kernel.disturbances();
            times.clear();
        }
        if (!times.containsKey(target)) {
            times.clear(); // progress
        }
        var all = times.computeIfAbsent(target, _ -> new ArrayDeque<>());
        all.addLast(kernel.nanos());
        if (all.size() <= MOST) {
            return Optional.empty();
        }
        var took = Duration.ofNanos(kernel.nanos() - all.removeFirst());
        return took.compareTo(WITHIN) > 0
                ? Optional.empty()
                : Optional.of(
                        (MOST + 1) + " times within " + took.toMillis() + " ms, and nothing else changed meanwhile.");
    }

    private void violated(String what) {
        if (!allowed && violation.isEmpty()) {
            violation = Optional.of(what + " Does the plan contain the current time, a counter or a random value,"
                    + " or repeat an action whose effect shows late? If that is intended, call"
                    + " ChaosScenario.ignoreEffects or Sim.allowRepeatedEffects().");
            kernel.changed();
        }
    }

    private static String name(JsonObject object) {
        var meta = object.getAsJsonObject("metadata");
        var namespace = text(meta, "namespace");
        return text(object, "kind") + " " + (namespace.isEmpty() ? "" : namespace + "/") + text(meta, "name");
    }

    private static String text(JsonObject object, String field) {
        return object != null && object.has(field) && object.get(field).isJsonPrimitive()
                ? object.get(field).getAsString()
                : "";
    }

    private static String differences(JsonObject before, JsonObject after) {
        var old = new TreeMap<String, String>();
        var fresh = new TreeMap<String, String>();
        flatten("", before, old);
        flatten("", after, fresh);
        var paths = new TreeSet<>(old.keySet());
        paths.addAll(fresh.keySet());
        List<String> all = new ArrayList<>();
        for (var path : paths) {
            if (!Objects.equals(old.get(path), fresh.get(path))) {
                all.add(path.substring(1) + " from " + old.get(path) + " to " + fresh.get(path));
            }
        }
        return String.join("; ", all.subList(0, Math.min(SHOWN, all.size())))
                + (all.size() > SHOWN ? "; and " + (all.size() - SHOWN) + " more" : "");
    }

    private static void flatten(String path, JsonElement value, Map<String, String> leaves) {
        if (value.isJsonObject()) {
            value.getAsJsonObject().entrySet().stream()
                    .filter(field -> !BOOKKEEPING.contains(field.getKey()))
                    .forEach(field -> flatten(path + "." + field.getKey(), field.getValue(), leaves));
        } else if (value.isJsonArray()) {
            for (int i = 0; i < value.getAsJsonArray().size(); i++) {
                flatten(path + "[" + i + "]", value.getAsJsonArray().get(i), leaves);
            }
        } else {
            leaves.put(path, value.toString());
        }
    }
}
