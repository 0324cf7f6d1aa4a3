package io.operatorlib.enginetests.formats;

import static io.operatorlib.enginetests.formats.LedgerOperator.LEDGER;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.enginetests.formats.LedgerOperator.Spec;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** Today's library on the records that the release 0.3.0 has stored in a real cluster. Never change that file. */
class StoredLedgersTest {
    private static final String LEDGERS = "/apis/example.com/v1/namespaces/ledgers/ledgers/";
    private static final Duration SETTLING = Duration.ofMinutes(1);

    private final List<String> actions = new ArrayList<>();
    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.running(sim, _ -> LedgerOperator.create(actions::add));

    @BeforeEach
    void loadTheObjectsWhileTheOperatorIsDown() throws IOException {
        sim.allowRepeatedEffects(); // the action of one resource keeps failing
        cluster.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"ledgers\"}}");
        SimulatedWorkloads.addTo(cluster);
        // the garbage collector watches only the kinds of which a request has created an object
        cluster.create(LEDGER, "default/new", new Spec("1", "", false, false));
        sim.pass(SETTLING);
        actions.clear();
        sim.crash(Duration.ofSeconds(10));
        StoredFiles.put(cluster, StoredFiles.read("0.3.0/ledgers.yaml"));
        sim.pass(SETTLING);
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void noPasswordChangesAndNoJobOrActionIsRepeated() {
        // a new generation shows that the conditions are those of today's library
        for (String name : List.of("rotated", "discarded", "kept")) {
            cluster.patch(LEDGERS + name, "{\"spec\":{\"hold\":true}}");
        }
        sim.pass(SETTLING);

        assertThat(readReconciledReason("rotated")).isEqualTo("Reconciled");
        assertThat(readReconciledReason("discarded")).isEqualTo("Reconciled");
        assertThat(readReconciledReason("kept")).isEqualTo("SecretLost");
        assertThatSecretsWereOnlyHeld();
        assertThat(actions).isEmpty();
    }

    @LargeOnly
    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void anActionThatHadBegunRunsOnceAlsoAfterARevert(String schema) {
        cluster.edit(LEDGER, "ledgers/begun", spec -> new Spec(schema, spec.rotate(), false, false));
        sim.pass(SETTLING);

        assertThat(actions).containsExactly("begun: schema " + schema);
        assertThat(readReconciledReason("begun")).isEqualTo("Reconciled");
    }

    @Test
    void aCleanupThatWaitedEndsWithoutAnotherJobOrAction() {
        cluster.patch(LEDGERS + "closing", "{\"spec\":{\"hold\":false}}");
        sim.pass(SETTLING);

        assertThat(cluster.get(LEDGERS + "closing")).isEmpty();
        assertThatSecretsWereOnlyHeld();
        assertThat(actions).isEmpty();
    }

    /** A hold is a write of its own, so a held Secret that was written once has its former values. */
    private void assertThatSecretsWereOnlyHeld() {
        assertThat(listChangesOfChildren())
                .extracting(LoggedRequest::name)
                .containsExactlyInAnyOrder("begun-token", "discarded-token", "rotated-token")
                .allSatisfy(name -> assertThat(cluster.get("/api/v1/namespaces/ledgers/secrets/" + name)
                                .flatMap(CleanupHold::of))
                        .isPresent());
    }

    private List<LoggedRequest> listChangesOfChildren() {
        return cluster.mutationsByOperator().stream()
                .filter(request -> request.namespace().equals("ledgers"))
                .filter(request -> request.changed() && request.resource().matches("jobs|secrets"))
                .toList();
    }

    private String readReconciledReason(String name) {
        return StoredFiles.readReconciledReason(cluster, LEDGERS + name);
    }
}
