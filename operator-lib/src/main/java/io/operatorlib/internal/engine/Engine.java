package io.operatorlib.internal.engine;

import io.operatorlib.EventSource;
import io.operatorlib.Kind;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.InformerHealth;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.engine.crds.CrdFollowers;
import io.operatorlib.internal.engine.crds.CrdRegistration;
import io.operatorlib.internal.engine.crds.ResourceHolds;
import io.operatorlib.internal.engine.crds.SchemaCheck;
import io.operatorlib.internal.engine.crds.migration.MigrationScope;
import io.operatorlib.internal.engine.crds.migration.Migrations;
import io.operatorlib.internal.engine.polls.EventSources;
import io.operatorlib.internal.engine.shard.Claims;
import io.operatorlib.internal.engine.shard.ForeignClaims;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.leader.Precedence;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.Leadership;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A running operator.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  STARTING ── CRDs served, caches synced ──▶ WAITING ── {@link #lead}, caches caught up ──▶ RECONCILING
 *      │                                         │                                               │
 *      └────────────────── stop ─────────────────┴───────────────────────────────────────────────┴──▶ STOPPED
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>Nothing is reconciled before all caches of all controllers have synced, their handlers have run, and this
 *       process leads. {@link io.operatorlib.internal.leader.FencedKubeApi} checks the leadership again for each write.
 *   <li>No observation is older than a write of a former leader or process: each cache is filled by a list that began after
 *       this process had become the leader, and external state is polled only from then on.
 *   <li>While the API server does not answer or a cache does not sync, the engine retries, and {@link #ready()} is
 *       false. {@link io.operatorlib.internal.engine.caches.CacheReadiness} has the exception: forbidden namespaces.
 *   <li>While a CRD lacks fields that it had, or is missing, {@link #ready()} is false unless the operator can restore it.
 *   <li>{@link #stop} returns shortly after its time limit. Reconciles that have not ended by then are interrupted.
 *       Even if they ignore that, nothing is written after {@code stop} has returned.
 *   <li>If a thread dies without which the operator cannot work, {@link #healthy()} is false and {@link #problems()} says why.
 *   <li>All threads are daemon threads and end with the engine.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>An engine is started once. To start an operator again, create another engine.
 */
public final class Engine implements RunningOperator {
    private static final Logger LOG = Loggers.get(Engine.class);

    /** A shorter outage of the API server does not make the operator unready. */
    private static final Duration LONGEST_TROUBLE = Duration.ofSeconds(30);

    /** One wait for the election; it is repeated. */
    private static final Duration ELECTION_WAIT = Duration.ofSeconds(30);

    /** An interrupted thread ends at once, unless it runs user code that ignores interrupts. */
    private static final Duration AFTER_INTERRUPT = Duration.ofSeconds(1);

    private final EngineContext context;
    private final Scheduler scheduler;
    private final Caches caches;
    private final Scheduler.Gate elected;
    private final List<ControllerLoop<?, ?>> loops = new ArrayList<>();
    private final List<Declarations<?, ?>> controllers;
    private final CrdFollowers crdFollowers;
    private final EventSources sources;
    private volatile Scheduler.@Nullable Task starter;
    private volatile Scheduler.@Nullable Task claimer;
    private volatile Scheduler.@Nullable Task follower;
    private volatile Scheduler.@Nullable Task schemaFollower;
    private volatile State state = State.STARTING;

    /** Why a CRD cannot be used; empty if there is no problem. */
    private volatile String refused = "";

    private enum State {
        STARTING,
        WAITING,
        RECONCILING,
        STOPPED
    }

    public Engine(
            String name,
            List<Declarations<?, ?>> controllers,
            EngineSettings settings,
            CrdRegistration registration,
            OperatorEnvironment environment) {
        this.context = new EngineContext(name, settings, controllers, registration, environment);
        this.scheduler = context.scheduler;
        this.caches = context.caches;
        this.elected = scheduler.gate();
        this.controllers = controllers;
        this.crdFollowers = new CrdFollowers(context.threads, caches, context.installed, context.holds);
        this.sources = new EventSources(context.threads);
        controllers.forEach(controller -> loops.add(new ControllerLoop<>(controller, context)));
    }

    /** Starts the engine, and returns immediately. */
    public Engine start() {
        starter = context.threads.fork("operator", () -> begin(true, ControllerLoop::start, this::startSources));
        return this;
    }

    private void arrived(ObjectRef resource) {
        loops.stream()
                .filter(loop -> KindRef.of(loop.kind()).equals(resource.kind()))
                .forEach(loop -> loop.arrived(resource.key()));
    }

    private void rewriteStatuses(Kind<?, ?> kind) {
        loops.stream().filter(loop -> loop.kind().equals(kind)).forEach(ControllerLoop::rewriteStatuses);
    }

    private void startSources(SchemaCheck schemas) {
        if (schemas.lacksStatusFields()) {
            schemaFollower = context.threads.fork(
                    "schemas",
                    () -> schemas.followStatusFields(() -> state == State.RECONCILING, this::rewriteStatuses));
        }
        context.claims.ifPresent(claims -> claimer = context.threads.fork(
                "claims", () -> claims.run(this::arrived, context.precedence.orElseThrow()::confirm)));
        context.foreignClaims.ifPresent(claims -> claims.start(this::arrived));
        for (Kind<?, ?> kind :
                loops.stream().map(ControllerLoop::kind).distinct().toList()) {
            for (EventSource source : context.settings.of(kind).sources()) {
                sources.start(kind.plural(), source, key -> trigger(kind, key));
            }
        }
    }

    /**
     * Instead of {@link #start} and {@link #lead}: reconciles each resource once, in a thread that then ends. No CRD is registered.
     *
     * @param held receives each resource that is held back, with the reason
     * @param progress runs after each resource, with the Secrets that it has seen
     */
    public Scheduler.Task once(Consumer<String> held, Consumer<SeenSecrets> progress) {
        context.fenced.lead(Leadership.uncontested());
        var task = context.threads.fork("operator", () -> {
            if (readCrds(held)) {
                begin(false, loop -> loop.once(held, progress), _ -> context.claims.ifPresent(Claims::claimAll));
            }
        });
        starter = task;
        return task;
    }

    /** Retries as long as the caches would. Returns false if the engine was stopped. */
    private boolean readCrds(Consumer<String> held) {
        try {
            while (true) {
                try {
                    context.holds.readOnce().forEach(held);
                    return true;
                } catch (ApiException | KubeApi.NoReplyException e) {
                    LOG.warn("a CRD could not be read and will be retried problem=\"{}\"", e.getMessage());
                    scheduler.sleep(ResourceHolds.RECHECK);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** What is done with each controller once all caches have synced. */
    @FunctionalInterface
    private interface Work {
        void on(ControllerLoop<?, ?> loop) throws InterruptedException;
    }

    /** @param exclusive whether CRDs are registered, and other installations are excluded; not in a dry run */
    private void begin(boolean exclusive, Work work, Consumer<SchemaCheck> afterwards) {
        CrdRegistration registration = exclusive ? context.ownCrds : context.ownCrds.withoutCrds();
        var schemas = new SchemaCheck(
                new KubeClient(context.unfenced), context.installed, scheduler, registration, controllers);
        var scope = new MigrationScope(
                controllers,
                context.settings.namespaces(),
                context.settings.namespaceLabels(),
                registration::conversionOf);
        var migrations = new Migrations(registration, scope, context.installed, scheduler);
        try {
            register(registration, migrations);
            boolean listsAsLeader = context.fenced.hasLed();
            caches.start();
            context.claims.ifPresent(claims -> claims.start(context.meters));
            var precedence = context.precedence.filter(_ -> exclusive);
            precedence.ifPresent(Precedence::confirm); // a Lease's duration passes while this replica waits for its own
            if (exclusive) {
                context.foreignClaims.ifPresent(ForeignClaims::respect);
            }
            crdFollowers.start(context.unfenced, registration);
            long began = scheduler.nanoTime();
            context.readiness.awaitSynced(() -> state == State.STARTING);
            LOG.info(
                    "all caches have synced caches={} ms={}",
                    caches.size(),
                    Duration.ofNanos(scheduler.nanoTime() - began).toMillis());
            context.codec.use(schemas.await(problem -> refused = problem));
            if (!enter(State.STARTING, State.WAITING)) {
                return;
            }
            for (long ticket = elected.ticket(); !context.fenced.hasLed(); ticket = elected.ticket()) {
                elected.await(ticket, ELECTION_WAIT);
            }
            if (precedence.isPresent()) {
                precedence.get().await(() -> state == State.WAITING);
                follower = context.threads.fork("precedence", precedence.get()::follow);
            }
            if (!listsAsLeader || precedence.isPresent()) {
                catchUp();
            }
            if (enter(State.WAITING, State.RECONCILING)) {
                for (ControllerLoop<?, ?> loop : loops) {
                    work.on(loop);
                }
                afterwards.accept(schemas);
                LOG.info("reconciling controllers={}", loops.size());
                migrations.run(context.fenced);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void register(CrdRegistration registration, Migrations migrations) throws InterruptedException {
        for (Crd each : registration.crds()) {
            Crd crd = registration.preparation().prepared(each);
            migrations.ofMetadata(context.unfenced).runBeforeRegistration(crd);
            registration.register(crd, context.unfenced, scheduler, context.installed, problem -> refused = problem);
        }
    }

    private void catchUp() throws InterruptedException {
        long began = scheduler.nanoTime();
        context.readiness.catchUp(() -> state == State.WAITING);
        LOG.info(
                "all caches have caught up ms={}",
                Duration.ofNanos(scheduler.nanoTime() - began).toMillis());
    }

    private boolean enter(State from, State to) {
        synchronized (loops) {
            if (state != from) {
                return false;
            }
            state = to;
            return true;
        }
    }

    /** Lets reconciles begin as soon as the caches have synced, and write while this leadership lasts. */
    public Engine lead(Leadership leadership) {
        context.fenced.lead(
                context.precedence.map(other -> other.limit(leadership)).orElse(leadership));
        elected.open();
        return this;
    }

    /** Tells whether this engine can use the Lease. One that has given way to another installation has to be replaced. */
    boolean mayLead() {
        return ready()
                && healthy()
                && context.precedence.filter(Precedence::lost).isEmpty();
    }

    @Override
    public boolean stop(Duration atMost) throws InterruptedException {
        boolean ended = stopWork(atMost);
        caches.stop();
        return joinInformers(AFTER_INTERRUPT) && ended;
    }

    /** Stops everything that may write. The caches stay up to date until {@link #stop}. */
    boolean stopWork(Duration atMost) throws InterruptedException {
        synchronized (loops) {
            state = State.STOPPED;
        }
        sources.stop();
        loops.forEach(ControllerLoop::stop);
        List<Scheduler.Task> following = crdFollowers.stop();
        context.claims.ifPresent(Claims::stop);
        Scheduler.Task starting = starter;
        if (starting != null) {
            starting.interrupt();
        }
        var tasks = new ArrayList<Scheduler.Task>();
        loops.forEach(loop -> tasks.addAll(loop.tasks()));
        tasks.addAll(following);
        Stream.concat(Stream.ofNullable(claimer), Stream.ofNullable(schemaFollower))
                .forEach(task -> {
                    task.interrupt();
                    tasks.add(task);
                });
        context.foreignClaims.flatMap(ForeignClaims::stop).ifPresent(tasks::add);

        boolean ended = join(tasks, atMost);
        context.precedence.ifPresent(Precedence::stop);
        Optional.ofNullable(follower).ifPresent(Scheduler.Task::interrupt);
        loops.forEach(ControllerLoop::close);
        caches.removeMeters();
        if (!ended) {
            tasks.forEach(Scheduler.Task::interrupt);
            ended = join(tasks, AFTER_INTERRUPT);
        }
        return ended && !hasHangingWork();
    }

    /** Tells whether a reconcile has ignored the interrupt at its deadline, and still runs. */
    boolean hasHangingWork() {
        return !loops.stream().allMatch(ControllerLoop::ended);
    }

    private boolean join(List<Scheduler.Task> tasks, Duration atMost) throws InterruptedException {
        long end = scheduler.nanoTime() + atMost.toNanos();
        boolean ended = true;
        for (Scheduler.Task task : tasks) {
            ended &= task.join(left(end));
        }
        return ended;
    }

    private boolean joinInformers(Duration atMost) throws InterruptedException {
        long end = scheduler.nanoTime() + atMost.toNanos();
        boolean ended = true;
        for (Informer informer : context.informers()) {
            ended &= informer.join(left(end));
        }
        return ended;
    }

    private Duration left(long end) {
        return Duration.ofNanos(Math.max(0, end - scheduler.nanoTime()));
    }

    @Override
    public boolean healthy() {
        return context.threads.deaths().isEmpty() && loops.stream().allMatch(ControllerLoop::healthy);
    }

    @Override
    public boolean trigger(Kind<?, ?> kind, ResourceKey key) {
        KindRef wanted = KindRef.of(kind);
        var concerned = loops.stream()
                .filter(loop -> KindRef.of(loop.kind()).equals(wanted))
                .toList();
        if (concerned.isEmpty()) {
            throw new IllegalArgumentException("no controller of this operator reconciles " + kind);
        }
        if (state != State.RECONCILING || context.fenced.remaining().isZero()) {
            return false;
        }
        concerned.forEach(loop -> loop.trigger(key));
        return true;
    }

    @Override
    public Optional<String> explain(String plural, ResourceKey key) {
        return loops.stream()
                .flatMap(loop -> loop.explain(plural, key).stream())
                .findFirst();
    }

    @Override
    public List<String> waitingCalls() {
        return loops.stream().flatMap(loop -> loop.describeWaiting().stream()).toList();
    }

    @Override
    public List<String> problems() {
        var problems = new ArrayList<>(context.threads.deaths());
        String refusal = refused;
        if (!refusal.isEmpty()) {
            problems.add(refusal);
        }
        problems.addAll(context.installed.problems());
        if (context.fenced.hasLed()) {
            context.precedence.flatMap(Precedence::problem).ifPresent(problems::add);
        }
        context.foreignClaims.flatMap(ForeignClaims::problem).ifPresent(problems::add);
        for (Informer informer : context.informers()) {
            InformerHealth health = informer.health();
            if (!current(health)) {
                problems.add("cannot watch " + health.what() + ": " + health.problem());
            }
        }
        loops.forEach(loop -> problems.addAll(loop.problems()));
        return problems;
    }

    @Override
    public boolean ready() {
        return (state == State.WAITING || state == State.RECONCILING)
                && context.installed.problems().isEmpty()
                && context.informers().stream()
                        .allMatch(informer -> current(informer.health()) || context.readiness.isSkipped(informer));
    }

    private boolean current(InformerHealth health) {
        return health.healthy()
                || (health.synced() && scheduler.nanoTime() - health.since() < LONGEST_TROUBLE.toNanos());
    }
}
