package io.operatorlib.enginetests.formats;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The operator that wrote {@code shelves.yaml} of 0.5.0 and of 0.6.0. Its external objects hold data, so the library records each of
 * them. The release 0.6.0 has recorded their IDs too.
 */
final class ShelfOperator {
    record Spec(int boxes) {}

    record Status(int boxes) {}

    record Box(boolean open, String id) {}

    static final Kind<Spec, Status> SHELF = Kind.of("example.com", "v1", "Shelf", Spec.class, Status.class);
    static final Crd CRD = Crd.hub(SHELF);

    private ShelfOperator() {}

    /**
     * @param identified whether the boxes are told apart by their IDs
     * @param boxes the external system: for each resource, the IDs of its boxes by their names
     */
    static Operator create(boolean identified, Map<String, Map<String, String>> boxes, Consumer<String> actions) {
        var plain = ExternalKind.of("box", Box.class)
                .comparing(Box::open)
                .holdsData()
                .withoutIds();
        ExternalKind<Box> box = identified ? plain.identifiedBy(Box::id) : plain;
        var system = ExternalSystem.withUniqueKeys(SHELF, "example.com/boxes", meta -> meta.name())
                .kind(box, new Boxes(boxes, actions))
                .keptIf(_ -> false)
                .callsPerSecond(1000);
        return Operator.named("shelf-operator")
                .namespaces(List.of("shelves"))
                .crd(CRD)
                .controller(Controller.of(SHELF).manages(system).reconcile(seen -> reconcile(seen, box)));
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen, ExternalKind<Box> box) {
        var plan = Plan.of(new Status(seen.spec().boxes()));
        for (int number = 1; number <= seen.spec().boxes(); number++) {
            plan = plan.apply(box, "box-" + number, new Box(true, ""));
        }
        return plan.prune(box).condition(Condition.ready(true, "Filled", "all boxes exist"));
    }

    private record Boxes(Map<String, Map<String, String>> byOwner, Consumer<String> actions)
            implements ExternalClient<Box> {
        @Override
        public Map<String, Box> list(ExternalCall call) {
            return findOwned(call).entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, found -> new Box(true, found.getValue())));
        }

        @Override
        public void create(ExternalCall call, String name, Box wanted) {
            actions.accept(call.owner() + ": create " + name);
            findOwned(call).put(name, "new");
        }

        @Override
        public void update(ExternalCall call, String name, Box wanted) {
            actions.accept(call.owner() + ": update " + name);
        }

        @Override
        public void delete(ExternalCall call, String name) {
            actions.accept(call.owner() + ": delete " + name);
            findOwned(call).remove(name);
        }

        private Map<String, String> findOwned(ExternalCall call) {
            return Objects.requireNonNull(byOwner.get(call.owner()));
        }
    }
}
