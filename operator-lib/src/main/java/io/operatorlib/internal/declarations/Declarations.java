package io.operatorlib.internal.declarations;

import io.operatorlib.ActionHandler;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Measure;
import io.operatorlib.Reconciler;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * Everything that a controller declares. The engine reads it as it is, and tells controllers apart by the identity of this value.
 *
 * <p>To add a declaration, add an attribute here, and a method of {@code Controller} that sets it. {@link #whileDeleted} is an example.
 */
@Value.Immutable
@Value.Style(jdkOnly = true)
public abstract class Declarations<S, T> {
    /** The usual number of workers. More would mostly wait for the API server together. */
    public static final int WORKERS = 4;

    /** The usual deadline of a poll: long enough for a slow answer, and short enough to notice a dead system within seconds. */
    public static final Duration POLL_DEADLINE = Duration.ofSeconds(5);

    /** The usual deadline of a reconcile, which allows for many steps at a slow API server. */
    public static final Duration DEADLINE = Duration.ofMinutes(2);

    @Value.Parameter
    public abstract Kind<S, T> kind();

    /** Empty if the controller has none. */
    @Value.Default
    public String name() {
        return "";
    }

    /** Empty until the author has set it. */
    public abstract Optional<Reconciler<S, T>> declaredReconciler();

    /** In the order of their declaration. */
    public abstract List<DeclaredCleanup<S, T>> declaredCleanups();

    /** Plans for a deleted resource for which no cleanup is due. */
    public abstract Optional<Reconciler<S, T>> whileDeleted();

    /** The first one that accepts an action gets the action. */
    public abstract List<DeclaredHandler<S, T>> handlers();

    public abstract List<Selection<?, ?>> owned();

    /** Also the references, and one for all needed Secrets. */
    public abstract List<Watch<S, T, ?, ?>> watches();

    public abstract List<SecretNeed<S, T>> secretNeeds();

    /** Also one for each kind of external objects. */
    public abstract List<DeclaredPoll<S, T>> polls();

    public abstract List<Lookup<S, T, ?>> lookups();

    public abstract Optional<DeclaredMembers> members();

    @Value.Default
    public Function<Resource<S, T>, List<Measure>> gauges() {
        return _ -> List.of();
    }

    /** The most reconciles at a time, if the author has stated it. It allows no extra thread. */
    public abstract Optional<Integer> workerLimit();

    /** The most open polls at a time, if the author has stated it. It allows no extra thread. */
    public abstract Optional<Integer> pollLimit();

    /** Whether the polls of different resources call different servers. */
    @Value.Default
    public boolean serverPerResource() {
        return false;
    }

    @Value.Default
    public Duration deadline() {
        return DEADLINE;
    }

    /** In the order in which they run. */
    @Value.Derived
    public List<DeclaredCleanup<S, T>> cleanups() {
        return DeclaredCleanup.sort(declaredCleanups());
    }

    /** Those of the cleanups. */
    @Value.Derived
    public List<String> finalizers() {
        return declaredCleanups().stream().map(DeclaredCleanup::finalizer).toList();
    }

    /** The reconciler of a controller that an operator has accepted. */
    public Reconciler<S, T> reconciler() {
        return declaredReconciler().orElseThrow();
    }

    public int workers() {
        return workerLimit().orElse(WORKERS);
    }

    /** Tells whether the reconciler writes by itself, and makes no plans. */
    public boolean isImperative() {
        return reconciler() instanceof ImperativeReconciler;
    }

    /** The selections of the owned objects, and then those of the watched objects. */
    public Stream<Selection<?, ?>> selections() {
        return Stream.concat(owned().stream(), watches().stream().map(Watch::selection));
    }

    /** The kinds of which polls and lookups request single objects. */
    public List<KindRef> requestedKinds() {
        Stream<KindRef> read = polls().stream()
                .flatMap(poll -> poll.source() instanceof DeclaredPoll.Reads<S, T, ?> reads
                        ? Stream.of(reads.kind())
                        : Stream.empty());
        return Stream.concat(read, lookups().stream().map(Lookup::kind)).toList();
    }

    /** The kinds of all external systems. */
    public List<DeclaredPoll.ExternalObjects<S, T, ?>> externalKinds() {
        return DeclaredPoll.findExternalKinds(polls());
    }

    /** The finalizers that the controller puts on Secrets. */
    public List<String> secretFinalizers() {
        return secretNeeds().stream()
                .map(need -> need.finalizer(KindRef.of(kind())))
                .toList();
    }

    /** A copy that passes the actions of all families to one handler, in place of their own. */
    public Declarations<S, T> redirectActions(ActionHandler<ExternalAction, S, T> handler) {
        return ImmutableDeclarations.copyOf(this)
                .withHandlers(handlers().stream()
                        .map(own -> new DeclaredHandler<>(own.family(), own.deadline(), handler))
                        .toList());
    }

    /**
     * A copy in which a poll has one more input.
     *
     * @param call the author's, for the message
     */
    public ImmutableDeclarations<S, T> addPollInput(Class<?> type, PollInput<S, T> input, String call) {
        if (polls().stream().noneMatch(poll -> poll.type().equals(type))) {
            throw new IllegalArgumentException("the controller of " + kind() + " does not poll " + type.getSimpleName()
                    + ": add .polls(" + type.getSimpleName() + ".class, ...) before " + call);
        }
        return ImmutableDeclarations.copyOf(this)
                .withPolls(polls().stream()
                        .map(poll -> poll.type().equals(type) ? poll.with(input) : poll)
                        .toList());
    }

    /** A copy with one more cleanup. */
    public ImmutableDeclarations<S, T> addCleanup(DeclaredCleanup<S, T> cleanup) {
        Names.requireQualified("a finalizer", cleanup.finalizer());
        if (finalizers().contains(cleanup.finalizer())) {
            throw new IllegalArgumentException("the finalizer " + cleanup.finalizer()
                    + " has a cleanup already: join the two plans with Plan.and");
        }
        return ImmutableDeclarations.copyOf(this).withDeclaredCleanups(plus(declaredCleanups(), cleanup));
    }

    /** A copy that needs further Secrets. All needs share one reference. */
    public ImmutableDeclarations<S, T> addSecretNeed(SecretNeed<S, T> need) {
        if (!kind().namespaced()) {
            throw new IllegalArgumentException(
                    kind().kind() + " has no namespace for Secrets: give the credentials to the operator itself");
        }
        if (secretNeeds().stream().anyMatch(other -> other.cleanup().equals(need.cleanup()))) {
            throw new IllegalArgumentException(
                    "the cleanup " + need.cleanup() + " has its Secrets already: name them all in one call");
        }
        List<SecretNeed<S, T>> needs = plus(secretNeeds(), need);
        var all = new ArrayList<>(watches());
        all.removeIf(watch -> watch.selection().equals(NeededSecret.SELECTION));
        all.add(new Watch.ByReference<>(
                NeededSecret.SELECTION,
                (Resource<S, T> resource) -> needs.stream()
                        .flatMap(each -> each.names().apply(resource).stream())
                        .map(name -> new ResourceKey(resource.meta().namespace(), name))
                        .collect(Collectors.toSet())));
        return ImmutableDeclarations.copyOf(this).withSecretNeeds(needs).withWatches(all);
    }

    /** A copy of a list with one more element. */
    public static <E> List<E> plus(List<E> list, E more) {
        return Stream.concat(list.stream(), Stream.of(more)).toList();
    }
}
