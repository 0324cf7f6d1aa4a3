package io.operatorlib.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.etcd.FailedSteps;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The messages of a cluster and of its restore while retired claims leave no room for a new member's volume. */
final class RetiredClaimsTest {
    private static final String SPEC = "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}";

    enum Lack {
        QUOTA,
        STATIC_VOLUMES
    }

    private final ClusterFixture cluster = new ClusterFixture(SPEC).formed().known();

    private void retire(String... names) {
        for (String name : names) {
            var meta = FailedSteps.named(name)
                    .namespace("ns")
                    .uid("uid-" + name)
                    .labels(Labels.of(cluster.seen().meta(), name))
                    .putLabelsItem(Labels.RETIRED, "true")
                    .putLabelsItem(Labels.RETIRED_BY, "removal");
            cluster.claims.put(name, new V1PersistentVolumeClaim().metadata(meta));
        }
    }

    private List<Planned> steps() {
        return Planned.steps(cluster.plan(Optional.of("operator:2")));
    }

    /** Creates the pod of the new member, whose claim is refused or stays pending. */
    private void create(Lack lack) {
        for (var step : steps()) {
            if (step instanceof Planned.Create(V1Pod pod)) {
                pod.getSpec().setSchedulingGates(null);
                var unscheduled = new V1PodCondition()
                        .type("PodScheduled")
                        .status("False")
                        .reason("Unschedulable")
                        .message("no volume is available");
                pod.setStatus(new V1PodStatus().phase("Pending").addConditionsItem(unscheduled));
                cluster.pods.put(pod.getMetadata().getName(), ClusterFixture.observed(pod));
            } else if (step instanceof Planned.Create(V1PersistentVolumeClaim claim)) {
                switch (lack) {
                    case QUOTA ->
                        cluster.lastOutcome = FailedSteps.of(plan -> plan.create(claim), "Forbidden", "exceeded quota");
                    case STATIC_VOLUMES -> {
                        claim.getMetadata().uid("uid-new").resourceVersion("1");
                        claim.setStatus(new V1PersistentVolumeClaimStatus().phase("Pending"));
                        cluster.claims.put(claim.getMetadata().getName(), claim);
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatCannotJoinNamesThem(Lack lack) {
        retire("db-old1", "db-old2");
        cluster.edited(SPEC.replace("'size':3", "'size':4"));
        assertThat(cluster.message("Ready")).doesNotContain("retired");
        create(lack);
        assertThat(cluster.message("Ready")).endsWith("kubectl -n ns delete pvc db-old1 db-old2");
    }

    @ParameterizedTest
    @EnumSource
    void aRestoreThatCannotBeginNamesAllButItsSource(Lack lack) {
        retire("db-old1", "db-old2");
        cluster.restored("{'cluster':'db','volume':{'claimName':'db-old1'},'file':'data/member/snap/db'}");
        for (var step : steps()) {
            if (step instanceof Planned.Patch patch && patch.name().equals("db-latch")) {
                Json.object(Codec.SHARED.encodePatch(patch.patch()), "metadata", "annotations")
                        .asMap()
                        .forEach((key, value) -> Objects.requireNonNull(
                                        cluster.maps.get(0).getMetadata())
                                .putAnnotationsItem(key, value.getAsString()));
            }
        }
        create(lack);
        assertThat(steps())
                .filteredOn(step ->
                        step instanceof Planned.Patch patch && patch.name().equals("r-restore"))
                .singleElement()
                .asString()
                .contains(lack == Lack.QUOTA ? "exceeded quota" : "no volume is available", "delete pvc db-old2");
    }

    @Test
    void withoutRetiredClaimsNoDeletionIsAdvised() {
        cluster.edited(SPEC.replace("'size':3", "'size':4"));
        create(Lack.QUOTA);
        assertThat(cluster.message("Ready")).contains("exceeded quota").doesNotContain("delete");
    }
}
