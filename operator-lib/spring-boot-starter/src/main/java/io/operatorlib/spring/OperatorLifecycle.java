package io.operatorlib.spring;

import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the operator after the application's beans, and stops it before them. Has the answers to the probes, because the
 * health indicators exist before the operator runs.
 */
public final class OperatorLifecycle implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorLifecycle.class);

    private final Operator operator;
    private final OperatorEnvironment environment;
    private final Duration shutdownTimeout;
    private final boolean keepAlive;
    private volatile CountDownLatch ended = new CountDownLatch(0);
    private volatile @Nullable RunningOperator running;

    OperatorLifecycle(Operator operator, OperatorEnvironment environment, Duration shutdownTimeout, boolean keepAlive) {
        this.keepAlive = keepAlive;
        this.operator = operator;
        this.environment = environment;
        this.shutdownTimeout = shutdownTimeout;
    }

    /** The running operator; empty before the application has started, after it was stopped, and in a test that names no cluster. */
    public Optional<RunningOperator> operator() {
        return Optional.ofNullable(running);
    }

    /**
     * Reports an event from outside Kubernetes, for example from a message listener; see {@link RunningOperator#trigger}.
     *
     * @return false if the operator does not run, or another replica leads
     */
    public boolean trigger(Kind<?, ?> kind, ResourceKey key) {
        return operator().map(present -> present.trigger(kind, key)).orElse(false);
    }

    boolean healthy() {
        return operator().map(RunningOperator::healthy).orElse(true);
    }

    boolean ready() {
        return operator().map(RunningOperator::ready).orElse(false);
    }

    List<String> problems() {
        String why = environment.kubeApi() instanceof NoCluster ? NoCluster.ADVICE : "the operator does not run";
        return operator().map(RunningOperator::problems).orElse(List.of(why));
    }

    @Override
    public void start() {
        if (environment.kubeApi() instanceof NoCluster) {
            LOG.warn("not started operator={} reason={}", operator.name(), NoCluster.ADVICE);
            return;
        }
        running = operator.serve(environment);
        if (keepAlive) {
            ended = keepJvmAlive();
        }
        LOG.info("started operator={}", operator.name());
    }

    /** The operator's threads are daemons, so without a web server the JVM would exit when {@code main} returns. */
    private CountDownLatch keepJvmAlive() {
        var latch = new CountDownLatch(1);
        Runnable waiting = () -> {
            try {
                latch.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        };
        Thread.ofPlatform()
                .name(operator.name() + " keeps the JVM alive")
                .daemon(false)
                .start(waiting);
        return latch;
    }

    @Override
    public void stop() {
        RunningOperator stopped = running;
        if (stopped == null) {
            return;
        }
        try {
            boolean inOrder = stopped.stop(shutdownTimeout);
            LOG.info("stopped operator={} in_order={}", operator.name(), inOrder);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            running = null;
            ended.countDown();
        }
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }
}
