package io.operatorlib.testing.apiserver.internal.http;

import com.google.common.base.Suppliers;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.schema.OpenApiSchemas;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The OpenAPI v3 documents, one for each group and version, and the v2 document of all kinds. They contain the kinds'
 * schemas and the patch operations, by which clients detect that the server validates fields.
 *
 * <p><b>Limits:</b> in protobuf, the v2 document describes no kind: {@code kubectl} asks for it where v3 does not know a
 * kind.
 */
final class OpenApi {
    static final String V2_PROTOBUF = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";

    /** The same without the character {@code @}, which is not allowed in media types. */
    static final String V2_REPLY = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";

    private static final String ROOT = "/openapi/v3";
    private static final String V2 = "/openapi/v2";
    private static final String TITLE = "Kubernetes";
    private static final String VERSION = "v1.37.0+operatorlib";

    /** The documents for the kinds served at the last request. They are large and change rarely. */
    private volatile @Nullable Documented last;

    private record Documented(
            List<ServedKind> kinds, Map<String, String> byPath, JsonObject index, Supplier<String> v2) {
        boolean isOf(List<ServedKind> others) {
            if (others.size() != kinds.size()) {
                return false;
            }
            for (int i = 0; i < others.size(); i++) {
                if (!same(others.get(i), kinds.get(i))) {
                    return false;
                }
            }
            return true;
        }

        /** A changed definition creates new kind objects, so comparing references is enough. */
        @SuppressWarnings("ReferenceEquality")
        private static boolean same(ServedKind one, ServedKind other) {
            return one == other;
        }
    }

    /** The document at a path, in JSON, or an error. */
    Answer answer(String path, AcceptHeader accepted, List<ServedKind> kinds) {
        if (!accepted.takes(ErrorStatus.JSON)) {
            return new Answer("", Optional.of(ErrorStatus.notAcceptable()));
        }
        Documented documented = documented(kinds);
        if (path.equals(ROOT) || path.equals(ROOT + "/")) {
            return new Answer(documented.index().toString(), Optional.empty());
        }
        if (path.equals(V2)) {
            return new Answer(documented.v2().get(), Optional.empty());
        }
        String document =
                path.startsWith(ROOT + "/") ? documented.byPath().get(path.substring(ROOT.length() + 1)) : null;
        return document == null
                ? new Answer("", Optional.of(ErrorStatus.notFound()))
                : new Answer(document, Optional.empty());
    }

    /** The document of v2: field 1 says "2.0", field 2 is its title and version. */
    static byte[] v2() {
        ByteArrayOutputStream info = new ByteArrayOutputStream();
        field(info, 1, TITLE.getBytes(StandardCharsets.UTF_8));
        field(info, 2, VERSION.getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream document = new ByteArrayOutputStream();
        field(document, 1, "2.0".getBytes(StandardCharsets.UTF_8));
        field(document, 2, info.toByteArray());
        return document.toByteArray();
    }

    private static void field(ByteArrayOutputStream to, int number, byte[] bytes) {
        to.write((number << 3) | 2);
        to.write(bytes.length);
        to.writeBytes(bytes);
    }

    /**
     * The reply.
     *
     * @param refusal the error, if there is no document
     */
    record Answer(String document, Optional<JsonObject> refusal) {}

    private Documented documented(List<ServedKind> kinds) {
        Documented known = last;
        if (known == null || !known.isOf(kinds)) {
            known = document(kinds);
            last = known;
        }
        return known;
    }

    private static Documented document(List<ServedKind> kinds) {
        Map<String, List<ServedKind>> groups = new TreeMap<>();
        for (ServedKind kind : kinds) {
            groups.computeIfAbsent(
                            (kind.group().isEmpty() ? "api/" : "apis/") + kind.apiVersion(), _ -> new ArrayList<>())
                    .add(kind);
        }
        Map<String, String> byPath = new TreeMap<>();
        JsonObject paths = new JsonObject();
        groups.forEach((path, served) -> {
            String document = documentOf(served).toString();
            byPath.put(path, document);
            CRC32 sum = new CRC32();
            sum.update(document.getBytes(StandardCharsets.UTF_8));
            JsonObject entry = new JsonObject();
            entry.addProperty("serverRelativeURL", ROOT + "/" + path + "?hash=" + Long.toHexString(sum.getValue()));
            paths.add(path, entry);
        });
        JsonObject index = new JsonObject();
        index.add("paths", paths);
        return new Documented(
                kinds,
                byPath,
                index,
                Suppliers.memoize(() -> oldDocumentOf(kinds).toString()));
    }

    /** The v2 document. */
    private static JsonObject oldDocumentOf(List<ServedKind> kinds) {
        JsonObject document = new JsonObject();
        document.addProperty("swagger", "2.0");
        document.add("info", info());
        document.add("paths", paths(kinds, false));
        document.add("definitions", OpenApiSchemas.v2(entries(kinds)));
        return document;
    }

    private static JsonObject documentOf(List<ServedKind> kinds) {
        JsonObject components = new JsonObject();
        components.add("schemas", OpenApiSchemas.v3(entries(kinds)));
        JsonObject document = new JsonObject();
        document.addProperty("openapi", "3.0.0");
        document.add("info", info());
        document.add("paths", paths(kinds, true));
        document.add("components", components);
        return document;
    }

    private static JsonObject info() {
        JsonObject info = new JsonObject();
        info.addProperty("title", TITLE);
        info.addProperty("version", VERSION);
        return info;
    }

    private static List<OpenApiSchemas.Entry> entries(List<ServedKind> kinds) {
        return kinds.stream()
                .map(kind -> new OpenApiSchemas.Entry(kind.group(), kind.version(), kind.kind(), kind.rules()))
                .toList();
    }

    private static JsonObject paths(List<ServedKind> kinds, boolean v3) {
        JsonObject paths = new JsonObject();
        for (ServedKind kind : kinds) {
            String base = (kind.group().isEmpty() ? "/api/" : "/apis/")
                    + kind.apiVersion()
                    + (kind.namespaced() ? "/namespaces/{namespace}/" : "/")
                    + kind.plural();
            JsonObject one = new JsonObject();
            one.add("patch", patch(kind, v3));
            paths.add(base + "/{name}", one);
        }
        return paths;
    }

    private static JsonObject patch(ServedKind kind, boolean v3) {
        JsonArray parameters = new JsonArray();
        for (String name : List.of("dryRun", "fieldManager", "fieldValidation", "force")) {
            JsonObject type = new JsonObject();
            type.addProperty("type", name.equals("force") ? "boolean" : "string");
            type.addProperty("uniqueItems", true);
            JsonObject parameter = v3 ? new JsonObject() : type;
            parameter.addProperty("name", name);
            parameter.addProperty("in", "query");
            if (v3) {
                parameter.add("schema", type);
            }
            parameters.add(parameter);
        }
        JsonObject groupVersionKind = new JsonObject();
        groupVersionKind.addProperty("group", kind.group());
        groupVersionKind.addProperty("version", kind.version());
        groupVersionKind.addProperty("kind", kind.kind());
        JsonObject patch = new JsonObject();
        patch.add("parameters", parameters);
        patch.add("x-kubernetes-group-version-kind", groupVersionKind);
        patch.addProperty("x-kubernetes-action", "patch");
        return patch;
    }
}
