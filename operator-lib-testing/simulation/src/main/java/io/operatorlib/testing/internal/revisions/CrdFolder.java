package io.operatorlib.testing.internal.revisions;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdFiles;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the CRDs in a file, or in the YAML and JSON files of a folder and its subfolders. */
public final class CrdFolder {
    /** What Kubebuilder's patches set in the spec. A patch of anything else could hide a breaking change of a schema. */
    private static final Set<String> PATCHED = Set.of("conversion", "preserveUnknownFields");

    private record Document(Path file, JsonObject json) {
        String name() {
            return Json.text(json, "metadata", "name");
        }

        boolean isKubebuilderPatch() {
            return Set.of("apiVersion", "kind", "metadata", "spec").containsAll(json.keySet())
                    && (!json.has("spec")
                            || (json.get("spec") instanceof JsonObject spec
                                    && spec.has("conversion")
                                    && PATCHED.containsAll(spec.keySet())
                                    && !Json.flag(spec, "preserveUnknownFields")));
        }

        CrdManifest normalize() {
            try {
                return CrdFiles.normalize(json);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
            }
        }
    }

    private CrdFolder() {}

    /**
     * The CRDs by name.
     *
     * @param skipped receives a line for each patch that was left out
     * @throws IllegalArgumentException if there is none, a file with a CRD cannot be read, or two CRDs of one name differ
     */
    public static Map<String, CrdManifest> read(Path root, Consumer<String> skipped) {
        var documents = new ArrayList<Document>();
        listFiles(root).forEach(file -> parse(file).forEach(json -> documents.add(new Document(file, json))));
        // patches come last: without a whole CRD of its name, a patch may be a truncated CRD
        documents.sort(Comparator.comparing(Document::isKubebuilderPatch));
        var crds = new TreeMap<String, CrdManifest>();
        var origins = new HashMap<String, Path>();
        for (Document document : documents) {
            Path file = document.file();
            if (document.isKubebuilderPatch() && crds.containsKey(document.name())) {
                skipped.accept(
                        "skipped the patch in " + file + ": to include it, compare the output of kubectl kustomize");
                continue;
            }
            CrdManifest crd = document.normalize();
            CrdManifest other = crds.put(crd.name(), crd);
            Path otherFile = origins.put(crd.name(), file);
            if (other != null
                    && !Json.equal(other.json().get("spec"), crd.json().get("spec"))) {
                throw new IllegalArgumentException(otherFile + " and " + file + " have different CRDs named "
                        + crd.name() + ": name a file or a folder with only one of them");
            }
        }
        if (crds.isEmpty()) {
            throw new IllegalArgumentException(root + " has no " + CrdFiles.KIND
                    + ": name a manifest, or a folder with .yaml, .yml or .json files");
        }
        return crds;
    }

    private static List<Path> listFiles(Path root) {
        if (!Files.exists(root)) {
            throw new IllegalArgumentException(root.toAbsolutePath() + " does not exist");
        }
        if (!Files.isDirectory(root)) {
            return List.of(root);
        }
        try (Stream<Path> all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(Files::isRegularFile)
                    // hidden files are those of editors and of macOS
                    .filter(file -> String.valueOf(file.getFileName()).matches("(?i)[^.].*\\.(ya?ml|json)"))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new IllegalArgumentException("cannot read " + root + ": " + e, e);
        }
    }

    private static List<JsonObject> parse(Path file) {
        try {
            String text = YamlReader.text(file);
            // a folder may also have files that are no manifests, such as the templates of a chart
            return text.contains(CrdFiles.KIND) ? CrdFiles.listDocuments(text) : List.of();
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e, e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }
}
