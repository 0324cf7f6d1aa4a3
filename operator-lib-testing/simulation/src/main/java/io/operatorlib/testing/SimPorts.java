package io.operatorlib.testing;

import io.operatorlib.OperatorEnvironment;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.spi.Tracing;
import io.operatorlib.testing.internal.api.Effects;
import io.operatorlib.testing.internal.api.Network;
import io.operatorlib.testing.internal.api.SimKubeApi;
import io.operatorlib.testing.internal.api.WatchEventLog;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.kernel.ProcessRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Everything that one run of a simulated program uses: the Kubernetes API, clocks, threads and random numbers. The adapter
 * of an external system makes each of its calls through {@link #call} or {@link #effect}, so that other threads run and
 * faults are injected there.
 */
public final class SimPorts {
    private final Kernel kernel;
    private final ProcessRun process;
    private final KubeApi kubeApi;
    private final Effects effects;

    // set by SimCluster
    Tracing tracing = Tracing.NONE;

    SimPorts(
            Kernel kernel,
            ProcessRun process,
            Supplier<KubeApi> kubeApi,
            Effects effects,
            Optional<WatchEventLog> events,
            Network network) {
        this.kernel = kernel;
        this.process = process;
        this.effects = effects;
        this.kubeApi = new SimKubeApi(kernel, process, kubeApi, effects, events, network);
    }

    /** The Kubernetes API, behind a simulated network. */
    public KubeApi kubeApi() {
        return kubeApi;
    }

    /** The clocks, threads and random numbers. */
    public Scheduler scheduler() {
        return process.scheduler();
    }

    /** What an operator or an elector in this program is started with: its API client, its scheduler, and {@code test} as the name of the cluster. */
    public OperatorEnvironment environment() {
        return OperatorEnvironment.of(kubeApi(), scheduler())
                .clusterName("test")
                .tracing(tracing);
    }

    /** The name of this run of the program, for example {@code operator-2} after the first restart. */
    public String incarnation() {
        return process.name();
    }

    /**
     * Calls an external system without changing it. Other threads run first. During a simulated outage, the call throws
     * an {@code UncheckedIOException}.
     *
     * @param what the call's name in the event log
     */
    public <R> R call(String what, Supplier<R> body) {
        return call(what, body, () -> new UncheckedIOException(new IOException("the external system is down")));
    }

    /**
     * Like {@link #call(String, Supplier)}, with the exception of your client.
     *
     * @param what the call's name, with the name of what it reads
     * @param body must change nothing, because checks repeat it to see what a deletion has left behind
     * @param noReply makes the exception for an outage, as for {@link #effect}
     */
    public <R> R call(String what, Supplier<R> body, Supplier<? extends RuntimeException> noReply) {
        kernel.enter(process);
        kernel.pass();
        kernel.log(what, 0);
        kernel.current().recordCall();
        if (process.isOperator() && kernel.external().refusesRead()) {
            throw refuse(what, noReply);
        }
        R answer = process.isOperator() ? kernel.external().read(what, body) : body.get();
        effects.read(what, answer);
        kernel.current().recordRead();
        return answer;
    }

    /**
     * Makes a call that can change an external system. Other threads run first, and a fault can be injected.
     *
     * @param what the call's name in the event log and in reports
     * @param body changes only the simulated system; checks repeat it to let somebody else make that change
     * @param noReply makes the exception for an outage or a lost reply, after which the caller does not know whether the call succeeded.
     *     Use the exception of your client, or an {@code UncheckedIOException}: one of {@code java.lang} or {@code
     *     java.util} that escapes from the operator's code counts as a bug
     */
    public <R> R effect(String what, Supplier<R> body, Supplier<? extends RuntimeException> noReply) {
        kernel.enter(process);
        effects.tries(what);
        kernel.pass();
        kernel.current().recordCall();
        if (process.isOperator() && kernel.external().refusesWrite()) {
            throw refuse(what, noReply);
        }
        if (process.isOperator()) {
            kernel.external().recordWrite(what, body);
        }
        return effects.performExternal(process, what, body, noReply);
    }

    /**
     * Puts a stand-in behind the simulated network, so that each method of a client's interface becomes a {@link #call} or an {@link #effect}.
     *
     * <pre>{@code
     * SimCluster.running(sim, ports -> ValkeyOperator.operator(ports.proxy(Valkey.class, standIn, "ring", "findAccount")))
     * }</pre>
     *
     * <p>An outage or a lost reply is an {@code IOException} if the method declares one, and otherwise an {@code UncheckedIOException}. What the stand-in
     * throws reaches the caller unchanged.
     *
     * <p>Checks compare calls by their names, which consist of the method and the {@code toString} of its arguments, except for a {@code Duration}. So
     * pass a generated password inside a record whose {@code toString} leaves it out.
     *
     * @param reads the names of the methods that change nothing
     * @throws IllegalArgumentException if the interface lacks one of those methods
     */
    public <C> C proxy(Class<C> type, C standIn, String... reads) {
        return ProxiedClient.create(this, type, standIn, Set.of(reads));
    }

    void noteArguments(Method method, List<?> arguments, boolean isWrite) {
        if (process.isOperator() && kernel.external().followsCalls()) {
            kernel.external().sent().add(method, arguments, isWrite);
        }
    }

    private RuntimeException refuse(String what, Supplier<? extends RuntimeException> noReply) {
        kernel.noteFault("outage: " + what);
        kernel.disturbed();
        return noReply.get();
    }
}
