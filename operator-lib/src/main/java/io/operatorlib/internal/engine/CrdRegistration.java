package io.operatorlib.internal.engine;

import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdException;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdRegistrar;
import io.operatorlib.crd.StorageMigration;
import io.operatorlib.internal.engine.versions.InstalledCrds;
import io.operatorlib.internal.engine.versions.MetadataMigration;
import io.operatorlib.internal.engine.versions.MigrationScope;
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
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The CRDs that an operator registers before it watches anything.
 *
 * @param fieldManager the field manager that applies them
 * @param policy whether they are applied at all
 * @param preparation completes each CRD before it is registered
 * @param scope where the operator looks for objects that name a retired version
 * @param defaulted the kinds whose specs an admission webhook writes
 */
public record CrdRegistration(
        List<Crd> crds,
        String fieldManager,
        CrdPolicy policy,
        Preparation preparation,
        MigrationScope scope,
        List<Kind<?, ?>> defaulted) {
    private static final Logger LOG = Loggers.get(CrdRegistration.class);

    /** Short, because a person fixes the problem and wants to see soon whether that helped. */
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(15);

    /**
     * Completes a CRD with what is known only while the operator runs, such as certificates. May block until that is
     * known.
     */
    @FunctionalInterface
    public interface Preparation {
        Crd prepared(Crd crd) throws InterruptedException;
    }

    public CrdRegistration {
        crds = List.copyOf(crds);
    }

    /** The registration of an operator that watches nothing. */
    public CrdRegistration(List<Crd> crds, String fieldManager, CrdPolicy policy, Preparation preparation) {
        this(crds, fieldManager, policy, preparation, MigrationScope.NONE, List.of());
    }

    /**
     * The interval between attempts of an incomplete migration. Long, because a person has to repair objects
     * first. A change of a CRD ends the wait.
     */
    private static final Duration AFTER_INCOMPLETE = Duration.ofMinutes(10);

    /**
     * Blocks until all CRDs are served, and retries as often as necessary.
     *
     * @param installed learns of the installed CRDs before the first reconcile
     * @param problem receives the reason why a CRD is not registered, and an empty text once it is
     */
    void run(KubeApi kube, Scheduler scheduler, InstalledCrds installed, Consumer<String> problem)
            throws InterruptedException {
        var registrar = new CrdRegistrar(kube, scheduler, fieldManager, policy);
        for (Crd each : crds) {
            Crd crd = preparation.prepared(each);
            new MetadataMigration(kube, scheduler, fieldManager, scope).runBeforeRegistration(crd);
            while (!tryRegister(registrar, crd, installed, problem)) {
                scheduler.sleep(AFTER_REFUSAL);
            }
        }
    }

    private boolean tryRegister(CrdRegistrar registrar, Crd crd, InstalledCrds installed, Consumer<String> problem)
            throws InterruptedException {
        try {
            registrar.register(crd, json -> installed.update(crd, json, scope));
            problem.accept("");
            return true;
        } catch (CrdException e) {
            problem.accept(String.valueOf(e.getMessage()));
            LOG.error("a CRD could not be registered and will be retried crd={} in={}", crd.name(), AFTER_REFUSAL, e);
            return false;
        }
    }

    /** One attempt of a migration, which tells whether it is complete. */
    private interface Attempt {
        boolean run() throws InterruptedException;
    }

    private record Migration(Crd crd, Attempt attempt) {}

    /**
     * Rewrites objects whose metadata names a retired version, and those that are stored in another version than the hub's.
     * Blocks until there are none.
     */
    void migrate(KubeApi api, Scheduler scheduler, InstalledCrds installed) throws InterruptedException {
        var metadata = new MetadataMigration(api, scheduler, fieldManager, scope);
        var pending = new ArrayList<Migration>();
        for (Crd crd : crds) {
            // only then do the generated roles cover the resources of all namespaces
            boolean migratesStorage = crd.migratesStorage(policy);
            pending.add(new Migration(crd, () -> {
                boolean early = installed.servesRetiredVersion(crd);
                return metadata.run(crd, migratesStorage) && !early;
            }));
            if (migratesStorage) {
                boolean ownConversion =
                        scope.conversionOf(KindRef.of(crd.kind())).isPresent();
                var storage = new StorageMigration(api, scheduler, fieldManager, ownConversion);
                pending.add(new Migration(crd, () -> storage.run(crd).complete()));
            }
        }
        long ticket = installed.changes().ticket();
        for (var left = attempt(pending); !left.isEmpty(); left = attempt(left)) {
            installed.changes().await(ticket, AFTER_INCOMPLETE);
            ticket = installed.changes().ticket();
        }
    }

    /** Returns the migrations that need another attempt. */
    private static List<Migration> attempt(List<Migration> migrations) throws InterruptedException {
        var left = new ArrayList<Migration>();
        for (Migration migration : migrations) {
            try {
                if (!migration.attempt().run()) {
                    left.add(migration);
                }
            } catch (LeadershipLostException e) {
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
        return left;
    }
}
