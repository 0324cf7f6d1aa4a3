package io.operatorlib.enginetests.http;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.leader.LeaderElection;
import java.util.Map;

/** Keeps a ConfigMap for each Page. */
final class PageOperator {
    static final String NAME = "pages";
    static final String GROUP = "network.operatorlib.io";

    record Spec(String text) {}

    record OldSpec(String content) {}

    record Status(int length) {}

    static final Kind<Spec, Status> PAGE = Kind.of(GROUP, "v1", "Page", Spec.class, Status.class);
    static final Kind<OldSpec, Status> OLD_PAGE = Kind.of(GROUP, "v1beta1", "Page", OldSpec.class, Status.class);

    private PageOperator() {}

    /** Without a CRD, webhooks and an election. */
    static Operator plain() {
        return Operator.named(NAME)
                .controller(Controller.of(PAGE)
                        .owns(V1ConfigMap.class)
                        .reconcile(seen -> Plan.of(new Status(seen.spec().text().length()))
                                .apply(new V1ConfigMap()
                                        .metadata(seen.childMeta("text"))
                                        .data(Map.of("text", seen.spec().text())))));
    }

    /** With an election, two versions, and closed admission in both phases. */
    static Operator full() {
        var conversion =
                Conversion.hub(PAGE).spoke(OLD_PAGE, old -> new Spec(old.content()), spec -> new OldSpec(spec.text()));
        return plain().crd(Crd.hub(PAGE).spoke(CrdVersion.of(OLD_PAGE)))
                .leaderElection(LeaderElection.lease(NAME))
                .webhookServer(ConversionServer.behindService(NAME).converting(conversion))
                .admission(AdmissionWebhook.of(PAGE)
                        .labels(_ -> Map.of("admitted", "true"))
                        .validates(request -> Verdict.allow()
                                .denyIf(request.spec().text().isEmpty(), "spec.text", "must not be empty")));
    }

    public static void main(String[] arguments) {
        full().run(arguments);
    }
}
