package com.example.blog;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.Map;

/** The children of a Blog, in fabric8's models. Both operators use this code. */
final class BlogChildren {
    private BlogChildren() {}

    static Deployment deployment(String namespace, String name, BlogSpec spec) {
        var container = new ContainerBuilder()
                .withName("blog")
                .withImage("registry.example.com/blog:1")
                .withResources(spec.resources)
                .addNewEnv()
                .withName("TITLE")
                .withValue(spec.title)
                .endEnv()
                .addNewPort()
                .withContainerPort(8080)
                .endPort();
        return new DeploymentBuilder()
                .withMetadata(meta(namespace, name))
                .withNewSpec()
                .withReplicas(spec.replicas)
                .withNewSelector()
                .withMatchLabels(Map.of("blog", name))
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(Map.of("blog", name))
                .endMetadata()
                .withNewSpec()
                .withContainers(container.build())
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    static Service service(String namespace, String name) {
        return new ServiceBuilder()
                .withMetadata(meta(namespace, name))
                .withNewSpec()
                .withType("NodePort")
                .withSelector(Map.of("blog", name))
                .addNewPort()
                .withPort(8080)
                .withNewTargetPort(8080)
                .endPort()
                .endSpec()
                .build();
    }

    private static ObjectMeta meta(String namespace, String name) {
        return new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
    }
}
