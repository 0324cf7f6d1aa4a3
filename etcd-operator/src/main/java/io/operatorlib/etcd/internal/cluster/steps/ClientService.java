package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Step;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.spec.ClientAccessCheck;
import io.operatorlib.etcd.internal.cluster.spec.ClientServiceSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Gives the Service for clients the settings of the spec. Fields that the spec does not set are left to Kubernetes and to other
 * field managers.
 */
public final class ClientService {
    private ClientService() {}

    /**
     * The plan with these settings in the step that applies the Service. That step becomes the last one, because a plan ends at its
     * first failure: a port that is taken or a quota on load balancers must not keep members from being repaired.
     */
    public static Plan<ClusterStatus> configured(Observed<ClusterSpec, ?> seen, Plan<ClusterStatus> plan) {
        var settings = seen.spec().service();
        String name = Addresses.clientService(seen.meta());
        var steps = without(plan.steps(), name);
        if (settings.equals(ClientServiceSpec.NONE) || steps.equals(plan.steps())) {
            return plan;
        }
        if (ClientAccessCheck.serviceProblems(settings).isEmpty()) {
            steps.add(new Step.Apply(with(settings, ClusterResources.clients(seen))));
        } else if (seen.owned(V1Service.class, name).isEmpty()) {
            return plan;
        }
        return new Plan<>(
                plan.status(), steps, plan.conditions(), plan.events(), plan.finalizers(), plan.requeueAfter());
    }

    private static List<Step> without(List<Step> steps, String name) {
        return steps.stream()
                .filter(step -> !applies(step, name))
                .map(step -> step instanceof Step.Independent part
                        ? new Step.Independent(without(part.steps(), name))
                        : step)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static boolean applies(Step step, String name) {
        return step instanceof Step.Apply apply
                && apply.object() instanceof V1Service service
                && name.equals(Objects.requireNonNull(service.getMetadata()).getName());
    }

    private static V1Service with(ClientServiceSpec settings, V1Service service) {
        var meta = Objects.requireNonNull(service.getMetadata());
        new TreeMap<>(settings.labels()).forEach(meta::putLabelsItem);
        new TreeMap<>(settings.annotations()).forEach(meta::putAnnotationsItem);
        var spec = Objects.requireNonNull(service.getSpec()).type(settings.type());
        Objects.requireNonNull(spec.getPorts()).get(0).nodePort(settings.nodePort());
        settings.loadBalancerSourceRanges().forEach(spec::addLoadBalancerSourceRangesItem);
        return service;
    }
}
