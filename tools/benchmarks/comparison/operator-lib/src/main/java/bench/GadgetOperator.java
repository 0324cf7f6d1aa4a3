package bench;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.leader.LeaderElection;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The operator with one child on operator-lib. It is also compiled against the last release. */
public class GadgetOperator {
    record GadgetSpec(String text) {}

    record GadgetStatus(boolean ready, long observedGeneration) {}

    static final Kind<GadgetSpec, GadgetStatus> GADGET =
            Kind.of("bench.example.io", "v1", "Gadget", GadgetSpec.class, GadgetStatus.class);

    /** Whether each Gadget depends on a Secret of the same name that it does not own. */
    static final boolean REFERENCES = Settings.find("REFERENCES").isPresent();

    static Plan<GadgetStatus> reconcile(Observed<GadgetSpec, GadgetStatus> seen) {
        Reconciles.count();
        var data = new HashMap<>(Map.of("text", seen.spec().text()));
        if (REFERENCES) {
            for (V1Secret secret : seen.watched(V1Secret.class)) {
                data.put("secret", new String(secret.getData().get("version"), StandardCharsets.UTF_8));
            }
        }
        var map = new V1ConfigMap().metadata(seen.ownedMeta(seen.meta().name())).data(data);
        return Plan.of(new GadgetStatus(true, seen.meta().generation())).apply(map);
    }

    public static void main(String[] args) {
        var controller = Controller.of(GADGET).owns(V1ConfigMap.class);
        if (REFERENCES) {
            controller = controller.references(V1Secret.class, gadget -> Set.of(gadget.key()));
        }
        run(controller.reconcile(GadgetOperator::reconcile));
    }

    static void run(Controller<GadgetSpec, GadgetStatus> controller) {
        var operator = Operator.named("gadget")
                .namespaces(Settings.namespaces())
                .controller(Settings.workers().map(controller::workers).orElse(controller))
                .httpPort(0);
        if (Boolean.parseBoolean(System.getenv("ELECTED"))) {
            operator = operator.leaderElection(LeaderElection.lease("gadget").namespace(System.getenv("POD_NAMESPACE")));
        }
        operator.run();
    }
}
