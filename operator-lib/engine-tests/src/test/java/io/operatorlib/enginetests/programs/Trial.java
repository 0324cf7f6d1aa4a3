package io.operatorlib.enginetests.programs;

import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.enginetests.programs.Model.Violation;
import io.operatorlib.enginetests.programs.Program.Move;
import io.operatorlib.enginetests.programs.Program.Trait;
import io.operatorlib.enginetests.programs.Situation.Run;
import io.operatorlib.enginetests.programs.Situation.Spec;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    private final Model first;
    private final Model twin;
    private final Set<String> jobPods = new HashSet<>();
    private final Set<String> deleted = new HashSet<>();
    private volatile @Nullable RunningOperator running;
    private List<Item> objects = List.of();

    private Trial(@Nullable Sim sim, Scheduler scheduler, KubeApi api, Situation now) {
        this.sim = sim;
        this.scheduler = scheduler;
        this.now = now;
        this.cluster = new Cluster(api, now);
        this.first = new Model(now, now.namespace("a"));
        this.twin = new Model(now, now.namespace("b"));
    }

    static Optional<Violation> simulate(Program program) {
        return simulate(program, UnaryOperator.identity());
    }

    /** @param server changes how the API server answers the operator and the user */
    static Optional<Violation> simulate(Program program, UnaryOperator<KubeApi> server) {
        return simulate(program, server, false, any -> {});
    }

    /** The objects of a program after all faults have ended, without what chance decides. */
    static List<String> simulateEndState(Program program) {
        var state = new ArrayList<String>();
        simulate(
                        program,
                        UnaryOperator.identity(),
                        true,
                        objects -> objects.stream()
                                .filter(item -> !item.is("pods"))
                                .map(Trial::describe)
                                .forEach(state::add))
                .ifPresent(found -> {
                    throw new AssertionError(found.getMessage() + "\n" + program);
                });
        return state;
    }

    private static String describe(Item item) {
        var conditions = item.conditions("").stream()
                .map(each -> each.at("type") + "=" + each.at("status") + " " + each.at("reason"))
                .sorted()
                .toList();
        return String.join(
                " ",
                item.path(),
                item.at("metadata.labels"),
                item.at(item.is("jobs") ? "spec.template.spec" : "spec"),
                item.is("secrets") ? "" : item.at("data"),
                conditions.toString());
    }

    private static Optional<Violation> simulate(
            Program program,
            UnaryOperator<KubeApi> server,
            boolean awaitsRetries,
            Consumer<List<Item>> beforeDeletion) {
        try (var sim = Sim.seeded(1)) {
            sim.allowRepeatedEffects();
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            SimulatedWorkloads.addTo(cluster);
            return new Trial(
                            sim,
                            sim.scheduler(),
                            server.apply(cluster.server().as(Caller.ADMIN)),
                            new Situation(program, "sim"))
                    .play(awaitsRetries, beforeDeletion);
        }
    }

    static Optional<Violation> run(KubeApi api, Situation situation) {
        var trial = new Trial(null, new RealScheduler(), api, situation);
        try {
            return trial.play(false, any -> {});
        } finally {
            trial.stop();
        }
    }

    /** Describes a failure with the smallest program that breaks the same rule in the simulation. */
    static String explain(long seed, Violation found) {
        Predicate<Program> fails = program ->
                simulate(program).filter(other -> other.rule.equals(found.rule)).isPresent();
        Program program = Program.seeded(seed);
        if (!fails.test(program)) {
            return "seed " + seed + ", but not in the simulation: " + found.getMessage() + "\n" + program;
        }
        Program least = program.shrink(fails);
        return "seed " + seed + ": " + simulate(least).orElse(found).getMessage() + "\nassertThat(Trial.simulate("
                + least + ")).isEmpty();";
    }

    /** @param awaitsRetries without it, a retry races with the next move, which decides whether a version's children ever exist */
    private Optional<Violation> play(boolean awaitsRetries, Consumer<List<Item>> beforeDeletion) {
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
            for (Move move : moves) {
                makeAndSettle(move);
                if (awaitsRetries && move == Move.END_FAULTS && sim != null) {
                    sim.pass(RETRIED);
                    settle();
                }
            }
            beforeDeletion.accept(objects);
            makeAndSettle(Move.DELETE);
            delete(twin);
            settle();
            return Optional.empty();
        } catch (Violation violation) {
            return Optional.of(violation);
        }
    }

    private void makeAndSettle(Move move) {
        cluster.beginMove();
        make(move);
        settle();
    }

    private void make(Move move) {
        Spec spec = now.spec;
        boolean namespaced = !now.program.is(Trait.CLUSTER_SCOPED);
        switch (move) {
            case NEXT_VERSION -> edit(new Spec(spec.version() + 1, spec.extras(), spec.open()));
            case TOGGLE_EXTRAS -> edit(new Spec(spec.version(), !spec.extras(), spec.open()));
            case TOGGLE_OPEN -> edit(new Spec(spec.version(), spec.extras(), !spec.open()));
            case REVERT -> edit(Spec.FIRST);
            case REFUSE -> now.refusing = true;
            case REFUSE_METADATA -> now.refusingMetadata = true;
            case FORBID -> whileStopped(() -> now.forbidding = true);
            case END_FAULTS -> {
                now.refusing = false;
                now.refusingMetadata = false;
                now.forbidding = false;
            }
            case REPLACE -> replace();
            case RESTORE -> whileStopped(() -> restore(false));
            case RESTORE_ELSEWHERE ->
                whileStopped(() -> restore(namespaced && twin.resource().isEmpty()));
            case DELETE_FINISHED_JOBS ->
                objects.stream()
                        .filter(item -> item.is("jobs")
                                && !item.at("status.completionTime").isEmpty())
                        .forEach(cluster::delete);
            case LOSE_SECRETS -> loseSecrets();
            case DELETE -> delete(first);
            case CREATE -> create(first);
            case CREATE_TWIN -> create(namespaced ? twin : first);
            case STOP -> stop();
            case START -> start();
            case NEXT_RELEASE -> whileStopped(() -> now.release++);
            case REORDER_CONTROLLERS -> whileStopped(() -> now.reordered = !now.reordered);
            case ADD_CONTROLLER -> whileStopped(() -> now.secondController = true);
        }
    }

    private String spec() {
        return "'spec':{'version':%s,'extras':%s,'open':%s}"
                .formatted(now.spec.version(), now.spec.extras(), now.spec.open());
    }

    private String manifest(Model model) {
        return "{'apiVersion':'%s/v1','kind':'App','metadata':{'name':'app','labels':{'run':'%s','site':'%s'}},%s}"
                .formatted(now.group(), now.id, model.site, spec());
    }

    private void create(Model model) {
        if (model.resource().isEmpty()) {
            cluster.create(
                    cluster.collection("apps", now.program.is(Trait.CLUSTER_SCOPED) ? "" : model.site),
                    manifest(model));
        }
    }

    private void edit(Spec spec) {
        now.spec = spec;
        objects.stream()
                .filter(item -> item.is("apps"))
                .forEach(item -> cluster.patch(item.path(), "{" + spec() + "}"));
    }

    private void replace() {
        first.onReplace();
        await("the resource keeps changing", () -> {
            look();
            // a replace also removes the finalizers, which would end a deletion
            return first.resource()
                    .filter(item -> !item.deleting())
                    .map(item -> cluster.replace(item, manifest(first)))
                    .orElse(true);
        });
    }

    private void loseSecrets() {
        if (now.hasFaults() || !first.succeeds()) {
            return;
        }
        var secrets = objects.stream()
                .filter(item -> item.is("secrets") && item.site().equals(first.site))
                .toList();
        first.secretsLost = true;
        secrets.forEach(cluster::delete);
        settle();
        secrets.forEach(secret -> cluster.restore(secret, first.site));
        first.secretsLost = false;
    }

    private void delete(Model model) {
        model.onDelete();
        model.resource().ifPresent(resource -> {
            deleted.add(resource.uid());
            cluster.delete(resource);
        });
    }

    /** Loses the first resource with all its objects, and restores them from a backup that has no Jobs and pods. */
    private void restore(boolean elsewhere) {
        look();
        if (first.resource().filter(item -> !item.deleting()).isEmpty()) {
            return;
        }
        String from = first.site;
        String to = elsewhere ? twin.site : from;
        var saved = new ArrayList<>(objects);
        saved.removeIf(item -> !item.site().equals(from));
        Collections.reverse(saved);
        cluster.patch(first.resource().orElseThrow().path(), "{'metadata':{'finalizers':null}}");
        await("the lost objects stay", () -> {
            var left = list().stream().filter(item -> item.site().equals(from)).toList();
            left.forEach(cluster::delete);
            return left.isEmpty();
        });
        var uids = new HashMap<String, String>();
        for (Item item : saved) {
            boolean skipped = item.is("jobs")
                    || item.is("pods")
                    || item.deleting()
                    || (elsewhere && item.is("clusterrolebindings"));
            uids.put(item.uid(), skipped ? "" : cluster.restore(item, to));
        }
        first.onRestore(uids);
        if (elsewhere) {
            first.site = to;
            twin.site = from;
            now.runs.replaceAll(run -> new Run(to, run.part(), run.input()));
        }
    }

    private void whileStopped(Runnable change) {
        boolean ran = running != null;
        stop();
        change.run();
        if (ran) {
            start();
        }
    }

    private void start() {
        if (running != null) {
            return;
        }
        Operator operator = new ProgramOperator(now).operator();
        if (sim == null) {
            running = operator.start(OperatorEnvironment.of(cluster.connect(), scheduler));
        } else {
            sim.process(
                    "operator-" + now.starts, cluster::connect, ports -> running = operator.start(ports.environment()));
        }
        await("the operator does not start", () -> running != null && running.ready());
    }

    private void stop() {
        RunningOperator operator = running;
        if (operator == null) {
            return;
        }
        scheduler.fork("stop", () -> {
            try {
                running = operator.stop(PATIENCE) ? null : operator;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        await("the operator does not stop", () -> running == null);
        now.starts++;
    }

    /** Lists the objects, and stands in for what the cluster lacks: a kubelet, or the controller that releases claims. */
    private List<Item> list() {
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

    private void look() {
        objects = list();
        for (Item pod : objects.stream().filter(item -> item.is("pods")).toList()) {

            if (pod.at("spec.restartPolicy").equals("Never") && jobPods.add(pod.uid())) {
                now.runs.add(new Run(pod.site(), pod.part(), pod.at("spec.containers.image")));
            }
        }
        if (cluster.isFlooded()) {
            throw first.violation("the status is written endlessly");
        }
        first.check(objects);
        twin.check(objects);
    }

    /** Waits until nothing is pending at two looks in a row. */
    private void settle() {
        long end = scheduler.nanoTime() + PATIENCE.toNanos();
        boolean calm = false;
        while (true) {
            look();
            Optional<Violation> pending = garbage()
                    .or(() ->
                            running == null ? Optional.empty() : first.pending().or(twin::pending));
            if (pending.isEmpty() && (calm || running == null)) {
                break;
            }
            if (pending.isPresent() && scheduler.nanoTime() - end > 0) {
                throw pending.get();
            }
            calm = pending.isEmpty();
            pause();
        }
        first.confirm();
        twin.confirm();
    }

    private Optional<Violation> garbage() {
        var gone = new HashSet<>(deleted);
        objects.forEach(item -> gone.remove(item.uid()));
        return objects.stream()
                .filter(item -> gone.contains(item.at("metadata.ownerReferences.uid")))
                .findFirst()
                .map(item -> new Violation("a child outlives its owner", item.path()));
    }

    private void await(String problem, BooleanSupplier holds) {
        long end = scheduler.nanoTime() + PATIENCE.toNanos();
        while (!holds.getAsBoolean()) {
            if (scheduler.nanoTime() - end > 0) {
                throw new Violation(problem, "after " + PATIENCE);
            }
            pause();
        }
    }

    private void pause() {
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
