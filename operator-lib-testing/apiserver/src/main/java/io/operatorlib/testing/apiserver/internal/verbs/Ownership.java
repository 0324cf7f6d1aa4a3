package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.patch.ApplyMerge;
import io.operatorlib.testing.apiserver.internal.patch.EmptyObjects;
import io.operatorlib.testing.apiserver.internal.patch.FieldSet;
import io.operatorlib.testing.apiserver.internal.patch.FieldSets;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.schema.FieldSchema;
import io.operatorlib.testing.apiserver.internal.verbs.Managers.Manager;
import io.operatorlib.testing.apiserver.internal.verbs.Managers.Owned;
import io.operatorlib.testing.apiserver.internal.verbs.Managers.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Field ownership: the rules of server-side apply.
 *
 * <p><b>Flow.</b> A write starts from the live object's managers. An update gives the writer every field that it
 * changes. An apply owns all fields of its configuration, changed or not. Fields that it would change and others own
 * are conflicts, unless it is forced. Fields that it owned before, no longer applies and shares with no other manager
 * are removed from the object.
 */
final class Ownership {
    private static final String MANAGED_FIELDS = "managedFields";
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private final Identities identities;

    Ownership(Identities identities) {
        this.identities = identities;
    }

    /**
     * The result of an apply.
     *
     * @param managers the new {@code managedFields}
     */
    record Applied(JsonObject object, JsonArray managers) {}

    /** Updates {@code managedFields} after an update, or after a creation if the old object is empty. */
    JsonObject track(ServedKind kind, JsonObject before, JsonObject next, Writer writer) {
        if (writer.operation().equals(Managers.APPLY) || writer.subresource().equals("binding")) {
            return next;
        }
        JsonArray known = readManagedFields(before, next);
        if (removedVersion(kind, known).isPresent()) {
            // as in Kubernetes 1.34, which operators must still survive; 1.37 keeps the old entries
            return withManagers(next, new JsonArray());
        }
        FieldSets.Difference difference = difference(kind, before, next, writer.subresource());
        if (difference.changed().empty() && difference.removed().empty()) {
            return withManagers(next, known);
        }
        Managers managers = Managers.of(known);
        takeFromOthers(managers, difference);
        Manager self = Manager.of(writer, kind.apiVersion());
        FieldSet mine = managers.fields(self).union(difference.changed());
        if (!difference.changed().empty()) {
            // a Scale object cannot carry the time, so a real server loses it
            String time = writer.subresource().equals("scale") ? "" : identities.now();
            managers.set(self, new Owned(mine, kind.apiVersion(), time));
        }
        return withManagers(next, managers.json());
    }

    private static JsonObject withManagers(JsonObject object, JsonArray managers) {
        return Meta.with(object, MANAGED_FIELDS, managers.isEmpty() ? null : managers);
    }

    /** A writer may set {@code managedFields} directly; an empty list resets them. */
    private static JsonArray readManagedFields(JsonObject before, JsonObject next) {
        JsonElement sent = Meta.of(next).get(MANAGED_FIELDS);
        return sent instanceof JsonArray given ? given : JsonValues.array(Meta.of(before), MANAGED_FIELDS);
    }

    private static FieldSets.Difference difference(
            ServedKind kind, JsonObject before, JsonObject next, String subresource) {
        JsonElement from = before.isEmpty() ? EmptyObjects.of(kind) : before;
        FieldSets.Difference all = FieldSets.between(from, next, kind.rules().fields());
        return new FieldSets.Difference(
                keepAcceptedFields(kind, dropServerFields(all.changed()), subresource),
                keepAcceptedFields(kind, dropServerFields(all.removed()), subresource));
    }

    /** Drops fields that the main resource, or the status subresource, does not accept from a writer. */
    private static FieldSet keepAcceptedFields(ServedKind kind, FieldSet set, String subresource) {
        if (subresource.equals("status")) {
            return (kind.custom() ? set.without("f:metadata") : set).without("f:spec");
        }
        return subresource.isEmpty() && kind.subresources().contains("status") ? set.without("f:status") : set;
    }

    /** Drops fields that the server sets. */
    private static FieldSet dropServerFields(FieldSet set) {
        FieldSet stripped = set.without("f:apiVersion").without("f:kind");
        for (String name : List.of(
                "name",
                "namespace",
                "creationTimestamp",
                "selfLink",
                "uid",
                "generation",
                "resourceVersion",
                MANAGED_FIELDS,
                "deletionTimestamp",
                "deletionGracePeriodSeconds")) {
            stripped = stripped.without("f:metadata", "f:" + name);
        }
        return stripped;
    }

