package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import io.operatorlib.internal.engine.fields.ManagedFields;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

    private final String operator;
    private final String prefix;
    private final List<KindRef> kinds;
    private final List<Adoption> adoptions;
    private final List<String> current = new ArrayList<>();
    private @Nullable Long waitingSince;

    /**
     * @param kinds the kind that each controller reconciles
     * @param adoptions what each controller takes over from other programs
     */
    public FieldManagers(String operator, List<KindRef> kinds, List<Adoption> adoptions) {
        this.adoptions = List.copyOf(adoptions);
        this.operator = Texts.shortened(operator, LONGEST);
        this.kinds = List.copyOf(kinds);
        this.prefix = Texts.shortened(operator, LONGEST_PREFIX) + "/";
        for (KindRef kind : kinds) {
            current.add(kinds.size() == 1 ? this.operator : unused(prefix + name(kind)));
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

    /** What the controller with this manager takes over from other programs. */
    Adoption adoption(String applier) {
        return adoptions.get(current.indexOf(applier));
    }

    /** A {@linkplain #former former} manager for the fields that were adopted in an API version. */
    String retired(String apiVersion) {
        return prefix + Texts.shortened("adopted:" + apiVersion.substring(apiVersion.indexOf('/') + 1), LONGEST_KIND);
    }

    /** The kind of each controller. */
    List<KindRef> kinds() {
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
    boolean writesStatus(String manager) {
        return current.stream().anyMatch(applier -> ofStatus(applier).equals(manager));
    }

    /** The manager of creates and patches. */
    String operator() {
        return operator;
    }

    /** Tells whether a manager belongs to this operator, now or formerly. */
    boolean ours(String manager) {
        return manager.equals(operator) || manager.startsWith(prefix);
    }

    /** The former managers that still own fields of an object. */
    List<String> former(JsonObject object) {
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
