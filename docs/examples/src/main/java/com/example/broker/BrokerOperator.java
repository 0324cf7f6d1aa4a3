package com.example.broker;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Minimum;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a message broker, with a password from a Secret of the user. The image is a placeholder. */
final class BrokerOperator {
    // region broker-types
    record BrokerSpec(
            String secret, @Minimum(1) @Default("1") int replicas) {}

    record BrokerStatus(String address) {}

    static final Kind<BrokerSpec, BrokerStatus> BROKER =
            Kind.of("example.com", "v1", "Broker", BrokerSpec.class, BrokerStatus.class);
    // endregion

    // region broker-log
    private static final Logger LOG = LoggerFactory.getLogger(BrokerOperator.class);

    private static void logSecret(Observed<?, ?> seen, V1Secret secret) {
        String object = seen.meta().namespace() + "/" + seen.meta().name();
        String version = secret.getMetadata().getResourceVersion();
        LOG.debug("found the Secret object={} version={}", object, version);
    }
    // endregion

    private BrokerOperator() {}

    // region broker-reconcile
    static Plan<BrokerStatus> reconcile(Observed<BrokerSpec, BrokerStatus> seen) {
        var plan = Plan.of(new BrokerStatus(seen.meta().name() + ":5672"));
        var secrets = seen.watched(V1Secret.class);
        if (secrets.isEmpty()) {
            String message = "there is no Secret " + seen.spec().secret();
            return plan.condition(Condition.ready(false, "SecretMissing", message))
                    .warningEvent("SecretMissing", message);
        }
        logSecret(seen, secrets.getFirst());
        var servers = Rollout.of(seen, statefulSet(seen, secrets.getFirst()));
        return plan.apply(service(seen)).apply(servers).condition(servers.readyCondition());
    }
    // endregion

    // region broker-stateful-set
    private static V1StatefulSet statefulSet(Observed<BrokerSpec, BrokerStatus> seen, V1Secret secret) {
        var password = Pods.envFromSecret("PASSWORD", seen.spec().secret(), "password");
        var broker = new V1Container().name("broker").image("broker:1").addEnvItem(password);
        // with the Secret's hash in the template, a new password restarts the pods
        var template = new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta().putAnnotationsItem("secret-hash", Resources.contentHash(secret)))
                .spec(new V1PodSpec().addContainersItem(broker));
        int replicas = seen.spec().replicas();
        return Resources.statefulSet(seen.ownedMeta(seen.meta().name()), labels(seen), replicas, template);
    }
    // endregion

    private static V1Service service(Observed<?, ?> seen) {
        return Resources.service(seen.ownedMeta(seen.meta().name()), labels(seen), Map.of("amqp", 5672));
    }

    private static Map<String, String> labels(Observed<?, ?> seen) {
        return Map.of("example.com/broker", seen.meta().name());
    }

    // region broker-operator
    static Operator operator() {
        var controller = Controller.of(BROKER)
                .owns(V1Service.class)
                .owns(V1StatefulSet.class)
                // region broker-references
                .referencesLocal(V1Secret.class, broker -> Set.of(broker.spec().secret()))
                // endregion
                .reconcile(BrokerOperator::reconcile);
        return Operator.named("broker-operator").crd(Crd.hub(BROKER)).controller(controller);
    }
    // endregion
}