    private static void takeFromOthers(Managers managers, FieldSets.Difference difference) {
        FieldSet gone = difference.changed().union(difference.removed());
        for (var entry : managers.all()) {
            Owned owned = entry.getValue();
            FieldSet left = owned.fields().difference(gone);
            managers.set(entry.getKey(), new Owned(left, owned.apiVersion(), owned.time()));
        }
    }

    /**
     * Applies a configuration.
     *
     * @param live the live object; empty for a creation
     * @throws ApiError 409 if other managers own fields that would change and the apply is not forced
     */
    Applied apply(ServedKind kind, JsonObject live, JsonObject configuration, Writer writer, boolean force) {
        FieldSchema schema = kind.rules().fields();
        JsonArray known = JsonValues.array(Meta.of(live), MANAGED_FIELDS);
        Managers managers = Managers.of(known);
        removedVersion(kind, known).ifPresent(version -> {
            throw ApiError.unforeseen("request to convert CR to an invalid group/version: " + version);
        });
        Manager self = Manager.of(writer, kind.apiVersion());
        FieldSet last = managers.fields(self);
        String since = managers.time(self);
        FieldSet claimed = dropServerFields(FieldSets.claimed(configuration, schema));
        JsonObject merged = (JsonObject) ApplyMerge.merged(live, configuration, schema);
        managers.set(self, new Owned(claimed, kind.apiVersion(), identities.now()));
        JsonObject pruned = (JsonObject) ApplyMerge.pruned(merged, last, managers.everything(), schema);
        FieldSets.Difference all = FieldSets.between(live, pruned, schema);
        var difference = new FieldSets.Difference(dropServerFields(all.changed()), dropServerFields(all.removed()));
        if (!force) {
            checkConflicts(managers, self, difference.changed().difference(formerlyApplied(live, writer, schema)));
        }
        takeFromOthers(managers, self, difference);
        if (difference.changed().empty() && difference.removed().empty()) {
            // an apply that changes no value keeps its manager's time, even if it changes the set of owned fields
            managers.set(self, new Owned(claimed, kind.apiVersion(), since));
        }
        boolean same = last.equals(claimed)
                && difference.changed().empty()
                && difference.removed().empty();
        return new Applied(pruned, same ? known : managers.json());
    }

    /** A real server converts the object to the version of each manager, and cannot if the CRD has lost that version. */
    private static Optional<String> removedVersion(ServedKind kind, JsonArray managers) {
        if (!kind.custom()) {
            return Optional.empty();
        }
        return managers.asList().stream()
                .map(entry -> Json.text(Json.object(entry), "apiVersion"))
                .filter(version -> !version.isEmpty()
                        && !version.equals(kind.apiVersion())
                        && !kind.versions().includes(version))
                .findFirst();
    }

    /**
     * The fields that kubectl applied client-side and nobody has changed since: kubectl may take them over.
     */
    private static FieldSet formerlyApplied(JsonObject live, Writer writer, FieldSchema schema) {
        String text = Json.text(Meta.of(live), "annotations", LAST_APPLIED);
        if (!writer.manager().equals("kubectl") || text.isEmpty()) {
            return FieldSet.EMPTY;
        }
        try {
            JsonObject last = JsonParser.parseString(text).getAsJsonObject();
            FieldSets.Difference since = FieldSets.between(last, live, schema);
            return FieldSets.claimed(last, schema).difference(since.changed()).difference(since.removed());
        } catch (JsonParseException | IllegalStateException _) {
            return FieldSet.EMPTY; // the annotation may contain anything
        }
    }

    private static void takeFromOthers(Managers managers, Manager self, FieldSets.Difference difference) {
        Owned mine = new Owned(managers.fields(self), "", "");
        for (var entry : managers.all()) {
            if (entry.getKey().equals(self)) {
                mine = entry.getValue();
            }
        }
        takeFromOthers(managers, difference);
        managers.set(self, mine);
    }

    private static void checkConflicts(Managers managers, Manager self, FieldSet changed) {
        var causes = new ArrayList<Cause>();
        for (var entry : managers.all()) {
            if (!entry.getKey().equals(self)) {
                String conflictText = conflictText(entry.getKey(), entry.getValue());
                entry.getValue()
                        .fields()
                        .intersection(changed)
                        .paths()
                        .forEach(path -> causes.add(new Cause("FieldManagerConflict", conflictText, path)));
            }
        }
        if (!causes.isEmpty()) {
            causes.sort(java.util.Comparator.comparing(Cause::message).thenComparing(Cause::field));
            throw ApiError.applyConflicts(causes);
        }
    }

    private static String conflictText(Manager manager, Owned owned) {
        String text = "conflict with \"" + manager.name() + "\"";
        if (!manager.subresource().isEmpty()) {
            text += " with subresource \"" + manager.subresource() + "\"";
        }
        if (manager.operation().equals(Managers.UPDATE)) {
            text += " using " + owned.apiVersion();
        }
        return text;
    }
}
