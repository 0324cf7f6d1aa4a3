package com.example.valkey;

import static com.example.valkey.ValkeyOperator.CLUSTER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.example.valkey.Valkey.Change;
import com.example.valkey.Valkey.Servers;
import com.example.valkey.ValkeyOperator.ClusterSpec;
import com.example.valkey.ValkeyOperator.ClusterStatus;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Members;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the members of a ValkeyCluster. */
final class ClusterReconciler {
    // region valkey-controller
    static final String LABEL = "example.com/valkey";
    static final Members<Ring> MEMBERS =
            Members.of(LABEL, Ring.class, Ring::members).deletingClaims();

    static Controller<ClusterSpec, ClusterStatus> controller(Valkey valkey) {
        return Controller.of(CLUSTER)
                .owns(V1Secret.class)
                .owns(V1Service.class)
                .owns(V1PodDisruptionBudget.class)
                .polls(Ring.class, Duration.ofMinutes(1), seen -> valkey.ring(servers(seen)))
                .pollsOnlyWhen(Ring.class, seen -> password(seen).isPresent(), "the password exists")
                .manages(MEMBERS)
                .handles(
                        Change.class,
                        (change, seen, context) ->
                                valkey.change(servers(seen), change, context.timeout(Duration.ofSeconds(2))))
                .reconcile(ClusterReconciler::reconcile);
    }

    private static Servers servers(Observed<?, ?> seen) {
        return Servers.of(seen.watched(V1Pod.class), password(seen).orElseThrow());
    }
    // endregion

    private ClusterReconciler() {}

    // region valkey-reconcile
    static Plan<ClusterStatus> reconcile(Observed<ClusterSpec, ClusterStatus> seen) {
        int size = seen.spec().size();
        var labels = MEMBERS.labels(seen);
        var service = Resources.headlessService(seen.childMeta("valkey"), labels, Map.of("valkey", Valkey.PORT));
        var claim = Resources.persistentVolumeClaim(
                new V1ObjectMeta().name("data"), seen.spec().storage(), null);
        var set = Resources.statefulSet(service, size, pods(seen), claim);
        var members = MEMBERS.rollout(seen, set, (ring, member) -> ring.planDrain(member, size));

        var plan = Plan.of(new ClusterStatus(service.getMetadata().getName() + ":" + Valkey.PORT))
                .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("admin")))
                        .password("password")
                        .retained())
                .apply(service)
                .apply(Resources.disruptionBudget(seen.childMeta("valkey"), labels, 1))
                .apply(members);
        Optional<Change> next = seen.externalState(Ring.class)
                .known()
                // a new ring is begun only when no member can have another one
                .filter(ring -> !ring.members().isEmpty() || members.complete())
                .flatMap(ring -> ring.planGrowth(size));
        var ready = next.isPresent() && members.complete()
                ? Condition.ready(false, "Settling", "next: " + next.get())
                : members.readyCondition();
        return next.map(plan::run).orElse(plan).condition(ready);
    }
    // endregion

    // region valkey-pods
    private static V1PodTemplateSpec pods(Observed<ClusterSpec, ?> seen) {
        String options = "--dir /data --appendonly yes --requirepass $(PASSWORD) --primaryauth $(PASSWORD)"
                + " --cluster-enabled yes --cluster-allow-replica-migration no"
                + " --bind $(IP) --cluster-announce-ip $(IP) --cluster-announce-hostname $(NAME)";
        var container = new V1Container()
                .name("valkey")
                .image(seen.spec().image())
                .command(List.of(("valkey-server " + options).split(" ")))
                .addEnvItem(Pods.envFromSecret("PASSWORD", secretName(seen), "password"))
                .addEnvItem(Pods.envFromField("IP", "status.podIP"))
                .addEnvItem(Pods.envFromField("NAME", "metadata.name"))
                .addVolumeMountsItem(new V1VolumeMount().name("data").mountPath("/data"))
                .readinessProbe(Pods.tcpProbe(Valkey.PORT).periodSeconds(1))
                .securityContext(Pods.restrictedContainer());
        return new V1PodTemplateSpec()
                .spec(new V1PodSpec().securityContext(Pods.restrictedPod(999)).addContainersItem(container));
    }
    // endregion

    private static String secretName(Observed<?, ?> seen) {
        return requireNonNull(seen.childMeta("admin").getName());
    }

    private static Optional<String> password(Observed<?, ?> seen) {
        return seen.owned(V1Secret.class, secretName(seen))
                .map(V1Secret::getData)
                .map(data -> data.get("password"))
                .map(bytes -> new String(bytes, UTF_8));
    }
}
