package io.operatorlib.postgres;

import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.crd.ConversionWebhook;

/** The operator with a part of its installation, for the tests of other packages. */
public final class Operators {
    private Operators() {}

    /** With both versions of the resource; the API server calls the conversion within this JVM. */
    public static Operator withBothVersions(Asking instances) {
        return Operator.named("postgres-operator")
                .crd(PostgresCluster.CRD.convertedBy(ConversionWebhook.url("https://webhook.invalid/convert")))
                .controller(PostgresOperator.controller(instances))
                .options(ControllerOptions.of(PostgresCluster.KIND).expectsFailedPolls());
    }
}
