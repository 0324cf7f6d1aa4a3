package io.operatorlib.enginetests.crd.generated;

import io.operatorlib.Operator;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.Optional;

/** Where the operator runs: in a simulation, or beside a real API server. It runs one release at a time. */
interface Site {
    Duration PATIENCE = Duration.ofSeconds(90);

    KubeApi api();

    /** Tells whether the API server knows who manages a field under each of its names. That of the test kit does not. */
    boolean convertsManagedFields();

    void pass(Duration time) throws InterruptedException;

    void start(Project project, Release release);

    /** Why the operator is not ready. */
    Optional<String> findProblem();

    String dryRun(Operator operator) throws InterruptedException;

    /** Does nothing if no operator runs. */
    void stop() throws InterruptedException;
}
