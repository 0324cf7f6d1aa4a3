package io.operatorlib.internal.engine.crds.migration;

import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.internal.engine.crds.CrdRegistration;
import io.operatorlib.internal.engine.crds.InstalledCrds;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;

/** Runs the leader's migrations of all CRDs, and repeats those that are incomplete. */
public record Migrations(CrdRegistration own, MigrationScope scope, InstalledCrds installed, Scheduler scheduler) {
    /** Long, because a person has to repair objects first. A change of a CRD ends the wait. */
    private static final Duration AFTER_INCOMPLETE = Duration.ofMinutes(10);

    private static final Logger LOG = Loggers.get(Migrations.class);

    /** One attempt of a migration, which tells whether it is complete. */
    private interface Attempt {
        boolean run() throws InterruptedException;
    }

    private record Migration(Crd crd, Attempt attempt) {}

    /**
     * Rewrites objects whose metadata names a retired version, and those that are stored in another version than the hub's.
     * Blocks until there are none.
     */
    public void run(KubeApi api) throws InterruptedException {
        var metadata = ofMetadata(api);
        var pending = new ArrayList<Migration>();
        for (Crd crd : own.crds()) {
            // only then do the generated roles cover the resources of all namespaces
            boolean migratesStorage = crd.migratesStorage(own.policy());
            pending.add(new Migration(crd, () -> {
                boolean early = servesRetiredVersion(crd);
                return metadata.run(crd, migratesStorage) && !early;
            }));
            if (migratesStorage) {
                boolean ownConversion =
                        scope.conversionOf(KindRef.of(crd.kind())).isPresent();
                var storage = new StorageMigration(api, scheduler, own.fieldManager(), ownConversion);
                pending.add(new Migration(crd, () -> storage.run(crd).complete()));
            }
            if (new CrdInternals(crd).acceptedNarrowing() > 0) {
                var invalid = new InvalidResources(api, scheduler, scope, installed);
                pending.add(new Migration(crd, () -> invalid.report(crd)));
            }
        }
        long ticket = installed.changes().ticket();
        for (var left = attempt(pending); !left.isEmpty(); left = attempt(left)) {
            installed.changes().await(ticket, AFTER_INCOMPLETE);
            ticket = installed.changes().ticket();
        }
    }

    public MetadataMigration ofMetadata(KubeApi api) {
        return new MetadataMigration(api, scheduler, own.fieldManager(), scope, installed);
    }

    /** Tells whether a version that this release has retired is still served. Helm may apply a CRD after its operator has started. */
    private boolean servesRetiredVersion(Crd crd) {
        return installed
                .current(KindRef.of(crd.kind()))
                .find()
                .filter(live -> crd.versions().stream()
                        .map(version -> version.kind().version())
                        .anyMatch(version ->
                                live.serves(version) && !crd.serves(version) && !version.equals(live.storage())))
                .isPresent();
    }

    /** Returns the migrations that need another attempt. */
    private static List<Migration> attempt(List<Migration> migrations) throws InterruptedException {
        var left = new ArrayList<Migration>();
        for (Migration migration : migrations) {
            try {
                if (!migration.attempt().run()) {
                    left.add(migration);
                }
            } catch (LeadershipLostException _) {
                return List.of(); // the next leader continues
            } catch (ApiException | KubeApi.NoReplyException | CodecException e) {
                LOG.warn(
                        "a migration failed and will be retried crd={} in={}",
                        migration.crd().name(),
                        AFTER_INCOMPLETE,
                        e);
                left.add(migration);
            }
        }
        return List.copyOf(left);
    }
}
