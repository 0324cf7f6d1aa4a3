package io.operatorlib.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.operatorlib.Operator;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.engine.crds.migration.StorageMigration;
import io.operatorlib.testing.CrdRevisions;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Checkout;

/** The releases of the pages on versions pass the build, and their mistakes give the messages that the pages show. */
class VersionPagesTest {
    @TempDir
    Path folder;

    @Test
    void aVersionIsAdded() throws IOException {
        Crd first = Crd.hub(OldVersion.OLD).revision(1);
        verify(with(first));
        assertFailsAsOn("add-a-version", with(first.revision(2).spoke(CrdVersion.of(GreetingOperator.GREETING))));
        assertFailsAsOn("add-a-version", OldVersion.converting());
        release(OldVersion.adding());
        release(OldVersion.converting());
    }

    @Test
    void aFieldIsDropped() throws IOException {
        verify(with(Crd.hub(OldVersion.OLD).revision(1)));
        assertFailsAsOn("evolve-safely", with(Crd.hub(OldVersion.UNSIGNED).revision(2)));
        release(with(OldVersion.WITHOUT_SIGNATURE));
    }

    @Test
    void theValidationIsNarrowed() throws IOException {
        verify(with(Crd.hub(OldVersion.OLD).revision(1)));

        assertFailsAsOn("evolve-safely", with(Crd.hub(OldVersion.SHORT).revision(2)));

        release(with(OldVersion.SHORTER));
    }

    @Test
    void aVersionIsRetired() throws IOException {
        verify(with(Definitions.BOTH));
        release(Definitions.installedByHelm());
        assertFailsAsOn("retire-a-version", with(Definitions.UNSERVED.upgradesFrom(1)));
        release(with(Definitions.UNSERVED));
        release(with(Definitions.REMOVED));
    }

    @Test
    void aMigrationStops() throws Exception {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            Crd next = Definitions.DEFINITION.spoke(CrdVersion.of(Definitions.OLD_SHOP));
            String path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + next.name();
            cluster.apply(path, Crd.hub(Definitions.OLD_SHOP).json());
            cluster.create(Definitions.OLD_SHOP, "books", new Definitions.OldShopSpec(2));
            cluster.apply(path, next.json());

            var report = new StorageMigration(cluster.server().as(Caller.ADMIN), sim.scheduler(), "shops").run(next);

            assertShown("retire-a-version", report.refused().get(0));
        }
    }

    private static Operator with(Crd crd) {
        return Operator.named("operator").crd(crd);
    }

    private void verify(Operator operator) {
        CrdRevisions.verify(operator, folder.resolve("crd-revisions.txt"));
    }

    private void release(Operator operator) {
        assertThatThrownBy(() -> verify(operator)).hasMessageContaining("commit the file");
        verify(operator);
    }

    /** The pages leave out the last sentence, which has the path of the file. */
    private void assertFailsAsOn(String page, Operator operator) throws IOException {
        String message = String.valueOf(catchThrowable(() -> verify(operator)).getMessage());
        assertShown(page, message.replaceFirst(" If revision .*", ""));
    }

    private static void assertShown(String page, String message) throws IOException {
        assertThat(Files.readString(Checkout.file("docs/crds-and-versions/" + page + ".md")))
                .containsIgnoringWhitespaces("```text" + message + "```");
    }
}
