package io.operatorlib.internal.schema;

import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;

/**
 * The last revision in which the author of a CRD has accepted a narrower validation. One number is enough for users who skip releases: an
 * upgrade passes an accepted revision exactly if it passes the last one. For a CRD without revisions, the number counts the acceptances.
 */
public final class AcceptedNarrowing {
    public static final String ANNOTATION = "operatorlib.io/accepted-narrowing";

    private AcceptedNarrowing() {}

    /** The number in a manifest; 0 if there is none, or if the CRD has not reached that revision. */
    public static long in(CrdManifest crd) {
        long number = SchemaRevision.parse(Json.text(crd.json(), "metadata", "annotations", ANNOTATION));
        return crd.revision() == SchemaRevision.NONE || number <= crd.revision() ? number : 0;
    }

    static boolean covers(CrdManifest before, CrdManifest after) {
        return in(after) > positionOf(before);
    }

    /** The number that would cover an upgrade. */
    static long propose(CrdManifest before, CrdManifest after) {
        return Math.max(after.revision(), positionOf(before) + 1);
    }

    private static long positionOf(CrdManifest crd) {
        return Math.max(crd.revision(), in(crd));
    }
}
