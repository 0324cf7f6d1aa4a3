package io.operatorlib.internal.engine.versions;

import com.google.gson.JsonObject;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.Scheduler;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Passes the changes of the installed CRDs on to the migrations and the guard. Helm may apply a CRD after its operator has started. */
public final class InstalledCrds {
    private record Seen(long generation, boolean servesRetired) {}

    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private final RewriteGuard guard;
    private final Scheduler.Gate changes;

    public InstalledCrds(RewriteGuard guard, Scheduler scheduler) {
        this.guard = guard;
        this.changes = scheduler.gate();
    }

    /** Takes note of a CRD that has just been read. */
    public void update(Crd crd, String json, MigrationScope scope) {
        JsonObject installed = Json.parse(json);
        guard.update(crd, installed, scope.conversionOf(KindRef.of(crd.kind())).isPresent());
        var live = new CrdManifest(installed);
        var now = new Seen(
                Json.number(0, installed, "metadata", "generation"),
                crd.versions().stream()
                        .map(version -> version.kind().version())
                        .anyMatch(version -> live.serves(version) && !crd.serves(version)));
        Seen before = seen.put(crd.name(), now);
        if (before != null && !before.equals(now)) {
            changes.open();
        }
    }

    /** Tells whether the API server still serves a version that this release has stopped serving. */
    public boolean servesRetiredVersion(Crd crd) {
        Seen now = seen.get(crd.name());
        return now != null && now.servesRetired();
    }

    /** Opens when the spec of a CRD changes, and so not for the progress that a migration records. */
    public Scheduler.Gate changes() {
        return changes;
    }
}
