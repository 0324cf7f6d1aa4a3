package io.operatorlib.testing.internal.revisions;

import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdFiles;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the CRDs in a file, or in the YAML and JSON files of a folder and its subfolders. */
public final class CrdFolder {
    private CrdFolder() {}

    /**
     * The CRDs by name.
     *
     * @throws IllegalArgumentException if there is none, a file with a CRD cannot be read, or two CRDs of one name differ
     */
    public static Map<String, CrdManifest> read(Path root) {
        var crds = new TreeMap<String, CrdManifest>();
        var origins = new HashMap<String, Path>();
        for (Path file : listFiles(root)) {
            for (CrdManifest crd : parse(file)) {
                CrdManifest other = crds.put(crd.name(), crd);
                Path otherFile = origins.put(crd.name(), file);
                if (other != null
                        && !Json.equal(other.json().get("spec"), crd.json().get("spec"))) {
                    throw new IllegalArgumentException(otherFile + " and " + file + " have different CRDs named "
                            + crd.name() + ": name a file or a folder with only one of them");
                }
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

    private static List<CrdManifest> parse(Path file) {
        try {
            String text = YamlReader.text(file);
            // a folder may also have files that are no manifests, such as the templates of a chart
            return text.contains(CrdFiles.KIND) ? CrdFiles.parse(text) : List.of();
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e, e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }
}
