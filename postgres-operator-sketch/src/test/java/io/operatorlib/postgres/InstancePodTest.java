package io.operatorlib.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InstancePodTest {
    private static Observed<ClusterSpec, PostgresStatus> observe(ClusterSpec spec, V1Pod... pods) {
        return observation(spec, pods).build();
    }

    private static Observed.Builder<ClusterSpec, PostgresStatus> observation(ClusterSpec spec, V1Pod... pods) {
        var meta = new Meta("default", "db", "u-1", "1", 1, Map.of(), Map.of(), List.of(), List.of(), null, null);
        return Observed.of(PostgresCluster.KIND, new Resource<>(meta, spec, (PostgresStatus) null))
                .owned(V1Secret.class, List.of())
                .watched(V1PersistentVolumeClaim.class, List.of())
                .owned(V1Pod.class, List.of(pods));
    }

    private static V1PodSpec of(ClusterSpec spec, V1Pod... present) {
        return Objects.requireNonNull(InstancePod.pod(observe(spec, present), "db-2", PodTemplate.of(spec))
                .getSpec());
    }

    private static ClusterSpec spec(ClusterSpec.@Nullable Storage storage) {
        return new ClusterSpec(3, null, storage, null, null, null, null, null, new ClusterSpec.Failover(7, null), null);
    }

    @Test
    void anInstanceRunsAsUserPostgresWithTheVariablesOfItsManager() {
        var spec = of(spec(null));
        assertThat(Objects.requireNonNull(spec.getSecurityContext()).getRunAsUser())
                .isEqualTo(999);
        assertThat(spec.getSubdomain()).isEqualTo("db");
        var container = spec.getContainers().get(0);
        assertThat(container.getImage()).isEqualTo(ClusterSpec.IMAGE);
        assertThat(container.getEnv())
                .extracting(V1EnvVar::getName)
                .contains("POD_NAME", "POD_NAMESPACE", "POD_UID", "POD_IP", "CLUSTER", "LEASE_SECONDS");
        assertThat(Objects.requireNonNull(container.getReadinessProbe()).getHttpGet())
                .satisfies(
                        get -> assertThat(Objects.requireNonNull(get).getPort().getIntValue())
                                .isEqualTo(PostgresCluster.STATE_PORT));
    }

    @Test
    void itsDataIsOnAVolumeIfTheSpecAsksForStorage() {
        assertThat(of(spec(null)).getVolumes())
                .anyMatch(volume -> volume.getName().equals("data") && volume.getEmptyDir() != null);
        var storage = new ClusterSpec.Storage("8Gi", null, null);
        assertThat(of(spec(storage)).getVolumes()).anyMatch(volume -> volume.getPersistentVolumeClaim() != null);
    }

    private static V1Pod instance(String name, @Nullable String declaredImage, String image) {
        V1Pod pod = InstancePod.pod(observe(spec(null)), name, ClusterFixture.template(declaredImage, 7));
        InstancePod.container(pod).image(image);
        return pod;
    }

    private static String imageBeside(ClusterSpec spec, V1Pod... present) {
        return Objects.requireNonNull(of(spec, present).getContainers().get(0).getImage());
    }

    @Test
    void aNewPodGetsTheImageOfThePresentInstancesUnlessTheSpecNamesOne() {
        V1Pod present = instance("db-1", null, "former-default");

        assertThat(imageBeside(spec(null), present)).isEqualTo("former-default");
        assertThat(imageBeside(ClusterFixture.image("named").apply(spec(null)), present))
                .isEqualTo("named");
    }

    @Test
    void ofDifferentImagesANewPodGetsOneThatRuns() {
        V1Pod ready = instance("db-3", null, "loaded")
                .status(new V1PodStatus()
                        .phase("Running")
                        .addConditionsItem(new V1PodCondition().type("Ready").status("True")));

        assertThat(imageBeside(spec(null), instance("db-1", null, "missing"), ready, instance("db-4", null, "missing")))
                .isEqualTo("loaded");
    }

    @Test
    void onlyTheDefaultOfAnotherReleaseIsRemembered() {
        var former = observe(spec(null), instance("db-1", null, "former-default"));
        var current = observe(spec(null), instance("db-1", null, ClusterSpec.IMAGE));

        assertThat(InstanceImage.rememberDefault(former, Plan.withoutStatus()))
                .isEqualTo(
                        Plan.withoutStatus().independently(part -> part.remember("default-image", "former-default")));
        assertThat(InstanceImage.rememberDefault(current, Plan.withoutStatus()).hasSteps())
                .isFalse();
    }

    @Test
    void aSingleInstanceGetsItsFormerDefaultInANewPod() {
        var seen = observation(spec(null))
                .remembered("default-image", "former-default")
                .build();

        V1Pod pod = InstancePod.pod(seen, "db-1", PodTemplate.of(spec(null)));

        assertThat(InstancePod.container(pod).getImage()).isEqualTo("former-default");
    }

    @Test
    void aSingleInstanceReturnsToItsFormerDefaultWhenAWrongImageIsReverted() {
        V1Pod pod = instance("db-1", "typo", "typo");
        var seen = observation(spec(null), pod)
                .remembered("default-image", "former-default")
                .build();

        var revert = InstancePod.image(seen, pod, PodTemplate.of(spec(null)));

        assertThat(revert.get("spec")).asString().contains("image=former-default");
    }

    @Test
    void aRemovedImageIsReplacedByThatOfTheUnchangedInstancesOrElseByTheDefault() {
        V1Pod changed = instance("db-1", "typo", "typo");
        var seen = observe(spec(null), changed, instance("db-3", null, "former-default"));

        assertThat(InstancePod.image(seen, changed, PodTemplate.of(spec(null))).toString())
                .contains("image=former-default");
        assertThat(imageBeside(spec(null), changed)).isEqualTo(ClusterSpec.IMAGE);
    }
}
