package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.SchemaChange.Category;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** The changes from one CRD to another. {@link SchemaDiff} compares their schemas. */
public final class DefinitionDiff {

    private final JsonObject before;
    private final JsonObject after;
    private final CrdManifest former;
    private final CrdManifest desired;
    private final DroppedFields dropped;
    private final List<SchemaChange> changes = new ArrayList<>();

    public DefinitionDiff(JsonObject before, JsonObject after) {
        this.before = Json.object(before, "spec");
        this.after = Json.object(after, "spec");
        former = new CrdManifest(before);
        desired = new CrdManifest(after);
        // what an earlier revision has dropped, a later one may have added again
        dropped = SchemaRevision.of(after) >= SchemaRevision.of(before) ? DroppedFields.in(after) : DroppedFields.in();
        names();
        conversion();
        if (Json.flag(this.before, "preserveUnknownFields") && !Json.flag(this.after, "preserveUnknownFields")) {
            add(Impact.BREAKING, "preserveUnknownFields", "fields that are not in the schema are pruned now");
        }
        for (String name : former.versions()) {
            if (desired.versions().contains(name)) {
                version(name, former.entry(name), desired.entry(name));
            } else {
                removed(name);
            }
        }
        desired.versions().stream()
                .filter(name -> !former.versions().contains(name))
                .forEach(this::added);
        changes.addAll(new StorageDiff(former, desired).changes());
    }

    /** The changes, in the order of the fields. */
    public List<SchemaChange> changes() {
        return List.copyOf(changes);
    }

    private void add(Impact impact, String where, String what) {
        changes.add(new SchemaChange(Category.OTHER, impact, where, "", what));
    }

    private void names() {
        fixed("group", Json.text(before, "group"), Json.text(after, "group"));
        fixed("scope", Json.text(before, "scope"), Json.text(after, "scope"));
        JsonObject old = Json.object(before, "names");
        JsonObject now = Json.object(after, "names");
        for (String name : List.of("plural", "kind")) {
            fixed("names." + name, Json.text(old, name), Json.text(now, name));
        }
        for (String name : List.of("singular", "listKind")) {
            String next = Json.text(now, name);
            String kind = Json.text(old, "kind");
            String byDefault = name.equals("singular") ? kind.toLowerCase(Locale.ROOT) : kind + "List";
            if (!next.isEmpty() && !next.equals(old.has(name) ? Json.text(old, name) : byDefault)) {
                add(Impact.RISKY, "names." + name, ValueDiff.changed(Json.at(old, name), Json.at(now, name)));
            }
        }
        for (String name : List.of("shortNames", "categories")) {
            Set<String> had = ValueDiff.texts(Json.list(old, name));
            Set<String> has = ValueDiff.texts(Json.list(now, name));
            ValueDiff.minus(had, has).forEach(gone -> add(Impact.RISKY, "names." + name, gone + " removed"));
            ValueDiff.minus(has, had).forEach(more -> add(Impact.SAFE, "names." + name, more + " added"));
        }
    }

    private void fixed(String where, String old, String now) {
        if (!old.equals(now)) {
            add(Impact.BREAKING, where, "changed from " + old + " to " + now + ": that is another kind");
        }
    }

    private void conversion() {
        JsonObject old = former.conversion();
        JsonObject now = desired.conversion();
        String strategy = strategy(old);
        String next = strategy(now);
        if (!strategy.equals(next)) {
            boolean alone = desired.versions().size() == 1;
            if (next.equals("None")) {
                add(
                        alone ? Impact.SAFE : Impact.BREAKING,
                        "conversion",
                        alone
                                ? "one version is left, and nothing to convert"
                                : "the versions are not converted any more");
            } else {
                add(
                        Impact.RISKY,
                        "conversion",
                        "the versions are converted by a webhook: reads fail while it does not answer");
            }
        } else if (next.equals("Webhook") && !Json.equal(client(old, now), client(now, now))) {
            add(Impact.SAFE, "conversion", "the configuration of the webhook changed");
        }
    }

    private static String strategy(JsonObject conversion) {
        String strategy = Json.text(conversion, "strategy");
        return strategy.isEmpty() ? "None" : strategy;
    }

    /** The webhook's configuration, without the CA bundle if the desired CRD leaves that to another program. */
    private static JsonObject client(JsonObject conversion, JsonObject desired) {
        JsonObject client = Json.object(conversion, "webhook").deepCopy();
        if (Json.at(desired, "webhook", "clientConfig", "caBundle") == null) {
            Json.object(client, "clientConfig").remove("caBundle");
        }
        return client;
    }

