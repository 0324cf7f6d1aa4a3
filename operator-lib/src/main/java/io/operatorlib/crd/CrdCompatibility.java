package io.operatorlib.crd;

import com.google.gson.JsonObject;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.internal.crd.CrdReports;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdFiles;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DefinitionDiff;
import io.operatorlib.internal.schema.ForeignSchemas;
import io.operatorlib.internal.schema.SchemaChange;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The compatibility report of two versions of a CRD: every change, with its impact on stored objects and clients.
 *
 * <pre>{@code
 * assertThat(CrdCompatibility.between(crdOfTheLastRelease, CRD).compatible()).isTrue();
 * }</pre>
 *
 * @param changes the most severe first
 */
public record CrdCompatibility(List<CrdChange> changes) {
    public CrdCompatibility {
        changes = changes.stream()
                .sorted(Comparator.comparing(CrdChange::impact, Comparator.reverseOrder()))
                .toList();
    }

    /**
     * Compares a CRD with that of an earlier release, or with the one in a cluster. If it {@linkplain Crd#adoptExisting
     * adopts} the CRD of another generator, the constraints that the library itself adds are risky, not breaking.
     *
     * <p>A {@code Crd} does not tell whether its operator has a conversion, so a field that a new hub would lose without one is
     * risky here. It is breaking between two manifests, in {@code CrdRevisions} of the test kit, and at the start.
     *
     * @param before a manifest in YAML or JSON, for example what {@link Crd#json} returned in that release
     */
    public static CrdCompatibility between(String before, Crd after) {
        JsonObject former = parseJson(before)
                .orElseGet(() -> CrdFiles.find(before, after.name()).json());
        return CrdReports.of(findChanges(former, after).stream()
                .map(change -> change.excuseIf(change.needsConversion()))
                .toList());
    }

    /**
     * Compares two manifests in YAML or JSON, each with one CRD. {@code CrdCheck} of the test kit compares files and folders.
     *
     * @param before if it has a status, the versions in which objects are stored are read from it
     */
    public static CrdCompatibility between(String before, String after) {
        return CrdReports.between(parseOne(before), parseOne(after));
    }

    private static JsonObject parseOne(String text) {
        return parseJson(text).orElseGet(() -> {
            List<CrdManifest> all = CrdFiles.parse(text);
            if (all.size() != 1) {
                throw new IllegalArgumentException("expected a manifest with one CRD, but it has " + all.size()
                        + ": CrdCheck of the test kit compares files with several CRDs");
            }
            return all.get(0).json();
        });
    }

    /** A single JSON object is taken as it is, because it may be a part of a CRD, or an item of a list without its kind. */
    private static Optional<JsonObject> parseJson(String text) {
        try {
            return Optional.of(Json.parse(text)).filter(object -> !object.has("items"));
        } catch (CodecException _) {
            return Optional.empty();
        }
    }

    static List<SchemaChange> findChanges(JsonObject before, Crd after) {
        List<SchemaChange> all = new DefinitionDiff(before, after.tree()).changes();
        if (all.isEmpty() || !after.isGenerated()) {
            return all;
        }
        Set<String> former = after.versions().stream()
                .flatMap(version -> version.formerFields().stream())
                .collect(Collectors.toSet());
        Set<SchemaChange> chosen = Set.copyOf(
                after.settings().adopting() && ForeignSchemas.isForeign(before)
                        ? new DefinitionDiff(ForeignSchemas.withConventions(before, after.tree()), after.tree())
                                .changes()
                        : all);
        return all.stream()
                .map(change -> former.contains(change.where())
                        ? change.excuseAs("field removed, which the operator computes")
                        : change.excuseIf(!chosen.contains(change)))
                .toList();
    }

    /** Tells whether the two are the same, apart from their metadata and what the API server adds. */
    public boolean unchanged() {
        return changes.isEmpty();
    }

    /** Tells whether no change is {@link Impact#BREAKING}. */
    public boolean compatible() {
        return changes(Impact.BREAKING).isEmpty();
    }

    /** The changes with this impact. */
    public List<CrdChange> changes(Impact impact) {
        return changes.stream().filter(change -> change.impact() == impact).toList();
    }

    /** One line for each change, with its impact. */
    @Override
    public String toString() {
        return changes.stream()
                .map(change -> change.impact().name().toLowerCase(Locale.ROOT) + " " + change)
                .collect(Collectors.joining("\n"));
    }
}
