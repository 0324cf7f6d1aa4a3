package com.example.broker;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Members;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedStorage;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Mirrors that bring an old copy up to date by themselves, so a new member may start on the claim of a former one. */
class ReusedClaimsTest {
    record MirrorSpec(int size) {}

    record MirrorStatus() {}

    record Registered(Set<Integer> members) {}

    record Unregister(int member) implements ExternalAction {}

    private static final Duration A_WHILE = Duration.ofMinutes(5);
    private static final Kind<MirrorSpec, MirrorStatus> MIRROR =
            Kind.of("example.com", "v1", "Mirror", MirrorSpec.class, MirrorStatus.class);
    private static final Members<Registered> MEMBERS = Members.of(
                    "example.com/mirror", Registered.class, Registered::members)
            .reusingClaims();

    private static Plan<MirrorStatus> reconcile(Observed<MirrorSpec, MirrorStatus> seen) {
        var service = Resources.headlessService(seen.childMeta("copy"), MEMBERS.labels(seen), Map.of("http", 80));
        var claim = Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null);
        var container = new V1Container().name("mirror").image("mirror:1");
        var pods = new V1PodTemplateSpec().spec(new V1PodSpec().addContainersItem(container));
        var set = Resources.statefulSet(service, seen.spec().size(), pods, claim);
        var members = MEMBERS.rollout(seen, set, (_, member) -> new Unregister(member));
        return Plan.of(new MirrorStatus()).apply(service).apply(members).condition(members.readyCondition());
    }

    private static Operator operator(Set<Integer> registry) {
        var controller = Controller.of(MIRROR)
                .owns(V1Service.class)
                .polls(Registered.class, Duration.ofMinutes(1), _ -> new Registered(new TreeSet<>(registry)))
                .manages(MEMBERS)
                .handles(Unregister.class, (action, _, _) -> registry.remove(action.member()))
                .reconcile(ReusedClaimsTest::reconcile);
        return Operator.named("mirror-operator").crd(Crd.hub(MIRROR)).controller(controller);
    }

    @Test
    void aNewMemberStartsOnTheClaimOfTheFormerOne() {
        try (var sim = Sim.seeded(1)) {
            var registry = new TreeSet<>(Set.of(0, 1));
            var cluster = SimCluster.running(sim, _ -> operator(registry));
            SimulatedWorkloads.addTo(cluster);
            SimulatedStorage.addTo(cluster);
            sim.pass(A_WHILE);
            cluster.create(MIRROR, "files", new MirrorSpec(2));
            sim.pass(A_WHILE);
            String claim = identifySecondClaim(cluster);

            cluster.edit(MIRROR, "files", _ -> new MirrorSpec(1));
            sim.pass(A_WHILE);
            assertThat(registry).containsExactly(0);
            assertThat(cluster.list(V1Pod.class)).hasSize(1);
            cluster.edit(MIRROR, "files", _ -> new MirrorSpec(2));
            sim.pass(A_WHILE);

            assertThat(cluster.list(V1Pod.class)).hasSize(2);
            assertThat(identifySecondClaim(cluster)).isEqualTo(claim);
        }
    }

    private static String identifySecondClaim(SimCluster cluster) {
        var claim = cluster.get(V1PersistentVolumeClaim.class, "data-files-copy-1");
        return requireNonNull(claim.orElseThrow().getMetadata().getUid());
    }
}
