package io.operatorlib.etcd.e2e.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.sim.mistakes.cases.Case;
import io.operatorlib.etcd.sim.mistakes.cases.CaseRun;
import io.operatorlib.etcd.sim.mistakes.cases.Finding;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Slow;

/**
 * Cases of the operator's {@code MistakesTest} on real etcd, side by side, with the same judge.
 *
 * <p>Properties: {@code operatorlib.mistakes.real} (how many of the 30 chosen cases, 4 by default), {@code operatorlib.mistakes}
 * (a regular expression for the names of any cases instead), and {@code operatorlib.mistakes.trace}.
 */
@ExtendWith(Installation.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(1800) // each of the steps of a failing case may take minutes
@Slow
final class MistakesE2E {
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    /** Each state, and each fate of a pod. */
    private static final String CHOSEN = """
            serving/1/emptydir/sidecar-typo/revert
            rolling/3/volumes/request-above-limit/revert
            hibernated/1/volumes/variable-missing/correct
            bootstrapping/1/volumes/flag-value/revert
            full/1/volumes/flag-typo/revert
            corrupt/3/volumes/size-one/revert
            restoring/1/volumes/flag-typo/correct
            no-quorum/3/volumes/priority-policy/revert
            corrupt/1/volumes/label-invalid/revert
            resizing/3/emptydir/node-typo/correct
            hibernating/1/volumes/sidecar-crash/correct
            bootstrapping/3/emptydir/sidecar-probe/correct
            bootstrapping/3/volumes/node-typo/revert
            serving/3/emptydir/sidecar-typo/correct
            serving/3/volumes/sidecar-crash/revert
            serving/1/volumes/mount-missing/revert
            serving/3/volumes/quota-below-data/revert
            rolling/3/emptydir/flag-value/revert
            rolling/1/volumes/image-typo/correct
            resizing/3/volumes/annotation-invalid/correct
            resizing/1/volumes/sidecar-probe/revert
            full/3/volumes/variable-missing/revert
            full/3/emptydir/sidecar-typo/revert
            corrupt/3/emptydir/repository-typo/revert
            restoring/3/volumes/sidecar-typo/revert
            restoring/3/emptydir/priority-policy/revert
            hibernated/3/volumes/flag-value/correct
            hibernating/3/volumes/node-typo/revert
            no-quorum/1/volumes/flag-value/revert
            no-quorum/3/emptydir/mount-missing/correct
            """;

    private final Installation installation;

    MistakesE2E(Installation installation) {
        this.installation = installation;
    }

    static List<Case> cases() {
        String names = System.getProperty(Case.PROPERTY);
        return names != null
                ? Case.matching(names)
                : CHOSEN.lines()
                        .map(Case::named)
                        .limit(Integer.getInteger(Case.PROPERTY + ".real", 4))
                        .toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aMistakeIsNamedAndCanBeRepaired(Case played) {
        try (var testbed = new RealTestbed(installation.site("mistake-" + NAMESPACES.incrementAndGet()).admin)) {
            var findings = CaseRun.play(played, testbed);
            System.out.println(played + ": " + findings.size() + " findings in "
                    + testbed.elapsed().toSeconds() + " s");

            assertThat(findings)
                    .withFailMessage(() -> Finding.summarize(findings, 1))
                    .isEmpty();
        }
    }
}
