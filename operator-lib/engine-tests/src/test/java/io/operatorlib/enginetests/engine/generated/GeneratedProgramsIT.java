package io.operatorlib.enginetests.engine.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Programs;
import testsupport.Servers;
import testsupport.Slow;

/** Generated programs on a real kube-apiserver with its controller manager. Each has its own namespaces and API group. */
@Slow
class GeneratedProgramsIT {
    /** A program mostly waits, and two cores serve this many. */
    private static final int AT_ONCE = 5;

    private static final String REPLAY =
            "\nreplay: mvn -Pintegration -DskipTests -pl :operator-lib-engine-tests -am verify"
                    + " -Dit.test=GeneratedProgramsIT -Dfailsafe.failIfNoSpecifiedTests=false -Doperatorlib.programs.replay=";

    @Test
    void noProgramLosesDataRepeatsWorkOrReportsSuccessFalsely(@TempDir Path folder) throws Exception {
        var failures = new ArrayList<String>();
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            var trials = new ArrayList<Callable<Optional<String>>>();
            for (long seed : Program.seeds(Integer.getInteger("operatorlib.programs.real", AT_ONCE))) {
                var situation = new Situation(Program.seeded(seed), "seed" + seed, /* simulated= */ false);
                install(server.api(), situation);
                trials.add(() -> Trial.run(server.api(), situation)
                        .map(found -> Trial.explain(seed, situation.program, found) + REPLAY + seed));
            }
            var controllers = Servers.controllerManager(
                            Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig()),
                            "garbagecollector,deployment,replicaset,statefulset,job,pvc-protection")
                    .with("--kube-api-qps=200")
                    .start();
            var threads = Executors.newFixedThreadPool(AT_ONCE);
            try {
                for (var result : threads.invokeAll(trials)) {
                    result.get().ifPresent(failures::add);
                }
            } finally {
                threads.shutdownNow();
                controllers.close();
            }
        }
        assertThat(failures)
                .withFailMessage(() -> String.join("\n\n", failures))
                .isEmpty();
    }

    /** Installs the CRD early, because a running garbage collector looks for new kinds only every 30 s. */
    private static void install(KubeApi api, Situation situation) {
        var request = ApiRequest.of(Method.POST, "/apis/apiextensions.k8s.io/v1/customresourcedefinitions")
                .withBody(
                        "application/yaml",
                        new ProgramOperator(situation, () -> {}).operator().crdManifests());
        try (ApiResponse reply = api.send(request)) {
            assertThat(reply.ok()).as(reply.text()).isTrue();
        }
    }
}
