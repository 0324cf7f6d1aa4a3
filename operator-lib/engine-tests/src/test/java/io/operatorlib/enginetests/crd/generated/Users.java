package io.operatorlib.enginetests.crd.generated;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.enginetests.crd.generated.Release.Version;
import io.operatorlib.enginetests.crd.generated.Sequence.Move;
import io.operatorlib.spi.ApiRequest.Method;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The clients of one resource: a GitOps tool with server-side apply, and a person with kubectl. They keep the {@link Model} current. */
final class Users {
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    final Model model;
    private final Cluster cluster;

    /** The fields in the GitOps tool's manifest. A person who patches a field takes it out of there. */
    private final Set<Field> applied = EnumSet.noneOf(Field.class);

    /** The fields whose managers the API server confuses. Every apply names them, and only a patch removes them. */
    private final Set<Field> confused = EnumSet.noneOf(Field.class);

    private String title;
    private int values;
    private boolean managersAreFrozen;

    Users(Cluster cluster, Model model, String title) {
        this.cluster = cluster;
        this.model = model;
        this.title = title;
    }

    /** @param versions those through which clients can write */
    void make(Move move, List<Version> versions) {
        Version version = move.select(versions);
        switch (move.verb()) {
            case APPLY -> apply(version, move.field(), nextValue());
            case APPLY_WITHOUT -> apply(version, move.field(), "");
            case PATCH -> patch(version, move.field(), nextValue());
            case PATCH_AWAY -> patch(version, move.field(), "");
            case PATCH_EMPTY_LIST -> patch(version, Field.ZONES, "", new JsonArray());
            case LABEL, LABEL_UNDER_OLDER_CRD ->
                send(version, Cluster.parse("{metadata: {labels: {team: " + nextValue() + "}}}"));
            case EDIT_UNDER_OLDER_CRD -> {
                title = nextValue();
                send(version, Cluster.parse("{spec: {title: " + title + "}}"));
            }
            case EXPORT_AND_APPLY -> applyExport(version, version);
            case EXPORT_AND_MOVE ->
                applyExport(version, versions.get(Math.min(versions.indexOf(version) + 1, versions.size() - 1)));
            case EXPORT_AND_REPLACE -> {
                JsonObject export = cluster.get(path(version));
                export.getAsJsonObject("metadata").remove("managedFields");
                cluster.write(Method.PUT, path(version), export);
            }
            default -> throw new IllegalArgumentException(move + " is no move of a user");
        }
    }

    /** For an API server without {@link Site#convertsManagedFields}. */
    void distrustManagersOfRenamedFields(Version version) {
        version.fields().keySet().stream()
                .filter(field -> !version.nameOf(field).equals(field.id()))
                .forEach(confused::add);
    }

    /**
     * While the webhook cannot convert to the version of one field manager, kube-apiserver accepts a patch and leaves all managed
     * fields as they were ({@code FieldManager.UpdateNoErrors}). So the GitOps tool still manages a field that a person has patched.
     */
    void expectFrozenManagers(boolean frozen) {
        managersAreFrozen = frozen;
    }

    /** No value occurs twice, so that one that comes back is recognised. */
    private String nextValue() {
        return "value" + ++values;
    }

    /** Sets a field of the manifest, or leaves it out if the value is empty. */
    void apply(Version version, Field field, String value) {
        if (value.isEmpty() && confused.contains(field)) {
            patch(version, field, "");
        }
        applied.addAll(confused);
        applied.removeIf(each -> model.valueOf(each).isEmpty());
        if (!version.has(field) || !applied.stream().allMatch(version::has)) {
            return; // the manifest cannot be written in this version
        }
        if (!value.isEmpty()) {
            applied.add(field);
            model.declare(version, field, value);
        } else if (applied.remove(field)) {
            model.declare(version, field, "");
        }
        JsonObject manifest = beginManifest(version);
        applied.forEach(
                each -> manifest.getAsJsonObject("spec").add(version.nameOf(each), encode(each, model.valueOf(each))));
        applied.forEach(each -> model.declare(version, each, model.valueOf(each)));
        cluster.apply(path(version), manifest.toString());
    }

