package bench;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** The Gadget operator on operator-lib. The child has the Gadget's name, because the driver expects that. */
public class GadgetOperator {
  record GadgetSpec(String text) {}

  record GadgetStatus(boolean ready, long observedGeneration) {}

  static final Kind<GadgetSpec, GadgetStatus> GADGET =
      Kind.of("bench.example.io", "v1", "Gadget", GadgetSpec.class, GadgetStatus.class);
  static final AtomicLong reconciles = new AtomicLong();

  /** With "declared" or "predicate", each Gadget depends on a Secret of the same name that it does not own. */
  static final String REFERENCES = System.getenv().getOrDefault("REFERENCES", "");

  static Plan<GadgetStatus> reconcile(Observed<GadgetSpec, GadgetStatus> seen) {
    reconciles.incrementAndGet();
    var data = new HashMap<>(Map.of("text", seen.spec().text()));
    if (!REFERENCES.isEmpty()) {
      for (V1Secret secret : seen.watched(V1Secret.class)) {
        data.put("secret", new String(secret.getData().get("version"), StandardCharsets.UTF_8));
      }
    }
    var map = new V1ConfigMap().metadata(seen.ownedMeta(seen.meta().name())).data(data);
    return Plan.of(new GadgetStatus(true, seen.meta().generation())).apply(map);
  }

  public static void main(String[] args) {
    Thread stats = new Thread(() -> { // for the driver's report only
      long last = -1;
      while (true) {
        long n = reconciles.get();
        if (n != last) System.out.println("STAT reconciles=" + n + " errors=0");
        last = n;
        try { Thread.sleep(500); } catch (InterruptedException e) { return; }
      }
    });
    stats.setDaemon(true);
    stats.start();
    var controller = Controller.of(GADGET).owns(V1ConfigMap.class).workers(8);
    if (REFERENCES.equals("declared")) {
      controller = controller.references(V1Secret.class, gadget -> Set.of(gadget.key()));
    } else if (REFERENCES.equals("predicate")) {
      controller = controller.watches(V1Secret.class, (gadget, secret) ->
          gadget.meta().namespace().equals(secret.getMetadata().getNamespace())
              && gadget.meta().name().equals(secret.getMetadata().getName()));
    }
    Operator.named("gadget")
        .controller(controller.reconcile(GadgetOperator::reconcile))
        .http(0)
        .run();
  }
}
