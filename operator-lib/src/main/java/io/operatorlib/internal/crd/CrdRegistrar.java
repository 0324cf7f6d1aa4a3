package io.operatorlib.internal.crd;

import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.Release;
import io.operatorlib.internal.schema.SchemaChange;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Applies CRDs and waits until the API server serves them.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  read ─ missing ───────────────────────▶ create ──────────────────┐
 *    ├─── the same ─────────────────────────────────────────────────┤
 *    ├─── of a newer release ──▶ serves our version? ── yes ────────┼─▶ wait for Established
 *    ├─── safe or risky changes ─────────▶ apply to what was read ──┘
 *    ├─── breaking changes, or a foreign CRD without a schema ─▶ refuse, with the reason
 *    ├─── an operator's new hub cannot show a resource ────────▶ refuse, with its name
 *    └─── may not be read or written, or the policy is to check ─▶ is our version served? ── yes ──▶ done
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <p>{@link #register} returns only when the API server serves the kind at its version. A CRD that is up to date is not
 * written. A write replaces only the CRD that was compared: if two releases start at once, the CRD of the newer one
 * stays. A request without a reply is retried.
 *
 * <h2>Limits</h2>
 *
 * <p>Waits at most {@link #TIMEOUT} for one CRD, then throws. Releases can be compared only if the CRDs have a
 * {@link Crd#revision} or a {@link Crd#release(String)}.
 */
public final class CrdRegistrar {
    /** An API server establishes a CRD within seconds. One that is starting needs about half a minute. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A watch may break unnoticed, so the CRD is read again after this time. */
    private static final Duration REREAD_AFTER = Duration.ofSeconds(5);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    /**
     * API servers learn of a changed CRD by a watch, so within milliseconds, unless they are busy. Until then they
     * prune the new fields from the objects that they send and store.
     */
    public static final Duration PROPAGATION_DELAY = Duration.ofSeconds(1);

    private static final Logger LOG = Loggers.get(CrdRegistrar.class);

    private final CrdClient client;
    private final Scheduler scheduler;
    private final CrdPolicy policy;

    /**
     * A registrar with the policy {@link CrdPolicy#APPLY}.
     *
     * @param fieldManager the field manager that applies the CRDs
     */
    public CrdRegistrar(KubeApi api, Scheduler scheduler, String fieldManager) {
        this(api, scheduler, fieldManager, CrdPolicy.APPLY);
    }

    /** A registrar with a policy. */
    public CrdRegistrar(KubeApi api, Scheduler scheduler, String fieldManager, CrdPolicy policy) {
        this.client = new CrdClient(api, fieldManager);
        this.scheduler = scheduler;
        this.policy = policy;
    }

    /**
     * Applies one CRD, or checks that it is installed. Blocks until it is served.
     *
     * @throws CrdException if the API server refuses the CRD or does not serve it in time, or if applying it is not
     *     safe
     */
    public void register(Crd crd) throws InterruptedException {
        register(crd, _ -> {});
    }

    /**
     * Registers a CRD, and passes on the JSON of the installed one if it may be read.
     */
    public void register(Crd crd, Consumer<String> installed) throws InterruptedException {
        long end = scheduler.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            String waitingFor;
            Duration pause;
            try {
                Optional<LiveCrd> live = ensure(crd);
                Optional<String> missing = live.isEmpty() ? Optional.empty() : awaitServed(live.get(), end);
                if (missing.isEmpty()) {
                    live.flatMap(LiveCrd::findNameConflict)
                            .ifPresent(conflict -> LOG.warn(
                                    "the CRD is served without a name that is taken crd={} conflict={}",
                                    crd,
                                    conflict));
                    live.ifPresent(now -> installed.accept(now.json().toString()));
                    return;
                }
                waitingFor = missing.get();
                pause = AFTER_FAILURE;
            } catch (KubeApi.NoReplyException e) {
                waitingFor = String.valueOf(e.getMessage());
                pause = AFTER_FAILURE;
            } catch (ApiException e) {
                boolean lostRace = CrdClient.lostRace(e);
                if (!lostRace && e.code() != 429 && e.code() < 500) {
                    throw new CrdException("the API server refuses the CRD " + crd + ": " + e.status(), e);
                }
                waitingFor = e.status();
                pause = lostRace ? Duration.ZERO : e.retryAfter().orElse(AFTER_FAILURE);
            }
            if (scheduler.nanoTime() - end >= 0) {
                throw new CrdException("the CRD " + crd + " is not served after " + TIMEOUT + ": " + waitingFor);
            }
            scheduler.sleep(pause);
        }
    }

    /**
     * The report by which {@link #register} decides whether a CRD may replace the installed one, which is given in JSON.
     */
    public static CrdCompatibility compare(String installed, Crd crd) {
        return CrdReports.of(new LiveCrd(Json.parse(installed)).findChangesTo(crd));
    }

    /** Returns the live CRD after any write that is needed and allowed; empty if it is served but may not be read. */
    private Optional<LiveCrd> ensure(Crd crd) throws InterruptedException {
        Optional<LiveCrd> seen;
        try {
            seen = client.find(crd);
        } catch (ApiException e) {
            if (e.code() != 403) {
                throw e;
            }
            keepExisting(crd, "it may not be read: " + e.status(), client.served(crd.kind()));
            return Optional.empty();
        }
        if (seen.isEmpty()) {
            return Optional.of(write(crd, seen));
        }
        LiveCrd live = seen.get();
        List<SchemaChange> changes = live.findChangesTo(crd);
        CrdCompatibility report = CrdReports.of(changes);
        crd = new CrdInternals(crd).adaptTo(live.manifest());
        if (report.unchanged() && (policy != CrdPolicy.APPLY || !live.needsAnnotations(crd))) {
            return seen;
        }
        if (live.newerThan(crd)) {
            keepExisting(crd, "it is of a newer release, " + live.origin(), serves(live, crd));
            requireSpecFields(crd, live);
            if (policy == CrdPolicy.APPLY && live.needsWebhookMissingIn(crd) && client.mayWrite(crd)) {
                LOG.warn("this release has no webhook, so only its own version is served crd={}", crd);
                return Optional.of(client.serveOnlyStoredVersion(live));
            }
            return seen;
        }
        if (policy != CrdPolicy.APPLY || !client.mayWrite(crd)) {
            LOG.warn("the CRD differs crd={} changes=\"{}\"", crd, CrdReports.summarize(report, Impact.values()));
            keepExisting(
                    crd,
                    policy == CrdPolicy.APPLY ? "it may not be written" : "the policy is " + policy,
                    serves(live, crd));
            print(crd);
            requireSpecFields(crd, live);
            return seen;
        }
        new ReplacementCheck(client, crd).check(live, changes);
        new PromotionCheck(client.objects(), crd, live.manifest()).run();
        if (!report.changes(Impact.RISKY).isEmpty()) {
            LOG.warn(
                    "the CRD changes the meaning of stored objects crd={} changes=\"{}\"",
                    crd,
                    CrdReports.summarize(report, Impact.RISKY));
        }
        LiveCrd now = write(crd, seen);
        if (!report.unchanged()) {
            scheduler.sleep(PROPAGATION_DELAY);
        }
        return Optional.of(now);
    }

    private static void requireSpecFields(Crd crd, LiveCrd live) {
        List<String> missing = live.findMissingSpecFields(crd);
        if (!missing.isEmpty()) {
            throw new CrdException("the installed CRD " + crd.name() + " lacks " + String.join(", ", missing)
                    + ", which each write would remove from a resource: apply the CRD of this release or a later one");
        }
    }

    private static boolean serves(LiveCrd live, Crd crd) {
        return live.serves(crd.kind().version());
    }

    private LiveCrd write(Crd crd, Optional<LiveCrd> seen) {
        if (policy != CrdPolicy.APPLY) {
            print(crd);
            keepExisting(crd, "the policy is " + policy, false);
        }
        try {
            LiveCrd now = seen.map(live -> client.replace(crd, live)).orElseGet(() -> client.create(crd));
            LOG.info(
                    "the CRD was applied crd={} release={}",
                    crd,
                    new CrdInternals(crd).release().map(Release::text).orElse("none"));
            return now;
        } catch (ApiException e) {
            if (e.code() == 403) {
                keepExisting(crd, "it may not be written: " + e.status(), false);
            }
            throw e;
        }
    }

    private void print(Crd crd) {
        if (policy == CrdPolicy.PRINT) {
            Loggers.getVerbatim(CrdRegistrar.class).info("the CRD to apply crd={}\n{}", crd, crd.yaml());
        }
    }

    /** Continues with the existing CRD if it serves the operator's version, and throws otherwise. */
    private static void keepExisting(Crd crd, String reason, boolean served) {
        if (!served) {
            throw new CrdException("the CRD " + crd + " does not exist or does not serve that version, and is not"
                    + " applied because " + reason + "; apply it with kubectl, or allow the operator to patch"
                    + " customresourcedefinitions");
        }
        LOG.warn("the CRD is left unchanged crd={} why=\"{}\"", crd, reason);
    }

    /** Waits until a CRD is served. Returns what is still missing if the caller has to read the CRD again. */
    private Optional<String> awaitServed(LiveCrd live, long end) throws InterruptedException {
        LiveCrd now = live;
        Optional<String> missing = now.missing();
        while (missing.isPresent() && scheduler.nanoTime() - end < 0) {
            Optional<LiveCrd> next = client.next(now, REREAD_AFTER);
            if (next.isEmpty()) {
                return missing;
            }
            now = next.get();
            missing = now.missing();
        }
        return missing;
    }
}
