package io.operatorlib.enginetests.crd.generated;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.enginetests.crd.generated.Release.Version;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The table of what users have declared in one resource, and the rules that compare the cluster with it. It uses no code of the
 * library.
 *
 * <p><b>Guarantees.</b> Each version shows the declared value of each of its fields, and otherwise nothing or a default. The child
 * of a declared value keeps its UID. The resource is held only while the operator cannot see a declared value, or cannot tell a default from one.
 *
 * <p><b>Limits.</b> A team that promotes a version without a field gives up the field's child. A team that removes a version gives
 * up the values that no installed release has converted from it. During a rollback, a field that the running release lacks is
 * judged by its child, and its value only after the next upgrade.
 *
 * <p>While no function converts a field, each version has a value of its own. If users set or remove the field through one version
 * while another has a value, nothing tells which write was the later one. They declare such a field again when the hub gains it.
 */
final class Model {
    final String name;
    private final Map<Field, String> declared = new EnumMap<>(Field.class);
    private final Map<Field, String> childUids = new EnumMap<>(Field.class);

    /** The declared fields that Kubernetes itself has removed, under a CRD that lacked them. */
    final Set<Field> pruned = EnumSet.noneOf(Field.class);

    /** For a value that has not reached the hub, the one version that shows it: the conversion preserves it in an annotation. */
    private final Map<Field, Integer> preservedIn = new EnumMap<>(Field.class);

    /** The fields that have different values in two versions. */
    final Set<Field> ambiguous = EnumSet.noneOf(Field.class);

    private final BiPredicate<Version, Field> reachesHub;
    private Version hub = Release.FIRST.hub();

    /** @param reachesHub whether the running release converts a field of a version to the stored version */
    Model(String name, BiPredicate<Version, Field> reachesHub) {
        this.reachesHub = reachesHub;
        this.name = name;
    }

    /** Empty if the users have declared none. */
    String valueOf(Field field) {
        return declared.getOrDefault(field, "");
    }

    /** Notes a write through a version. An empty value removes the field. */
    void declare(Version version, Field field, String value) {
        if (declared.containsKey(field) && !isShownIn(version, field)) {
            ambiguous.add(field);
        }
        if (value.isEmpty()) {
            declared.remove(field);
            childUids.remove(field);
        } else {
            declared.put(field, value);
        }
        if (hub.has(field) && (value.isEmpty() || reachesHub.test(version, field))) {
            preservedIn.remove(field);
        } else {
            preservedIn.put(field, version.number());
        }
    }

    /** Notes that a declared value has left the stored version, but only if the other version really shows it. */
    void noteMoved(Field field, Version from, JsonObject stored, Version to, JsonObject shown) {
        String value = valueOf(field);
        if (!value.isEmpty()
                && !value.equals(Cluster.text(stored, "spec", from.nameOf(field)))
                && value.equals(Cluster.text(shown, "spec", to.nameOf(field)))) {
            preservedIn.put(field, to.number());
        }
    }

    boolean isShownIn(Version version, Field field) {
        return version.has(field) && preservedIn.getOrDefault(field, version.number()) == version.number();
    }

    /** False during a rollback, if a write through this version would give a field of the hub a second value. */
    boolean isWritableIn(Version version, Field field) {
        if (!hub.has(field) || !declared.containsKey(field)) {
            return true;
        }
        return preservedIn.containsKey(field) ? isShownIn(version, field) : reachesHub.test(version, field);
    }

    /** The number of the version through which users can remove a value. */
    int locate(Field field) {
        return preservedIn.getOrDefault(field, hub.number());
    }

    private boolean isUndecided(Field field) {
        return ambiguous.contains(field) && hub.has(field);
    }

    void upgradeTo(Release release) {
        declared.keySet()
                .removeIf(field -> !release.version(locate(field)).has(field)
                        && (preservedIn.containsKey(field) || !release.has(field)));
        childUids.keySet().removeIf(field -> !release.hub().has(field));
        hub.fields().keySet().stream()
                .filter(field -> !release.hub().has(field))
                .forEach(field -> preservedIn.putIfAbsent(field, hub.number()));
        hub = release.hub();
        preservedIn.keySet().removeIf(hub::has);
    }

    /** The declared fields that a rollback hides from the reconciler. */
    List<Field> findUnknown(Release running, Release installed) {
        return declared.keySet().stream()
                .filter(field -> !running.hub().has(field))
                .filter(field -> installed.hub().has(field)
                        || installed.version(running.hubNumber()).has(field))
                .toList();
    }

    /** Tells whether the stored version has a declared value that a rollback no longer converts to the reconciler's version. */
    private boolean hasUnconverted(Release running) {
        return declared.keySet().stream()
                .anyMatch(field -> isShownIn(hub, field) && !reachesHub.test(running.hub(), field));
    }

    /**
     * Tells whether the stored version has a default that looks like a declared value after a rollback. The newer release has converted it into a field
     * that the running one lacks, and that has no default there. Only the user's conversion knows that both fields are one, so the operator would have to
     * guess that nobody has set it. It rightly holds the resource.
     */
    private static boolean hasConvertedDefault(Release running, Release installed) {
        Version converted = installed.version(running.hubNumber());
        return converted.fields().keySet().stream()
                .anyMatch(field ->
                        !running.hub().has(field) && installed.hub().hasDefault(field) && !converted.hasDefault(field));
    }

    /** Tells whether one version shows a declared value for which another version needs its own annotation. */
    boolean hidesValue(Version from, Version to) {
        return declared.keySet().stream().anyMatch(field -> isShownIn(from, field) && !to.has(field));
    }

    void checkValues(Version version, JsonObject resource) {
        for (Field field : version.fields().keySet()) {
            if (!pruned.contains(field) && !isUndecided(field) && isShownIn(version, field)) {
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
                    : findUnknown(running, installed).isEmpty()
                            && !hasUnconverted(running)
                            && !hasConvertedDefault(running, installed)) {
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
            if (isUndecided(field) || !isShownIn(running.hub(), field)) {
                continue;
            }
            compare("child", field, Cluster.text(child.apply(field), "data", "value"), "in its ConfigMap");
            if (declared.containsKey(field)) {
                childUids.put(field, Cluster.text(child.apply(field), "metadata", "uid"));
            }
        }
    }
}
