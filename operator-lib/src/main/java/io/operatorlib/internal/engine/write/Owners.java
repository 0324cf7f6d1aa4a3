package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.fields.AdoptedFields;
import io.operatorlib.internal.fields.Adoption;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides by owner references whether a resource may apply an object that exists.
 *
 * <p><b>Guarantees.</b> An object that another resource of the same kind owns is never changed. One that something else
 * controls is changed if the desired object has no owner. Otherwise it must be the resource itself, its owner must belong to
 * another controller of this operator, or this controller must have applied it before, and none may claim to control it.
 * An object without an owner is adopted only if this
 * operator has applied it or the controller {@linkplain Adoption asks for it}, and no other resource still applies it.
 * One that stays without an owner belongs to the resource that its {@link ChildRecord} names, for as long as that plans it. Others
 * may share it if they want the same content.
 */
public final class Owners {
    private final KindRef primary;
    private final FieldManagers managers;
    private final String applier;
    private final Predicate<ResourceKey> exists;

    /** @param exists tells whether the resource with a key exists */
    public Owners(KindRef primary, FieldManagers managers, String applier, Predicate<ResourceKey> exists) {
        this.primary = primary;
        this.managers = managers;
        this.applier = applier;
        this.exists = exists;
    }

    /** Tells whether an object has an owner reference to this UID. */
    public static boolean include(JsonObject object, String uid) {
        for (JsonObject owner : references(object)) {
            if (Json.text(owner, "uid").equals(uid)) {
                return true;
            }
        }
        return false;
    }

    /** The owner references of an object, without that of a {@link CleanupHold}. */
    public static List<JsonObject> references(JsonObject object) {
        var references = new ArrayList<JsonObject>();
        for (JsonObject owner : Json.objects(object, "metadata", "ownerReferences")) {
            if (!CleanupHold.isItself(owner, object)) {
                references.add(owner);
            }
        }
        return references;
    }

    /** Refuses an owner reference that the garbage collector cannot resolve. */
    public static void checkScope(ObjectRef target, JsonObject object, Meta resource) {
        if (resource.namespace().isEmpty() || !include(object, resource.uid())) {
            return;
        }
        String remedy = "leave out the owner reference, and delete the object with a finalizer";
        if (!target.kind().namespaced()) {
            throw new IllegalArgumentException(target.kind().kind() + " is cluster-scoped, and Kubernetes never"
                    + " deletes cluster-scoped objects whose owner is in a namespace: " + remedy);
        }
        if (!target.key().namespace().equals(resource.namespace())) {
            throw new StepRefusedException(
                    StepRefusedException.OTHER_NAMESPACE,
                    "the object is in the namespace " + target.key().namespace() + " and its owner in "
                            + resource.namespace() + ", so Kubernetes would delete it: " + remedy);
        }
    }

    /** Adds its {@link ChildRecord} to a desired object, unless it is the resource itself or has other owners. */
    public void record(DesiredObject desired, JsonObject live, Meta resource) {
        List<JsonObject> wanted = references(desired.json());
        boolean owned = wanted.size() == 1 && include(desired.json(), resource.uid());
        if (owned
                || (wanted.isEmpty()
                        && references(live).isEmpty()
                        && !Json.uid(live).equals(resource.uid()))) {
            otherResource(desired, live, resource)
                    .orElseGet(() -> new ChildRecord(managers.identity(applier), resource.key(), owned))
                    .writeTo(desired.json());
        }
    }

    /** The record of another resource that still has an object without an owner. */
    private Optional<ChildRecord> otherResource(DesiredObject desired, JsonObject live, Meta resource) {
        return !references(live).isEmpty()
                ? Optional.empty()
                : ChildRecord.of(live).stream()
                        .filter(record -> record.isOf(primary)
                                && !record.resource().equals(resource.key())
                                && !isGivenUp(desired, record)
                                && exists.test(record.resource()))
                        .findFirst();
    }

    /** Only a shared object passes on. A former child stays with its resource, and no resource makes another one's object its child. */
    private boolean isGivenUp(DesiredObject desired, ChildRecord record) {
        return !record.owned()
                && references(desired.json()).isEmpty()
                && managers.ownerless(primary).hasDropped(record.resource(), desired.target());
    }

