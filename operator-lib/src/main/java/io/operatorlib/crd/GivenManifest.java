package io.operatorlib.crd;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdFiles;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DroppedFields;
import io.operatorlib.internal.schema.Release;
import java.util.Set;
import java.util.function.Predicate;

/** The manifest of a {@link Crd} that an author has given, and the kind at its storage version. Nothing changes its JSON tree. */
record GivenManifest(CrdManifest manifest, Kind<?, ?> hub) {
    /** They describe one cluster, and are in a file that was saved from {@code kubectl get}. */
    private static final Set<String> OF_A_CLUSTER =
            Set.of("kubectl.kubernetes.io/last-applied-configuration", CrdManifest.MIGRATION_PROGRESS);

    /** @throws IllegalArgumentException if the text has no CRD that stores this kind */
    static GivenManifest parse(String text, Kind<?, ?> hub) {
        CrdManifest manifest = CrdFiles.find(text, hub.plural() + "." + hub.group());
        JsonObject json = manifest.json();
        json.keySet().retainAll(Set.of("apiVersion", "kind", "metadata", "spec"));
        Json.object(json, "metadata").keySet().retainAll(Set.of("name", "labels", "annotations"));
        Json.object(json, "metadata", "annotations").keySet().removeAll(OF_A_CLUSTER);
        var given = new GivenManifest(manifest, hub);
        given.requireSame("kind", Json.text(json, "spec", "names", "kind"), hub.kind());
        given.requireSame("scope", Json.text(json, "spec", "scope"), hub.namespaced() ? "Namespaced" : "Cluster");
        given.requireSame("storage version", manifest.storage(), hub.version());
        if (!manifest.serves(hub.version())) {
            throw new IllegalArgumentException(
                    "the CRD " + manifest.name() + " needs served: true in its storage version " + hub.version());
        }
        return given;
    }

    private void requireSame(String what, String inManifest, String inKind) {
        if (!inManifest.equals(inKind)) {
            throw new IllegalArgumentException("the CRD " + manifest.name() + " has the " + what + " \"" + inManifest
                    + "\", but the Kind has \"" + inKind + "\": pass a Kind that matches the manifest");
        }
    }

    /** The settings that the manifest states: its other versions, and the annotations of this library. */
    ImmutableCrdSettings readSettings() {
        return ImmutableCrdSettings.of()
                .withGiven(this)
                .withSpokes(manifest.versions().stream()
                        .filter(version -> !version.equals(hub.version()))
                        .map(this::toSpoke)
                        .toList())
                .withRevision(Math.toIntExact(SchemaRevision.of(manifest.json())))
                .withRelease(Release.in(manifest.json()))
                .withDropped(DroppedFields.in(manifest.json()).paths());
    }

    private CrdVersion toSpoke(String version) {
        var spoke = CrdVersion.of(new Kind<>(
                hub.group(), version, hub.kind(), hub.plural(), hub.namespaced(), Object.class, Object.class));
        return manifest.serves(version) ? spoke : spoke.unserved();
    }

    /** A copy of the manifest that serves these versions. */
    JsonObject copyServing(Predicate<String> served) {
        var copy = new CrdManifest(manifest.json().deepCopy());
        copy.versions().forEach(version -> copy.entry(version).addProperty("served", served.test(version)));
        return copy.json();
    }
}
