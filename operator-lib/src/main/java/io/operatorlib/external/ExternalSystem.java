package io.operatorlib.external;

import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Resource;
import io.operatorlib.internal.declarations.Host;
import io.operatorlib.internal.declarations.ImmutableSystemSettings;
import io.operatorlib.internal.declarations.InstanceLabel;
import io.operatorlib.internal.declarations.SystemSettings;
import io.operatorlib.internal.kube.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An external system in which each resource has objects of its own. An immutable value: each method returns a new one.
 *
 * <pre>{@code
 * var broker = ExternalSystem.of(APP, "example.com/broker", (cluster, app) -> cluster + "/apps/" + app.key())
 *         .credentials(app -> app.spec().brokerSecret())
 *         .kind(QUEUE, new QueueClient())
 *         .keptIf(app -> app.spec().keepQueue());
 *
 * Controller.of(APP).manages(broker).reconcile(seen -> Plan.of(status)
 *         .apply(QUEUE, seen.spec().queue(), new Queue(seen.spec().partitions()))
 *         .prune(QUEUE));
 * }</pre>
 *
 * <p>The library lists each resource's objects regularly, and creates or updates those that differ from the plan. When the resource is
 * deleted, it deletes them after all other cleanups of the operator, unless {@link #keptIf} keeps them.
 */
public final class ExternalSystem<S, T> {
    /** A longer time is probably a mistake in the unit. */
    private static final Duration LONGEST = Duration.ofDays(1);

    private final ImmutableSystemSettings<S, T> settings;

    private ExternalSystem(ImmutableSystemSettings<S, T> settings) {
        this.settings = settings;
    }

    /**
     * A system without kinds.
     *
     * @param name such as {@code example.com/broker}. It is the finalizer of the resources, so keep it in later releases
     * @param owner a pure function of the {@linkplain OperatorEnvironment#clusterName(String) name of the Kubernetes cluster} and a resource. It gives
     *     the key by which the system knows the objects of that resource. Put in the cluster, the kind, the namespace and the name, because resources with
     *     the same key have the same objects. The key must never change. The library also calls the function with a sample resource, which has no labels
     *     or annotations, and refuses an operator whose key does not depend on the cluster
     */
    public static <S, T> ExternalSystem<S, T> of(
            Kind<S, T> resources, String name, BiFunction<String, Meta, String> owner) {
        return create(resources, name, owner, /* needsClusterName= */ true);
    }

    /**
     * As {@link #of}, for owner keys that no other Kubernetes cluster can have in the same system. The operator then needs no name of its cluster.
     * Use it if each cluster has a system of its own, or if your function takes the cluster's name from a setting of your own.
     *
     * <pre>{@code
     * ExternalSystem.withUniqueKeys(APP, "example.com/broker", app -> settings.site() + "/apps/" + app.key())
     * }</pre>
     */
    public static <S, T> ExternalSystem<S, T> withUniqueKeys(
            Kind<S, T> resources, String name, Function<Meta, String> owner) {
        Objects.requireNonNull(owner);
        return create(resources, name, (_, meta) -> owner.apply(meta), /* needsClusterName= */ false);
    }

    private static <S, T> ExternalSystem<S, T> create(
            Kind<S, T> resources, String name, BiFunction<String, Meta, String> owner, boolean needsClusterName) {
        Names.requireQualified("an external system", name);
        return new ExternalSystem<>(ImmutableSystemSettings.of(resources, name, owner, needsClusterName));
    }

    /**
     * Adds a kind. Add one that depends on another kind after that one: a cleanup deletes the last kind first.
     *
     * @throws IllegalArgumentException if the system has a kind of this name, and either {@linkplain ExternalKind#holdsData holds data}
     */
    public <D> ExternalSystem<S, T> kind(ExternalKind<D> kind, ExternalClient<D> client) {
        for (SystemSettings.KindWithClient<?> other : settings.kinds()) {
            if (other.kind().toString().equals(kind.toString())
                    && (kind.hasData() || other.kind().hasData())) {
                throw new IllegalArgumentException(settings.name() + " has two kinds with the name " + kind
                        + ", which would erase each other's records of holdsData: give each its own name");
            }
        }
        var kinds = new ArrayList<>(settings.kinds());
        kinds.add(new SystemSettings.KindWithClient<>(kind, Objects.requireNonNull(client)));
        return new ExternalSystem<>(settings.withKinds(kinds));
    }

    /**
     * Names a Secret beside each resource, whose values clients get from {@link ExternalCall#credential}. The Secret is kept for the
     * cleanup, as by {@code Controller.cleanupNeedsSecrets}.
     */
    public ExternalSystem<S, T> credentials(Function<Resource<S, T>, String> secret) {
        return new ExternalSystem<>(settings.withCredentials(secret));
    }

    /**
     * Declares that the system runs in another resource of the same namespace, its <em>host</em>, as the users of a database cluster do. A client
     * finds the server with {@link ExternalCall#host} or {@link ExternalCall#hostPods}.
     *
     * <pre>{@code
     * system.hostedBy(CLUSTER, user -> user.spec().cluster(), "example.com/cluster")
     * }</pre>
     *
     * <ul>
     *   <li>No client is called until the host exists and has a ready pod. The plan waits, and {@code Reconciled} says for what.
     *   <li>A change of the host starts a listing. So does a pod that comes, goes, restarts or changes its readiness, and no plan is made from the listing before.
     *   <li>A deleted resource goes without a call only if the host, its pods and its claims are all gone. While a claim is left, the host could return with
     *       the resource's objects, so the deletion waits and names the claim. The library does not see a backup, or a volume that has outlived its claim.
     *   <li>A resource that has reached its host cannot move to another one, because its objects would stay behind. Its plan waits until the edit is reverted.
     * </ul>
     *
     * <p>The controller references the host, and watches its pods and claims, so the reconciler finds all three in {@code seen.watched}. For that reason a
     * controller can have only one hosted system. Each host counts as a {@link #server}, unless you declare another key.
     *
     * @param name a pure function that gives the host's name
     * @param label the key of a label that the host's pods and claims have, with the host's name as its value. {@link io.operatorlib.Members#labels} gives
     *     such a label, and a StatefulSet puts the labels of its selector on its claims
     */
    public ExternalSystem<S, T> hostedBy(Kind<?, ?> hosts, Function<Resource<S, T>, String> name, String label) {
        if (!hosts.namespaced()) {
            throw new IllegalArgumentException(hosts.kind() + " has no namespace, so it cannot be a host");
        }
        var host = new Host<>(settings.name(), hosts, Objects.requireNonNull(name), new InstanceLabel(label));
        return new ExternalSystem<>(settings.withHost(host)
                .withServer(settings.server()
                        .orElse(resource -> host.locate(resource).toString())));
    }

    /**
     * Declares which server has the objects of a resource, so that one sick server does not hold up the resources of the others. A server
     * gets at most half of the controller's concurrent polls, and half of its workers for writes; one worker cannot be shared. The
     * {@linkplain #callsPerSecond rate limit} and the {@linkplain RetryAfterException pause} then hold for each server apart.
     *
     * <p>With a stated number of workers or polls, two servers that hang take all
     * places. While 16 listings of a server hang despite their interrupt, its further listings fail at once.
     *
     * <pre>{@code
     * system.server(app -> app.meta().namespace() + "/" + app.spec().brokerSecret())
     * }</pre>
     *
     * @param key a pure function that gives the same string for all resources of one server, in any namespace
     */
    public ExternalSystem<S, T> server(Function<Resource<S, T>, String> key) {
        return new ExternalSystem<>(settings.withServer(key));
    }

    /**
     * Leaves the objects of these resources in the system when the resource is deleted. A later resource with the same owner key finds
     * them again. The predicate also ends a deletion that has begun.
     *
     * <p>A system needs this call if one of its kinds {@linkplain ExternalKind#holdsData holds data}.
     * {@code keptIf(resource -> true)} always keeps the objects, and {@code keptIf(resource -> false)} deletes them with their resource, also with
     * {@code kubectl delete --cascade=orphan}.
     */
    public ExternalSystem<S, T> keptIf(Predicate<Resource<S, T>> kept) {
        return new ExternalSystem<>(settings.withKeptIf(kept));
    }

    /** Sets the time between two listings of a resource at rest; by default one minute. */
    public ExternalSystem<S, T> interval(Duration time) {
        return new ExternalSystem<>(settings.withInterval(check("interval", time)));
    }

    /** Sets how long one call of a client may take; by default 30 seconds. */
    public ExternalSystem<S, T> deadline(Duration time) {
        return new ExternalSystem<>(settings.withDeadline(check("deadline", time)));
    }

    /**
     * Declares how long a write can take to show in a listing. The library then lists a resource's objects no earlier than this after its
     * last write, and after the operator's start. Otherwise a cleanup could overlook a new object.
     */
    public ExternalSystem<S, T> listingDelay(Duration time) {
        return new ExternalSystem<>(settings.withListingDelay(check("listingDelay", time)));
    }

    /**
     * Limits the calls of this process, for all resources and all systems of this name together, or for each {@link #server}. The interval grows if listings would
     * use more than half of them.
     */
    public ExternalSystem<S, T> callsPerSecond(double rate) {
        if (!(rate >= 1.0 / LONGEST.toSeconds())) {
            throw new IllegalArgumentException("callsPerSecond must allow at least one call a day, not " + rate);
        }
        return new ExternalSystem<>(settings.withGap(
                Duration.ofNanos((long) Math.ceil(Duration.ofSeconds(1).toNanos() / rate))));
    }

    private static Duration check(String setting, Duration time) {
        if (!time.isPositive() || time.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(setting + " must be positive and at most one day, not " + time);
        }
        return time;
    }

    SystemSettings<S, T> settings() {
        return settings;
    }
}
