package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.kinds.Versions;
import io.operatorlib.testing.apiserver.internal.patch.FieldSets;
import io.operatorlib.testing.apiserver.internal.patch.JsonPatch;
import io.operatorlib.testing.apiserver.internal.patch.MergePatch;
import io.operatorlib.testing.apiserver.internal.patch.StrategicPatch;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The verb patch. Each media type computes an object's next state from its present one. */
final class Patches {
    private static final List<String> ALL =
            List.of(BodyParser.JSON_PATCH, BodyParser.MERGE_PATCH, BodyParser.STRATEGIC_PATCH, Options.APPLY_PATCH);

    private final Store store;
    private final Writes writes;
    private final Ownership ownership;

    Patches(Store store, Writes writes, Ownership ownership) {
        this.store = store;
        this.writes = writes;
        this.ownership = ownership;
    }

    Reply patch(Call call, ServedKind kind) {
        String type = Options.mediaType(call.request().contentType());
        boolean known = listPatchTypes(kind).contains(type);
        if (!ALL.contains(type)) {
            throw ApiError.unknownPatch();
        }
        if (!known) {
            throw ApiError.unsupportedMediaType(listPatchTypes(kind));
        }
        Options options = Options.of(call, "PatchOptions");
        return switch (type) {
            case BodyParser.MERGE_PATCH -> applyPatch(call, kind, options, merge(object(call)));
            case BodyParser.JSON_PATCH -> {
                JsonElement patch = BodyParser.patch(call);
                yield applyPatch(call, kind, options, old -> JsonPatch.apply(old, patch));
            }
            case BodyParser.STRATEGIC_PATCH -> {
                JsonObject patch = object(call);
                yield applyPatch(
                        call,
                        kind,
                        options,
                        old -> StrategicPatch.apply(old, patch, kind.rules().fields()));
            }
            default -> apply(call, kind, options);
        };
    }

    private static List<String> listPatchTypes(ServedKind kind) {
        var types = new ArrayList<>(List.of(BodyParser.JSON_PATCH, BodyParser.MERGE_PATCH));
        if (!kind.custom()) {
            types.add(BodyParser.STRATEGIC_PATCH);
        }
        types.add(Options.APPLY_PATCH);
        return types;
    }

    private static JsonObject object(Call call) {
        if (BodyParser.patch(call) instanceof JsonObject changes) {
            return changes;
        }
        throw ApiError.badRequest(
                "error decoding patch: json: cannot unmarshal array into Go value of type map[string]interface {}");
    }

    private static UnaryOperator<JsonObject> merge(JsonObject changes) {
        return old -> MergePatch.apply(old, changes);
    }

    private Reply applyPatch(Call call, ServedKind kind, Options options, UnaryOperator<JsonObject> patch) {
        var warnings = new ArrayList<String>();
        Reply reply = writes.change(call, kind, options, Managers.Writer.update(options, call.subresource()), old -> {
            JsonObject patched = BodyParser.inNamespace(kind, patch.apply(old), Meta.namespace(old));
            checkName(old, patched);
            BodyParser.Body body = read(kind, patched, options);
            warnings.clear();
            warnings.addAll(body.warnings());
            return body.object();
        });
        return reply.warning(warnings);
    }

    private static BodyParser.Body read(ServedKind kind, JsonObject patched, Options options) {
        try {
            return BodyParser.decoded(kind, patched, List.of(), options);
        } catch (ApiError e) {
            // the message starts with the type, which is not part of a patch error
            String why = String.valueOf(e.getMessage()).replaceFirst("^.* cannot be handled as a [A-Za-z]+: ", "");
            throw ApiError.invalid(
                    "",
                    "",
                    "",
                    List.of(new Cause(
                            "FieldValueInvalid",
                            "Invalid value: " + new JsonPrimitive(patched.toString()) + ": " + why,
                            "patch")));
        }
    }

    private static void checkName(JsonObject old, JsonObject patched) {
        if (!Meta.name(patched).equals(Meta.name(old))) {
            throw ApiError.badRequest("the name of the object (" + Meta.name(patched)
                    + ") does not match the name on the URL (" + Meta.name(old) + ")");
        }
    }

    private Reply apply(Call call, ServedKind kind, Options options) {
        BodyParser.Body body = BodyParser.configuration(call, kind, options);
        JsonObject configuration = Strategies.applicable(kind, call.subresource(), body.object());
        if (!JsonValues.array(Meta.of(configuration), "managedFields").isEmpty()) {
            throw ApiError.badRequest("metadata.managedFields must be nil");
        }
        FieldSets.duplicate("", configuration, kind.rules().fields()).ifPresent(why -> {
            throw ApiError.untypedPatch(kind, call.namespace(), call.name(), why);
        });
        Managers.Writer writer = Managers.Writer.apply(options, call.subresource());
        String key = Versions.key(kind, call.namespace(), call.name());
        boolean there = store.get(Versions.stored(kind), key) != null;
        if (!there && call.subresource().isEmpty()) {
            try {
                return createByApply(call, kind, configuration, options, writer).warning(body.warnings());
            } catch (ApiError e) {
                // if another client has created the object meanwhile, merge with it
                if (!e.reason().equals("AlreadyExists")) {
                    throw e;
                }
            }
        }
        return writes.change(
                        call,
                        kind,
                        options,
                        writer,
                        live -> mergeConfiguration(kind, live, configuration, writer, options))
                .warning(body.warnings());
    }

    private JsonObject mergeConfiguration(
            ServedKind kind, JsonObject live, JsonObject configuration, Managers.Writer writer, Options options) {
        Ownership.Applied applied = ownership.apply(kind, live, configuration, writer, options.force());
        JsonObject object = PrunedNulls.removed(kind, applied.object());
        if (!kind.custom()) {
            // only now does a real server convert to a Go struct, which drops empty values
            object = BodyParser.decoded(kind, object, List.of(), options).object();
        }
        return Meta.with(object, "managedFields", applied.managers().isEmpty() ? null : applied.managers());
    }

    private Reply createByApply(
            Call call, ServedKind kind, JsonObject configuration, Options options, Managers.Writer writer) {
        if (!Meta.uid(configuration).isEmpty()) {
            throw ApiError.conflict(
                    kind,
                    call.name(),
                    "uid mismatch: the provided object specified uid " + Meta.uid(configuration)
                            + ", and no existing object was found");
        }
        // a version is a precondition only for an object that exists
        JsonObject unversioned = Meta.with(configuration, "resourceVersion", (JsonElement) null);
        JsonObject object = mergeConfiguration(kind, new JsonObject(), unversioned, writer, options);
        return writes.create(kind, call.namespace(), object, options, writer);
    }
}
