package io.operatorlib.internal.engine.systems;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import io.operatorlib.ActionContext;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.ExternalState;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.ResourceKey;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalInternals;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.declarations.DeclaredPoll;
import io.operatorlib.internal.declarations.Host;
import io.operatorlib.internal.declarations.NeededSecret;
import io.operatorlib.internal.declarations.SystemSettings;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.observe.Observer;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.external.Listing;
import io.operatorlib.internal.formats.OwnerRecord;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.kube.ClusterName;
import io.operatorlib.internal.queue.Shares.Share;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls for one kind of external objects of a running controller.
 *
 * <p><b>Guarantees.</b> Each call has waited for its turn, and a write has checked the leadership afterwards. A listing begins no earlier than the system's delay after the resource's last write, or after this process
 * has first met the resource, since a former leader may just have written. No call has another owner key than the one that the resource has recorded.
 */
public final class ManagedKind<S, T, D> {
    /** Resources report a longer pause, and sit a shorter one out. */
    private static final Duration SHORT_PAUSE = Duration.ofSeconds(10);

    /**
     * A server is <em>silent</em> after so many timeouts in a row, which is one round of all its listings. A system that declares no
     * servers has twice as many places, and may have several servers of which only one is down.
     */
    private static final int SILENT_SERVER = 4;

    private static final int SILENT_SYSTEM = 2 * SILENT_SERVER;

    /** Why a listing is unknown that its plan does not wait for. */
    private static final String SILENT = "the server does not answer: its last listings have all timed out";

    private final SystemSettings<S, T> system;
    private final ExternalKind<D> kind;
    private final ExternalClient<D> client;
    private final String clusterName;
    private final CallPacer pacer;
    private final WriteTurns turns;

    private final Scheduler scheduler;
    private final Observer<S, T> observer;
    private final Map<ResourceKey, Long> lastWrites = new ConcurrentHashMap<>();
    private final Map<ResourceKey, Load> loads = new ConcurrentHashMap<>();

    /** The server of a resource, and the number of requests that its last listing has sent there. */
    private record Load(String server, int requests) {
        static final Load NONE = new Load("", 0);
    }

    /** A method of the client. */
    @FunctionalInterface
    interface Write<D> {
        void call(ExternalClient<D> client, RunningCall call) throws Exception;
    }

    ManagedKind(
            DeclaredPoll.ExternalObjects<S, T, D> listing,
            String clusterName,
            CallPacer pacer,
            WriteTurns turns,
            Scheduler scheduler,
            Observer<S, T> observer) {
        this.turns = turns;
        this.clusterName = clusterName;
        this.observer = observer;
        this.system = listing.system();
        this.kind = listing.kind();
        this.client = listing.client();
        this.pacer = pacer;
        this.scheduler = scheduler;
        pacer.limit(system.gap());
    }

    SystemSettings<S, T> system() {
        return system;
    }

    String findOwnerKey(Meta resource) {
        return system.owner().apply(clusterName, resource);
    }

    ExternalKind<D> kind() {
        return kind;
    }

    /** How long the next listing for a resource has to wait until it shows the last write. */
    public Duration untilListing(ResourceKey resource) {
        long now = scheduler.nanoTime();
        Duration delay = system.listingDelay().minusNanos(now - lastWrites.computeIfAbsent(resource, _ -> now));
        return Comparators.max(delay, Duration.ZERO);
    }

    /** How long the pause lasts for which the resource's server has asked. */
    public Duration untilResumed(Observed<S, T> seen) {
        String server = findServer(seen);
        Load load = loads.get(seen.meta().key());
        if (load == null || !server.equals(load.server())) {
            replaceLoad(seen.meta().key(), new Load(server, 0));
        }
        return pacer.untilResumed(server);
    }

    public boolean isHosted() {
        return system.host().isPresent();
    }

    public boolean hasServers() {
        return system.server().isPresent();
    }

    /** The places that the resource's server has for calls: half of the controller's, or all if the system declares no servers. */
    public Share findShare(Observed<S, T> seen, int ofController) {
        return new Share(system.name(), findServer(seen), hasServers() ? Math.max(1, ofController / 2) : ofController);
    }

    /** Completes "waiting until" for a write; empty if it may begin. */
    Optional<String> takeTurnForStep(Observed<S, T> seen) {
        return turns.enterForStep(seen.meta().key(), findShare(seen, turns.workers()))
                ? Optional.empty()
                : Optional.of(system.name() + " has answered the writes for other resources");
    }

    /** Tells whether the resource has never been listed, as far as its finalizers show. */
    public boolean isNew(Observed<S, T> seen) {
        return isPending(seen)
                && !seen.meta().finalizers().contains(system.name())
                && !system.kept().test(seen.resource());
    }

