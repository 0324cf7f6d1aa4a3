package com.example.beside;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.beside.Recipes.WorkerSpec;
import com.example.beside.Recipes.WorkerStatus;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.crashtest.ShadedCrdCheck;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.CrdCheck;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Checkout;

class RecipesTest {
    // region check
    @Test
    void theCrdsCanReplaceTheReleasedOnes() {
        ShadedCrdCheck.verify(
                Path.of("src/test/resources/shops/released.yaml"), Path.of("src/test/resources/shops/crd.yaml"));
    }
    // endregion

    @Test
    void thePageShowsWhatARenamedFieldCauses(@TempDir Path folder) throws IOException {
        Path released = Path.of("src/test/resources/shops/released.yaml");
        Files.writeString(
                folder.resolve("shops.yaml"), Files.readString(released).replace("money", "currency"));
        String report = CrdCheck.compare(released, folder).toString();

        assertThat(report).startsWith("breaking");
        assertThat(Checkout.file("docs/crds-and-versions/check-crd-files.md"))
                .content()
                .contains(report);
    }

    @Test
    void theIntentIsStoredBeforeTheActionRuns() {
        try (var sim = Sim.seeded(1)) {
            var seenByAction = new ArrayList<WorkerStatus>();
            var cluster = SimCluster.running(
                    sim,
                    _ -> Operator.named("workers")
                            .crd(Crd.hub(Recipes.WORKER))
                            .controller(Controller.of(Recipes.WORKER)
                                    .handles(
                                            Recipes.Resize.class,
                                            (_, seen, _) -> seenByAction.add(
                                                    seen.status().orElseThrow()))
                                    .reconcile(Recipes::reconcile)));
            sim.pass(Duration.ofSeconds(30));
            cluster.create(Recipes.WORKER, "a", new WorkerSpec("2"));
            sim.pass(Duration.ofMinutes(1));

            assertThat(seenByAction).containsExactly(new WorkerStatus("2"));
        }
    }
}
