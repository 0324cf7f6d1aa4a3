package com.example.blog;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;

/** The operator that replaces {@link FormerBlogOperator}. */
final class BlogOperator {
    static final Kind<BlogSpec, BlogStatus> BLOG =
            Kind.of("example.com", "v1", "Blog", BlogSpec.class, BlogStatus.class);

    static final Crd CRD = Crd.hub(BLOG).adoptExisting();

    private BlogOperator() {}

    static <K extends KubernetesObject> K child(Observed<?, ?> seen, HasMetadata model, Class<K> type) {
        K child = JSON.deserialize(Serialization.asJson(model), type);
        child.getMetadata().addOwnerReferencesItem(seen.ownerReference());
        return child;
    }

    static Plan<BlogStatus> reconcile(Observed<BlogSpec, BlogStatus> seen) {

        String namespace = seen.meta().namespace();
        String name = seen.meta().name();
        var status = new BlogStatus();
        status.url = "http://" + name + ":8080";
        return Plan.of(status)
                .apply(child(seen, BlogChildren.deployment(namespace, name, seen.spec()), V1Deployment.class))
                .apply(child(seen, BlogChildren.service(namespace, name), V1Service.class));
    }

    static Operator operator() {
        return Operator.named("blog-operator")
                .crd(CRD)
                .controller(Controller.of(BLOG)
                        .owns(V1Deployment.class)
                        .owns(V1Service.class)
                        .cleanup("blogs.example.com/finalizer", _ -> Plan.withoutStatus())
                        .reconcile(BlogOperator::reconcile))
                .options(ControllerOptions.of(BLOG)
                        .adoptFieldsOf("blogreconciler", "fabric8-kubernetes-client")
                        .adoptOwnerless(V1Service.class));
    }
}
