package io.operatorlib.internal.engine.crds;

import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The engine's only picture of the operator's CRDs, as they are installed.
 *
 * <p><b>Flow.</b> The registration gives the first manifest, and {@link CrdFollowers} each later one. The event of a resource can
 * overtake that of its CRD, so a decision that needs the latest manifest calls {@link #reread}.
 *
 * <p><b>Guarantees.</b> A slow {@code reread} does not replace a newer manifest that has arrived meanwhile. If the operator loses the permission
 * to read a CRD, the last manifest stays.
 */
public final class InstalledCrds {
    private final KubeClient client;
    private final Scheduler.Gate changes;

    /** All versions of a CRD share one entry. */
    private final Map<KindRef, Entry> entries = new HashMap<>();

    /** By the hub, the CRDs that are missing or incomplete. */
    private final Map<KindRef, Trouble> troubles = new ConcurrentHashMap<>();

    private record Entry(AtomicReference<InstalledCrd> current, Map<String, CrdHistory> histories) {}

    /** @param problem for people; empty while it is solved without their help */
    private record Trouble(boolean incomplete, String problem) {}

    public InstalledCrds(KubeApi api, Scheduler scheduler, List<Crd> crds) {
        this.client = new KubeClient(api);
        this.changes = scheduler.gate();
        for (Crd crd : crds) {
            var entry = new Entry(new AtomicReference<>(InstalledCrd.Unknown.UNREAD), new HashMap<>());
            listVersions(crd).forEach(kind -> entries.put(kind, entry));
        }
    }

    static List<KindRef> listVersions(Crd crd) {
        return crd.versions().stream()
                .map(version -> KindRef.of(version.kind()))
                .toList();
    }

    /** The CRD of a kind as it was last read. That of another program's kind stays unread. */
    public InstalledCrd current(KindRef kind) {
        Entry entry = entries.get(kind);
        return entry == null
                ? InstalledCrd.Unknown.UNREAD
                : Objects.requireNonNull(entry.current().get());
    }

    /** Reads the CRD of any kind from the API server. */
    public InstalledCrd reread(KindRef kind) {
        InstalledCrd before = current(kind);
        InstalledCrd now = read(kind);
        Entry entry = entries.get(kind);
        if (entry != null
                && (now != InstalledCrd.Unknown.FORBIDDEN || before.find().isEmpty())) {
            if (!entry.current().compareAndSet(before, now)) {
                entry.current().updateAndGet(other -> generationOf(now) > generationOf(other) ? now : other);
            }
            announce(entry, before, now);
        }
        return now;
    }

    private InstalledCrd read(KindRef kind) {
        try {
            return new InstalledCrd.Present(new CrdManifest(
                    client.get(CrdManifest.KIND, new ResourceKey("", kind.plural() + "." + kind.group()))));
        } catch (ApiException e) {
            return switch (e.code()) {
                case 403 -> InstalledCrd.Unknown.FORBIDDEN;
                case 404 -> InstalledCrd.Unknown.MISSING;
                default -> throw e;
            };
        }
    }

    /** Takes note of a manifest that the registration or a follower has just read. */
    void update(KindRef kind, String json) {
        var now = new InstalledCrd.Present(new CrdManifest(Json.parse(json)));
        announce(own(kind), own(kind).current().getAndSet(now), now);
    }

    private void announce(Entry entry, InstalledCrd before, InstalledCrd now) {
        now.find().ifPresent(manifest -> {
            entry.histories().values().forEach(history -> history.add(manifest.json()));
            if (generationOf(before) != manifest.generation()) {
                changes.open();
            }
        });
    }

    private static long generationOf(InstalledCrd crd) {
        return crd.find().map(CrdManifest::generation).orElse(0L);
    }

    private Entry own(KindRef kind) {
        return Objects.requireNonNull(entries.get(kind), "a CRD of this operator");
    }

    /** Keeps the schemas of a version from now on. Called only while the engine is built. */
    CrdHistory recordHistory(KindRef kind) {
        return own(kind).histories().computeIfAbsent(kind.version(), CrdHistory::new);
    }

    void markIncomplete(KindRef hub, String problem) {
        troubles.put(hub, new Trouble(true, problem));
    }

    void markMissing(KindRef hub, String problem) {
        own(hub).current().set(InstalledCrd.Unknown.MISSING);
        troubles.put(hub, new Trouble(false, problem));
    }

    void markComplete(KindRef hub) {
        troubles.remove(hub);
    }

    /** Tells whether the CRD lacks something that stored objects may use. */
    boolean isIncomplete(KindRef hub) {
        Trouble trouble = troubles.get(hub);
        return trouble != null && trouble.incomplete();
    }

    /** What people have to solve. */
    public List<String> problems() {
        return troubles.values().stream()
                .map(Trouble::problem)
                .filter(problem -> !problem.isEmpty())
                .toList();
    }

    /** Opens when the spec of a CRD changes, and so not for the progress that a migration records. */
    public Scheduler.Gate changes() {
        return changes;
    }
}