    /**
     * Checks that the resource may apply an object.
     *
     * @throws StepRefusedException if the live object belongs to somebody else
     */
    public void check(DesiredObject desired, JsonObject live, Meta resource) {
        if (Json.uid(live).equals(resource.uid())) {
            return;
        }
        for (JsonObject owner : references(live)) {
            String uid = Json.text(owner, "uid");
            if (!uid.equals(resource.uid()) && !include(desired.json(), uid) && forbids(owner, desired, live)) {
                throw taken(desired.target(), owner, resource);
            }
        }

        otherResource(desired, live, resource).ifPresent(other -> {
            throw taken(desired.target(), "and belongs to " + primary.kind() + " " + other.resource());
        });
        if (include(desired.json(), resource.uid()) && !include(live, resource.uid())) {
            checkAdoption(desired.target(), live, resource);
        }
    }

    private boolean forbids(JsonObject owner, DesiredObject desired, JsonObject live) {
        Optional<JsonObject> applied = ManagedFields.applied(live, applier).map(ManagedFields::fields);
        String edge = ManagedFields.itemEdge("uid", Json.text(owner, "uid"));
        boolean appliedByUs = applied.filter(fields -> Json.at(fields, "f:metadata", "f:ownerReferences", edge) != null)
                .isPresent();
        boolean controls = Json.flag(owner, "controller");
        if (isOf(owner, primary)) {
            // All resources of a controller share its field manager, so the apply would remove the other's reference.
            // JOSDK does not mark its references as controlling, so those of a replaced program count, too
            JsonObject adopted = AdoptedFields.ofChild(
                            live, managers.adoption(applier).managers(), true)
                    .fields();
            return controls || appliedByUs || Json.at(adopted, "f:metadata", "f:ownerReferences", edge) != null;
        }
        if (!controls || appliedByUs || references(desired.json()).isEmpty()) {
            return false;
        }
        boolean claims = references(desired.json()).stream().anyMatch(wanted -> Json.flag(wanted, "controller"));
        return claims || (applied.isEmpty() && managers.kinds().stream().noneMatch(kind -> isOf(owner, kind)));
    }

    public static boolean isOf(JsonObject owner, KindRef kind) {
        String apiVersion = Json.text(owner, "apiVersion");
        return Json.text(owner, "kind").equals(kind.kind())
                && apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/'))).equals(kind.group());
    }

    /** An object that this operator has applied has lost its owner reference, for example to {@code --cascade=orphan}. */
    private void checkAdoption(ObjectRef target, JsonObject live, Meta resource) {
        boolean applied = ChildRecord.of(live).stream()
                        .anyMatch(record ->
                                record.isOf(primary) && record.resource().equals(resource.key()))
                || ManagedFields.entries(live).stream()
                        .anyMatch(entry -> managers.ours(Json.text(entry, "manager"))
                                && Json.text(entry, "operation").equals("Apply"));
        if (!applied && !references(live).isEmpty()) {
            throw taken(target, "and does not belong to this resource");
        }
        if (!applied && !managers.adoption(applier).includes(target.kind())) {
            throw taken(
                    target, "and does not belong to this resource (ControllerOptions.adoptOwnerless would adopt it)");
        }
    }

    /** The refusal of a create whose name is taken, if the object has a controlling owner other than the resource. */
    public static Optional<StepRefusedException> controlledByAnother(ObjectRef target, JsonObject live, Meta resource) {
        return references(live).stream()
                .filter(owner -> Json.flag(owner, "controller")
                        && !Json.text(owner, "uid").equals(resource.uid()))
                .findFirst()
                .map(owner -> taken(target, owner, resource));
    }

    /** The refusal of a create whose name an object without an owner has. Nothing tells whether that is a restored child. */
    public static Optional<StepRefusedException> explainOwnerless(
            DesiredObject desired, JsonObject live, String refusal) {
        List<JsonObject> wanted = references(desired.json());
        if (wanted.isEmpty() || !references(live).isEmpty() || Json.deleting(live)) {
            return Optional.empty();
        }
        return Optional.of(new StepRefusedException(
                StepRefusedException.NOT_OWNED,
                refusal + ", and has no owner. Delete it, or if it is a restored child, give it this merge patch: "
                        + "{\"metadata\":{\"ownerReferences\":" + wanted + "}}"));
    }

    private static StepRefusedException taken(ObjectRef target, JsonObject owner, Meta resource) {
        String name = Json.text(owner, "name");
        String uid = name.equals(resource.name()) ? " with the UID " + Json.text(owner, "uid") : "";
        return taken(target, "and belongs to " + Json.text(owner, "kind") + " " + name + uid);
    }

    /** The refusal of an object that is not the resource's. */
    public static StepRefusedException taken(ObjectRef target, String why) {
        return new StepRefusedException(
                StepRefusedException.NOT_OWNED,
                target + " exists already " + why + ": choose another name, or delete the object");
    }
}
