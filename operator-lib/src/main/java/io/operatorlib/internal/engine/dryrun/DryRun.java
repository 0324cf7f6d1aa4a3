package io.operatorlib.internal.engine.dryrun;

import io.operatorlib.OperatorEnvironment;
import io.operatorlib.internal.declarations.DeclarationChecks;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.Engine;
import io.operatorlib.internal.engine.EngineSettings;
import io.operatorlib.internal.engine.crds.CrdRegistration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Shows what an operator would do now. Its engine runs with a {@link DryRunKubeApi}, and with handlers that only
 * record the external actions. Each resource is reconciled once, after its external state is known.
 *
 * <p><b>Limits.</b> Imperative reconcilers are left out. Only the next step is shown, not what would follow from it.
 * The server runs validation and admission; it refuses the request if an admission webhook declares side effects.
 */
public final class DryRun {
    /** Short, because a dry run writes nothing that would have to be completed. */
    private static final Duration STOP = Duration.ofSeconds(5);

    /** How long the argument {@code dry-run} waits for the caches, or for one resource: a person waits for its output. */
    private static final Duration WITHOUT_PROGRESS = Duration.ofMinutes(1);

    private final DryRunKubeApi api;
    private final Queue<String> newActions = new ConcurrentLinkedQueue<>();
    private final Map<String, List<String>> changes = new LinkedHashMap<>();
    private final List<String> actions = new ArrayList<>();
    private final Set<String> held = new ConcurrentSkipListSet<>();
    private final Engine engine;

    public DryRun(
            String name,
            List<Declarations<?, ?>> controllers,
            CrdRegistration crds,
            EngineSettings settings,
            OperatorEnvironment environment) {
        DeclarationChecks.requireClusterName(controllers, environment);
        this.api = new DryRunKubeApi(environment.kubeApi());
        List<Declarations<?, ?>> recording = new ArrayList<>();
        for (Declarations<?, ?> controller : controllers) {
            // an imperative reconciler has no plan that could be shown
            if (!controller.isImperative()) {
                recording.add(recording(controller));
            }
        }
        this.engine = new Engine(
                name,
                recording,
                settings,
                crds,
                OperatorEnvironment.of(api, environment.scheduler())
                        .clusterName(environment.clusterName().orElse(""))
                        .meterRegistry(environment.meterRegistry()));
    }

    private <S, T> Declarations<S, T> recording(Declarations<S, T> controller) {
        return controller.redirectActions((action, seen, _) ->
                newActions.add(seen.kind().kind() + " " + seen.resource().key() + ": " + action));
    }

    /** Adds to the output what the last reconcile would do. A plan may copy a password into any object or action. */
    private synchronized void collect(UnaryOperator<String> conceal) {
        api.takeChanges()
                .forEach((request, lines) ->
                        changes.put(request, lines.stream().map(conceal).toList()));
        while (!newActions.isEmpty()) {
            actions.add(conceal.apply(newActions.remove()));
        }
    }

    /**
     * Runs the operator once.
     *
     * @param atMost how long to wait for caches and external state
     * @return the changes as a diff; the last line says whether the time was too short
     */
    public String run(Duration atMost) throws InterruptedException {
        boolean complete =
                engine.once(held::add, secrets -> collect(secrets::conceal)).join(atMost);
        boolean _ = engine.stop(STOP);
        return text(complete);
    }

    /**
     * Runs the operator once for the argument {@code dry-run}. Many resources may take any time, as long as the run makes progress.
     *
     * @throws IllegalStateException after the output, if the run is incomplete
     */
    public void print(Consumer<String> output) throws InterruptedException {
        var progressed = new AtomicBoolean();
        var task = engine.once(held::add, secrets -> {
            collect(secrets::conceal);
            progressed.set(true);
        });
        boolean complete;
        do {
            complete = task.join(WITHOUT_PROGRESS);
        } while (!complete && progressed.getAndSet(false));
        boolean _ = engine.stop(STOP);
        output.accept(text(complete));
        if (!complete) {
            throw new IllegalStateException(
                    "the dry run is incomplete, because no resource was reconciled for " + WITHOUT_PROGRESS.toSeconds()
                            + " seconds: check that the CRDs are installed, that you may list all watched kinds, and that the polls answer");
        }
    }

    private synchronized String text(boolean complete) {
        if (complete) {
            collect(UnaryOperator.identity()); // Events, which are sent later, and are concealed already
        }
        var text = new StringBuilder();
        changes.forEach((request, lines) -> {
            text.append(request).append('\n');
            lines.forEach(line -> text.append("  ").append(line).append('\n'));
        });
        actions.forEach(action -> text.append("ACT ").append(action).append('\n'));
        held.forEach(hold -> text.append("HOLD ").append(hold).append('\n'));
        if (text.isEmpty() && complete) {
            text.append("nothing would be done\n");
        }
        if (!complete) {
            text.append("not everything was known in time: there may be more\n");
        }
        return text.toString();
    }
}
