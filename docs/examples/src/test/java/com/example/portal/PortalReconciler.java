package com.example.portal;

import static com.example.portal.PortalOperator.managed;

import com.example.portal.PortalApi.PortalSpec;
import com.example.portal.PortalApi.PortalStatus;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetStatus;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.Rollout;
import io.operatorlib.Selection;
import java.util.Set;

/** Runs a StatefulSet, with all that belongs to it, for each Portal. */
final class PortalReconciler {
    static Controller<PortalSpec, PortalStatus> controller() {
        return Controller.of(PortalApi.PORTAL)
                .owns(managed(V1StatefulSet.class))
                .owns(managed(V1Service.class))
                .owns(managed(V1Secret.class))
                .owns(managed(V1Ingress.class))
                .owns(PortalChildren.ROUTE)
                .owns(PortalChildren.MONITOR)
                .referencesLocal(
                        Selection.of(V1Secret.class).withField("type", "kubernetes.io/tls"), PortalReconciler::tls)
                .reconcile(PortalReconciler::reconcile);
    }

    private static Set<String> tls(Resource<PortalSpec, PortalStatus> portal) {
        String secret = portal.spec().tlsSecret();
        return secret == null ? Set.of() : Set.of(secret);
    }

    static Plan<PortalStatus> reconcile(Observed<PortalSpec, PortalStatus> seen) {
        if ("true".equals(seen.meta().annotations().get(PortalApi.GROUP + "/pause"))) {
            return Plan.withoutStatus();
        }
        var children = new PortalChildren(seen, seen.meta().name(), seen.spec());
        var live = seen.owned(V1StatefulSet.class, children.name()).map(V1StatefulSet::getStatus);
        int instances = live.map(V1StatefulSetStatus::getReplicas).orElse(0);
        int ready = live.map(V1StatefulSetStatus::getReadyReplicas).orElse(0);
        return Plan.of(new PortalStatus(instances, ready, PortalChildren.INSTANCE + "=" + children.name()))
                .apply(children.service())
                .apply(children.discovery())
                .together()
                .independently(part -> expose(part, children))
                .independently(part -> monitor(part, children))
                .generate(children.adminSecret())
                .and(server(seen, children));
    }

    private static Plan<PortalStatus> expose(Plan<PortalStatus> plan, PortalChildren children) {
        if (children.spec().ingress().enabled()) {
            plan = plan.apply(children.ingress());
        }
        return plan.prune(V1Ingress.class).prune(PortalChildren.ROUTE);
    }

    private static Plan<PortalStatus> server(Observed<PortalSpec, ?> seen, PortalChildren children) {
        var problems = seen.spec().podTemplate().problems();
        if (!problems.isEmpty()) {
            return blocked("PodTemplateInvalid", String.join("; ", problems));
        }
        String tls = seen.spec().tlsSecret();
        if (tls != null && seen.watched(V1Secret.class).isEmpty()) {
            return blocked("TlsSecretMissing", "there is no TLS Secret " + tls);
        }
        var rollout = Rollout.of(seen, children.statefulSet());
        return Plan.<PortalStatus>withoutStatus().apply(rollout).condition(rollout.readyCondition());
    }

    private static Plan<PortalStatus> blocked(String reason, String message) {
        return Plan.<PortalStatus>withoutStatus()
                .condition(Condition.ready(false, reason, message))
                .warningEvent(reason, message);
    }

    private static Plan<PortalStatus> monitor(Plan<PortalStatus> plan, PortalChildren children) {
        boolean enabled = children.spec().monitoring().enabled();
        if (enabled && children.seen().served(PortalChildren.MONITOR)) {
            return plan.apply(children.monitor()).condition(Condition.of("Monitored", true, "Scraped", ""));
        }
        return plan.prune(PortalChildren.MONITOR)
                .condition(Condition.of("Monitored", false, enabled ? "CrdMissing" : "Disabled", ""));
    }

    private PortalReconciler() {}
}
