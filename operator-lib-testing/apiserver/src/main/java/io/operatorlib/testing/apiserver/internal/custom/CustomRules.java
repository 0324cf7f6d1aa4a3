package io.operatorlib.testing.apiserver.internal.custom;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.cel.CelRules;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.schema.Decoded;
import io.operatorlib.testing.apiserver.internal.schema.Defaults;
import io.operatorlib.testing.apiserver.internal.schema.FieldSchema;
import io.operatorlib.testing.apiserver.internal.schema.KindRules;
import io.operatorlib.testing.apiserver.internal.schema.MetadataRules;
import io.operatorlib.testing.apiserver.internal.schema.ModelDecoder;
import io.operatorlib.testing.apiserver.internal.schema.ModelSchemas;
import io.operatorlib.testing.apiserver.internal.schema.Names;
import io.operatorlib.testing.apiserver.internal.schema.Pruning;
import io.operatorlib.testing.apiserver.internal.schema.PureCache;
import io.operatorlib.testing.apiserver.internal.schema.Schema;
import io.operatorlib.testing.apiserver.internal.schema.SchemaReader;
import io.operatorlib.testing.apiserver.internal.schema.SchemaValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Defaults, pruning and validation of a custom kind at one version, by its schema. */
public final class CustomRules implements KindRules {
    private static final Set<String> BLOCKING = Set.of(
            "FieldValueNotSupported",
            "FieldValueRequired",
            "FieldValueTooLong",
            "FieldValueTooMany",
            "FieldValueTypeInvalid");

    private static final Cause UNCHECKED = Cause.invalid(
            "<nil>",
            JsonNull.INSTANCE,
            "some validation rules were not checked because the object was invalid; correct the existing errors to"
                    + " complete validation");

    private static final PureCache<Compiled> COMPILED = new PureCache<>();

    private record Compiled(Schema schema, Optional<CelRules> rules) {}

    private final String kind;
    private final String version;
    private final Schema schema;
    private final Schema whole;
    private final Schema metadataSchema;
    private final MetadataRules metadata;
    private final Optional<CelRules> cel;
    private final boolean statusSubresource;
    private final Optional<ScalePaths> scale;

    private CustomRules(JsonObject definition, JsonObject version, ModelSchemas models) {
        JsonObject spec = Json.object(definition, "spec");
        this.kind = Json.text(spec, "names", "kind");
        this.version = Json.text(version, "name");
        var compiled = compiled(version);
        this.schema = compiled.schema();
        this.metadataSchema = models.of(io.kubernetes.client.openapi.models.V1ObjectMeta.class);
        this.whole = schema.withField("apiVersion", Schema.scalar("string", ""))
                .withField("kind", Schema.scalar("string", ""))
                .withField("metadata", metadataSchema);
        this.metadata =
                new MetadataRules(Names.Form.SUBDOMAIN, Json.text(spec, "scope").equals("Namespaced"));
        this.cel = compiled.rules();
        JsonObject subresources = Json.object(version, "subresources");
        this.statusSubresource = subresources.has("status");
        this.scale = ScalePaths.of(Json.object(subresources, "scale"));
    }

    /** Finds the rules of a version. */
    public static CustomRules of(JsonObject definition, String version, ModelSchemas models) {
        for (JsonObject candidate : Json.objects(definition, "spec", "versions")) {
            if (Json.text(candidate, "name").equals(version)) {
                return new CustomRules(definition, candidate, models);
            }
        }
        throw new IllegalArgumentException("the definition has no version " + version);
    }

    private static Compiled compiled(JsonObject version) {
        JsonObject schema = Json.object(version, "schema", "openAPIV3Schema");
        return COMPILED.get(schema.toString(), () -> {
            Schema read = schema.isEmpty()
                    ? Schema.UNKNOWN.with(Schema.Extensions.NONE.preserving())
                    : SchemaReader.read(schema);
            return new Compiled(read, CelRules.of(read));
        });
    }

