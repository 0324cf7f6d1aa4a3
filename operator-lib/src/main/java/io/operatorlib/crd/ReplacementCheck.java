package io.operatorlib.crd;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.schema.SchemaObjections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks whether a CRD may replace the live one. If not, it throws with the reason and with what the user can do. */
final class ReplacementCheck {
    /** The number of objects that a message names: enough to see what they have in common. */
    private static final int MAX_NAMED = 10;

    private final CrdClient client;
    private final Crd crd;

    ReplacementCheck(CrdClient client, Crd crd) {
        this.client = client;
        this.crd = crd;
    }

    /**
     * Checks whether the live CRD may be replaced.
     *
     * @throws CrdException if it may not
     */
    void check(LiveCrd live, CrdCompatibility report) {
        if (live.schemaless()) {
            checkAdoptable(live);
        } else {
            checkCompatible(live, report);
        }
    }

    private void checkCompatible(LiveCrd live, CrdCompatibility report) {
        if (report.compatible()) {
            return;
        }
        throw new CrdException("the CRD " + crd.name() + " is left unchanged, because the new one could break"
                + " stored objects or requests of clients:\n  "
                + report.changes(Impact.BREAKING).stream()
                        .map(CrdChange::toString)
                        .collect(Collectors.joining("\n  "))
                + "\n" + describe(refused(live))
                + "What to do: add a version with the new shape and a conversion, and leave this one as it was. Or,"
                + " if nothing depends on what would break, apply the new CRD by hand: kubectl apply"
                + " --server-side --force-conflicts -f (the policy PRINT prints it)");
    }

    private void checkAdoptable(LiveCrd live) {
        List<String> refused = refused(live);
        if (!crd.adopts()) {
            throw new CrdException("the CRD " + crd.name() + " belongs to another program: it has no schema."
                    + " It is left unchanged, with versions "
                    + live.versions().stream()
                            .map(version -> Json.text(version, "name"))
                            .collect(Collectors.joining(", "))
                    + ".\n" + describe(refused)
                    + "What to do: stop the program that uses it, fix the listed objects, and adopt the CRD"
                    + " (Crd.adoptExisting) with a version for each existing one");
        }
        if (!refused.isEmpty()) {
            throw new CrdException("the CRD " + crd.name() + " belongs to another program, has no schema, and is"
                    + " not adopted yet.\n" + describe(refused) + "What to do: fix or delete the listed objects");
        }
        checkCompatible(live, CrdCompatibility.between(live.withSchemasOf(crd.tree()), crd));
    }

    private static String describe(List<String> refused) {
        return refused.isEmpty()
                ? ""
                : "Objects that the new schema would refuse:\n  " + String.join("\n  ", refused) + "\n";
    }

    /** The first few stored objects that the desired schema would refuse, each with its first violation. */
    private List<String> refused(LiveCrd live) {
        Optional<String> version = live.versions().stream()
                .map(known -> Json.text(known, "name"))
                .filter(live::serves)
                .findFirst();
        if (version.isEmpty()) {
            return List.of();
        }
        JsonObject schema = schema(version.get());
        Kind<?, ?> kind = crd.kind();
        var at = new KindRef(kind.group(), version.get(), kind.kind(), kind.plural(), kind.namespaced());
        var refused = new ArrayList<String>();
        try {
            client.objects().list(ListQuery.all(at), object -> {
                var violations = SchemaObjections.to(object, schema);
                if (!violations.isEmpty() && refused.size() <= MAX_NAMED) {
                    refused.add(refused.size() == MAX_NAMED ? "and more" : Json.key(object) + ": " + violations.get(0));
                }
            });
        } catch (ApiException e) {
            refused.add("unknown, because they cannot be listed: " + e.status());
        }
        return refused;
    }

    /** The desired schema of a version, or that of the hub if the desired CRD lacks the version. */
    private JsonObject schema(String version) {
        List<JsonObject> versions = Json.objects(crd.tree(), "spec", "versions");
        return versions.stream()
                .filter(desired -> Json.text(desired, "name").equals(version))
                .findFirst()
                .or(() -> versions.stream().findFirst())
                .map(desired -> Json.object(desired, "schema", "openAPIV3Schema"))
                .orElseThrow();
    }
}
