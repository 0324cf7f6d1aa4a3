package io.operatorlib.enginetests.releases;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.enginetests.releases.Release.Version;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The table of what users have declared in one resource, and the rules that compare the cluster with it. It uses no code of the
 * library.
 *
 * <p><b>Guarantees.</b> Each version shows the declared value of each of its fields, and otherwise nothing or a default. The child
 * of a declared value keeps its UID. The resource is held only while the operator cannot see a declared value.
 *
 * <p><b>Limits.</b> A team that promotes a version without a field gives up the field's child, and a team that removes the last
 * version with a field gives up the value. During a rollback, a field that the running release lacks is judged by its child, and
 * its value only after the next upgrade.
 *
 * <p><b>A known loss.</b> A value that was written through a spoke, and that the release of that time could not convert, does not
 * reach a hub that has the field later, unless that spoke becomes the hub. The manual tells users to declare such a value again. They
 * do so with {@link #findStranded}, and during a rollback they write the newer fields only through the stored version.
 */
final class Model {
    final String name;
    private final Map<Field, String> declared = new EnumMap<>(Field.class);
    private final Map<Field, String> childUids = new EnumMap<>(Field.class);

    /** The declared fields that Kubernetes itself has removed, under a CRD that lacked them. */
    final Set<Field> pruned = EnumSet.noneOf(Field.class);

    /** For a field that the hub lacks, the one version that shows it: the conversion preserves it in an annotation. */
    private final Map<Field, Integer> preservedIn = new EnumMap<>(Field.class);

    private Version hub = Release.FIRST.hub();

    Model(String name) {
        this.name = name;
    }

    /** Empty if the users have declared none. */
    String valueOf(Field field) {
        return declared.getOrDefault(field, "");
    }

    /** Notes a write through a version. An empty value removes the field. */
    void declare(Version version, Field field, String value) {
        if (value.isEmpty()) {
            declared.remove(field);
            childUids.remove(field);
        } else {
            declared.put(field, value);
        }
        if (hub.has(field)) {
            preservedIn.remove(field);
        } else {
            preservedIn.put(field, version.number());
        }
    }

    boolean isShownIn(Version version, Field field) {
        return version.has(field) && preservedIn.getOrDefault(field, version.number()) == version.number();
    }

    /** The fields that the hub has gained while another version's annotation had their values. */
    List<Field> findStranded() {
        return preservedIn.keySet().stream().filter(hub::has).toList();
    }

    void upgradeTo(Release release) {
        declared.keySet().removeIf(field -> !release.has(field));
        childUids.keySet().removeIf(field -> !release.hub().has(field));
        hub.fields().keySet().stream()
                .filter(field -> !release.hub().has(field))
                .forEach(field -> preservedIn.put(field, hub.number()));
        hub = release.hub();
        preservedIn.values().removeIf(number -> number == hub.number());
    }

    /** The declared fields that a rollback hides from the reconciler. */
    List<Field> findUnknown(Release running, Release installed) {
        return declared.keySet().stream()
                .filter(field -> !running.hub().has(field))
                .filter(field -> installed.hub().has(field)
                        || installed.version(running.hubNumber()).has(field))
                .toList();
    }

    void checkValues(Version version, JsonObject resource) {
        for (Field field : version.fields().keySet()) {
            if (!pruned.contains(field) && isShownIn(version, field)) {
                compare("value", field, Cluster.text(resource, "spec", version.nameOf(field)), "in " + version.name());
            }
        }
    }

    private void compare(String what, Field field, String found, String where) {
        String expected = valueOf(field);
        if (!expected.equals(found.startsWith(Field.PRESET) ? "" : found)) {
            throw new Violation(
                    expected.isEmpty() ? "a removed " + what + " is there" : "a declared " + what + " is missing",
                    "%s of %s is '%s' %s, and not '%s'".formatted(field, name, found, where, expected));
        }
    }

    void checkOperator(Release running, Release installed, JsonObject resource, Map<String, JsonObject> children) {
        Function<Field, JsonObject> child = field -> children.getOrDefault(name + "-" + field.id(), new JsonObject());
        JsonElement reconciled = Cluster.items(resource, "status", "conditions").stream()
                .filter(condition -> Cluster.text(condition, "type").equals("Reconciled"))
                .findFirst()
                .orElseGet(JsonObject::new);
        childUids.forEach((field, uid) -> {
            if (!uid.equals(Cluster.text(child.apply(field), "metadata", "uid"))) {
                throw new Violation("a child was pruned", field + " of " + name + "; " + reconciled);
            }
        });
        String reason = Cluster.text(reconciled, "reason");
        if (reason.equals("UnknownFields") || reason.equals("SpecPruned")) {
            if (reason.equals("SpecPruned")
                    ? pruned.isEmpty()
                    : findUnknown(running, installed).isEmpty()) {
                throw new Violation("a needless " + reason, name + " declares " + declared + "; " + reconciled);
            }
            return;
        }
        if (!Cluster.text(reconciled, "status").equals("True")) {
            throw new Violation("not reconciled", name + " has " + reconciled);
        }
        if (pruned.stream().anyMatch(running.hub()::has)) {
            throw new Violation("a loss is not reported", name + " has lost " + pruned + "; " + reconciled);
        }
        for (Field field : running.hub().fields().keySet()) {
            if (!isShownIn(running.hub(), field)) {
                continue;
            }
            compare("child", field, Cluster.text(child.apply(field), "data", "value"), "in its ConfigMap");
            if (declared.containsKey(field)) {
                childUids.put(field, Cluster.text(child.apply(field), "metadata", "uid"));
            }
        }
    }
}
