package com.example.portal;

import static com.example.portal.PortalApi.PORTAL;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.example.portal.PortalApi.PortalStatus;
import com.example.portal.PortalApi.TenantSpec;
import com.example.portal.PortalApi.TenantStatus;
import com.example.portal.Tenants.Access;
import com.example.portal.Tenants.Change;
import com.example.portal.Tenants.Tenant;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.CustomObject;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Rollout;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Creates a tenant in its Portal, imports its users once, and removes it in the end. */
final class TenantReconciler {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    static Controller<TenantSpec, TenantStatus> controller(Tenants api) {
        return Controller.of(PortalApi.TENANT)
                .owns(PortalOperator.managed(V1Job.class))
                .referencesLocal(PORTAL, tenant -> Set.of(tenant.spec().portal()))
                .reads(V1Secret.class, Access.class, TenantReconciler::read)
                .polls(Tenant.class, Duration.ofMinutes(1), seen -> api.get(access(seen)))
                .handles(Change.class, (change, seen, call) -> api.change(access(seen), change, call.timeout(TIMEOUT)))
                .cleanup(PortalApi.GROUP + "/tenant", TenantReconciler::remove)
                .reconcile(TenantReconciler::reconcile);
    }

    private static ResourceKey portal(Resource<TenantSpec, ?> tenant) {
        return new ResourceKey(tenant.meta().namespace(), tenant.spec().portal());
    }

    private static Access read(Observed<TenantSpec, ?> seen, Function<String, Optional<V1Secret>> secrets)
            throws IOException {
        var data = secrets.apply(seen.spec().portal() + "-admin").map(V1Secret::getData);
        byte[] password = data.map(keys -> keys.get("password")).orElseThrow(() -> new IOException("no password"));
        return new Access(portal(seen.resource()), seen.meta().name(), new String(password, UTF_8));
    }

    private static Access access(Observed<?, ?> seen) throws IOException {
        return seen.externalState(Access.class).known().orElseThrow(() -> new IOException("no admin password"));
    }

    static Plan<TenantStatus> reconcile(Observed<TenantSpec, TenantStatus> seen) {
        Plan<TenantStatus> plan = Plan.withoutStatus();
        if (!isPortalReady(seen)) {
            return plan.condition(Condition.ready(false, "WaitingForPortal", "the Portal has no ready instance"));
        }
        if (seen.externalState(Tenant.class) instanceof ExternalState.Unknown<Tenant> unknown) {
            var unreachable = Condition.unknown(Condition.READY, "PortalUnreachable", unknown.reason());
            return unknown.pending() ? plan : plan.condition(unreachable);
        }
        String name = seen.spec().displayName();
        if (!seen.externalState(Tenant.class).equals(ExternalState.known(new Tenant(name)))) {
            return plan.run(new Change.Put(name)).condition(Condition.ready(false, "Writing", ""));
        }
        String source = seen.spec().importFrom();
        return source == null
                ? plan.prune().condition(Condition.ready(true, "Created", ""))
                : importUsers(seen, source);
    }

    private static Plan<TenantStatus> importUsers(Observed<TenantSpec, ?> seen, String source) {
        String image = seen.watched(PORTAL).get(0).spec().image();
        var job = Rollout.of(seen, job(seen, image, source)).oncePer(source);
        Plan<TenantStatus> plan = job.complete() ? Plan.of(new TenantStatus(source)) : Plan.withoutStatus();
        return plan.apply(job).condition(job.readyCondition());
    }

    static Plan<TenantStatus> remove(Observed<TenantSpec, TenantStatus> seen) {
        if (seen.watched(PORTAL).isEmpty()) {
            return Plan.withoutStatus(); // the tenant has gone with its Portal
        }
        return Plan.<TenantStatus>withoutStatus()
                .waitUntil(isPortalReady(seen), "the Portal has a ready instance, or is deleted")
                .run(new Change.Remove());
    }

    private static boolean isPortalReady(Observed<?, ?> seen) {
        var status = seen.watched(PORTAL).stream().findFirst().map(CustomObject::status);
        return status.map(PortalStatus::readyInstances).orElse(0) > 0;
    }

    private static V1Job job(Observed<?, ?> seen, String image, String source) {
        var limits = Map.of("cpu", new Quantity("500m"), "memory", new Quantity("256Mi"));
        var container = new V1Container()
                .name("import")
                .image(image)
                .args(List.of("import", "/import", seen.meta().name()))
                .resources(new V1ResourceRequirements().limits(limits))
                .addVolumeMountsItem(new V1VolumeMount().name("users").mountPath("/import"));
        var users = Pods.configMapVolume("users", source);
        Objects.requireNonNull(users.getConfigMap()).defaultMode(0440);
        var pod = new V1PodSpec().addContainersItem(container).addVolumesItem(users);
        var template = new V1PodTemplateSpec().spec(pod.restartPolicy("Never"));
        return new V1Job()
                .metadata(seen.childMeta("import").putLabelsItem(PortalOperator.MANAGED_BY, PortalOperator.NAME))
                .spec(new V1JobSpec().template(template).backoffLimit(2).ttlSecondsAfterFinished(0));
    }

    private TenantReconciler() {}
}
