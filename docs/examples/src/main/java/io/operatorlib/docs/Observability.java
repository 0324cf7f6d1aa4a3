package io.operatorlib.docs;

import static io.operatorlib.docs.GreetingOperator.GREETING;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.operatorlib.Controller;
import io.operatorlib.Measure;
import io.operatorlib.Operator;
import io.operatorlib.Resource;
import io.operatorlib.crd.Crd;
import io.operatorlib.docs.GreetingOperator.GreetingSpec;
import io.operatorlib.docs.GreetingOperator.GreetingStatus;
import io.operatorlib.tracing.OpenTelemetryTracing;
import java.util.List;

/** The code of the page on metrics and traces. */
final class Observability {
    private Observability() {}

    // region resource-gauges
    static List<Measure> gauges(Resource<GreetingSpec, GreetingStatus> greeting) {
        var status = greeting.status();
        return List.of(Measure.of("greeting.pages", status == null ? 0 : status.pages()));
    }

    static Operator measured() {
        return Operator.named("greeting-operator")
                .crd(Crd.hub(GREETING))
                .controller(Controller.of(GREETING)
                        .owns(V1ConfigMap.class)
                        .gauges(Observability::gauges)
                        .reconcile(GreetingOperator::reconcile));
    }
    // endregion

    // region traced-operator
    static Operator traced() {
        return GreetingOperator.operator().tracing(OpenTelemetryTracing.to(GlobalOpenTelemetry.get()));
    }
    // endregion
}