    /** Tells whether the listings of the resource's server keep timing out. */
    public boolean isSilent(ResourceKey resource) {
        Load load = loads.get(resource);
        return load != null && pacer.countTimeouts(load.server()) >= (hasServers() ? SILENT_SERVER : SILENT_SYSTEM);
    }

    /** Notes that the listing of a resource has exceeded its deadline. */
    public void noteOverdue(ResourceKey resource) {
        Optional.ofNullable(loads.get(resource)).ifPresent(load -> pacer.noteListing(load.server(), true));
    }

    private String findServer(Observed<S, T> seen) {
        return system.server().isEmpty()
                ? ""
                : Objects.requireNonNull(
                        system.server().get().apply(seen.resource()),
                        () -> "the key of the server for " + system.name() + " is null");
    }

    private Load findLoad(ResourceKey resource) {
        return loads.getOrDefault(resource, Load.NONE);
    }

    private void replaceLoad(ResourceKey resource, Load load) {
        pacer.countListings(load.server(), load.requests());
        release(loads.put(resource, load));
    }

    private void release(@Nullable Load former) {
        if (former != null) {
            pacer.countListings(former.server(), -former.requests());
        }
    }

    public Duration interval(ResourceKey resource) {
        return pacer.stretch(findLoad(resource).server(), system.interval());
    }

    boolean isAboutToBeListed(Observed<S, T> seen) {
        return isPending(seen) && !isInLongPause(seen);
    }

    private boolean isPending(Observed<S, T> seen) {
        return seen.externalState(kind.type()) instanceof ExternalState.Unknown<?> unknown && unknown.pending();
    }

    boolean isInLongPause(Observed<S, T> seen) {
        return pacer.untilResumed(findLoad(seen.meta().key()).server()).compareTo(SHORT_PAUSE) > 0;
    }

    /** Completes "waiting until"; empty if the listing is known and current. */
    Optional<String> describeUnknown(Observed<S, T> seen) {
        Optional<String> host = system.host().flatMap(declared -> declared.findAwaited(seen));
        if (host.isPresent()) {
            return host;
        }
        String awaited = "each " + kind + " can be listed: ";
        if (seen.externalState(kind.type()) instanceof ExternalState.Unknown<?> unknown) {
            String whyPending = isSilent(seen.meta().key()) && !isInLongPause(seen) ? SILENT : RunningCall.PAUSED;
            return Optional.of(awaited + (unknown.pending() ? whyPending : unknown.reason()));
        }
        return seen.deleting() && hasOutdatedListing(seen)
                ? Optional.of(awaited + RunningCall.PAUSED)
                : Optional.empty();
    }

    Duration ageOf(Listing listing) {
        return Duration.ofNanos(scheduler.nanoTime() - listing.ended());
    }

    /**
     * @param queued learns of each wait for the rate limit, before it begins
     * @param isOverdue tells whether {@link #noteOverdue} was called for this listing
     */
    public Listing list(Observed<S, T> seen, Consumer<Duration> queued, BooleanSupplier isOverdue) throws Exception {
        if (system.host().filter(host -> host.isGone(seen)).isPresent()) {
            return new Listing(Map.of(), scheduler.nanoTime(), findBasis(seen));
        }
        RunningCall call = begin(seen, Optional.empty(), system::deadline, queued);
        boolean timedOut = false;
        try {
            return new Listing(client.list(call), scheduler.nanoTime(), findBasis(seen));
        } catch (Exception e) {
            timedOut = call.hasTimedOut(e);
            throw call.fail(e);
        } finally {
            replaceLoad(seen.meta().key(), new Load(findServer(seen), call.requests()));
            if (!isOverdue.getAsBoolean()) {
                pacer.noteListing(findServer(seen), timedOut);
            }
        }
    }

    /**
     * The listing with which a deletion goes on if the new one fails. A resource without objects can then be deleted together with its
     * server. An object that was restored since the last listing would stay behind, so a system with data always waits.
     *
     * @return empty unless the resource is being deleted, and its last listing was empty
     */
    public Optional<Listing> findSubstitute(Observed<S, T> seen) {
        if (!seen.deleting() || system.kinds().stream().anyMatch(each -> ExternalInternals.holdsData(each.kind()))) {
            return Optional.empty();
        }
        Listing.Basis basis = findBasis(seen);
        return Listing.of(seen, kind)
                .filter(last -> last.isEmpty()
                        && basis.deletesAll()
                        && last.basis().host().equals(basis.host())
                        && last.basis().credentials().equals(basis.credentials()))
                .map(last -> last.withBasis(basis));
    }

