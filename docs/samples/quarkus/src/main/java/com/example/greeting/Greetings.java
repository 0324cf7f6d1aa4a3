package com.example.greeting;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import jakarta.enterprise.inject.Produces;
import java.util.Map;

class Greetings {
    record Spec(String text) {}

    record Status(int length) {}

    @Produces
    Operator operator() {
        var kind = Kind.of("demo.operatorlib.io", "v1", "Greeting", Spec.class, Status.class);
        var controller = Controller.of(kind).owns(V1ConfigMap.class).reconcile(seen -> {
            String text = seen.spec().text();
            var page = new V1ConfigMap().metadata(seen.childMeta("page")).data(Map.of("index.txt", text));
            return Plan.of(new Status(text.length())).apply(page);
        });
        return Operator.named("greeting-operator")
                .crd(Crd.hub(kind))
                .controller(controller);
    }
}
