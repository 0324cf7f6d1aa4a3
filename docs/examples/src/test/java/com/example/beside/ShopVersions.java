package com.example.beside;

import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.leader.LeaderElection;

/** Conversion and storage migration for an operator whose reconcilers stay on JOSDK. */
final class ShopVersions {
    private ShopVersions() {}

    // region manifest
    static final Kind<Shop.Spec, Shop.Status> V2 =
            Kind.of("example.com", "v2", "Shop", Shop.Spec.class, Shop.Status.class);
    static final Crd CRD =
            Crd.fromManifest(Shop.class.getResource("/shops/crd.yaml"), V2).revision(3);
    // endregion

    // region conversion
    static final Kind<Shop.OldSpec, Shop.Status> V1 =
            Kind.of("example.com", "v1", "Shop", Shop.OldSpec.class, Shop.Status.class);
    static final Conversion<Shop.Spec, Shop.Status> CONVERSION = Conversion.hub(V2, CRD)
            .spoke(V1, old -> new Shop.Spec(old.money()), spec -> new Shop.OldSpec(spec.currency()));
    // endregion

    // region serve
    static RunningOperator serve(Crd crd, ConversionServer server, OperatorEnvironment environment)
            throws InterruptedException {
        RunningOperator running = Operator.named("shop-versions")
                .crd(crd)
                .webhookServer(server.converting(CONVERSION))
                .leaderElection(LeaderElection.lease("shop-versions"))
                .withoutHttpServer()
                .serve(environment);
        while (!running.ready()) {
            Thread.sleep(200); // the log names what is missing
        }
        return running;
    }
    // endregion
}
