package ${package};

import static org.junit.jupiter.api.Assertions.assertEquals;

import ${package}.${kind}Operator.${kind}Spec;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.testing.CrdRevisions;
import io.operatorlib.testing.PlannedSteps;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ${kind}OperatorTest {
    /** The reconciler alone: an observation goes in, and a plan comes out. */
    @Test
    void plansAPageWithTheTitle() {
        var spec = new ${kind}Spec("Q&A", "Is 1 < 2?");
        var seen = Observed.by(${kind}Operator.operator(), ${kind}Operator.KIND, "default", "hello", spec).build();
        var planned = PlannedSteps.of(${kind}Operator.reconcile(seen));
        var page = planned.objects(V1ConfigMap.class).getFirst().getData().get("index.html");
        assertEquals("<h1>Q&amp;A</h1>\n<p>Is 1 &lt; 2?</p>\n", page);
    }

    /** Rollbacks rely on the revision. "mvn test -Drelease=1.0" records it: commit the file and its folder. */
    @Test
    void aChangedSchemaHasANewRevision() {
        Path released = Path.of("crd-revisions.txt");
        CrdRevisions.verifyWithoutRecording(${kind}Operator.operator(), released);
        if (System.getProperty("release") != null) {
            CrdRevisions.record(${kind}Operator.operator(), released);
        }
    }

    /** The whole operator, with an API server inside this JVM, in virtual time. */
    @Test
    void createsThePage() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, _ -> ${kind}Operator.operator());
            cluster.create(${kind}Operator.KIND, "hello", new ${kind}Spec("Hello", "It works."));
            sim.eventually(
                    Duration.ofMinutes(1),
                    "the page exists",
                    () -> cluster.get(V1ConfigMap.class, "hello-page").isPresent());
        }
    }
}
