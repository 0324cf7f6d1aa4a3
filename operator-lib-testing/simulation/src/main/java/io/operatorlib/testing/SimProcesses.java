package io.operatorlib.testing;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.internal.api.Effects;
import io.operatorlib.testing.internal.api.Network;
import io.operatorlib.testing.internal.api.WatchEventLog;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.kernel.ProcessRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts the programs of a simulation, and restarts those of the operator after each crash. */
final class SimProcesses {
    private final Kernel kernel;
    private final Effects effects;
    private final WatchEventLog watchEvents;
    private final Network operatorNetwork;
    private final List<SimProcess> operators = new ArrayList<>();
    private final List<ProcessRun> operatorRuns = new ArrayList<>();
    private int starts;
    private @Nullable Duration absence;

    /**
     * @param effects the effects of the operator
     * @param watchEvents the events that the operator receives
     * @param operatorNetwork the connection between all replicas of the operator and the API server
     */
    SimProcesses(Kernel kernel, Effects effects, WatchEventLog watchEvents, Network operatorNetwork) {
        this.kernel = kernel;
        this.effects = effects;
        this.watchEvents = watchEvents;
        this.operatorNetwork = operatorNetwork;
    }

    /** The ports of the test itself. */
    SimPorts ofTest(Supplier<KubeApi> server) {
        return new SimPorts(
                kernel, kernel.driver().process, server, new Effects(kernel), Optional.empty(), new Network(kernel));
    }

    /** Starts a program that does not belong to the operator. */
    SimProcess start(String name, Supplier<KubeApi> server, Program program) {
        var network = new Network(kernel);
        var process = begin(name, server, program, new Effects(kernel), Optional.empty(), network);
        return new SimProcess(kernel, process, network);
    }

    /** See {@link Sim#part}. */
    SimProcess part(
            String name, Supplier<KubeApi> server, Program program, Predicate<ApiRequest> counts, Runnable crashed) {
        var network = new Network(kernel);
        var process = begin(name, server, program, effects.shared(counts), Optional.empty(), network);
        process.whenCrashed(() -> kernel.fork(kernel.driver().process, name + "-crashed", crashed));
        return new SimProcess(kernel, process, network);
    }

    /** See {@link Sim#operator(Supplier, Program, Predicate)}. */
    void operator(Supplier<KubeApi> server, Program program, Predicate<ApiRequest> counts) {
        operator(server, program, effects.shared(counts), new Network(kernel, operatorNetwork));
    }

    private void operator(Supplier<KubeApi> server, Program program, Effects own, Network network) {
        var next = begin("operator-" + ++starts, server, program, own, Optional.of(watchEvents), network);
        var process = new SimProcess(kernel, next, network);
        operators.add(process);
        operatorRuns.add(next);
        next.markAsOperator();
        next.whenCrashed(() -> {
            operators.remove(process);
            operatorRuns.remove(next);
            Duration away = absence;
            absence = operators.isEmpty() ? null : absence; // it is meant for all replicas
            kernel.fork(kernel.driver().process, "restart", () -> {
                var wait = away == null ? own.restart() : away;
                try {
                    kernel.driver().process.scheduler().sleep(wait);
                } catch (InterruptedException e) {
                    throw new IllegalStateException("this thread is never interrupted", e);
                }
                operator(server, program, own, network);
            });
        });
    }

    private ProcessRun begin(
            String name,
            Supplier<KubeApi> server,
            Program program,
            Effects own,
            Optional<WatchEventLog> seen,
            Network network) {
        var process = new ProcessRun(kernel, name, kernel.newRandom());
        var ports = new SimPorts(kernel, process, server, own, seen, network);
        kernel.fork(process, "main", () -> {
            try {
                program.start(ports);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException(name + " did not start", e);
            }
        });
        return process;
    }

    /** The processes of the operator that run now. */
    List<SimProcess> operators() {
        return List.copyOf(operators);
    }

    /** What the programs do now, for a report: the operator's last exception, and what each thread waits for. */
    String describe() {
        return operatorRuns.stream().map(ProcessRun::lastException).collect(Collectors.joining()) + kernel.waiting();
    }

    /** The number of starts of the operator so far, over all replicas. */
    int starts() {
        return starts;
    }

    /**
     * Crashes all replicas of the operator.
     *
     * @param away how long they are down; null for the delay of the last crash point
     */
    void crash(@Nullable Duration away) {
        if (starts == 0) {
            throw new IllegalStateException("no operator was started");
        }
        absence = away == null ? absence : away;
        operators().forEach(SimProcess::crash);
    }
}
