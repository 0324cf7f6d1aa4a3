package com.example.cache;

import com.example.cache.CacheSpec.Storage;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1HostPathVolumeSource;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.crd.Crd;
import java.util.Map;

/** Runs a memcached Deployment for each Cache. */
public final class CacheOperator {
    static final Kind<CacheSpec, CacheStatus> KIND =
            Kind.of("example.com", "v1", "Cache", CacheSpec.class, CacheStatus.class);

    private CacheOperator() {}

    static Plan<CacheStatus> reconcile(Observed<CacheSpec, CacheStatus> seen) {
        int ready = readyServers(seen);
        CacheStatus status = ImmutableCacheStatus.builder().ready(ready).build();
        return Plan.of(status)
                .apply(deployment(seen))
                .condition(Condition.ready(ready > 0, ready > 0 ? "Serving" : "Starting", "ready: " + ready));
    }

    private static int readyServers(Observed<CacheSpec, CacheStatus> seen) {
        return seen.owned(V1Deployment.class).stream()
                .map(V1Deployment::getStatus)
                .filter(status -> status != null && status.getReadyReplicas() != null)
                .mapToInt(status -> status.getReadyReplicas())
                .sum();
    }

    private static V1Deployment deployment(Observed<CacheSpec, CacheStatus> seen) {
        CacheSpec spec = seen.spec();
        var labels = Map.of("cache", seen.meta().name());
        var server = new V1Container()
                .name("memcached")
                .image(spec.image())
                .resources(new V1ResourceRequirements().putLimitsItem("memory", spec.memory()));
        var pod = new V1PodSpec().addContainersItem(server);
        spec.storage().map(CacheOperator::volume).ifPresent(pod::addVolumesItem);
        return Resources.deployment(
                seen.childMeta("memcached"), labels, spec.servers(), new V1PodTemplateSpec().spec(pod));
    }

    private static V1Volume volume(Storage storage) {
        var volume = new V1Volume().name("storage");
        return switch (storage) {
            case Storage.Disk(String path) -> volume.hostPath(new V1HostPathVolumeSource().path(path));
            case Storage.VolumeClaim(String name) ->
                volume.persistentVolumeClaim(new V1PersistentVolumeClaimVolumeSource().claimName(name));
        };
    }

    static Operator operator() {
        return Operator.named("cache-operator")
                .crd(Crd.hub(KIND).printerColumn("Ready", ".status.ready", "integer"))
                .controller(Controller.of(KIND).owns(V1Deployment.class).reconcile(CacheOperator::reconcile));
    }

    static void main(String[] args) {
        operator().run(args);
    }
}
