package io.operatorlib.testing.internal.revisions;

import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * The file with a line for each revision, and the folder beside it with their manifests.
 *
 * <p>Release 0.2.0 of this library recorded only the lines. A later line is followed by a comment that names its manifest, which
 * tells a manifest that was not committed from one that never existed.
 */
public final class RevisionFiles {
    private static final String HEADER = "# Written by CrdRevisions: CRD, revision, versions (the hub first), checksum";
    private static final Logger LOG = Loggers.get(RevisionFiles.class);

    private final Path file;
    private final List<String> lines;
    private final List<Revision> recorded;

    /** Reads the file, if it exists. */
    public RevisionFiles(Path file) throws IOException {
        this.file = file;
        this.lines = Files.exists(file) ? YamlReader.text(file).lines().toList() : List.of(HEADER);
        this.recorded = lines.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> Revision.parse(line, file))
                .toList();
    }

    public Path file() {
        return file;
    }

    public Path folder() {
        return file.resolveSibling(String.valueOf(file.getFileName()).replaceFirst("\\.txt$", "") + ".d");
    }

    /** Fails if only the manifests were committed, because every change would pass. */
    public void requireFile() {
        if (!Files.exists(file) && Files.exists(folder())) {
            throw new AssertionError(file + " is missing: restore it from version control, or delete " + folder()
                    + " if nothing was released");
        }
    }

    /** The revisions of a CRD, the latest first. */
    List<Revision> revisionsOf(Crd crd) {
        return recorded.stream()
                .filter(revision -> revision.crd().equals(crd.name()))
                .sorted(Comparator.comparingLong(Revision::number).reversed())
                .toList();
    }

    Path pathOf(Revision revision) {
        return folder().resolve(revision.crd() + "-" + revision.number() + ".yaml");
    }

    private String commentOn(Revision revision) {
        return "# manifest: " + pathOf(revision).getFileName();
    }

    boolean hasLostManifest(Revision revision) {
        return lines.contains(commentOn(revision)) && !Files.exists(pathOf(revision));
    }

    /** The manifest of a revision. Its file may have other CRDs too, as the command {@code crds} prints them. */
    Optional<CrdManifest> readManifest(Revision revision) throws IOException {
        Path path = pathOf(revision);
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        String damaged = path + " is not the manifest of revision " + revision.number() + " in " + file
                + "; restore it from version control";
        try {
            return Optional.of(YamlReader.STRICT.objects(YamlReader.text(path)).stream()
                    .filter(manifest -> Revision.formsOf(manifest).contains(revision))
                    .map(CrdManifest::new)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(damaged)));
        } catch (RuntimeException notYaml) {
            throw new AssertionError(damaged, notYaml);
        }
    }

    /** Records today's CRDs, and tells whether one of them has a new revision. */
    public boolean record(List<Crd> crds) throws IOException {
        var all = new ArrayList<>(lines);
        for (Crd crd : crds) {
            Revision now = Revision.of(crd, recorded);
            if (recorded.contains(now)) {
                updateManifest(now, crd);
            } else {
                writeManifest(now, crd);
                all.remove(commentOn(now));
                all.addAll(List.of(now.line(), commentOn(now)));
            }
        }
        if (all.equals(lines)) {
            return false;
        }
        Files.writeString(file, String.join("\n", all) + "\n");
        return true;
    }

    /** A webhook is no part of the checksum, so a revision can get one after it was recorded. */
    private void updateManifest(Revision now, Crd crd) throws IOException {
        boolean converted = new CrdManifest(Json.parse(crd.json())).hasWebhook();
        if (readManifest(now).filter(known -> known.hasWebhook() == converted).isEmpty()) {
            try {
                writeManifest(now, crd);
                LOG.warn("the manifest of a revision was recorded: commit it file={}", pathOf(now));
            } catch (IOException e) {
                // a build without a new revision must pass in a read-only checkout
                LOG.warn("the manifest of a revision could not be recorded file={}", pathOf(now), e);
            }
        }
    }

    private void writeManifest(Revision revision, Crd crd) throws IOException {
        Files.createDirectories(folder());
        Files.writeString(pathOf(revision), crd.yaml());
    }
}
