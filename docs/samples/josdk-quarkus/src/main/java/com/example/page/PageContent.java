package com.example.page;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The ConfigMap of a page. Quarkus injects its footer, so it works only in the running application. */
@ApplicationScoped
@KubernetesDependent
public class PageContent extends CRUDKubernetesDependentResource<ConfigMap, Page> {
    @ConfigProperty(name = "page.footer")
    String footer;

    public PageContent() {
        super(ConfigMap.class);
    }

    @Override
    protected ConfigMap desired(Page page, Context<Page> context) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(page.getMetadata().getNamespace())
                .withName(page.getMetadata().getName())
                .endMetadata()
                .withData(Map.of("text", page.getSpec().text(), "footer", footer))
                .build();
    }
}
