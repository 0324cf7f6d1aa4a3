package io.operatorlib.testing.internal;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Turns the forms in which a test names objects into manifests. */
public final class Manifests {
    /** The namespace of an object that names none, as with kubectl. */
    public static final String NAMESPACE = "default";

    private Manifests() {}

    /** The objects in a file. */
    public static List<JsonObject> read(Path file) {
        try {
            return parse(YamlReader.text(file));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the manifests in " + file.toAbsolutePath() + ": " + e, e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    /** The objects in YAML or JSON; at least one. */
    public static List<JsonObject> parse(String text) {
        List<JsonObject> objects =
                parseLenientJson(text).map(List::of).orElseGet(() -> YamlReader.STRICT.objects(text));
        if (objects.isEmpty()) {
            throw new IllegalArgumentException("the manifest has no object");
        }
        for (int i = 0; i < objects.size(); i++) {
            JsonObject object = objects.get(i);
            if (Json.text(object, "apiVersion").isEmpty()
                    || Json.text(object, "kind").isEmpty()
                    || Json.object(object, "metadata").isEmpty()) {
                throw new IllegalArgumentException(
                        "object " + (i + 1) + " of the manifest needs apiVersion, kind and metadata");
            }
        }
        return objects;
    }

    /** Gson accepts texts that mean something else in YAML, such as <code>{a:1}</code>, so JSON is tried first. */
    private static Optional<JsonObject> parseLenientJson(String text) {
        try {
            return JsonParser.parseString(text) instanceof JsonObject object && !object.has("items")
                    ? Optional.of(object)
                    : Optional.empty();
        } catch (JsonParseException _) {
            return Optional.empty();
        }
    }

    /** The key for {@code name} or {@code namespace/name}. */
    public static ResourceKey key(KindRef kind, String name) {
        if (!name.matches(kind.namespaced() ? "([^/]+/)?[^/]+" : "[^/]+")) {
            throw new IllegalArgumentException("\"" + name + "\" cannot name a " + kind.kind() + ": give its name"
                    + (kind.namespaced() ? ", or namespace/name" : " without a namespace"));
        }
        int slash = name.indexOf('/');
        return new ResourceKey(
                slash > 0 ? name.substring(0, slash) : kind.namespaced() ? NAMESPACE : "", name.substring(slash + 1));
    }

    /** A resource with this spec. */
    public static <S> JsonObject of(Kind<S, ?> kind, String name, S spec) {
        ResourceKey key = key(KindRef.of(kind), name);
        var meta = new V1ObjectMeta().name(key.name()).namespace(kind.namespaced() ? key.namespace() : null);
        JsonObject object = ObjectCodec.encode(Codec.SHARED, kind.object(meta, spec));
        object.addProperty("apiVersion", kind.apiVersion());
        object.addProperty("kind", kind.kind());
        return object;
    }

    /** A CRD that accepts any content. Groups that end in k8s.io, such as the Gateway API's, need the annotation. */
    public static JsonObject openCrd(KindRef kind) {
        return Json.parse("""
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                 "metadata": {"name": "%1$s.%2$s", "annotations": {"api-approved.kubernetes.io": "unapproved, for a test"}},
                 "spec": {"group": "%2$s", "names": {"plural": "%1$s", "kind": "%3$s"}, "scope": "%4$s",
                  "versions": [{"name": "%5$s", "served": true, "storage": true, "subresources": {"status": {}},
                   "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
                """.formatted(
                        kind.plural(),
                        kind.group(),
                        kind.kind(),
                        kind.namespaced() ? "Namespaced" : "Cluster",
                        kind.version()));
    }
}
