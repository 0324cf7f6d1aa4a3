package io.operatorlib.internal.engine.records;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.status.StatusDocument;
import io.operatorlib.internal.engine.status.StatusForm;
import io.operatorlib.internal.engine.write.NoOpWriteCache;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.formats.CleanupRecords;
import io.operatorlib.internal.formats.DataRecords;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Stores the {@link RememberedValues} of a controller's resources.
 *
 * <p><b>Guarantees.</b> Each write names the version that it changes, so neither a replace nor another controller's value is
 * overwritten. A conflict is resolved here, because a new reconcile would repeat the action that the value records.
 */
public final class Memory {
    /** After so many conflicts in a row the resource changes so often that a new observation is better. */
    private static final int ATTEMPTS = 6;

    /** The API's limit for the message of a condition. */
    private static final int LONGEST_COPY = 32_768;

    /** The operator may not write the status, the kind has none, or its schema refuses the condition. */
    private static final Set<Integer> NO_PLACE = Set.of(400, 403, 404, 422);

    private static final Logger LOG = Loggers.get(Memory.class);

    private final KindRef kind;
    private final StatusForm form;

    private final Writer writer;
    private final AtomicBoolean warned = new AtomicBoolean();

    public Memory(Kind<?, ?> kind, StatusForm form, Writer writer) {

        this.kind = KindRef.of(kind);
        this.form = form;
        this.writer = writer;
    }

    /** Unlike the observation, these values reflect the earlier steps of the plan. */
    public RememberedValues read(ReconcileAttempt attempt, Snapshot<?, ?> from) {
        return RememberedValues.of(latest(attempt, from));
    }

    private JsonObject latest(ReconcileAttempt attempt, Snapshot<?, ?> from) {
        return attempt.result(new ObjectRef(kind, from.key())).orElse(from.object());
    }

    /** Stores a value, or removes it if it is null. Tells whether that changed something. */
    public boolean remember(ReconcileAttempt attempt, String key, @Nullable String value, Snapshot<?, ?> from) {
        return remember(attempt, Collections.singletonMap(key, value), from);
    }

    /** The same for several values, in one write. */
    public boolean remember(ReconcileAttempt attempt, Map<String, @Nullable String> values, Snapshot<?, ?> from) {
        BooleanSupplier stored = () -> hasAll(attempt, values, from);
        if (stored.getAsBoolean()) {
            return false;
        }
        var changes = new HashMap<String, @Nullable String>(values);
        RememberedValues known = read(attempt, from);
        List<String> added = values.keySet().stream()
                .filter(key -> values.get(key) != null && known.get(key).isEmpty())
                .toList();
        if (from.meta().deleting() && !added.isEmpty()) {
            changes.put(
                    CleanupRecords.ADDED,
                    known.get(CleanupRecords.ADDED).map(keys -> keys + ",").orElse("") + String.join(",", added));
        }
        try {
            store(attempt, from, changes);
        } catch (ApiException | StepRefusedException e) {
            if (!stored.getAsBoolean()) {
                throw e;
            }
            // the copy has it, so no later plan repeats the steps that follow; the repair reports the annotations
        }
        return true;
    }

    /**
     * Brings back what a replace or a restore has removed, and tells whether something was missing.
     *
     * @param stores whether the plan stores values. Only then may the operator be expected to patch the resource, so only then do values of a
     *     format without a UID get one. An export of them then no longer passes for the resource itself
     */
    public boolean repair(ReconcileAttempt attempt, Snapshot<?, ?> from, BooleanSupplier stores) {
        JsonObject before = latest(attempt, from);
        if (from.meta().deleting()
                || (RememberedValues.storedCopy(before).isEmpty()
                        && Json.object(before, "metadata", "annotations").keySet().stream()
                                .noneMatch(RememberedValues::isAnnotation))) {
            return false;
        }
        RememberedValues known = RememberedValues.of(before);
        store(attempt, from, new HashMap<>(known.uid().isEmpty() && stores.getAsBoolean() ? known.values() : Map.of()));
        return !Json.resourceVersion(latest(attempt, from)).equals(Json.resourceVersion(before));
    }

    /** Stores inherited values as the resource's own. Those of the original's cleanup are dropped, or this one's would skip its work. */
    void adopt(ReconcileAttempt attempt, Snapshot<?, ?> from) {
        RememberedValues inherited = read(attempt, from);
        Optional<String> ofCleanup = inherited.get(CleanupRecords.ADDED);
        if (ofCleanup.isPresent()) {
            forget(attempt, List.of((ofCleanup.get() + "," + CleanupRecords.ADDED).split(",", -1)), from);
            throw new StaleObservationException("the values of an earlier cleanup were discarded");
        }
        store(attempt, from, new HashMap<>(inherited.values()));
    }

    /** Removes values in one write, and tells whether one of them was stored. */
    public boolean forget(ReconcileAttempt attempt, Collection<String> keys, Snapshot<?, ?> from) {
        var changes = new HashMap<String, @Nullable String>();
        keys.forEach(key -> changes.put(key, null));
        return rememberAll(attempt, changes, from);
    }

