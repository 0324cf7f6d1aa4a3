package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.fields.AdoptedFields;
import io.operatorlib.internal.engine.fields.ManagedFields;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Decides by owner references whether a resource may apply an object that exists.
 *
 * <p><b>Guarantees.</b> An object that another resource of the same kind owns is never changed. One that something else
 * controls is changed if the desired object has no owner. Otherwise it must be the resource itself, its owner must belong to
 * another controller of this operator, or this controller must have applied it before, and none may claim to control it.
 * An object without an owner is adopted only if this
 * operator has applied it or the controller {@linkplain Adoption asks for it}, and no other resource still applies it.
 *
 * <p><b>Limits.</b> Nothing in an object without an owner tells which resource has applied it. That is remembered for the last
 * {@link #REMEMBERED} such objects, until the process ends.
 */
final class Owners {
    /** An entry takes about 200 bytes. */
    private static final int REMEMBERED = 50_000;

    private final KindRef primary;
    private final FieldManagers managers;
    private final String applier;
    private final BiPredicate<ResourceKey, String> exists;
    private final Map<ObjectRef, Applicant> ownerless = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ObjectRef, Applicant> eldest) {
            return size() > REMEMBERED;
        }
    };

    private record Applicant(ResourceKey key, String uid) {}

    /** @param exists tells whether the resource with a key and a UID exists */
    Owners(KindRef primary, FieldManagers managers, String applier, BiPredicate<ResourceKey, String> exists) {
        this.primary = primary;
        this.managers = managers;
        this.applier = applier;
        this.exists = exists;
    }

    /** Tells whether an object has an owner reference to this UID. */
    static boolean include(JsonObject object, String uid) {
        return references(object).stream()
                .anyMatch(owner -> Json.text(owner, "uid").equals(uid));
    }

    static List<JsonObject> references(JsonObject object) {
        return Json.objects(object, "metadata", "ownerReferences");
    }

    /** Refuses an owner reference that the garbage collector cannot resolve. */
    static void checkScope(ObjectRef target, JsonObject object, Meta resource) {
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

    /** Records which resource applies an object. */
    synchronized void applies(DesiredObject desired, Meta resource) {
        if (references(desired.json()).isEmpty()) {
            ownerless.put(desired.target(), new Applicant(resource.key(), resource.uid()));
        } else {
            ownerless.remove(desired.target());
        }
    }

    /**
     * Checks that the resource may apply an object.
     *
     * @throws StepRefusedException if the live object belongs to somebody else
     */
    void check(DesiredObject desired, JsonObject live, Meta resource) {
        if (Json.uid(live).equals(resource.uid())) {
            return;
        }
        for (JsonObject owner : references(live)) {
            String uid = Json.text(owner, "uid");
            if (!uid.equals(resource.uid()) && !include(desired.json(), uid) && forbids(owner, desired, live)) {
                throw taken(desired.target(), owner, resource);
            }
        }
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

    private static boolean isOf(JsonObject owner, KindRef kind) {
        String apiVersion = Json.text(owner, "apiVersion");
        return Json.text(owner, "kind").equals(kind.kind())
                && apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/'))).equals(kind.group());
    }

    /** An object that this operator has applied has lost its owner reference, for example to {@code --cascade=orphan}. */
    private void checkAdoption(ObjectRef target, JsonObject live, Meta resource) {
        boolean applied = ManagedFields.entries(live).stream()
                .anyMatch(entry -> managers.ours(Json.text(entry, "manager"))
                        && Json.text(entry, "operation").equals("Apply"));
        if (!applied && !references(live).isEmpty()) {
            throw taken(target, "and does not belong to this resource");
        }
        if (!applied && !managers.adoption(applier).includes(target.kind())) {
            throw taken(
                    target, "and does not belong to this resource (ControllerOptions.adoptOwnerless would adopt it)");
        }
        Applicant last;
        synchronized (this) {
            last = ownerless.get(target);
        }
        if (last != null && !last.uid().equals(resource.uid()) && exists.test(last.key(), last.uid())) {
            throw taken(target, "and belongs to " + primary.kind() + " " + last.key());
        }
    }

    /** The refusal of a create whose name is taken, if the object has a controlling owner other than the resource. */
    static Optional<StepRefusedException> controlledByAnother(ObjectRef target, JsonObject live, Meta resource) {
        return references(live).stream()
                .filter(owner -> Json.flag(owner, "controller")
                        && !Json.text(owner, "uid").equals(resource.uid()))
                .findFirst()
                .map(owner -> taken(target, owner, resource));
    }

    private static StepRefusedException taken(ObjectRef target, JsonObject owner, Meta resource) {
        String name = Json.text(owner, "name");
        String uid = name.equals(resource.name()) ? " with the UID " + Json.text(owner, "uid") : "";
        return taken(target, "and belongs to " + Json.text(owner, "kind") + " " + name + uid);
    }

    private static StepRefusedException taken(ObjectRef target, String why) {
        return new StepRefusedException(
                StepRefusedException.NOT_OWNED,
                target + " exists already " + why + ": choose another name, or delete the object");
    }
}
