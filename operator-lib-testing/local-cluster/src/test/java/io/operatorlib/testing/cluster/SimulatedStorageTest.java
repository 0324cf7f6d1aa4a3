package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.kubernetes.client.openapi.models.V1VolumeResourceRequirements;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.ChaosTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Slow;

/** An operator with a PersistentVolumeClaim under fault injection. */
class SimulatedStorageTest {
    record DiskSpec(boolean wanted) {}

    record DiskStatus(int claims) {}

    private static final Kind<DiskSpec, DiskStatus> KIND =
            Kind.of("example.com", "v1", "Disk", DiskSpec.class, DiskStatus.class);
    private static final String DISK = "/apis/example.com/v1/namespaces/default/disks/db";

    private static Plan<DiskStatus> reconcile(Observed<DiskSpec, DiskStatus> seen) {
        var claims = seen.owned(V1PersistentVolumeClaim.class);
        var plan = Plan.of(new DiskStatus(claims.size()));
        if (!seen.spec().wanted()) {
            return claims.stream().findFirst().map(plan::delete).orElse(plan);
        }
        return plan.apply(new V1PersistentVolumeClaim()
                .metadata(seen.childMeta("data"))
                .spec(new V1PersistentVolumeClaimSpec()
                        .addAccessModesItem("ReadWriteOnce")
                        .resources(
                                new V1VolumeResourceRequirements().putRequestsItem("storage", new Quantity("1Gi")))));
    }

    private static ChaosScenario<SimCluster> scenario() {
        return ChaosScenario.of(
                        "disk",
                        ports -> Operator.named("disks")
                                .crd(Crd.hub(KIND))
                                .controller(Controller.of(KIND)
                                        .owns(V1PersistentVolumeClaim.class)
                                        .reconcile(SimulatedStorageTest::reconcile))
                                .start(ports.environment()))
                .given("""
                        {"apiVersion": "example.com/v1", "kind": "Disk",
                         "metadata": {"name": "db", "namespace": "default"}, "spec": {"wanted": true}}""")
                .patch("off", DISK, "{\"spec\": {\"wanted\": false}}")
                .patch("on", DISK, "{\"spec\": {\"wanted\": true}}")
                .eventually(
                        "a bound claim while it is wanted",
                        cluster -> cluster.get("/api/v1/namespaces/default/persistentvolumeclaims/db-data")
                                .map(claim -> Json.text(claim, "status", "phase"))
                                .equals(cluster.get(DISK)
                                        .filter(disk -> Json.flag(disk, "spec", "wanted"))
                                        .map(_ -> "Bound")));
    }

    @Test
    void withoutStorageTheFailureSaysWhatToAdd(@TempDir Path folder) {
        assertThatThrownBy(() -> Chaos.of(1).into(folder).play(scenario()))
                .hasMessageContaining("PersistentVolumeClaim default/db-data. Call SimulatedStorage.addTo");
    }

    @Slow
    @ChaosTest(seeds = 2, minutes = 5)
    void claimsAreBoundAndReleased(Chaos chaos) {
        var scenario = scenario().setup((_, cluster, _) -> SimulatedStorage.addTo(cluster));
        assertThat(chaos.every(5).crashPoints(scenario).orThrow().runs()).isPositive();
        assertThat(chaos.withFreshStarts().play(scenario).seeds()).isPositive();
    }
}
