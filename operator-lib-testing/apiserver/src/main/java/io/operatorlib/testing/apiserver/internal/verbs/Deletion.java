package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.kinds.Versions;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.store.ChangeListener;
import io.operatorlib.testing.apiserver.internal.store.Selector;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The verbs delete and deletecollection.
 *
 * <p><b>Flow.</b> Live → terminating (deletionTimestamp is set; finalizers or a pod's grace period keep the object) →
 * deleted. An object without finalizers and grace period is deleted at once. A terminating object is deleted when an
 * update removes its last finalizer and its grace period is zero, or when it is deleted again without grace period.
 *
 * <p><b>Guarantees.</b> If a precondition does not hold, nothing changes. The finalizers {@code orphan} and {@code
 * foregroundDeletion} tell a garbage collector how to treat dependents.
 */
final class Deletion {
    private static final String ORPHAN = "orphan";
    private static final String FOREGROUND = "foregroundDeletion";

    private final Store store;
    private final Reads reads;
    private final Identities identities;
    private final ChangeListener listener;

    Deletion(Store store, Reads reads, Identities identities, ChangeListener listener) {
        this.store = store;
        this.reads = reads;
        this.identities = identities;
        this.listener = listener;
    }

    /**
     * The options of a deletion.
     *
     * @param grace the grace period in seconds; null for the object's default
     * @param propagation {@code Foreground}, {@code Background}, {@code Orphan}, or empty
     */
    record DeleteOptions(@Nullable Long grace, String propagation, String uid, String resourceVersion, boolean dryRun) {

        static DeleteOptions of(Call call) {
            JsonObject body = BodyParser.any(call);
            JsonObject preconditions = Json.object(body, "preconditions");
            Long grace = JsonValues.integer(body, "gracePeriodSeconds");
            if (grace == null && !call.query("gracePeriodSeconds").isEmpty()) {
                grace = seconds(call.query("gracePeriodSeconds"));
            }
            boolean dryRun = !JsonValues.array(body, "dryRun").isEmpty()
                    || Options.of(call, "DeleteOptions").dryRun();
            return new DeleteOptions(
                    grace,
                    propagation(call, body),
                    Json.text(preconditions, "uid"),
                    Json.text(preconditions, "resourceVersion"),
                    dryRun);
        }

        private static long seconds(String text) {
            try {
                return Long.parseLong(text);
            } catch (NumberFormatException _) {
                throw ApiError.badRequest("gracePeriodSeconds is not a number: " + text);
            }
        }

        private static String propagation(Call call, JsonObject body) {
            String policy = Json.text(body, "propagationPolicy");
            if (policy.isEmpty()) {
                policy = call.query("propagationPolicy");
            }
            boolean orphan = body.get("orphanDependents") instanceof JsonPrimitive p && p.getAsBoolean();
            if (policy.isEmpty()) {
                return orphan ? "Orphan" : body.has("orphanDependents") ? "Background" : "";
            }
            if (!List.of("Foreground", "Background", "Orphan").contains(policy)) {
                throw ApiError.invalid(
                        "meta.k8s.io",
                        "DeleteOptions",
                        "",
                        List.of(new Cause(
                                "FieldValueNotSupported",
                                "Unsupported value: \"" + policy
                                        + "\": supported values: \"Foreground\", \"Background\", \"Orphan\", \"nil\"",
                                "propagationPolicy")));
            }
            return policy;
        }
    }

    /** Whether a terminating object has neither finalizers nor grace period left. */
    static boolean completes(JsonObject object) {
        if (!Meta.terminating(object) || !Meta.finalizers(object).isEmpty()) {
            return false;
        }
        Long grace = JsonValues.integer(Meta.of(object), "deletionGracePeriodSeconds");
        boolean held = object.get("kind") instanceof JsonPrimitive kind
                && kind.getAsString().equals("Namespace")
                && !JsonValues.array(Json.object(object, "spec"), "finalizers").isEmpty();
        return (grace == null || grace == 0) && !held;
    }

    Reply delete(Call call, ServedKind kind) {
        DeleteOptions options = DeleteOptions.of(call);
        while (true) {
            Stored old = reads.find(kind, call.namespace(), call.name());
            old.json(kind); // an object that cannot be converted to this version cannot be deleted through it
            Result result = attempt(kind, old, options);
            if (result != null) {
                return reply(kind, result);
            }
        }
    }

    /** The outcome: the object's state, and whether it was deleted. */
    private record Result(JsonObject object, boolean gone, boolean changed) {}

    private static Reply reply(ServedKind kind, Result result) {
        if (!result.gone()) {
            return Reply.of(200, result.object(), result.changed());
        }
        return Reply.of(200, returnsObject(kind) ? result.object() : success(kind, result.object()), result.changed());
    }

    private static boolean returnsObject(ServedKind kind) {
        return !kind.custom()
                && kind.group().isEmpty()
                && switch (kind.kind()) {
                    case "Pod",
                            "Service",
                            "ServiceAccount",
                            "PersistentVolume",
                            "PersistentVolumeClaim",
                            "ResourceQuota" -> true;
                    default -> false;
                };
    }

    private static JsonObject success(ServedKind kind, JsonObject object) {
        var details = new JsonObject();
        details.addProperty("name", Meta.name(object));
        if (!kind.group().isEmpty()) {
            details.addProperty("group", kind.group());
        }
        details.addProperty("kind", kind.plural());
        details.addProperty("uid", Meta.uid(object));
        var status = new JsonObject();
        status.addProperty("kind", "Status");
        status.addProperty("apiVersion", "v1");
        status.add("metadata", new JsonObject());
        status.addProperty("status", "Success");
        status.add("details", details);
        return status;
    }

    /** Returns null if the object changed since it was read. */
    private @Nullable Result attempt(ServedKind kind, Stored old, DeleteOptions options) {
        JsonObject before = old.json();
        checkPreconditions(kind, before, options);
        Grace grace = grace(kind, before, options);
        if (grace.pending()) {
            return new Result(old.json(kind), false, false);
        }
        JsonObject next = grace.object();
        List<String> finalizers = finalizers(kind, next, options);
        next = Meta.finalizers(next).equals(finalizers)
                ? next
                : Meta.with(next, "finalizers", finalizers.isEmpty() ? null : JsonValues.arrayOf(finalizers));
        boolean held = !finalizers.isEmpty() || holds(kind, next);
        if (held && !grace.graceful()) {
            next = marked(next);
        }
        if (kind.resource().equals("namespaces")) {
            next = Meta.with(next, "deletionGracePeriodSeconds", (JsonElement) null);
        }
        next = phase(kind, next);
        boolean stays = held || grace.seconds() > 0;
        return stays ? keep(kind, old, next, options) : remove(kind, old, next, grace.graceful(), options);
    }

    private static boolean holds(ServedKind kind, JsonObject object) {
        return kind.resource().equals("namespaces")
                && !JsonValues.array(Json.object(object, "spec"), "finalizers").isEmpty();
    }

    private static JsonObject phase(ServedKind kind, JsonObject object) {
        return kind.resource().equals("namespaces")
                ? JsonValues.with(
                        object, "status", JsonValues.with(Json.object(object, "status"), "phase", "Terminating"))
                : object;
    }

    private @Nullable Result keep(ServedKind kind, Stored old, JsonObject next, DeleteOptions options) {
        JsonObject unstamped = Meta.with(next, "resourceVersion", (JsonElement) null);
        if (options.dryRun() || next.equals(old.json())) {
            return new Result(Versions.served(kind, next), false, false);
        }
        Stored stored = store.put(Versions.stored(kind), key(kind, next), old, unstamped);
        if (stored == null) {
            return null;
        }
        listener.stored(kind, stored);
        return new Result(stored.json(kind), false, true);
    }

    private @Nullable Result remove(
            ServedKind kind, Stored old, JsonObject next, boolean graceful, DeleteOptions options) {
        if (options.dryRun()) {
            return new Result(Versions.served(kind, next), true, false);
        }
        Stored last = old;
        if (graceful && !next.equals(old.json())) {
            JsonObject unstamped = Meta.with(next, "resourceVersion", (JsonElement) null);
            last = store.put(Versions.stored(kind), key(kind, next), old, unstamped);
            if (last == null) {
                return null;
            }
        }
        Stored gone = store.remove(Versions.stored(kind), key(kind, next), last);
        if (gone == null) {
            // a kubelet may have removed the marked object already: the deletion has succeeded
            return graceful && isGone(kind, last) ? new Result(last.json(kind), true, true) : null;
        }
        listener.removed(kind, gone);
        return new Result(gone.json(kind), true, true);
    }

    private boolean isGone(ServedKind kind, Stored last) {
        Stored now = store.get(Versions.stored(kind), key(kind, last.json()));
        return now == null || !Meta.uid(now.json()).equals(Meta.uid(last.json()));
    }

    private static String key(ServedKind kind, JsonObject object) {
        return Versions.key(kind, Meta.namespace(object), Meta.name(object));
    }

    private static void checkPreconditions(ServedKind kind, JsonObject object, DeleteOptions options) {
        if (!options.uid().isEmpty() && !options.uid().equals(Meta.uid(object))) {
            throw ApiError.preconditionFailed(
                    kind,
                    Meta.name(object),
                    "the UID in the precondition (" + options.uid() + ") does not match the UID in record ("
                            + Meta.uid(object) + "). The object might have been deleted and then recreated");
        }
        String version = options.resourceVersion();
        if (!version.isEmpty() && !version.equals(Meta.resourceVersion(object))) {
            throw ApiError.preconditionFailed(
                    kind,
                    Meta.name(object),
                    "the ResourceVersion in the precondition (" + version + ") does not match the ResourceVersion in"
                            + " record (" + Meta.resourceVersion(object) + "). The object might have been modified");
        }
    }

    /**
     * An object with its grace period applied.
     *
     * @param graceful whether the kind has grace periods; the object is then marked already
     * @param pending whether an earlier deletion ends at the same time or sooner
     */
    private record Grace(JsonObject object, long seconds, boolean graceful, boolean pending) {}

    private Grace grace(ServedKind kind, JsonObject object, DeleteOptions options) {
        if (!kind.resource().equals("pods")) {
            return new Grace(object, 0, false, false);
        }
        JsonObject meta = Meta.of(object);
        if (Meta.terminating(object)) {
            Long running = JsonValues.integer(meta, "deletionGracePeriodSeconds");
            if (running == null) {
                return new Grace(object, 0, false, false);
            }
            Long requested = options.grace();
            if (requested == null || requested >= running) {
                boolean over = running == 0 && Meta.finalizers(object).isEmpty();
                return new Grace(object, running, false, !over);
            }
            Instant end = Instant.parse(Json.text(meta, "deletionTimestamp"))
                    .minusSeconds(running)
                    .plusSeconds(requested);
            return new Grace(ending(object, Identities.text(end), requested), requested, true, false);
        }
        long seconds = podGrace(object, options);
        JsonObject ending = ending(object, identities.in(Duration.ofSeconds(seconds)), seconds);
        return new Grace(nextGeneration(ending), seconds, true, false);
    }

    private static long podGrace(JsonObject pod, DeleteOptions options) {
        JsonObject spec = Json.object(pod, "spec");
        Long own = JsonValues.integer(spec, "terminationGracePeriodSeconds");
        long seconds = options.grace() != null ? options.grace() : own != null ? own : 0;
        String phase = Json.text(pod, "status", "phase");
        if (Json.text(spec, "nodeName").isEmpty() || phase.equals("Failed") || phase.equals("Succeeded")) {
            return 0;
        }
        return seconds < 0 ? 1 : seconds;
    }

    private static JsonObject ending(JsonObject object, String timestamp, long seconds) {
        return Meta.with(Meta.with(object, "deletionTimestamp", timestamp), "deletionGracePeriodSeconds", seconds);
    }

    /** Marks an object that only finalizers keep. */
    private JsonObject marked(JsonObject object) {
        JsonObject counted = Meta.terminating(object) ? object : nextGeneration(object);
        String timestamp = Json.text(Meta.of(counted), "deletionTimestamp");
        String now = identities.now();
        return ending(counted, timestamp.isEmpty() || timestamp.compareTo(now) > 0 ? now : timestamp, 0);
    }

    private static JsonObject nextGeneration(JsonObject object) {
        long generation = Meta.generation(object);
        return generation > 0 ? Meta.with(object, "generation", generation + 1) : object;
    }

    /** The finalizers after the propagation policy was applied. */
    private static List<String> finalizers(ServedKind kind, JsonObject object, DeleteOptions options) {
        List<String> present = Meta.finalizers(object);
        String policy = options.propagation();
        boolean orphan = policy.isEmpty()
                ? present.contains(ORPHAN) || (orphansByDefault(kind) && !present.contains(FOREGROUND))
                : policy.equals("Orphan");
        boolean foreground = policy.isEmpty() ? present.contains(FOREGROUND) : policy.equals("Foreground");
        var wanted = new ArrayList<>(present);
        if (!orphan) {
            wanted.remove(ORPHAN);
        }
        if (!foreground) {
            wanted.remove(FOREGROUND);
        }
        if (orphan && !wanted.contains(ORPHAN)) {
            wanted.add(ORPHAN);
        }
        if (foreground && !wanted.contains(FOREGROUND)) {
            wanted.add(FOREGROUND);
        }
        return wanted;
    }

    /** Kubernetes keeps this default for the kinds that had it before there was a garbage collector. */
    private static boolean orphansByDefault(ServedKind kind) {
        return !kind.custom() && (kind.kind().equals("Job") || kind.kind().equals("ReplicationController"));
    }

    Reply deleteAll(Call call, ServedKind kind) {
        DeleteOptions options = DeleteOptions.of(call);
        Selector selector = Selector.of(call, kind);
        Store.Snapshot snapshot = store.list(Versions.stored(kind), Reads.prefix(call, kind));
        var items = new StringJoiner(",");
        boolean changed = false;
        for (Map.Entry<String, Stored> entry : snapshot.objects().entrySet()) {
            Stored now = entry.getValue();
            Result result = null;
            while (result == null && now != null && selector.matches(now.json())) {
                result = attempt(kind, now, options);
                now = result == null ? store.get(Versions.stored(kind), entry.getKey()) : now;
            }
            if (result != null) {
                items.add(Versions.item(kind, entry.getValue().text(kind)));
                changed |= result.changed();
            }
        }
        String more = kind.custom() ? "\"continue\":\"\"," : "";
        String text = "{\"kind\":\"" + kind.listKind() + "\",\"apiVersion\":\"" + kind.apiVersion()
                + "\",\"metadata\":{" + more + "\"resourceVersion\":\"" + snapshot.revision() + "\"},\"items\":["
                + items + "]}";
        return Reply.of(200, text, changed);
    }
}
