package io.operatorlib.internal;

import com.google.common.net.InetAddresses;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.operatorlib.KubeApis;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.kube.ClusterName;
import io.operatorlib.internal.kube.TestCallers;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.slf4j.Logger;

/** Runs an operator as the main program of a process, with its HTTP server and a graceful shutdown. */
public final class OperatorProcess {
    /**
     * The kubelet kills the process after 30 seconds. Reconciles that have not ended by then are completed by the next
     * process.
     */
    private static final Duration STOP = Duration.ofSeconds(20);

    private static final Duration PATIENCE = STOP.plusSeconds(5);

    private OperatorProcess() {}

    /** In a separate class, because a logging framework starts slowly: the connection is established meanwhile. */
    private static final class Log {
        static final Logger LOG = Loggers.get(OperatorProcess.class);
    }

    /** Prints to standard output, in UTF-8 whatever the locale is: kubectl reads it so. */
    public static void print(String text) {
        System.out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    /**
     * Runs until the process is asked to end, or this thread is interrupted.
     *
     * @param name the name of the operator
     * @param operator starts the operator
     */
    public static void run(String name, Function<OperatorEnvironment, RunningOperator> operator) {
        var scheduler = new RealScheduler();
        var connecting = connect(scheduler);
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (var termination = Termination.watch(PATIENCE)) {
            new JvmMemoryMetrics().bindTo(registry);
            new JvmThreadMetrics().bindTo(registry);
            new ProcessorMetrics().bindTo(registry);
            new UptimeMetrics().bindTo(registry);
            var running = operator.apply(OperatorEnvironment.of(connected(connecting), scheduler)
                    .clusterName(ClusterName.readVariable())
                    .meterRegistry(registry));
            try {
                Log.LOG.info(
                        "started operator={} http={}",
                        name,
                        running.httpAddress().map(OperatorProcess::describe).orElse("none"));
                termination.await();
                Log.LOG.info("stopping operator={}", name);
            } finally {
                stop(name, running);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            registry.close();
        }
    }

    /** Reads the kubeconfig in the background, while metrics and logging start. */
    private static FutureTask<KubeApi> connect(Scheduler scheduler) {
        TestCallers.refuse(); // the other thread cannot see a test
        var connecting = new FutureTask<>(KubeApis::fromEnvironment);
        scheduler.fork("connect", connecting);
        return connecting;
    }

    private static KubeApi connected(FutureTask<KubeApi> connecting) throws InterruptedException {
        try {
            return connecting.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException problem) {
                throw problem;
            }
            throw new IllegalStateException(e);
        }
    }

    private static void stop(String operator, RunningOperator running) {
        boolean interrupted = Thread.interrupted();
        try {
            boolean ended = running.stop(STOP);
            Log.LOG.info("stopped operator={} in_order={}", operator, ended);
        } catch (InterruptedException _) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** An address for the log, such as {@code 10.0.0.7:8080}, or {@code *:8080} for all interfaces. */
    private static String describe(InetSocketAddress socket) {
        var address = socket.getAddress();
        return (address.isAnyLocalAddress() ? "*" : InetAddresses.toUriString(address)) + ":" + socket.getPort();
    }
}
