package io.operatorlib.enginetests.crd.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.enginetests.crd.generated.Sequence.Trait;
import io.operatorlib.enginetests.crd.generated.Sequence.Verb;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.FreePorts;
import testsupport.Programs;
import testsupport.Slow;

/** Generated sequences of releases on a real kube-apiserver. Each has its own namespace and API group. */
@Slow
class GeneratedReleasesIT {
    /** A sequence mostly waits, and two cores serve this many. */
    private static final int AT_ONCE = 15;

    private static final String REPLAY = "\nreplay: tools/test GeneratedReleasesIT -Doperatorlib.releases.replay=";

    /** Few seeds lead to these, and the test kit's API server does not convert objects for their field managers. */
    private static final List<Sequence> MANAGED_ACROSS_VERSIONS = List.of(
            GeneratedReleasesTest.HUB_GAINS_A_FIELD.then(Verb.APPLY_WITHOUT, Field.TIER, 0),
            // the spoke's schema lacks some fields of the conditions, and then also a preserved field
            Sequence.of(Trait.OWN_CONDITIONS)
                    .then(Verb.ADD_VERSION)
                    .then(Verb.ADD_FIELD, Field.TIER, 0)
                    .then(Verb.RELEASE)
                    .then(Verb.PATCH, Field.TIER, 0)
                    .then(Verb.PATCH)
                    .then(Verb.DROP_FIELD, Field.TIER, 0)
                    .then(Verb.RELEASE)
                    .then(Verb.APPLY, Field.MESSAGE, 1),
            // the first release has no webhook, and may not change the CRD
            Sequence.of(Trait.CHECK)
                    .then(Verb.ADD_VERSION)
                    .then(Verb.RELEASE)
                    .then(Verb.PATCH)
                    .then(Verb.ROLL_BACK)
                    .then(Verb.APPLY));

    @Test
    void everyReleaseThatTheBuildAcceptsStartsAndKeepsEveryValue(@TempDir Path folder) throws Exception {
        var trials = new Trials(folder);
        var failures = new ArrayList<String>();
        var threads = Executors.newFixedThreadPool(AT_ONCE);
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            List<Long> seeds = Sequence.seeds(Integer.getInteger("operatorlib.releases.real", 3));
            var ports =
                    findFreePorts(seeds.size() + MANAGED_ACROSS_VERSIONS.size()).iterator();
            var runs = new ArrayList<Callable<Optional<String>>>();
            for (Sequence fixed : MANAGED_ACROSS_VERSIONS) {
                int port = ports.next();
                runs.add(() -> trials.run(fixed, new RealSite(server.api()), "fixed" + port, port)
                        .map(found -> found.getMessage() + "\n" + fixed));
            }
            for (long seed : seeds) {
                int port = ports.next();
                runs.add(() -> trials.run(Sequence.seeded(seed), new RealSite(server.api()), "seed" + seed, port)
                        .map(found -> trials.explain(seed, found) + REPLAY + seed));
            }
            for (var result : threads.invokeAll(runs)) {
                result.get().ifPresent(failures::add);
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(failures)
                .withFailMessage(() -> String.join("\n\n", failures))
                .isEmpty();
    }

    private static Set<Integer> findFreePorts(int count) throws IOException {
        var ports = new HashSet<Integer>();
        while (ports.size() < count) {
            ports.add(FreePorts.pick());
        }
        return ports;
    }
}
