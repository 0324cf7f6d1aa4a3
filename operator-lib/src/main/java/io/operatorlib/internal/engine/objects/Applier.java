package io.operatorlib.internal.engine.objects;

import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.FieldManagers;
import io.operatorlib.internal.engine.write.NoOpWriteCache;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.UnstableObjects;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.AdoptedFields;
import io.operatorlib.internal.fields.FieldTakeover;
import io.operatorlib.internal.fields.LiveOrder;
import io.operatorlib.internal.fields.LiveQuantities;
import io.operatorlib.internal.fields.RenumberedPorts;
import io.operatorlib.internal.fields.ReplacedValues;
import io.operatorlib.internal.fields.ServerSideApplyDiff;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Carries out a server-side apply, unless it would change nothing.
 *
 * <p><b>Flow.</b> For an object that exists: keep the {@link LiveOrder} and the {@link LiveQuantities} →
 * compare → check its {@link Owners} → hold back an object that is {@linkplain
 * UnstableObjects another one in each plan} → {@linkplain AdoptedFields adopt the fields} of a replaced program →
 * {@linkplain FieldTakeover take over the fields} that the apply must remove →
 * {@linkplain ReplacedValues replace} what it cannot → apply → take over from {@linkplain FieldManagers former field managers}.
 *
 * <p><b>Guarantees.</b> The request has a precondition, so it reaches only the object that was checked: none if none existed,
 * and otherwise the one with that UID. An adoption, and an apply for a resource that is being deleted, require the
 * version that was checked, because the garbage collector may be removing owner references.
 */
final class Applier {
    /**
     * An apply has no precondition that the object must not exist. But the server ignores a resource version when it creates
     * the object, and no object has this one: it is that of an empty etcd.
     */
    private static final String NO_VERSION = "1";

    private static final int UNPROCESSABLE = 422;

    private static final Logger LOG = Loggers.get(Applier.class);

    private final Writer writer;
    private final Owners owners;

    Applier(Writer writer, Owners owners) {
        this.writer = writer;
        this.owners = owners;
    }

    /** Applies an object that does not exist. */
    void create(ReconcileAttempt attempt, DesiredObject desired, Meta resource) {
        owners.record(desired, new JsonObject(), resource);
        send(attempt, desired, desired.requiring("resourceVersion", NO_VERSION));
    }

    /** Applies an object that exists, and tells whether that changed it. */
    boolean update(ReconcileAttempt attempt, DesiredObject desired, JsonObject live, Meta resource) {
        ObjectRef target = desired.target();
        complete(desired, live, resource);
        boolean inherits = !adoptable(desired, live, resource).isEmpty();
        if (!inherits && unchanged(desired, live)) {
            writer.unstable().unchanged(attempt.key(), target, NoOpWriteCache.Part.APPLIED);
            return takeOverFromFormer(attempt, target, live, resource);
        }
        owners.check(desired, live, resource);
        writer.paced(attempt, target, NoOpWriteCache.Part.APPLIED, desired.json(), live, () -> {
            WorkloadApplier.warnOfAccidents(desired, live, writer.applier());
            JsonObject own = inherits ? adoptFields(attempt, desired, live, resource) : live;
            JsonObject checked = prepare(attempt, desired, own, resource);
            boolean adopts = Owners.include(desired.json(), resource.uid()) && !Owners.include(live, resource.uid());
            JsonObject guarded = adopts || resource.deleting()
                    ? desired.requiring("resourceVersion", Json.resourceVersion(checked))
                    : desired.requiring("uid", Json.uid(live));
            takeOverFromFormer(attempt, target, send(attempt, desired, guarded), resource);
        });
        return true;
    }

    /** Tells whether an apply would change nothing. */
    boolean isApplied(DesiredObject desired, JsonObject live, Meta resource) {
        complete(desired, live, resource);
        return unchanged(desired, live);
    }

    private void complete(DesiredObject desired, JsonObject live, Meta resource) {
        owners.record(desired, live, resource);
        if (BuiltInKinds.known(desired.target().kind()).isPresent()) {
            LiveOrder.keep(desired.json(), live);
            LiveQuantities.keep(desired.json(), live);
        }
    }

    private boolean unchanged(DesiredObject desired, JsonObject live) {
        return ServerSideApplyDiff.test(live, desired.json(), writer.applier())
                || writer.noOpWrites().test(desired.target(), NoOpWriteCache.Part.APPLIED, desired.json(), live);
    }

    private AdoptedFields adoptable(DesiredObject desired, JsonObject live, Meta resource) {
        Set<String> managers = Json.uid(live).equals(resource.uid()) ? Set.of() : writer.replaced();
        return AdoptedFields.ofChild(live, managers, Owners.include(desired.json(), resource.uid()));
    }

