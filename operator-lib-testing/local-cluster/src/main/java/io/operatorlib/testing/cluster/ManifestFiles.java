package io.operatorlib.testing.cluster;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.internal.local.ManifestReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The objects of a user's files. Each error is an {@link IllegalArgumentException} that names the file. */
final class ManifestFiles {

    /** The kinds that other objects need. */
    private static final Set<String> FIRST = Set.of("CustomResourceDefinition", "Namespace");

    private final List<Entry> entries;

    private record Entry(Path file, JsonObject object) {
        String kind() {
            return Json.text(object, "kind");
        }
    }

    private ManifestFiles(List<Entry> entries) {
        this.entries = entries;
    }

    /** Reads files, and the YAML and JSON files of folders in the order of their names. */
    static ManifestFiles read(List<Path> paths) {
        var entries = new ArrayList<Entry>();
        for (Path path : paths) {
            if (!Files.exists(path)) {
                throw new IllegalArgumentException(path.toAbsolutePath()
                        + " does not exist: correct the path, or run the build that generates it");
            }
            entries.addAll(ManifestReader.read(path, "(?i)(?!\\.|kustomization\\.).*\\.(ya?ml|json)", Entry::new));
        }
        entries.sort(Comparator.comparing(entry -> !FIRST.contains(entry.kind())));
        return new ManifestFiles(entries);
    }

    /** Applies them as {@code kubectl apply --server-side} does. */
    void applyTo(ApiServer server) {
        for (Entry entry : entries) {
            KindRef kind = kindOf(entry, server);
            ResourceKey key = Json.key(entry.object());
            String namespace = !kind.namespaced() ? "" : key.namespace().isEmpty() ? "default" : key.namespace();
            // the path has it; kubectl also ignores the namespace of a cluster-scoped object
            JsonObject object = entry.object().deepCopy();
            object.getAsJsonObject("metadata").remove("namespace");
            try {
                new KubeClient(server.as(Caller.ADMIN))
                        .send(ApiRequest.of(Method.PATCH, kind.path(new ResourceKey(namespace, key.name())))
                                .with("fieldManager", "kubectl")
                                .with("fieldValidation", "Strict")
                                .withBody("application/apply-patch+yaml", object.toString()));
            } catch (ApiException | IllegalArgumentException e) {
                throw new IllegalArgumentException(entry.file() + ": " + e.getMessage(), e);
            }
        }
    }

    private static KindRef kindOf(Entry entry, ApiServer server) {
        String apiVersion = Json.text(entry.object(), "apiVersion");
        return server.served().stream()
                .filter(kind ->
                        kind.apiVersion().equals(apiVersion) && kind.kind().equals(entry.kind()))
                .map(kind -> new KindRef(kind.group(), kind.version(), kind.kind(), kind.plural(), kind.namespaced()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(entry.file() + ": the cluster has no kind "
                        + entry.kind() + " in " + apiVersion + ". Add its CRD to the manifests."));
    }
}
