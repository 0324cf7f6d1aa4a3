package io.operatorlib.postgres;

import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.crd.ConversionWebhook;
import java.util.function.Function;

/** The operator as {@link PostgresOperator#main} builds it, with tokens, for the tests of other packages. */
public final class Operators {
    private Operators() {}

    /** @param instances returns the client for a token, which is empty for none */
    public static Operator create(Function<String, Asking> instances) {
        return PostgresOperator.create(poller(instances));
    }

    /** As it is installed, with leader election and both versions of the resource. */
    public static Operator installed(Function<String, Asking> instances) {
        return PostgresOperator.installed(poller(instances));
    }

    private static InstancePoller poller(Function<String, Asking> instances) {
        return new InstancePoller(instances.apply(""), instances);
    }

    /** With both versions of the resource; the API server calls the conversion within this JVM. */
    public static Operator withBothVersions(Function<String, Asking> instances) {
        return Operator.named("postgres-operator")
                .crd(PostgresCluster.CRD.convertedBy(ConversionWebhook.url("https://webhook.invalid/convert")))
                .controller(PostgresOperator.controller(poller(instances)))
                .options(ControllerOptions.of(PostgresCluster.KIND).expectsFailedPolls());
    }
}