    void write(Observed<S, T> seen, Optional<String> password, ActionContext context, Write<D> write) throws Exception {
        RunningCall call = begin(seen, password, () -> context.timeout(system.deadline()), _ -> {});
        var _ = context.remainingTime(); // also for a client that never asks
        try {
            write.call(client, call);
        } catch (Exception e) {
            throw call.fail(e);
        } catch (StackOverflowError | AssertionError | LinkageError | ServiceConfigurationError e) {
            // such as a class of the driver that is missing
            throw call.fail(new IllegalStateException(e.toString(), e));
        } finally {
            lastWrites.put(seen.meta().key(), scheduler.nanoTime());
        }
    }

    /**
     * Many deletions take long, and the user may have reverted a typo meanwhile.
     *
     * @param checked a version of the resource that has passed this check
     * @return the version that has passed now
     */
    String checkUnedited(Snapshot<S, T> from, String checked) {
        Meta planned = from.meta();
        String version = observer.version(planned.key()).orElse("");
        if (!version.isEmpty() && version.equals(checked)) {
            return version;
        }
        if (observer.meta(planned.key())
                .filter(now -> now.uid().equals(planned.uid())
                        && now.generation() == planned.generation()
                        && (now.generation() > 0 || hasSameContent(from))
                        && now.finalizers().containsAll(planned.finalizers())
                        && now.labels().equals(planned.labels())
                        && annotationsOfUsers(now).equals(annotationsOfUsers(planned)))
                .isEmpty()) {
            throw new StaleObservationException("the resource has been edited");
        }
        return version;
    }

    /** For a kind without generations, such as ConfigMap. */
    private boolean hasSameContent(Snapshot<S, T> from) {
        return observer.selected(from.key())
                .filter(now ->
                        now.specFingerprint() == StoredObject.of(from.object()).specFingerprint())
                .isPresent();
    }

    private static Map<String, String> annotationsOfUsers(Meta resource) {
        return Maps.filterKeys(resource.annotations(), key -> !key.contains("operatorlib.io/"));
    }

    Optional<String> findSecretName(Observed<S, T> seen) {
        return system.credentials().map(secret -> secret.apply(seen.resource()));
    }

    private Listing.Basis findBasis(Observed<S, T> seen) {
        return new Listing.Basis(
                findSecretName(seen)
                        .flatMap(name -> NeededSecret.find(seen, name))
                        .map(NeededSecret::values),
                system.host().map(host -> host.fingerprint(seen)),
                seen.deleting() && !system.kept().test(seen.resource()));
    }

    boolean hasOutdatedListing(Observed<S, T> seen) {
        return Listing.of(seen, kind)
                .filter(listing -> !listing.basis().equals(findBasis(seen)))
                .isPresent();
    }

    private RunningCall begin(
            Observed<S, T> seen, Optional<String> password, Supplier<Duration> remaining, Consumer<Duration> queued)
            throws InterruptedException {
        String owner = findOwnerKey(seen.meta());
        if (owner.isBlank()) {
            throw new IllegalArgumentException(
                    "the owner key for " + system.name() + " is empty, and could select the objects of others");
        }
        checkUnchanged(owner, seen);
        Optional<NeededSecret> credentials = findSecretName(seen)
                .map(name -> NeededSecret.find(seen, name)
                        .orElseThrow(() -> RunningCall.refuse("the Secret " + name + " does not exist: create it")));
        password.ifPresent(value -> observer.secretsSeenBy(seen.meta().key()).addPassword(value));
        var call = new RunningCall(
                owner,
                seen,
                system.host().map(Host::kind),
                credentials,
                password,
                pacer,
                scheduler,
                findServer(seen),
                remaining,
                queued);
        call.awaitTurn();
        return call;
    }

    /** With another key the resource would seem to have no objects: it would get empty ones, and its deletion would leave the real ones. */
    private void checkUnchanged(String owner, Observed<S, T> seen) {
        String key = OwnerRecord.keyOf(system.name(), seen.meta().key());
        String former = seen.remembered(key).orElse(owner);
        if (!former.equals(owner)) {
            throw new ActionRejectedException(
                    "OwnerKeyChanged",
                    "the objects of this resource have the owner key " + former + ", but the operator now computes "
                            + owner + ". Correct "
                            + (system.needsClusterName()
                                    ? "the name of the cluster (" + ClusterName.VARIABLE + ") or "
                                    : "")
                            + "the function for the key. To leave those objects and go on with the new key, remove the annotation "
                            + Remembered.annotation(key) + " from this resource");
        }
    }

    void forget(ResourceKey resource) {
        lastWrites.remove(resource);
        release(loads.remove(resource));
    }
}
