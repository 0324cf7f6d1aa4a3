package io.operatorlib.testing.internal.revisions;

import com.google.common.collect.ImmutableMap;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DroppedFields;
import io.operatorlib.internal.schema.KindSchema;
import io.operatorlib.internal.schema.LostFields;
import io.operatorlib.testing.apiserver.internal.kinds.VersionOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/** Logs what is probably a mistake in today's CRD, but does not fail the build, because installed operators work with it. */
record ReleaseWarnings(Crd crd, CrdManifest today, List<Revision> recorded) {
    /** Users know the check by this logger. */
    private static final Logger LOG = Loggers.get(ReleaseCheck.class);

    /** What a client misses in a version, and where that is in the version's entry. */
    private static final Map<String, String> SETTINGS = ImmutableMap.of(
            "columns",
            "additionalPrinterColumns",
            "scale",
            "subresources/scale",
            "selectable fields",
            "selectableFields");

    void log() {
        today.served().stream().min(VersionOrder.PREFERRED_FIRST).ifPresent(this::warnOfPreferred);
        if (today.convertsByPruning()) {
            today.versions().forEach(this::warnOfUnconverted);
        }
        if (crd.isGenerated()) {
            warnOfRollback();
        }
    }

    private void warnOfPreferred(String version) {
        var lacking = new ArrayList<String>();
        SETTINGS.forEach((name, path) -> {
            if (Json.at(today.entry(today.storage()), path.split("/")) != null
                    && Json.at(today.entry(version), path.split("/")) == null) {
                lacking.add(name);
            }
        });
        if (!lacking.isEmpty()) {
            LOG.warn(
                    "kubectl prefers a version that lacks settings of the hub: release it unserved until it is the hub, or"
                            + " give its CrdVersion these settings crd={} version={} settings={}",
                    crd.name(),
                    version,
                    lacking);
        }
    }

    private void warnOfUnconverted(String version) {
        List<String> lostLater = today.isUnpublished(version) ? findLostSpecFields(version) : List.of();
        if (!lostLater.isEmpty()) {
            LOG.warn(
                    "a new version has no conversion, so users could not roll back to this release from its promotion:"
                            + " add one now crd={} version={} fields={}",
                    crd.name(),
                    version,
                    lostLater);
        }
    }

    private List<String> findLostSpecFields(String version) {
        return new LostFields(today.schema(today.storage()), DroppedFields.in(today.json()))
                .findMissingIn(today.schema(version)).stream()
                        .filter(path -> path.startsWith(".spec"))
                        .toList();
    }

    /** No failure, because an operator that applies this CRD keeps the conditions of the former hub. */
    private void warnOfRollback() {
        recorded.stream().map(Revision::hub).distinct().filter(today::serves).forEach(hub -> {
            List<String> extras = KindSchema.findRequiredExtras(today.schema(hub));
            if (!extras.isEmpty()) {
                LOG.warn(
                        "under the printed CRD, a rollback to a former hub cannot write its conditions: mark these fields"
                                + " @Nullable crd={} version={} fields={}",
                        crd.name(),
                        hub,
                        extras);
            }
        });
    }
}
