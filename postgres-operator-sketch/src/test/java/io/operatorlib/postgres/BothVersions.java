package io.operatorlib.postgres;

import io.operatorlib.Defaults;
import io.operatorlib.Operator;
import io.operatorlib.conversion.ConversionReviews;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.testing.apiserver.Webhooks;
import java.util.List;

/** The operator with both versions of its resource; the API server calls the conversion within this JVM. */
public final class BothVersions {
    private BothVersions() {}

    public static Operator operator(Asking instances) {
        return Operator.named("postgres-operator")
                .defaults(Defaults.V0_3)
                .crd(PostgresCluster.CRD.convertedBy(ConversionWebhook.url("https://webhook.invalid/convert")))
                .controller(PostgresOperator.controller(instances));
    }

    /** The conversion webhook. */
    public static Webhooks webhooks() {
        var reviews = ConversionReviews.of(List.of(PostgresCluster.WHOLE_CONVERSION));
        return (config, review) -> reviews.answer(review);
    }
}