    private void removed(String name) {
        if (former.stored().contains(name)) {
            add(Impact.BREAKING, name, "version removed while objects may be stored in it: migrate them first");
        } else if (former.serves(name)) {
            add(Impact.BREAKING, name, "version removed while it is served: stop serving it in an earlier release");
        } else {
            add(Impact.SAFE, name, "version removed, which was neither served nor stored");
        }
    }

    private void added(String name) {
        boolean converted = !strategy(desired.conversion()).equals("None");
        JsonObject schema = DefaultStatus.removeFrom(desired.schema(name).deepCopy());
        boolean alike = desired.versions().stream()
                .allMatch(other -> Json.equal(
                        DefaultStatus.removeFrom(desired.schema(other).deepCopy()), schema));
        add(
                converted || alike || !desired.serves(name) ? Impact.SAFE : Impact.RISKY,
                name,
                converted || alike
                        ? "version added"
                        : "version added with another schema and without conversion: fields that it lacks are lost when"
                                + " an object is written through it");
    }

    private void version(String name, JsonObject old, JsonObject now) {
        if (Json.flag(old, "served") && !Json.flag(now, "served")) {
            boolean warned = Json.flag(old, "deprecated");
            add(
                    warned ? Impact.RISKY : Impact.BREAKING,
                    name,
                    warned
                            ? "no longer served, after it was deprecated"
                            : "no longer served, and clients were not warned: deprecate it in an earlier release");
        } else if (!Json.flag(old, "served") && Json.flag(now, "served")) {
            add(Impact.SAFE, name, "served");
        }
        if (Json.flag(old, "deprecated") != Json.flag(now, "deprecated")) {
            add(Impact.SAFE, name, Json.flag(now, "deprecated") ? "deprecated" : "no longer deprecated");
        } else if (!Json.text(old, "deprecationWarning").equals(Json.text(now, "deprecationWarning"))) {
            add(Impact.SAFE, name, "deprecation warning changed");
        }
        subresources(name, Json.object(old, "subresources"), Json.object(now, "subresources"));
        selectable(name, old, now);
        if (!Json.equal(old.get("additionalPrinterColumns"), now.get("additionalPrinterColumns"))) {
            add(Impact.SAFE, name, "kubectl get shows other columns");
        }
        schemas(name);
    }

    private void schemas(String name) {
        JsonObject had = former.schema(name);
        JsonObject has = desired.schema(name);
        boolean hub = desired.storage().equals(name);
        boolean otherRole = former.storage().equals(name) != hub
                && KindSchema.isOwnGeneration(
                        Json.object(hub ? has : had, "properties", "status", "properties", "observedGeneration"));
        boolean mayNarrow = AcceptedNarrowing.covers(former, desired)
                || (former.isUnpublished(name)
                        && countRules(has) <= Math.max(countRules(had), countRules(former.schema(former.storage()))));
        var found = new ArrayList<SchemaChange>();
        new SchemaDiff(name, found).compare(had, has, "");
        for (SchemaChange change : found) {
            changes.add(
                    change.category() == Category.FIELD_REMOVED && dropped.covers(change.path())
                            ? change.excuseAs("field dropped on purpose")
                            : change.excuseIf((otherRole && KindSchema.followsFromRole(change))
                                    || (mayNarrow && change.isNarrowing())));
        }
    }

    /** The rules on the whole object move from hub to hub. A further one could stop each write of a stored object. */
    private static int countRules(JsonObject schema) {
        return Json.list(schema, RuleDiff.KEYWORD).size();
    }

    private void subresources(String name, JsonObject old, JsonObject now) {
        if (old.has("status") != now.has("status")) {
            add(
                    now.has("status") ? Impact.RISKY : Impact.BREAKING,
                    name,
                    now.has("status")
                            ? "status subresource added: a status that is written with the spec is ignored"
                            : "status subresource removed");
        }
        if (old.has("scale") && !now.has("scale")) {
            add(Impact.BREAKING, name, "can no longer be scaled");
        } else if (!old.has("scale") && now.has("scale")) {
            add(Impact.SAFE, name, "can be scaled");
        } else if (!Json.equal(old.get("scale"), now.get("scale"))) {
            add(Impact.RISKY, name, "scaled by other fields: " + ValueDiff.changed(old.get("scale"), now.get("scale")));
        }
    }

    private void selectable(String name, JsonObject old, JsonObject now) {
        Set<String> had = new TreeSet<>();
        Json.objects(old, "selectableFields").forEach(field -> had.add(Json.text(field, "jsonPath")));
        Set<String> has = new TreeSet<>();
        Json.objects(now, "selectableFields").forEach(field -> has.add(Json.text(field, "jsonPath")));
        ValueDiff.minus(had, has).forEach(gone -> add(Impact.BREAKING, name, "no longer selectable by " + gone));
        ValueDiff.minus(has, had).forEach(more -> add(Impact.SAFE, name, "selectable by " + more));
    }
}