    private JsonObject adoptFields(ReconcileAttempt attempt, DesiredObject desired, JsonObject live, Meta resource) {
        JsonObject current = reread(attempt, desired, live, resource);
        AdoptedFields adopted = adoptable(desired, current, resource);
        if (adopted.isEmpty()) {
            return current;
        }
        ObjectRef target = desired.target();
        LOG.info("adopting fields object=\"{}\" notInPlan={}", target, adopted.missingIn(desired.json()));
        FieldManagers names = writer.managers();
        var entries = adopted.asApplied(desired.json(), writer.applier(), names.operator(), names::retired);
        return writer.managedFields(attempt, target, current, entries);
    }

    /** Reads an object with all of its managed fields, and checks its owners again. */
    private JsonObject reread(ReconcileAttempt attempt, DesiredObject desired, JsonObject live, Meta resource) {
        ObjectRef target = desired.target();
        JsonObject current = writer.find(target, Json.uid(live))
                .orElseThrow(() -> stale(attempt, target, target + " no longer exists"));
        owners.check(desired, current, resource);
        return current;
    }

    private JsonObject send(ReconcileAttempt attempt, DesiredObject desired, JsonObject guarded) {
        JsonObject result =
                unlessStale(attempt, desired.target(), () -> writer.apply(attempt, desired.target(), guarded));
        if (!ServerSideApplyDiff.test(result, desired.json(), writer.applier())) {
            writer.noOpWrites().remember(desired.target(), NoOpWriteCache.Part.APPLIED, desired.json(), result);
        }
        return result;
    }

    /** Makes the changes without which the apply would leave something behind, and returns the object after them. */
    private JsonObject prepare(ReconcileAttempt attempt, DesiredObject desired, JsonObject live, Meta resource) {
        var takeover = new FieldTakeover(
                desired.json(), writer.applier(), writer.managers().operator(), whole(desired, live, resource));
        if (!takeover.mayBeNeeded(live) && replacement(desired, live).isEmpty()) {
            return live;
        }
        ObjectRef target = desired.target();
        JsonObject current = reread(attempt, desired, live, resource);
        JsonObject taken = takeover.managedFields(current)
                .map(entries -> writer.managedFields(attempt, target, current, entries))
                .orElse(current);
        JsonObject replacement = replacement(desired, taken);
        try {
            return replacement.isEmpty() ? taken : patch(attempt, target, taken, replacement);
        } catch (ApiException e) {
            if (e.code() != UNPROCESSABLE) {
                throw e;
            }
            return taken; // the value is valid only together with the other changes of the apply
        }
    }

    private JsonObject replacement(DesiredObject desired, JsonObject live) {
        return BuiltInKinds.known(desired.target().kind()).isPresent()
                ? RenumberedPorts.patch(live, desired.json(), writer.applier())
                : ReplacedValues.patch(live, desired.json(), writer.applier());
    }

    /** Patches an object in the version that was read. */
    private JsonObject patch(ReconcileAttempt attempt, ObjectRef target, JsonObject read, JsonObject fields) {
        var metadata = new JsonObject();
        metadata.addProperty("resourceVersion", Json.resourceVersion(read));
        fields.add("metadata", metadata);
        return unlessStale(attempt, target, () -> writer.mergePatch(attempt, target, fields));
    }

    /** The operator's creates and patches do not name their controller, so only an owner reference tells whose they are. */
    private boolean whole(DesiredObject desired, JsonObject live, Meta resource) {
        return Owners.include(desired.json(), resource.uid())
                || (Owners.references(live).isEmpty()
                        && writer.managers().kinds().size() == 1
                        && !Json.uid(live).equals(resource.uid()));
    }

    private boolean takeOverFromFormer(ReconcileAttempt attempt, ObjectRef target, JsonObject object, Meta resource) {
        return unlessStale(attempt, target, () -> writer.takeOver(attempt, target, object, resource));
    }

    private <R> R unlessStale(ReconcileAttempt attempt, ObjectRef target, Supplier<R> request) {
        try {
            return request.get();
        } catch (ApiException e) {
            // a UID that differs from the stored one is refused as a change of an immutable field
            boolean replaced =
                    e.causes().stream().anyMatch(cause -> cause.field().equals("metadata.uid"));
            if (e.conflict() || e.alreadyExists() || replaced || (e.notFound() && !e.namespaceMissing())) {
                throw stale(attempt, target, e.status());
            }
            throw e;
        }
    }

    /** Until the cache shows what the API server has, the same plan would fail in the same way. */
    private StaleObservationException stale(ReconcileAttempt attempt, ObjectRef target, String why) {
        writer.unknown(attempt, target);
        return new StaleObservationException(why);
    }
}