    /** Stores the library's own values in one write, and tells whether that changed something. A null value removes its key. */
    public boolean rememberAll(ReconcileAttempt attempt, Map<String, @Nullable String> changes, Snapshot<?, ?> from) {
        if (hasAll(attempt, changes, from)) {
            return false;
        }
        store(attempt, from, changes);
        return true;
    }

    private boolean hasAll(ReconcileAttempt attempt, Map<String, @Nullable String> values, Snapshot<?, ?> from) {
        Map<String, String> stored = read(attempt, from).values();
        return values.entrySet().stream().allMatch(each -> Objects.equals(stored.get(each.getKey()), each.getValue()));
    }

    /** Tells whether the managed fields name the operator. A backup tool restores them, whereas kubectl leaves them out of a copy. */
    public boolean hasRestoredManagers(Snapshot<?, ?> from) {
        return writer.find(new ObjectRef(kind, from.key()), from.meta().uid()).stream()
                .flatMap(resource -> ManagedFields.entries(resource).stream())
                .anyMatch(entry -> writer.managers().ours(Json.text(entry, "manager"))
                        && Json.at(entry, "fieldsV1", "f:metadata", "f:annotations", "f:" + RememberedValues.HEADER)
                                != null);
    }

    private void store(ReconcileAttempt attempt, Snapshot<?, ?> from, Map<String, @Nullable String> changes) {
        var target = new ObjectRef(kind, from.key());
        JsonObject resource = latest(attempt, from);
        for (int tried = 1; ; tried++) {
            try {
                RememberedValues known = RememberedValues.of(resource);
                String uid = from.meta().uid();
                write(
                        attempt,
                        target,
                        resource,
                        known.with(from.key(), !changes.isEmpty() || known.uid().equals(uid) ? uid : "", changes));
                return;
            } catch (ApiException e) {
                if (!e.conflict() && !e.notFound()) {
                    throw explain(e);
                }
                Optional<JsonObject> current = writer.find(target, from.meta().uid());
                if (current.isEmpty() || tried == ATTEMPTS) {
                    writer.unknown(attempt, target);
                    throw new StaleObservationException(e.status());
                }
                resource = current.get();
            }
        }
    }

    private static RuntimeException explain(ApiException e) {
        return !e.reason().equals("Forbidden")
                ? e
                : new StepRefusedException(
                        StepRefusedException.FORBIDDEN,
                        e.status() + ". The step annotates the resource: declare that with"
                                + " ControllerOptions.plansMay(kind, \"patch\"), and install the roles again");
    }

    private void write(ReconcileAttempt attempt, ObjectRef target, JsonObject stored, RememberedValues wanted) {
        String copy = wanted.toCopy();
        if (copy.length() > LONGEST_COPY) {
            copy = wanted.toCopyWithout(DataRecords.COMMON_PREFIX); // the next listing brings these back
        }
        boolean hasConditions = form.isOpen();
        boolean fits = hasConditions && copy.length() <= LONGEST_COPY;
        if (!fits) {
            warn(hasConditions ? "they exceed " + LONGEST_COPY + " characters" : "its status has no place for a copy");
        }
        JsonObject resource = fits ? writeCopy(attempt, target, stored, copy) : stored;
        JsonObject annotations = wanted.toPatch(resource);
        if (!annotations.isEmpty()) {
            JsonObject meta = Json.with(new JsonObject(), "annotations", annotations);
            meta.addProperty("resourceVersion", Json.resourceVersion(resource));
            resource = writer.mergePatch(attempt, target, Json.with(new JsonObject(), "metadata", meta));
        }
        if (hasConditions && (wanted.values().isEmpty() || !fits)) {
            writeCopy(attempt, target, resource, "");
        }
    }

    /** Returns the resource with this copy, or without one if that is empty. */
    private JsonObject writeCopy(ReconcileAttempt attempt, ObjectRef target, JsonObject resource, String copy) {
        if (copy.equals(RememberedValues.storedCopy(resource))) {
            return resource;
        }
        JsonObject status = StatusDocument.withCopy(resource, copy);
        if (writer.noOpWrites().test(target, NoOpWriteCache.Part.STATUS_COPY, status, resource)) {
            return resource;
        }
        try {
            JsonObject result = writer.status(attempt, target, resource, status, List.of("conditions"));
            if (!copy.equals(RememberedValues.storedCopy(result))) {
                writer.noOpWrites().remember(target, NoOpWriteCache.Part.STATUS_COPY, status, result);
            }
            return result;
        } catch (ApiException e) {
            if (!NO_PLACE.contains(e.code())) {
                throw e;
            }
            if (e.reason().equals("Invalid")) {
                writer.noOpWrites().remember(target, NoOpWriteCache.Part.STATUS_COPY, status, resource);
            }
            warn(e.status());
            return resource;
        }
    }

    private void warn(String problem) {
        if (!warned.getAndSet(true)) {
            LOG.warn("kubectl replace would erase remembered values kind={} problem=\"{}\"", kind, problem);
        }
    }
}
