package io.operatorlib.testing.rules;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.LargeOnly;

/** The rule {@code acceptedNames} finds the length from which an operator fails, and its advice repairs that. */
@LargeOnly
class AcceptedNamesTest {
    private static final String RULE = "acceptedNames";

    private static final String BUGS = """
            NAME_IN_LABEL       | 63 | must be no more than 63
            STATEFUL_SET        | 49 | gets no pod
            LABEL_AFTER_AN_EDIT | 63 | must be no more than 63
            """;

    enum Child {
        DEPLOYMENT,
        /** A copy fails with any name. */
        SINGLETON,
        NAME_IN_LABEL,
        STATEFUL_SET,
        LABEL_AFTER_AN_EDIT,
        CONTAINER_WITH_THE_NAME
    }

    record Spec(boolean extra) {}

    record Status() {}

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);

    private static Plan<Status> reconcile(Observed<Spec, Status> seen, Child child) {
        var labels = Map.of("app", seen.meta().name());
        var pod = new V1PodTemplateSpec()
                .spec(new V1PodSpec()
                        .addContainersItem(new V1Container().name("app").image("app:1")));
        var labelled = new V1ConfigMap().metadata(seen.childMeta("map").labels(labels));
        var plan = Plan.of(new Status());
        return switch (child) {
            case DEPLOYMENT -> plan.apply(Resources.deployment(seen.childMeta("web"), labels, 1, pod));
            case SINGLETON -> plan.apply(new V1ConfigMap().metadata(seen.ownedMeta("settings")));
            case NAME_IN_LABEL -> plan.apply(labelled);
            case STATEFUL_SET -> plan.apply(Resources.statefulSet(seen.childMeta("db"), labels, 1, pod));
            case CONTAINER_WITH_THE_NAME -> {
                pod.getSpec().getContainers().get(0).name(seen.meta().name());
                yield plan.apply(Resources.deployment(seen.childMeta("web"), labels, 1, pod));
            }
            case LABEL_AFTER_AN_EDIT -> seen.spec().extra() ? plan.apply(labelled) : plan;
        };
    }

    private static ChaosScenario<SimCluster> scenario(Child child, Crd crd) {
        var controller = Controller.of(APP)
                .owns(V1ConfigMap.class)
                .owns(V1Deployment.class)
                .owns(V1StatefulSet.class)
                .reconcile(seen -> reconcile(seen, child));
        return ChaosScenario.ofOperator(
                        "app", () -> Operator.named("apps").crd(crd).controller(controller))
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(APP, "a", new Spec(false))
                .edit("extra", APP, "a", _ -> new Spec(true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = BUGS)
    void theReportNamesTheLongestNameThatWorksAndTheCause(Child child, int longest, String cause) {
        assertThatThrownBy(() -> Shops.run(RULE, scenario(child, Crd.hub(APP))))
                .hasMessageContainingAll(
                        "but only " + longest + " work",
                        cause,
                        ".rule(\"size(self.metadata.name) <= " + longest + "\"",
                        "scenario.exempt(\"acceptedNames\", \"apps\", reason)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = BUGS)
    void theAdvisedRuleLetsTheCheckPass(Child child, int longest) throws Throwable {
        Shops.run(RULE, scenario(child, limitTo(longest)));
    }

    private static Crd limitTo(int longest) {
        return Crd.hub(APP).rule("size(self.metadata.name) <= " + longest, "too long");
    }

    @Test
    void aNameWithADotMustWorkOrBeRefused() throws Throwable {
        String rule = "!self.metadata.name.contains('.')";

        assertThatThrownBy(() -> Shops.run(RULE, scenario(Child.CONTAINER_WITH_THE_NAME, limitTo(63))))
                .hasMessageContainingAll("a name with a dot does not work", "containers[0].name", rule);
        Shops.run(RULE, scenario(Child.CONTAINER_WITH_THE_NAME, limitTo(63).rule(rule, "no dot")));
    }

    @Test
    void thePrintedDeclarationLetsTheCheckPass() throws Throwable {
        Shops.run(RULE, scenario(Child.NAME_IN_LABEL, Crd.hub(APP)).exempt(RULE, "apps", "intended"));
    }

    @ParameterizedTest
    @EnumSource(names = {"DEPLOYMENT", "SINGLETON"})
    void anOperatorWhoseResultDoesNotDependOnTheLengthPasses(Child child) throws Throwable {
        Shops.run(RULE, scenario(child, Crd.hub(APP)));
    }
}
