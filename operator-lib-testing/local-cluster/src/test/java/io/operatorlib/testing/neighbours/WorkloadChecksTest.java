package io.operatorlib.testing.neighbours;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapKeySelector;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1DaemonSetSpec;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1EnvVarSource;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServicePort;
import io.kubernetes.client.openapi.models.V1ServiceSpec;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** What {@link Checks} adds for an operator with pods, here those of a DaemonSet. */
@LargeOnly
class WorkloadChecksTest {
    enum Bug {
        NONE,
        WRONG_SELECTOR,
        WRONG_PORT,
        WRONG_KEY,
        NO_CONFIG,
        NO_RESTART,
        REFERENCE_THROWS
    }

    record Spec(@Nullable String secret) {}

    record Status(boolean ready) {}

    private static final Kind<Spec, Status> AGENT = Kind.of("example.com", "v1", "Agent", Spec.class, Status.class);

    private static Plan<Status> reconcile(Observed<Spec, Status> seen, Bug bug) {
        var labels = Map.of("agent", seen.meta().name());
        var config = new V1ConfigMap()
                .metadata(seen.childMeta("config"))
                .putDataItem(bug == Bug.WRONG_KEY ? "LEVEL" : "level", "info");
        var level = new V1ConfigMapKeySelector()
                .name(config.getMetadata().getName())
                .key("level");
        var container = new V1Container()
                .name("agent")
                .image("agent:1")
                .addPortsItem(new V1ContainerPort()
                        .name(bug == Bug.WRONG_PORT ? "web" : "http")
                        .containerPort(80))
                .addEnvItem(new V1EnvVar().name("LEVEL").valueFrom(new V1EnvVarSource().configMapKeyRef(level)));
        List<V1Secret> secrets = seen.watched(V1Secret.class);
        secrets.forEach(_ -> container.addEnvItem(Pods.envFromSecret("TOKEN", "sink", "token")));
        var template = new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta()
                        .labels(labels)
                        .putAnnotationsItem("token", bug == Bug.NO_RESTART ? "" : Resources.contentHash(secrets)))
                .spec(new V1PodSpec().addContainersItem(container));
        var agents = Rollout.of(
                seen,
                new V1DaemonSet()
                        .metadata(seen.childMeta("agent"))
                        .spec(new V1DaemonSetSpec()
                                .selector(new V1LabelSelector().matchLabels(labels))
                                .template(template)));
        var service = new V1Service()
                .metadata(seen.childMeta("http"))
                .spec(new V1ServiceSpec()
                        .selector(bug == Bug.WRONG_SELECTOR ? Map.of("agent", "other") : labels)
                        .addPortsItem(new V1ServicePort().port(80).targetPort(new IntOrString("http"))));
        var plan = Plan.of(new Status(agents.complete()));
        return (bug == Bug.NO_CONFIG ? plan : plan.apply(config))
                .apply(service)
                .apply(agents)
                .condition(agents.readyCondition());
    }

    private static void run(String check, Bug bug) throws Throwable {
        var controller = Controller.of(AGENT)
                .owns(V1ConfigMap.class)
                .owns(V1Service.class)
                .owns(V1DaemonSet.class)
                .referencesLocal(
                        V1Secret.class,
                        agent -> agent.spec().secret() == null && bug != Bug.REFERENCE_THROWS
                                ? Set.of()
                                : Set.of(Objects.requireNonNull(agent.spec().secret())))
                .reconcile(seen -> reconcile(seen, bug));
        var scenario = ChaosScenario.ofOperator(
                        "agent",
                        () -> Operator.named("agents").crd(Crd.hub(AGENT)).controller(controller))
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given("""
                        apiVersion: v1
                        kind: Secret
                        metadata: {name: sink}
                        stringData: {token: t1}
                        """)
                .given(AGENT, "logs", new Spec("sink"))
                .eventually(
                        "the pod is ready",
                        cluster -> cluster.get(AGENT, "logs")
                                .filter(agent -> new Status(true).equals(agent.status()))
                                .isPresent());
        Checks.tests(scenario, Chaos.of(1).every(5))
                .filter(test -> test.getDisplayName().equals(check))
                .findFirst()
                .orElseThrow()
                .getExecutable()
                .execute();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            wiring      | WRONG_SELECTOR   | of services default/logs-http matches no pod
            wiring      | WRONG_PORT       | has the target port "http"
            wiring      | WRONG_KEY        | cannot start without the key level of configmaps default/logs-config
            wiring      | NO_CONFIG        | cannot start without configmaps default/logs-config
            userActions | NO_RESTART       | keeps running with the old variables of secrets default/sink
            userActions | REFERENCE_THROWS | a function of the controller throws when spec.secret is removed
            """)
    void aCheckFindsItsBug(String check, Bug bug, String message) {
        assertThatThrownBy(() -> run(check, bug)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wiring", "userActions"})
    void theCorrectOperatorPasses(String check) throws Throwable {
        run(check, Bug.NONE);
    }
}
