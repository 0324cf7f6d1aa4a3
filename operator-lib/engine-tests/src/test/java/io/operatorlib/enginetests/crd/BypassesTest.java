package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.Rule;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The spokes and subresources through which a client could lose values, or escape the validation. */
class BypassesTest {
    record Spec(@Rule("self >= oldSelf") int shards) {}

    record Renamed(int partitions) {}

    record Status(int n) {}

    record OldStatus(int n, String diskId) {}

    static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    static final Crd SCALED = Crd.hub(APP).scale(".spec.shards", ".status.n");

    private static final Kind<Spec, OldStatus> OLD =
            Kind.of("example.com", "v1alpha1", "App", Spec.class, OldStatus.class);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Operator operate(Crd crd) {
        return Operator.named("apps")
                .crd(crd)
                .controller(Controller.of(APP)
                        .reconcile(seen -> Plan.of(new Status(seen.spec().shards()))));
    }

    private static void start(Operator operator) {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, _ -> operator);
            sim.pass(MINUTE);
            cluster.create(APP, "a", new Spec(5));
        }
    }

    private static void serve(Operator operator) {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.operator(ports -> operator.withoutHttpServer().serve(ports.environment()));
            sim.pass(MINUTE);
            cluster.create(APP, "a", new Spec(5));
        }
    }

    @Test
    void aValidatedKindIsScaledOnlyIfItsAuthorHasLeftThatToTheSchema() {
        var operator = operate(SCALED).webhookServer(ConversionServer.behindService("apps"));
        var webhook = AdmissionWebhook.of(APP).validates(_ -> Verdict.allow());

        assertThatThrownBy(() -> start(operator.admission(webhook))).hasStackTraceContaining("add .exceptScale()");
        start(operator.admission(webhook.exceptScale()));
    }

    @Test
    void aServedSpokeNeedsRulesIfTheHubHasSome() {
        Crd ruled = Crd.hub(APP).rule("self.spec.shards < 9", "too many");

        assertThatThrownBy(() -> start(operate(ruled.spoke(CrdVersion.of(OLD)))))
                .hasStackTraceContaining(".rule(\"self.spec.shards < 9\", \"too many\")");
        start(operate(ruled.spoke(CrdVersion.of(OLD).rule("self.spec.shards < 9", "too many"))));
        start(operate(ruled.spoke(CrdVersion.of(OLD).unserved())));
    }

    @Test
    void aServedSpokeWithOtherFieldsNeedsAConversion() {
        Crd crd = Crd.hub(APP).spoke(CrdVersion.of(Kind.of("example.com", "v2", "App", Renamed.class, Status.class)));

        assertThatThrownBy(() -> serve(operate(crd)))
                .hasStackTraceContaining(".dropping(\".spec.partitions\", \".spec.shards\")");
        serve(operate(crd.dropping(".spec.partitions", ".spec.shards")));
    }

    @Test
    void underAHubThatHelmHasInstalledAFieldOfTheOldStatusStays() {
        String crd = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/apps.example.com";
        String old = "/apis/example.com/v1alpha1/namespaces/default/apps/a";
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.apply(crd, Crd.hub(OLD).json());
            sim.pass(MINUTE);
            cluster.create(OLD, "a", new Spec(3));
            cluster.patch(old + "/status", "{\"status\":{\"n\":3,\"diskId\":\"disk-17\"}}");
            Crd next = Crd.hub(APP).spoke(CrdVersion.of(OLD)).revision(2);
            cluster.apply(crd, next.json());
            sim.pass(MINUTE);

            cluster.operator(ports -> operate(next).crdPolicy(CrdPolicy.CHECK).start(ports.environment()));
            sim.pass(MINUTE);
            cluster.create(APP, "b", new Spec(4));
            sim.pass(MINUTE);

            assertThat(Json.text(cluster.get(old).orElseThrow(), "status", "diskId"))
                    .isEqualTo("disk-17");
            assertThat(cluster.get(APP, "b").orElseThrow().status()).isEqualTo(new Status(4));
        }
    }
}
