package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.enginetests.engine.generated.Model.Violation;
import io.operatorlib.enginetests.engine.generated.Program.Move;
import io.operatorlib.enginetests.engine.generated.Situation.Run;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One run of a program, in a simulation or on a real API server.
 *
 * <p><b>Flow.</b> Start the operator and create a resource → the history → end all faults and revert all edits → delete the
 * resources. The {@link Model} judges the cluster after each move, and while the operator works.
 *
 * <p><b>Limits.</b> {@link StepOrder} and the programs beyond {@link Program#seeded} need the simulation, where nothing changes during a look.
 */
final class Trial {
    /** Longer than the operator's longest delay, that of a list which was refused. */
    private static final Duration PATIENCE = Duration.ofSeconds(150);

    private static final Duration SIMULATED_LOOK = Duration.ofSeconds(1);
    private static final Duration REAL_LOOK = Duration.ofMillis(250);

    /** Longer than the programs' longest delay before a retry. */
    private static final Duration RETRIED = Duration.ofSeconds(5);

    private final @Nullable Sim sim;
    private final Scheduler scheduler;
    private final Situation now;
    private final Cluster cluster;
    private final User user;
    private final Set<String> jobPods = new HashSet<>();
    private volatile @Nullable RunningOperator running;
    private List<Item> objects = List.of();

    private Trial(@Nullable Sim sim, Scheduler scheduler, KubeApi api, Situation now) {
        this.sim = sim;
        this.scheduler = scheduler;
        this.now = now;
        this.cluster = new Cluster(api, now);
        this.user = new User(this, cluster, now);
    }

    static Optional<Violation> simulate(Program program) {
        return simulate(program, UnaryOperator.identity());
    }

    /** @param server changes how the API server answers the operator and the user */
    static Optional<Violation> simulate(Program program, UnaryOperator<KubeApi> server) {
        return simulate(program, server, false, _ -> {});
    }

    static EndState simulateToEnd(Program program) {
        var state = new AtomicReference<EndState>();
        simulate(
                        program,
                        UnaryOperator.identity(),
                        true,
                        trial -> state.set(new EndState(trial.objects, trial.cluster.listWarnings())))
                .ifPresent(found -> {
                    throw new AssertionError(found.getMessage() + "\n" + program);
                });
        return state.get();
    }

    private static Optional<Violation> simulate(
            Program program, UnaryOperator<KubeApi> server, boolean awaitsRetries, Consumer<Trial> beforeDeletion) {
        try (var sim = Sim.seeded(1)) {
            sim.allowRepeatedEffects();
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            SimulatedWorkloads.addTo(
                    cluster,
                    pod -> Readiness.fails(pod)
                            || Situation.TYPO.equals(pod.getContainers().get(0).getImage()));
            var trial = new Trial(
                    sim,
                    sim.scheduler(),
                    server.apply(cluster.server().as(Caller.ADMIN)),
                    new Situation(program, "sim", /* simulated= */ true));
            cluster.server().observe(request -> {
                // a pod can succeed and be deleted between two looks
                if (program.tracksContents()
                        && request.resource().equals("pods")
                        && request.subresource().equals("status")) {
                    trial.cluster.noteSuccesses();
                }
            });
            return trial.play(awaitsRetries, beforeDeletion);
        }
    }

    static Optional<Violation> run(KubeApi api, Situation situation) {
        var trial = new Trial(null, new RealScheduler(), api, situation);
        try {
            return trial.play(false, _ -> {});
        } finally {
            trial.stop();
        }
    }

    /** Describes a failure with the smallest program that breaks the same rule in the simulation. */
    static String explain(long seed, Program program, Violation found) {
        Predicate<Program> fails = smaller ->
                simulate(smaller).filter(other -> other.rule.equals(found.rule)).isPresent();
        if (!fails.test(program)) {
            return "seed " + seed + ", but not in the simulation: " + found.getMessage() + "\n" + program;
        }
        Program least = program.shrink(fails);
        return "seed " + seed + ": " + simulate(least).orElse(found).getMessage() + "\nassertThat(Trial.simulate("
                + least + ")).isEmpty();";
    }

    /** @param awaitsRetries without it, a retry races with the next move, which decides whether a version's children ever exist */
    private Optional<Violation> play(boolean awaitsRetries, Consumer<Trial> beforeDeletion) {
        for (String suffix : List.of("a", "b", "routes", "remote")) {
            cluster.create("/api/v1/namespaces", "{'metadata':{'name':'" + now.namespace(suffix) + "'}}");
        }
        cluster.create(
                "/api/v1/namespaces/" + now.namespace("routes") + "/serviceaccounts",
                "{'metadata':{'name':'route','labels':{'route':'app'}}}");
        var moves = new ArrayList<>(List.of(Move.START, Move.CREATE));
        moves.addAll(now.program.history());
        moves.addAll(List.of(Move.END_FAULTS, Move.START, Move.REVERT));
        try {
            boolean hurried = false;
            for (Move move : moves) {
                cluster.beginMove();
                user.make(move);
                if (hurried) {
                    pause();
                    look();
                } else if (move != Move.HURRY) {
                    settle();
                }
                hurried = move == Move.HURRY;
                if (awaitsRetries && move == Move.END_FAULTS && sim != null) {
                    sim.pass(RETRIED);
                    settle();
                }
            }
            beforeDeletion.accept(this);
            cluster.beginMove();
            user.deleteAll();
            return Optional.empty();
        } catch (Violation violation) {
            return Optional.of(violation);
        }
    }

    /** The objects of the last look. */
    List<Item> objects() {
        return objects;
    }

    boolean isOperatorRunning() {
        return running != null;
    }

    void whileStopped(Runnable change) {
        boolean ran = running != null;
        stop();
        change.run();
        if (ran) {
            start();
        }
    }

    void start() {
        if (running != null) {
            return;
        }
        Operator operator = new ProgramOperator(now, cluster::noteSuccesses).operator();
        if (sim == null) {
            running = operator.start(OperatorEnvironment.of(cluster.connect(), scheduler));
        } else {
            sim.process(
                    "operator-" + now.starts, cluster::connect, ports -> running = operator.start(ports.environment()));
        }
        await("the operator does not start", () -> running != null && running.ready());
    }

    void stop() {
        RunningOperator operator = running;
        if (operator == null) {
            return;
        }
        scheduler.fork("stop", () -> {
            try {
                running = operator.stop(PATIENCE) ? null : operator;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        await("the operator does not stop", () -> running == null);
        now.starts++;
    }

    /** Lists the objects, and stands in for what the cluster lacks: a kubelet, or the controller that releases claims. */
    List<Item> list() {
        List<Item> all = cluster.list();
        for (Item item : all) {
            if (sim == null && item.is("pods") && item.at("status.phase").equals("Pending")) {
                cluster.run(item);
            } else if (sim != null && item.is("persistentvolumeclaims") && item.deleting()) {
                cluster.patch(item.path(), "{'metadata':{'finalizers':null}}");
            }
        }
        return all;
    }

    void look() {
        objects = list();
        for (Item pod : objects.stream().filter(item -> item.is("pods")).toList()) {

            if (pod.at("spec.restartPolicy").equals("Never") && jobPods.add(pod.uid())) {
                now.runs.add(new Run(pod.site(), pod.part(), pod.at("spec.containers.image")));
            }
        }
        if (cluster.isFlooded()) {
            throw user.models().get(0).site.violation("the status is written endlessly");
        }
        user.models().forEach(model -> model.check(objects));
        user.acceptNewSecrets();
    }

    /** Waits until nothing is pending at two looks in a row. */
    void settle() {
        long end = scheduler.nanoTime() + PATIENCE.toNanos();
        boolean calm = false;
        while (true) {
            look();
            Optional<Violation> pending = garbage()
                    .or(() -> running == null
                            ? Optional.empty()
                            : user.models().stream()
                                    .flatMap(model -> model.pending().stream())
                                    .findFirst());
            if (pending.isEmpty() && (calm || running == null)) {
                break;
            }
            if (pending.isPresent() && scheduler.nanoTime() - end > 0) {
                throw pending.get();
            }
            calm = pending.isEmpty();
            pause();
        }
        user.models().forEach(Model::confirm);
    }

    private Optional<Violation> garbage() {
        var gone = new HashSet<>(user.deleted);
        objects.forEach(item -> gone.remove(item.uid()));
        return objects.stream()
                .filter(item -> gone.contains(item.at("metadata.ownerReferences.uid")))
                .findFirst()
                .map(item -> new Violation("a child outlives its owner", item.path()));
    }

    void await(String problem, BooleanSupplier holds) {
        long end = scheduler.nanoTime() + PATIENCE.toNanos();
        while (!holds.getAsBoolean()) {
            if (scheduler.nanoTime() - end > 0) {
                throw user.models().get(0).site.violation(problem);
            }
            pause();
        }
    }

    void pause() {
        if (sim != null) {
            sim.changed();
            sim.pass(SIMULATED_LOOK);
            return;
        }
        try {
            scheduler.sleep(REAL_LOOK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
