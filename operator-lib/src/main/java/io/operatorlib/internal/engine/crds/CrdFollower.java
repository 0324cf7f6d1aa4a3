package io.operatorlib.internal.engine.crds;

import com.google.gson.JsonObject;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.crd.CrdClient;
import io.operatorlib.internal.crd.CrdException;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.crd.CrdReports;
import io.operatorlib.internal.crd.LiveCrd;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Follows a CRD while its operator runs. Other programs may replace it by an older one, as GitOps tools do, or delete it.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  COMPLETE ── lacks something that was there ──▶ INCOMPLETE ── policy APPLY ──▶ restored ──────┐
 *   │  ▲                                               └──── otherwise: until someone restores it ─┤
 *   │  └────────────────────────────── after {@link CrdRegistrar#PROPAGATION_DELAY} ─────────────────┘
 *   └── deleted with all its objects ──▶ MISSING ── {@link DeletedCrds#DELAY}, policy APPLY ──▶ created ──▶ COMPLETE
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <p>The listener learns that the CRD is incomplete before anything else is done: a client that writes an object in
 * that time removes the fields that the CRD lacks. A CRD of a newer release, and one that only allows more, are left
 * unchanged. A program that replaces the CRD repeatedly is named in the report, and the pauses before each restore
 * grow.
 *
 * <h2>Limits</h2>
 *
 * <p>An object that another client writes while the CRD is incomplete loses the missing fields; with a
 * {@link Crd#revision}, the operator reports that. Without the permission to read the CRD nothing is followed.
 */
public final class CrdFollower {
    /** A connection may break without notice: the CRD is read again after this time. */
    private static final Duration REREAD_AFTER = Duration.ofMinutes(5);

    /** The pause after a failed request, and between two reads of a missing CRD. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** A program that replaces a CRD twice within this time is likely to do it again. */
    private static final Duration REPEAT_WINDOW = Duration.ofMinutes(15);

    /** The longest pause is 2^8 s, or four minutes: conflicts with a persistent tool are rare, but restores go on. */
    private static final int MAX_DOUBLINGS = 8;

    private static final String NOT_ALLOWED = "the operator has no permission to write it";

    private static final Logger LOG = Loggers.get(CrdFollower.class);

    private final CrdClient client;
    private final CrdRegistrar registrar;
    private final Scheduler scheduler;
    private final CrdPolicy policy;
    private final String fieldManager;
    private final Listener listener;

    private int restored;
    private long lastRestored;

    /**
     * Receives the state of the CRD, in the follower's thread.
     */
    public interface Listener {
        /** Receives the installed CRD in JSON whenever it has been read, before anything follows from it. */
        default void read(String installed) {}

        /**
         * The CRD lacks something that it had before. No client should write objects of its kind.
         *
         * @param problem what is missing and what to do, for people; empty while the CRD is being restored
         */
        void incomplete(String problem);

        /** The CRD does not exist, and neither do objects of its kind. */
        void missing(String problem);

        /** The CRD is complete again, and all API servers know it. */
        void complete() throws InterruptedException;
    }

    /**
     * Completes a CRD with what is known only while the operator runs, such as certificates.
     */
    @FunctionalInterface
    public interface Source {
        Crd get() throws InterruptedException;
    }

    /** A follower that restores a CRD under the name of a field manager, if the policy is to apply. */
    public CrdFollower(KubeApi api, Scheduler scheduler, String fieldManager, CrdPolicy policy, Listener listener) {
        this.client = new CrdClient(api, fieldManager);
        this.registrar = new CrdRegistrar(api, scheduler, fieldManager, policy);
        this.scheduler = scheduler;
        this.policy = policy;
        this.fieldManager = fieldManager;
        this.listener = listener;
    }

    /** The CRD that the live one is compared with, and whether the last comparison found it complete. */
    private record Known(JsonObject needed, boolean complete) {}

    /**
     * Follows a CRD that has been registered. Ends only by an interrupt.
     *
     * @param crd what the operator registered
     * @param source supplies the current CRD before each restore
     */
    public void follow(Crd crd, Source source) throws InterruptedException {
        Known known = new Known(new JsonObject(), true);
        Optional<LiveCrd> first = Optional.empty();
        while (true) {
            try {
                Optional<LiveCrd> live = client.find(crd);
                if (live.isEmpty()) {
                    known = absent(crd, source, known);
                } else {
                    listener.read(live.get().json().toString());
                    // the operator goes on writing the names with which it has started, whatever replaces that CRD
                    LiveCrd named = first.orElse(live.get());
                    first = Optional.of(named);
                    known = check(
                            new CrdInternals(crd).withNamesOf(named.manifest()),
                            () -> new CrdInternals(source.get()).withNamesOf(named.manifest()),
                            live.get(),
                            known);
                }
            } catch (ApiException e) {
                if (e.code() == 403) {
                    LOG.warn("a CRD may not be read and is not followed crd={} problem=\"{}\"", crd, e.status());
                    return;
                }
                scheduler.sleep(e.retryAfter().orElse(PAUSE));
            } catch (KubeApi.NoReplyException _) {
                scheduler.sleep(PAUSE);
            }
        }
    }

    private Known check(Crd crd, Source source, LiveCrd live, Known known) throws InterruptedException {
        Known now = compare(crd, live, known);
        if (now.complete() || live.terminating()) {
            if (now.complete() && !known.complete()) {
                scheduler.sleep(CrdRegistrar.PROPAGATION_DELAY);
                listener.complete();
            }
            client.awaitChange(live, REREAD_AFTER, scheduler);
            return now.complete() ? now : known;
        }
        boolean first = known.needed().isEmpty();
        listener.incomplete("");
        String lost = CrdReports.summarize(CrdReports.between(now.needed(), live.json()), Impact.BREAKING);
        LOG.error(
                "a CRD was changed and lacks something that it had crd={} by={} lost=\"{}\"",
                crd,
                live.author(fieldManager),
                lost);
        Optional<String> obstacle = policy == CrdPolicy.APPLY ? restore(crd, source, live) : Optional.of("");
        if (first && obstacle.equals(Optional.of(NOT_ALLOWED))) {
            listener.complete();
            return new Known(live.json(), true); // the operator has started with it
        }
        if (obstacle.isPresent()) {
            listener.incomplete("the CRD " + crd.name() + " was changed by " + live.author(fieldManager)
                    + " and lacks what stored objects may use: " + lost
                    + ". No object of its kind is reconciled, because each write would remove that data:"
                    + " apply the CRD of this release again"
                    + (obstacle.get().isEmpty() ? "" : " (" + obstacle.get() + ")"));
            client.awaitChange(live, REREAD_AFTER, scheduler);
        }
        return now;
    }

    /** Compares the live CRD with what the operator needs. At startup that may be less than its own CRD has. */
    private Known compare(Crd crd, LiveCrd live, Known known) {
        Crd adapted = new CrdInternals(crd).withConditionsOf(live.manifest());
        JsonObject own = new CrdInternals(adapted).tree();
        if (CrdReports.between(own, live.json()).compatible()) {
            return new Known(own, true);
        }
        boolean first = known.needed().isEmpty();
        boolean newer = live.newerThan(crd) && live.serves(crd.kind().version());
        if ((first && !newer && policy == CrdPolicy.APPLY)
                || !live.findMissingSpecFields(crd).isEmpty()) {
            return new Known(own, false);
        }
        if (first || newer) {
            return new Known(live.json(), true);
        }
        return new Known(
                known.needed(), CrdReports.between(known.needed(), live.json()).compatible());
    }

    /** Restores the CRD, after a pause if it was restored recently. Returns the reason if that is not possible. */
    private Optional<String> restore(Crd crd, Source source, LiveCrd live) throws InterruptedException {
        boolean again = restored > 0 && scheduler.nanoTime() - lastRestored < REPEAT_WINDOW.toNanos();
        restored = again ? restored + 1 : 1;
        if (again) {
            var pause = Duration.ofSeconds(1L << Math.min(restored - 1, MAX_DOUBLINGS));
            listener.incomplete("the CRD " + crd.name() + " was replaced by " + live.author(fieldManager) + " for the "
                    + restored + "th time and is restored in " + pause.toSeconds()
                    + " s: make that program apply the CRD of this release");
            scheduler.sleep(pause);
        }
        try {
            registrar.register(source.get());
        } catch (CrdException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } finally {
            lastRestored = scheduler.nanoTime();
        }
        boolean changed = client.find(crd)
                .filter(now -> !now.resourceVersion().equals(live.resourceVersion()))
                .isPresent();
        return changed ? Optional.empty() : Optional.of(NOT_ALLOWED);
    }

    private Known absent(Crd crd, Source source, Known known) throws InterruptedException {
        var now = new Known(known.needed(), false);
        listener.missing(DeletedCrds.describe(crd));
        if (policy != CrdPolicy.APPLY) {
            scheduler.sleep(PAUSE);
            return now;
        }
        LOG.warn("a CRD was deleted and will be created again crd={} in={}", crd, DeletedCrds.DELAY);
        scheduler.sleep(DeletedCrds.DELAY);
        try {
            registrar.register(source.get());
        } catch (CrdException e) {
            LOG.error("a deleted CRD could not be created crd={}", crd, e);
            scheduler.sleep(PAUSE);
        }
        return now;
    }
}
