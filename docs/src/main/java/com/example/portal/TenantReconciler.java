package com.example.portal;

import static com.example.portal.PortalApi.PORTAL;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.example.portal.PortalApi.PortalSpec;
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
    private static final String FINALIZER = PortalApi.GROUP + "/tenant";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Plan<TenantStatus> EMPTY = Plan.withoutStatus();

    static Controller<TenantSpec, TenantStatus> controller(Tenants api) {
        return Controller.of(PortalApi.TENANT)
                .owns(PortalOperator.managed(V1Job.class))
                .referencesLocal(PORTAL, tenant -> Set.of(tenant.spec().portal()))
                .reads(V1Secret.class, Access.class, TenantReconciler::read)
                .polls(Tenant.class, Duration.ofMinutes(1), seen -> api.get(access(seen)))
                .handles(Change.class, (change, seen, call) -> api.change(access(seen), change, call.timeout(TIMEOUT)))
                .finalizer(FINALIZER)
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
        var portal = seen.watched(PORTAL).stream().findFirst();
        if (seen.deleting()) { // tenants go with their Portal
            return (portal.isEmpty() ? EMPTY : EMPTY.run(new Change.Remove())).release(FINALIZER);
        }
        if (portal.map(CustomObject::status).map(PortalStatus::readyInstances).orElse(0) == 0) {
            return EMPTY.condition(Condition.ready(false, "WaitingForPortal", "the Portal has no ready instance"));
        }
        if (seen.externalState(Tenant.class) instanceof ExternalState.Unknown<Tenant> unknown) {
            var unreachable = Condition.unknown(Condition.READY, "PortalUnreachable", unknown.reason());
            return unknown.pending() ? EMPTY : EMPTY.condition(unreachable);
        }
        var plan = EMPTY.finalizer(FINALIZER);
        String name = seen.spec().displayName();
        return seen.externalState(Tenant.class).equals(ExternalState.known(new Tenant(name)))
                ? plan.and(importUsers(seen, portal.orElseThrow().spec())).prune()
                : plan.run(new Change.Put(name)).condition(Condition.ready(false, "Writing", ""));
    }

    // region portal-import
    private static Plan<TenantStatus> importUsers(Observed<TenantSpec, ?> seen, PortalSpec portal) {
        String source = seen.spec().importFrom();
        if (source == null) {
            return EMPTY.condition(Condition.ready(true, "Created", ""));
        }
        var job = Rollout.of(seen, job(seen, portal.image(), source)).oncePer(source);
        var plan = job.complete() ? Plan.of(new TenantStatus(source)) : EMPTY;
        return plan.apply(job).condition(job.readyCondition());
    }
    // endregion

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
