package io.operatorlib.internal.engine.write;

import com.google.common.collect.Streams;
import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.fields.Adoption;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.kube.Texts;
import io.operatorlib.internal.log.Loggers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The names under which the controllers of an operator apply objects. An apply removes the fields that the same manager
 * applied before and leaves out now, so controllers that share a name remove each other's fields.
 *
 * <p><b>Flow.</b> The manager of an only controller has the name of the operator, and several ones have names such as
 * {@code site-operator/sites.example.com}. All other names of this form are former: from an earlier release, or from a
 * controller that was removed. A controller first applies its fields under its own name. Then the former manager applies
 * nothing, by which the API server removes the fields that no other manager owns.
 *
 * <p><b>Guarantees.</b> No field is lost meanwhile: if a former manager owns fields that no controller has applied yet, it
 * keeps them for {@link #GRACE}, because another controller may be about to apply them.
 */
public final class FieldManagers {
    /**
     * At its start an operator reconciles every resource once. A field that is taken away too early is applied again by the
     * next reconcile of its controller.
     */
    static final Duration GRACE = Duration.ofMinutes(2);

    /** The API's limit for the name of a field manager, in bytes. */
    private static final int LONGEST = 128;

    /** Leaves room for the slash and the name of a kind. */
    private static final int LONGEST_PREFIX = 64;

    private static final int LONGEST_KIND = 60;

    private static final Logger LOG = Loggers.get(FieldManagers.class);

    private final String operator;
    private final String prefix;
    private final List<KindRef> kinds;
    private final List<Adoption> adoptions;
    private final List<String> current = new ArrayList<>();
    private final List<String> identities = new ArrayList<>();
    private final Map<KindRef, Siblings> siblings = new HashMap<>();
    private final Map<KindRef, OwnerlessObjects> ownerless = new HashMap<>();
    private @Nullable Long waitingSince;

    /** @param adoptions what each controller takes over from other programs */
    public FieldManagers(String operator, List<Declarations<?, ?>> controllers, List<Adoption> adoptions) {
        this.adoptions = List.copyOf(adoptions);
        this.operator = Texts.shortened(operator, LONGEST);
        this.kinds = controllers.stream()
                .map(controller -> KindRef.of(controller.kind()))
                .toList();
        this.prefix = Texts.shortened(operator, LONGEST_PREFIX) + "/";
        List<String> names = controllers.stream().map(Declarations::name).toList();
        List<String> given = Streams.zip(kinds.stream(), names.stream(), ChildRecord::identify)
                .toList();
        for (int i = 0; i < kinds.size(); i++) {
            KindRef kind = kinds.get(i);
            String identity = given.get(i);
            boolean ambiguous = Collections.frequency(given, identity) > 1;
            identities.add(ambiguous ? ChildRecord.identify(kind, ChildRecord.UNNAMED) : identity);
            current.add(
                    kinds.size() == 1
                            ? this.operator
                            : unused(prefix + (names.get(i).isEmpty() ? name(kind) : identity)));
            siblings.computeIfAbsent(kind, _ -> new Siblings()).add(current.get(i), controllers.get(i));
            ownerless.computeIfAbsent(kind, _ -> new OwnerlessObjects()).add(current.get(i));
            if (ambiguous && given.indexOf(identity) == i) {
                LOG.warn(
                        "several controllers of one kind are known only by their order: name them with Controller.reconcile(name, reconciler) kind={}",
                        kind);
            }
        }
    }

    /** Refuses to adopt the operator's own fields: each apply would undo the patches, and the other controllers' applies. */
    public static void checkForeign(String operator, Adoption adoption) {
        var own = new FieldManagers(operator, List.of(), List.of());
        for (String manager : adoption.managers()) {
            if (own.ours(manager)) {
                throw new IllegalStateException("the field manager " + manager + " counts as " + operator
                        + "'s own already: remove it from adoptFieldsOf");
            }
        }
    }

    private static String name(KindRef kind) {
        return Texts.shortened(
                kind.group().isEmpty() ? kind.plural() : kind.plural() + "." + kind.group(), LONGEST_KIND);
    }

    private String unused(String name) {
        String unused = name;
        for (int i = 2; current.contains(unused); i++) {
            unused = name + "-" + i;
        }
        return unused;
    }

    /** The manager of the controller with this index. */
    public String of(int controller) {
        return current.get(controller);
    }

    /** Which controller of its kind has this manager, counted from 1. */
    public int numberInKind(String applier) {
        int index = current.indexOf(applier);
        return Collections.frequency(kinds.subList(0, index + 1), kinds.get(index));
    }

    /** How a {@link ChildRecord} names the controller with this manager. */
    public String identity(String applier) {
        return identities.get(current.indexOf(applier));
    }

    public boolean isIdentity(String controller) {
        return identities.contains(controller);
    }

    public Siblings siblings(KindRef kind) {
        return Objects.requireNonNull(siblings.get(kind), "the kind of a controller");
    }

    public OwnerlessObjects ownerless(KindRef kind) {
        return Objects.requireNonNull(ownerless.get(kind), "the kind of a controller");
    }

    /** Tells whether a controller of this kind may have applied an object. */
    public boolean hasApplied(KindRef kind, JsonObject object) {
        return applied(object).stream()
                .map(entry -> Json.text(entry, "manager"))
                .anyMatch(manager -> current.contains(manager)
                        ? kinds.get(current.indexOf(manager)).equals(kind)
                        : ours(manager));
    }

    /**
     * The managers under which a controller without a name has applied a child before the order of the controllers changed. They hold
     * no field that its present manager lacks, but would keep it from ever removing one.
     */
    List<String> displaced(String applier, Meta resource, ObjectRef target, JsonObject child) {
        return siblings(kinds.get(current.indexOf(applier))).strangersTo(resource, target).stream()
                .filter(other -> !other.equals(applier)
                        && ManagedFields.applied(child, other)
                                .filter(entry -> !ManagedFields.fields(entry).isEmpty())
                                .isPresent()
                        && othersOwnAll(child, other))
                .toList();
    }

    /** What the controller with this manager takes over from other programs. */
    Adoption adoption(String applier) {
        return adoptions.get(current.indexOf(applier));
    }

    /** A {@linkplain #former former} manager for the fields that were adopted in an API version. */
    public String retired(String apiVersion) {
        return prefix + Texts.shortened("adopted:" + apiVersion.substring(apiVersion.indexOf('/') + 1), LONGEST_KIND);
    }

    /** The kind of each controller. */
    public List<KindRef> kinds() {
        return kinds;
    }

    /**
     * The manager of a controller's status writes. Only further controllers of the same kind need one of their own.
     *
     * @param applier the manager of its applies
     */
    String ofStatus(String applier) {
        int controller = current.indexOf(applier);
        return kinds.indexOf(kinds.get(controller)) == controller ? operator : applier;
    }

    /** Tells whether a controller of this operator writes the status under this manager. */
    public boolean writesStatus(String manager) {
        return current.stream().anyMatch(applier -> ofStatus(applier).equals(manager));
    }

    /** The manager of creates and patches. */
    public String operator() {
        return operator;
    }

    /** Tells whether a manager belongs to this operator, now or formerly. */
    public boolean ours(String manager) {
        return manager.equals(operator) || manager.startsWith(prefix);
    }

    /** The former managers that still own fields of an object. */
    public List<String> former(JsonObject object) {
        return applied(object).stream()
                .map(entry -> Json.text(entry, "manager"))
                .filter(manager -> ours(manager) && !current.contains(manager))
                .toList();
    }

    /** How long a former manager has to keep its fields; zero if they can be taken from it now. */
    Duration keeps(JsonObject object, String former, long now) {
        if (current.size() == 1 || othersOwnAll(object, former)) {
            return Duration.ZERO;
        }
        synchronized (this) {
            if (waitingSince == null) {
                waitingSince = now;
            }
            return Duration.ofNanos(Math.max(0, waitingSince + GRACE.toNanos() - now));
        }
    }

    private boolean othersOwnAll(JsonObject object, String former) {
        var owned = new JsonObject();
        var left = new JsonObject();
        for (JsonObject entry : applied(object)) {
            String manager = Json.text(entry, "manager");
            if (manager.equals(former)) {
                left = ManagedFields.fields(entry);
            } else if (current.contains(manager)) {
                owned = ManagedFields.union(owned, ManagedFields.fields(entry));
            }
        }
        return ManagedFields.contains(owned, left);
    }

    private static List<JsonObject> applied(JsonObject object) {
        return ManagedFields.entries(object).stream()
                .filter(entry -> Json.text(entry, "operation").equals("Apply")
                        && Json.text(entry, "subresource").isEmpty()
                        && !ManagedFields.fields(entry).isEmpty())
                .toList();
    }
}