    /** Sets a field, or removes it if the value is empty. */
    void patch(Version version, Field field, String value) {
        patch(version, field, value, value.isEmpty() ? JsonNull.INSTANCE : encode(field, value));
    }

    private void patch(Version version, Field field, String value, JsonElement json) {
        if (version.has(field)) {
            send(version, Cluster.parse("{spec: {" + version.nameOf(field) + ": " + json + "}}"));
            if (applied.remove(field) && managersAreFrozen) {
                confused.add(field);
            }
            model.declare(version, field, value);
        }
    }

    /** Exports the resource in one version, and applies it in another, as kubectl does without {@code --server-side}. */
    void applyExport(Version from, Version to) {
        JsonObject export = cluster.get(path(from));
        JsonObject manifest = beginManifest(to);
        for (Field field : to.fields().keySet()) {
            // a default stays out of the manifest, so that nobody has declared it
            if (model.isShownIn(from, field) && !model.valueOf(field).isEmpty()) {
                Optional.ofNullable(export.getAsJsonObject("spec").get(from.nameOf(field)))
                        .ifPresent(value -> manifest.getAsJsonObject("spec").add(to.nameOf(field), value));
            }
        }
        JsonObject annotations = Objects.requireNonNullElseGet(
                export.getAsJsonObject("metadata").getAsJsonObject("annotations"), JsonObject::new);
        annotations.remove(LAST_APPLIED);
        String preserved = cluster.id() + ".example.com/conversion-data";
        if (model.hidesValue(from, to) && !Cluster.text(annotations, preserved).contains('"' + from.name() + "\":")) {
            // as the manual says: the copy would overwrite that value before the webhook gets the object
            annotations.remove(preserved);
        }
        manifest.getAsJsonObject("metadata").add("annotations", annotations);
        annotations.addProperty(LAST_APPLIED, manifest.toString());
        send(to, manifest);
    }

    /** Decides between the values that two versions had for a field that the hub has gained. Returns false if there is none. */
    boolean declareAmbiguousAgain(Version hub) {
        List<Field> fields = model.ambiguous.stream().filter(hub::has).toList();
        fields.forEach(field -> patch(hub, field, model.valueOf(field).isEmpty() ? "" : nextValue()));
        return model.ambiguous.removeAll(fields);
    }

    /** Follows the advice of {@code UnknownFields} for the fields that the users have removed through another version. */
    void removeReported(Version version) {
        String status = String.valueOf(cluster.get(path(version)).get("status"));
        for (Field field : version.fields().keySet()) {
            if (model.valueOf(field).isEmpty() && status.contains(version.nameOf(field) + " in " + version.name())) {
                patch(version, field, "");
            }
        }
    }

    /** Notes which of a version's fields Kubernetes has removed under an older CRD. */
    void notePruned(Version version, Version older) {
        JsonObject resource = cluster.get(path(version));
        for (Field field : version.fields().keySet()) {
            String value = model.valueOf(field);
            if (!older.has(field)
                    && !value.isEmpty()
                    && !value.equals(Cluster.text(resource, "spec", version.nameOf(field)))) {
                model.pruned.add(field);
            }
        }
    }

    /** Follows the advice of {@code SpecPruned}. */
    void declarePrunedAgain(Version version) {
        JsonObject manifest = beginManifest(version);
        List<Field> fields = model.pruned.stream().filter(version::has).toList();
        for (Field field : fields) {
            manifest.getAsJsonObject("spec").add(version.nameOf(field), encode(field, model.valueOf(field)));
            model.pruned.remove(field);
            applied.remove(field);
        }
        if (!fields.isEmpty()) {
            send(version, manifest);
        }
    }

    private JsonObject beginManifest(Version version) {
        return Cluster.parse("{apiVersion: '%s', kind: App, metadata: {name: %s}, spec: {title: '%s'}}"
                .formatted(cluster.apiVersion(version), model.name, title));
    }

    private static JsonElement encode(Field field, String value) {
        return JsonParser.parseString(field == Field.ZONES ? "[" + value + "]" : value);
    }

    private void send(Version version, JsonObject patch) {
        cluster.write(Method.PATCH, path(version), patch);
    }

    private String path(Version version) {
        return cluster.resources(version) + "/" + model.name;
    }
}
