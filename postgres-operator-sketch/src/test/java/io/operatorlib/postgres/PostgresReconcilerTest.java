package io.operatorlib.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.ExternalState;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.agent.AgentConfig;
import io.operatorlib.testing.PlannedSteps;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;

class PostgresReconcilerTest {
    private static final Meta META =
            new Meta("default", "db", "u-1", "1", 1, Map.of(), Map.of(), List.of(), List.of(), null, null);

    private static final ClusterSpec.Storage VOLUMES = new ClusterSpec.Storage("1Gi", null, null);

    private static ClusterSpec spec(@Nullable Map<String, String> parameters, @Nullable Boolean paused) {
        return new ClusterSpec(3, null, VOLUMES, null, null, parameters, null, null, null, paused);
    }

    private static Observed.Builder<ClusterSpec, PostgresStatus> seen(ClusterSpec spec) {
        return Observed.of(PostgresCluster.KIND, new Resource<>(META, spec, (PostgresStatus) null))
                .owned(V1Pod.class, List.of())
                .owned(V1ConfigMap.class, List.of())
                .owned(V1Secret.class, List.of())
                .owned(V1PersistentVolumeClaim.class, List.of())
                .watched(V1PersistentVolumeClaim.class, List.of())
                .externalState(Instances.class, ExternalState.pending("not polled yet"))
                .nonce(42);
    }

    private static V1ConfigMap configMap(Designation designation) {
        var bare = seen(spec(null, null)).build();
        return AgentConfig.write(ClusterResources.designation(bare), designation);
    }

    private static Plan<PostgresStatus> plan(Observed.Builder<ClusterSpec, PostgresStatus> seen) {
        return new PostgresReconciler().reconcile(seen.build());
    }

    private static Condition condition(Plan<PostgresStatus> plan, String type) {
        return plan.conditions().stream()
                .filter(condition -> condition.type().equals(type))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theFirstPlanCreatesTheDesignationAfterAllSharedObjects() {
        var seen = seen(spec(Map.of("work_mem", "8MB", "port", "1"), null));
        var plan = plan(seen);

        var maps = PlannedSteps.of(plan).objects(V1ConfigMap.class);
        V1ConfigMap last = maps.get(maps.size() - 1);
        assertThat(plan.withoutReports())
                .isEqualTo(ClusterResources.applyAll(seen.build()).create(last).withoutReports());
        var first = AgentConfig.read(last, Designation.class);
        assertThat(first.primary()).isEqualTo("db-1");
        assertThat(first.system()).isEmpty();
        assertThat(first.parameters()).containsOnlyKeys("work_mem");
    }

    @Test
    void aPreferredPrimaryThatIsNoInstanceIsAcceptedAndReported() {
        var spec = new ClusterSpec(1, null, VOLUMES, null, null, null, null, "db-7", null, null);
        var plan = plan(seen(spec).owned(V1ConfigMap.class, List.of(configMap(Designation.first("db-1", Map.of())))));

        assertThat(condition(plan, "SpecAccepted").message())
                .endsWith("primary db-7 is no instance, and has no effect: choose one of db-1");
        assertThat(condition(plan, "SpecAccepted").reason()).isEqualTo("Accepted");
    }

    @Test
    void theCaseOfAParameterDoesNotMatterAndItsValueMayHaveATab() {
        assertThat(ParameterCheck.allowed(Map.of("TimeZone", "UTC", "log_line_prefix", "%m\t", "FSync", "off")))
                .isEqualTo(Map.of("timezone", "UTC", "log_line_prefix", "%m\t"));
    }

    @Test
    void nothingIsChangedBeforeTheInstancesAnsweredOrWhileTheClusterIsPaused() {
        var map = configMap(Designation.first("db-1", Map.of()));
        assertThat(plan(seen(spec(null, null)).owned(V1ConfigMap.class, List.of(map)))
                        .hasSteps())
                .isFalse();
        var paused = plan(seen(spec(null, true))
                .owned(V1ConfigMap.class, List.of(map))
                .externalState(Instances.class, ExternalState.known(new Instances(new TreeMap<>()))));
        assertThat(paused.hasSteps()).isFalse();
        assertThat(condition(paused, Condition.READY).reason()).isEqualTo("Paused");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1Gi    | slow | the whole spec is accepted
            1024Mi |      | the whole spec is accepted
            2Gi    | slow | db-1 keeps the size 1Gi
            500Mi  |      | db-1 keeps the size 1Gi
            much   | slow | db-1 keeps the size 1Gi
            1Gi    | fast | db-1 keeps the class slow
            """)
    void otherStorageIsReportedAndALostPodReturnsOnItsUnchangedVolume(
            String size, @Nullable String storageClass, String message) {
        var storage = new ClusterSpec.Storage(size, storageClass, null);
        var spec = new ClusterSpec(1, null, storage, null, null, null, null, null, null, null);
        var claim = Claims.render(seen(spec).build(), "db-1", new ClusterSpec.Storage("1Gi", "slow", null));

        var plan = plan(seen(spec)
                .owned(V1ConfigMap.class, List.of(configMap(Designation.first("db-1", Map.of()))))
                .watched(V1PersistentVolumeClaim.class, List.of(claim))
                .externalState(Instances.class, ExternalState.known(new Instances(new TreeMap<>()))));

        assertThat(condition(plan, "SpecAccepted").message()).contains(message);
        assertThat(PlannedSteps.of(plan).objects(V1Pod.class)).isNotEmpty();
        assertThat(plan.applied(V1PersistentVolumeClaim.class)).isEmpty();
    }

    @LargeOnly
    @Test
    void aNameThatNoServiceCanHaveIsRefusedBeforeAnythingIsCreated() {
        for (String name : List.of("my.db", "1db")) {
            var meta = new Meta("default", name, "u-1", "1", 1, Map.of(), Map.of(), List.of(), List.of(), null, null);
            var resource = new Resource<>(meta, spec(null, null), (PostgresStatus) null);
            var plan = new PostgresReconciler()
                    .reconcile(Observed.of(PostgresCluster.KIND, resource).build());
            assertThat(plan.hasSteps()).isFalse();
            assertThat(condition(plan, "SpecAccepted").message()).contains("metadata.name");
        }
    }

    @Test
    void parametersThatWouldLetAReplicaPromoteItselfOrLagAreRefused() {
        for (String name : List.of("recovery_target", "recovery_target_time", "recovery_min_apply_delay")) {
            assertThat(ParameterCheck.allowed(Map.of(name, "x", "work_mem", "8MB")))
                    .containsOnlyKeys("work_mem");
        }
    }

    @Test
    void managedParametersAndValuesWithLineBreaksAreRefusedByName() {
        var map = configMap(Designation.first("db-1", Map.of()));
        var plan = plan(seen(spec(Map.of("fsync", "off", "work_mem", "1\nfsync = off", "jit", "off"), null))
                .owned(V1ConfigMap.class, List.of(map))
                .externalState(Instances.class, ExternalState.known(new Instances(new TreeMap<>()))));
        var accepted = condition(plan, "SpecAccepted");
        assertThat(accepted.status()).isEqualTo(Condition.Status.FALSE);
        assertThat(accepted.message())
                .contains("parameters.fsync is managed", "parameters.work_mem has a line break")
                .doesNotContain("jit");
    }
}