    @Override
    public Decoded decode(JsonObject sent) {
        List<String> warnings = new ArrayList<>();
        JsonObject object = sent.deepCopy();
        if (object.get("metadata") != null) {
            JsonElement sentMetadata = object.get("metadata");
            if (!(sentMetadata instanceof JsonObject fields)) {
                return new Decoded.Refused(ModelDecoder.context(kind, version) + "json: cannot unmarshal "
                        + JsonValues.type(sentMetadata) + " into Go value of type v1.ObjectMeta");
            }
            switch (ModelDecoder.decode(metadataSchema, fields, ModelDecoder.context(kind, version))) {
                case Decoded.Read read -> {
                    read.complaints().forEach(path -> warnings.add(unknown("metadata." + path)));
                    object.add("metadata", read.object());
                }
                case Decoded.Refused refused -> {
                    return refused;
                }
            }
        }
        Pruning.prune(schema, object).forEach(path -> warnings.add(unknown(path)));
        return new Decoded.Read(object, warnings);
    }

    private static String unknown(String path) {
        return "unknown field \"" + path + "\"";
    }

    @Override
    public JsonObject read(JsonObject stored) {
        JsonObject object = stored.deepCopy();
        Pruning.prune(schema, object);
        return defaulted(object);
    }

    @Override
    public JsonObject defaulted(JsonObject object) {
        return Defaults.applied(schema, object);
    }

    @Override
    public JsonObject begun(JsonObject object) {
        JsonObject begun = object.deepCopy();
        if (statusSubresource) {
            begun.remove("status");
        }
        return begun;
    }

    @Override
    public List<Cause> create(JsonObject object) {
        List<Cause> causes = wrongKind(object);
        if (!causes.isEmpty()) {
            return causes;
        }
        causes.addAll(metadata.create(Json.object(object, "metadata")));
        causes.addAll(SchemaValidator.validate(schema, object, "", null));
        scale.ifPresent(paths -> causes.addAll(paths.validate(object)));
        causes.addAll(EmbeddedRules.validate(schema, object));
        causes.addAll(ListRules.validate(schema, object));
        return withRules(causes, object, null);
    }

    @Override
    public List<Cause> update(JsonObject object, JsonObject old) {
        List<Cause> causes = wrongKind(object);
        if (!causes.isEmpty()) {
            return causes;
        }
        causes.addAll(metadata.update(Json.object(object, "metadata"), Json.object(old, "metadata")));
        causes.addAll(SchemaValidator.validate(schema, object, "", old));
        scale.ifPresent(paths -> causes.addAll(paths.validate(object)));
        causes.addAll(EmbeddedRules.validate(schema, object));
        causes.addAll(newListCauses(object, old));
        return withRules(causes, object, old);
    }

    @Override
    public List<Cause> updateStatus(JsonObject object, JsonObject old) {
        List<Cause> causes = wrongKind(object);
        if (!causes.isEmpty()) {
            return causes;
        }
        causes.addAll(metadata.update(Json.object(object, "metadata"), Json.object(old, "metadata")));
        Schema status = schema.part("status");
        JsonElement value = object.get("status");
        if (status != null && value != null) {
            causes.addAll(SchemaValidator.validate(status, value, "status", old.get("status")));
        }
        scale.ifPresent(paths -> causes.addAll(paths.validateStatus(object)));
        causes.addAll(newListCauses(object, old));
        return withRules(causes, object, old);
    }

    /** Ignores errors in lists that the old object had already. */
    private List<Cause> newListCauses(JsonObject object, JsonObject old) {
        List<Cause> causes = ListRules.validate(schema, object);
        return causes.isEmpty() || !ListRules.validate(schema, old).isEmpty() ? List.of() : causes;
    }

    private List<Cause> withRules(List<Cause> causes, JsonObject object, @Nullable JsonObject old) {
        if (cel.isPresent()) {
            if (causes.stream().anyMatch(cause -> BLOCKING.contains(cause.reason()))) {
                causes.add(UNCHECKED);
            } else {
                causes.addAll(cel.get().validate(object, old));
            }
        }
        return causes;
    }

    private List<Cause> wrongKind(JsonObject object) {
        List<Cause> causes = new ArrayList<>();
        String given = Json.text(object, "kind");
        if (!given.equals(kind)) {
            causes.add(Cause.invalid("kind", given, "must be " + kind));
        }
        return causes;
    }

    @Override
    public List<String> warnings(JsonObject object, JsonObject old) {
        return MetadataRules.finalizerWarnings(Json.object(object, "metadata"), Json.object(old, "metadata"));
    }

    @Override
    public FieldSchema fields() {
        return whole;
    }
}
