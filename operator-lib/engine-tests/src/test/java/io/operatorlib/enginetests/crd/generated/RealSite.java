package io.operatorlib.enginetests.crd.generated;

import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the operator in real time, with its webhook on a port of this machine. */
final class RealSite implements Site {
    private final OperatorEnvironment environment;
    private @Nullable RunningOperator running;

    RealSite(KubeApi api) {
        this.environment = OperatorEnvironment.of(api);
    }

    @Override
    public KubeApi api() {
        return environment.kubeApi();
    }

    @Override
    public boolean convertsManagedFields() {
        return true;
    }

    @Override
    public void pass(Duration time) throws InterruptedException {
        environment.scheduler().sleep(time);
    }

    @Override
    public void start(Project project, Release release) {
        running = project.operator(release).serve(OperatorEnvironment.of(api()));
    }

    @Override
    public Optional<String> findProblem() {
        RunningOperator operator = Objects.requireNonNull(running);
        return operator.ready()
                ? Optional.empty()
                : Optional.of(operator.problems().toString());
    }

    @Override
    public String dryRun(Operator operator) throws InterruptedException {
        return operator.dryRun(OperatorEnvironment.of(api()), PATIENCE);
    }

    @Override
    public void stop() throws InterruptedException {
        if (running != null && !running.stop(PATIENCE)) {
            throw new Violation("the operator does not stop", "within " + PATIENCE);
        }
        running = null;
    }
}
