package com.example.pages;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.spring.OperatorApplication;
import java.util.Map;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

// region spring-boot-operator
@SpringBootApplication
public class PagesApplication {
    record PageSpec(String text) {}

    record PageStatus(int length) {}

    static final Kind<PageSpec, PageStatus> PAGE =
            Kind.of("example.com", "v1", "Page", PageSpec.class, PageStatus.class);

    @Bean
    Crd pageCrd() {
        return Crd.hub(PAGE);
    }

    @Bean
    Controller<PageSpec, PageStatus> pageController() {
        return Controller.of(PAGE)
                .owns(V1ConfigMap.class)
                .reconcile(seen -> Plan.of(new PageStatus(seen.spec().text().length()))
                        .apply(new V1ConfigMap()
                                .metadata(seen.childMeta("text"))
                                .data(Map.of("text", seen.spec().text()))));
    }

    public static void main(String[] args) {
        OperatorApplication.run(PagesApplication.class, args);
    }
}
// endregion
