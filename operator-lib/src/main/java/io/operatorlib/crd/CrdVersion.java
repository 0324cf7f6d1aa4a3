package io.operatorlib.crd;

import com.google.common.base.Suppliers;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Kind;
import io.operatorlib.crd.CrdVersionSettings.Column;
import io.operatorlib.crd.CrdVersionSettings.Scale;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.InstalledSchema;
import io.operatorlib.internal.schema.KindSchema;
import io.operatorlib.internal.schema.SchemaRule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * One version of a custom resource: an immutable value, made from a {@link Kind}. It is served and not deprecated by
 * default.
 *
 * <pre>{@code
 * CRD.spoke(CrdVersion.of(SITE_V1BETA1).preservingUnknown().deprecated("use example.com/v1"))
 * }</pre>
 */
public final class CrdVersion {
    private final Kind<?, ?> kind;
    private final ImmutableCrdVersionSettings settings;

    // Generating a schema is costly, and each copy of a Crd with another setting asks for it again.
    private final Supplier<JsonObject> asHub = Suppliers.memoize(() -> generateTree(true));
    private final Supplier<JsonObject> asSpoke = Suppliers.memoize(() -> generateTree(false));

    private CrdVersion(Kind<?, ?> kind, ImmutableCrdVersionSettings settings) {
        this.kind = kind;
        this.settings = settings;
    }

    /** The version of a kind, with the schema of its types. */
    public static CrdVersion of(Kind<?, ?> kind) {
        return new CrdVersion(kind, ImmutableCrdVersionSettings.of());
    }

    private CrdVersion with(ImmutableCrdVersionSettings changed) {
        return new CrdVersion(kind, changed);
    }

    /**
     * Adds a column to {@code kubectl get}. If there is any, the object's age is added as the last one.
     *
     * @param jsonPath for example {@code .spec.size}
     * @param type {@code integer}, {@code number}, {@code string}, {@code boolean} or {@code date}
     */
    public CrdVersion printerColumn(String name, String jsonPath, String type) {
        return with(settings.withColumns(plus(settings.columns(), new Column(name, jsonPath, type))));
    }

    /**
     * Turns on the scale subresource.
     *
     * @param selectorPath the status field with the label selector, as a string; empty for none
     */
    public CrdVersion scale(String specPath, String statusPath, String selectorPath) {
        return with(settings.withScale(new Scale(specPath, statusPath, selectorPath)));
    }

    /** Adds a validation rule over the whole object; see {@link Rule}. */
    public CrdVersion rule(String expression, String message) {
        return with(settings.withRules(plus(settings.rules(), SchemaRule.of(expression, message))));
    }

    /** Sets the description of the kind, which {@code kubectl explain} shows. */
    public CrdVersion description(String text) {
        return with(settings.withDescription(text));
    }

    /**
     * Sets the fields that field selectors of lists and watches can use, besides the name and the namespace. Needs
     * Kubernetes 1.31 or later.
     *
     * @param jsonPaths for example {@code .spec.mode}
     */
    public CrdVersion selectableFields(String... jsonPaths) {
        return with(settings.withSelectable(List.of(jsonPaths)));
    }

    /** Keeps fields of the spec and the status that the types do not name, for the clients of an old version. */
    public CrdVersion preservingUnknown() {
        return with(settings.withPreserving(true));
    }

    /** Requires a spec, as the hub does. A version can become the hub without it. */
    public CrdVersion strict() {
        return with(settings.withStrict(true));
    }

    /**
     * Deprecates the version: the API server sends a warning to its clients.
     *
     * @param warning what to use instead; empty for the default text of Kubernetes
     */
    public CrdVersion deprecated(String warning) {
        return with(settings.withDeprecated(true).withWarning(warning));
    }

    /** Hides the version from clients: a new one until it becomes the hub, or an old one before it is removed. */
    public CrdVersion unserved() {
        return with(settings.withServed(false));
    }

    CrdVersion withNamesOf(CrdManifest live) {
        return with(settings.withNames(settings.names()
                .plus(InstalledSchema.inCrd(kind, live.json()).findJavaNames().keySet())));
    }

    CrdVersion asFormerHub() {
        return with(settings.withFormerHub(true));
    }

    boolean isServed() {
        return settings.served();
    }

    /** The kind at this version. */
    public Kind<?, ?> kind() {
        return kind;
    }

    /** Fields that only earlier releases of this library put into the schema, as {@link CrdChange#where} names them. */
    List<String> formerFields() {
        return new KindSchema(kind, false, false, false)
                .formerFields(settings.names()).stream()
                        .map(path -> kind.version() + " ." + path)
                        .toList();
    }

    /** The entry of {@code spec.versions}. */
    JsonObject tree(boolean hub) {
        return (hub ? asHub : asSpoke).get().deepCopy();
    }

    private JsonObject generateTree(boolean hub) {
        var schema = new JsonObject();
        schema.add(
                "openAPIV3Schema",
                new KindSchema(kind, hub, hub || settings.strict(), settings.preserving())
                        .tree(settings.description(), settings.rules(), settings.names()));
        if (settings.formerHub()) {
            KindSchema.addHubConditions(schema.getAsJsonObject("openAPIV3Schema"));
        }
        var json = new JsonObject();
        json.addProperty("name", kind.version());
        json.addProperty("served", settings.served());
        json.addProperty("storage", hub);
        if (settings.deprecated()) {
            json.addProperty("deprecated", true);
            if (!settings.warning().isEmpty()) {
                json.addProperty("deprecationWarning", settings.warning());
            }
        }
        json.add("schema", schema);
        json.add("subresources", subresources());
        if (!settings.selectable().isEmpty()) {
            json.add("selectableFields", selectableFieldsTree());
        }
        if (!settings.columns().isEmpty()) {
            json.add("additionalPrinterColumns", columns());
        }
        return json;
    }

    private JsonObject subresources() {
        var json = new JsonObject();
        json.add("status", new JsonObject());
        settings.scale().ifPresent(paths -> {
            var tree = new JsonObject();
            tree.addProperty("specReplicasPath", paths.specPath());
            tree.addProperty("statusReplicasPath", paths.statusPath());
            if (!paths.selectorPath().isEmpty()) {
                tree.addProperty("labelSelectorPath", paths.selectorPath());
            }
            json.add("scale", tree);
        });
        return json;
    }

    private JsonArray selectableFieldsTree() {
        var array = new JsonArray();
        for (String path : settings.selectable()) {
            array.add(Json.with(new JsonObject(), "jsonPath", new JsonPrimitive(path)));
        }
        return array;
    }

    private JsonArray columns() {
        var array = new JsonArray();
        for (Column column : plus(settings.columns(), Column.AGE)) {
            var json = new JsonObject();
            json.addProperty("name", column.name());
            json.addProperty("jsonPath", column.jsonPath());
            json.addProperty("type", column.type());
            array.add(json);
        }
        return array;
    }

    static <E> List<E> plus(List<E> list, E more) {
        var all = new ArrayList<>(list);
        all.add(more);
        return List.copyOf(all);
    }

    @Override
    public String toString() {
        return kind.version();
    }
}
