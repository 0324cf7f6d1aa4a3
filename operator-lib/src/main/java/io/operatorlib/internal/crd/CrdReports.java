package io.operatorlib.internal.crd;

import com.google.gson.JsonObject;
import io.operatorlib.crd.CrdChange;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.internal.schema.DefinitionDiff;
import io.operatorlib.internal.schema.SchemaChange;
import java.util.List;
import java.util.stream.Collectors;

/** Turns the changes between two CRDs into the public report, and that into a line of the log. */
public final class CrdReports {
    private CrdReports() {}

    public static CrdCompatibility of(List<SchemaChange> changes) {
        return new CrdCompatibility(changes.stream().map(SchemaChange::toPublic).toList());
    }

    /** Compares two manifests. */
    public static CrdCompatibility between(JsonObject before, JsonObject after) {
        return of(new DefinitionDiff(before, after).changes());
    }

    /** The changes with these impacts, in one line. */
    public static String summarize(CrdCompatibility report, Impact... impacts) {
        return report.changes().stream()
                .filter(change -> List.of(impacts).contains(change.impact()))
                .map(CrdChange::toString)
                .collect(Collectors.joining("; "));
    }
}
