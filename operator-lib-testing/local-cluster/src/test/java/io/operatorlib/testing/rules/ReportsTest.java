package io.operatorlib.testing.rules;

import static io.operatorlib.testing.rules.Shops.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Reconciler;
import io.operatorlib.Resources;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import io.operatorlib.testing.internal.ExternalValue;
import io.operatorlib.testing.rules.Shops.Bug;
import io.operatorlib.testing.rules.Shops.Spec;
import io.operatorlib.testing.rules.Shops.Status;
import java.util.Map;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** A report gives an advice only if it applies, and each of its lines can be acted on. */
@LargeOnly
class ReportsTest {
    record Bucket(int quota) {}

    private static ChaosScenario<SimCluster> scenario(Reconciler<Spec, Status> reconciler) {
        var controller = Controller.of(SHOP)
                .owns(V1StatefulSet.class)
                .owns(V1ConfigMap.class)
                .reconcile(reconciler);
        return ChaosScenario.ofOperator("shop", () -> Shops.operator(controller))
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(SHOP, "a", new Spec("1", false))
                .eventually("the shop is ready", cluster -> cluster.isReady(SHOP, "a"));
    }

    private static Plan<Status> begin(Observed<Spec, Status> seen) {
        return Plan.of(new Status(true))
                .condition(Condition.ready(true, "Done", ""))
                .apply(buildConfig(seen));
    }

    private static V1ConfigMap buildConfig(Observed<Spec, Status> seen) {
        return new V1ConfigMap()
                .metadata(seen.childMeta("config"))
                .putDataItem("debug", String.valueOf(seen.spec().debug()));
    }

    /** Nothing binds its claim. */
    private static V1StatefulSet buildServer(Observed<Spec, Status> seen) {
        var template = new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta().putAnnotationsItem("config", Resources.contentHash(buildConfig(seen))))
                .spec(new V1PodSpec()
                        .addVolumesItem(
                                Pods.configMapVolume("config", seen.meta().name() + "-config"))
                        .addContainersItem(new V1Container().name("shop").image("shop:1")));
        V1StatefulSet set = Resources.statefulSet(
                seen.childMeta("server"), Map.of("shop", seen.meta().name()), 1, template);
        set.getSpec()
                .addVolumeClaimTemplatesItem(
                        Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null));
        return set;
    }

    @Test
    void aMissingPermissionIsAdvisedBeforeTheWritesAndTheThreads() {
        var scenario = scenario(seen -> begin(seen)
                .apply(buildServer(seen))
                .apply(Resources.service(seen.childMeta("web"), Map.of("shop", "a"), Map.of("http", 80))));

        assertThat(catchThrowable(() -> Checks.tests(scenario)).getMessage())
                .containsSubsequence(
                        "advice: the operator's roles do not allow [get services]",
                        "writes and external effects",
                        " waits for ")
                .doesNotContain("SimulatedStorage", "convergesWithin");
    }

    @Test
    void storageIsAdvisedIfAConditionNamesAnUnboundClaim() {
        var scenario = scenario(
                seen -> begin(seen).apply(buildServer(seen)).waitUntil(false, "the claim data-a-server-0 is bound"));

        assertThatThrownBy(() -> Checks.tests(scenario))
                .hasMessageContaining("default/data-a-server-0. Call SimulatedStorage.addTo");
    }

    @Test
    void aHashIsAdvisedOnlyIfTheTemplateLacksIt() {
        var skipsApply = scenario(
                seen -> seen.owned(V1StatefulSet.class).isEmpty() ? begin(seen).apply(buildServer(seen)) : begin(seen));

        assertThatThrownBy(() -> Shops.run("mountedFiles", skipsApply))
                .hasMessageContaining("advice: the edit does not reach statefulsets.apps default/a-server")
                .hasMessageNotContainingAny("contentHash", "SimulatedStorage");
        assertThatThrownBy(() -> Shops.run("mountedFiles", Shops.scenario(Bug.NO_CONFIG_HASH)))
                .hasMessageContaining("advice: put Resources.contentHash");
    }

    @Test
    void anImmutableSelectorGetsNoAdviceOnClaims() {
        assertThatThrownBy(() -> Shops.run("immutableFields", Shops.scenario(Bug.VERSION_IN_SELECTOR)))
                .hasMessageContaining("field is immutable")
                .hasMessageNotContaining("SimulatedStorage");
    }

    @Test
    void aRunThatIsLeftOutIsNamedWithItsReason() {
        var scenario = scenario(ReportsTest::begin);

        assertThat(Chaos.of(1).every(100).userActions(scenario).line())
                .contains("PODS_NEVER_START (no workload runs pods)");
    }

    @Test
    void aListedValueIsNamedByItsObject() {
        String listing = "list bucket of shops/default/a";

        assertThat(ExternalValue.listAll(listing, listing, Map.of("default.a", new Bucket(5))))
                .singleElement()
                .hasToString("the bucket default.a (quota = 5)");
    }
}
