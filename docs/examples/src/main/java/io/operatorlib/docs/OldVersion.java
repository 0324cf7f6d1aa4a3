package io.operatorlib.docs;

import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.docs.GreetingOperator.GreetingSpec;
import io.operatorlib.docs.GreetingOperator.GreetingStatus;
import org.jspecify.annotations.Nullable;

/** The code of the pages on conversion: an old version of Greeting. */
final class OldVersion {
    private OldVersion() {}

    // region old-version
    record OldGreeting(String message, @Nullable String signature) {}

    static final Kind<OldGreeting, GreetingStatus> OLD =
            Kind.of("demo.operatorlib.io", "v1alpha1", "Greeting", OldGreeting.class, GreetingStatus.class);
    // endregion

    // region conversion
    static GreetingSpec toHub(OldGreeting old) {
        return new GreetingSpec(old.message());
    }

    static OldGreeting fromHub(GreetingSpec greeting) {
        return new OldGreeting(greeting.text(), null);
    }

    static final Conversion<GreetingSpec, GreetingStatus> CONVERSION =
            Conversion.hub(GreetingOperator.GREETING).spoke(OLD, OldVersion::toHub, OldVersion::fromHub);
    // endregion

    // region spoke-first
    static Operator adding() {
        var conversion = Conversion.hub(OLD).spoke(GreetingOperator.GREETING, OldVersion::fromHub, OldVersion::toHub);
        return Operator.named("greeting-operator")
                .crd(Crd.hub(OLD)
                        .revision(2)
                        .spoke(CrdVersion.of(GreetingOperator.GREETING).unserved()))
                .webhookServer(
                        ConversionServer.behindService("greeting-operator").converting(conversion));
    }
    // endregion

    // region converting-operator
    static Operator converting() {
        return Operator.named("greeting-operator")
                .crd(Crd.hub(GreetingOperator.GREETING).revision(3).spoke(CrdVersion.of(OLD)))
                .webhookServer(
                        ConversionServer.behindService("greeting-operator").converting(CONVERSION));
    }
    // endregion

    record Unsigned(String message) {}

    static final Kind<Unsigned, GreetingStatus> UNSIGNED =
            Kind.of("demo.operatorlib.io", "v1alpha1", "Greeting", Unsigned.class, GreetingStatus.class);

    // region dropping
    static final Crd WITHOUT_SIGNATURE = Crd.hub(UNSIGNED).revision(2).dropping(".spec.signature");
    // endregion

    record ShortGreeting(
            @MaxLength(140) String message, @Nullable String signature) {}

    static final Kind<ShortGreeting, GreetingStatus> SHORT =
            Kind.of("demo.operatorlib.io", "v1alpha1", "Greeting", ShortGreeting.class, GreetingStatus.class);

    // region narrowing
    static final Crd SHORTER = Crd.hub(SHORT).revision(2).acceptNarrowing(2);
    // endregion
}
