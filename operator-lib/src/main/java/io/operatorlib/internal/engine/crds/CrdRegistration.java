package io.operatorlib.internal.engine.crds;

import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.crd.CrdException;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The CRDs that an operator registers before it watches anything.
 *
 * @param fieldManager the field manager that applies them
 * @param policy whether they are applied at all
 * @param preparation completes each CRD before it is registered
 * @param conversions those that the operator serves
 * @param defaulted the kinds whose specs an admission webhook writes
 * @param deleted what earlier engines of this process have registered
 */
public record CrdRegistration(
        List<Crd> crds,
        String fieldManager,
        CrdPolicy policy,
        Preparation preparation,
        List<Conversion<?, ?>> conversions,
        List<Kind<?, ?>> defaulted,
        DeletedCrds deleted) {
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

    /** The registration of a dry run, which writes no CRD. */
    public CrdRegistration withoutCrds() {
        return new CrdRegistration(List.of(), fieldManager, policy, preparation, List.of(), List.of(), deleted);
    }

    /** The operator's conversion that has this hub. */
    public Optional<Conversion<?, ?>> conversionOf(KindRef hub) {
        for (Conversion<?, ?> conversion : conversions) {
            if (KindRef.of(conversion.hub()).equals(hub)) {
                return Optional.of(conversion);
            }
        }
        return Optional.empty();
    }

    /**
     * Blocks until a prepared CRD is served, and retries as often as necessary.
     *
     * @param problem receives the reason why the CRD is not registered, and an empty text once it is
     */
    public void register(Crd crd, KubeApi kube, Scheduler scheduler, InstalledCrds installed, Consumer<String> problem)
            throws InterruptedException {
        if (policy == CrdPolicy.APPLY) {
            deleted.awaitReturn(crd, kube, scheduler, problem);
        }
        var registrar = new CrdRegistrar(kube, scheduler, fieldManager, policy);
        while (!tryRegister(registrar, crd, installed, problem)) {
            scheduler.sleep(AFTER_REFUSAL);
        }
        deleted.noteRegistered(crd);
    }

    private static boolean tryRegister(
            CrdRegistrar registrar, Crd crd, InstalledCrds installed, Consumer<String> problem)
            throws InterruptedException {
        try {
            registrar.register(crd, json -> installed.update(KindRef.of(crd.kind()), json));
            problem.accept("");
            return true;
        } catch (CrdException e) {
            problem.accept(String.valueOf(e.getMessage()));
            LOG.error("a CRD could not be registered and will be retried crd={} in={}", crd.name(), AFTER_REFUSAL, e);
            return false;
        }
    }
}
