package catalogue.library;

import catalogue.Bug;
import catalogue.Variant;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Pattern;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps a ConfigMap for each Export, under a name that the user chooses, and an entry in a shared namespace that points to it. */
record ExportOperator(Variant variant) {
    record Spec(@Pattern("^[a-z0-9]{1,20}$") String suffix, String text) {}

    static final Kind<Spec, Status> KIND = Kind.of("example.com", "v1", "Export", Spec.class, Status.class);

    private static final String NAMESPACE = "example.com/namespace";
    private static final String NAME = "example.com/export";

    Operator operator() {
        var entries = Selection.of(V1ConfigMap.class).withLabel(NAMESPACE).withLabel(NAME);
        return Operator.named("export-operator")
                .crd(Names.limit(Crd.hub(KIND), Names.LONGEST))
                .options(ControllerOptions.of(KIND).plansMay(V1ConfigMap.class, "create", "patch", "delete"))
                .controller(Controller.of(KIND)
                        .owns(V1ConfigMap.class)
                        .watches(entries, ExportOperator::findExport)
                        .cleanup("example.com/entry", ExportOperator::deleteEntry)
                        .reconcile(this::reconcile));
    }

    Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var child = new V1ConfigMap()
                .metadata(seen.childMeta(seen.spec().suffix()))
                .data(Map.of("text", seen.spec().text()));
        boolean written = !seen.owned(V1ConfigMap.class).isEmpty()
                && !seen.watched(V1ConfigMap.class).isEmpty();
        var plan = Plan.of(new Status(written)).condition(Condition.ready(written, "Exported", "the text is exported"));
        if (variant.has(Bug.MARKS_BEFORE_WRITING)) {
            String edit = seen.spec().toString();
            if (written && seen.remembered("handled").equals(Optional.of(edit))) {
                return plan;
            }
            plan = plan.remember("handled", edit);
        }
        plan = plan.apply(child).apply(entry(seen, child));
        return variant.has(Bug.RENAMED_CHILD_STAYS) ? plan : plan.prune();
    }

    private V1ConfigMap entry(Observed<Spec, Status> seen, V1ConfigMap child) {
        String namespace = seen.meta().namespace();
        String name = seen.meta().name();
        var meta = new V1ObjectMeta()
                .namespace("kube-public")
                .name(variant.has(Bug.COPY_TAKES_SHARED_NAME) ? name : namespace + "." + name)
                .labels(Map.of(NAMESPACE, namespace, NAME, name));
        return new V1ConfigMap()
                .metadata(meta)
                .data(Map.of("location", namespace + "/" + child.getMetadata().getName()));
    }

    private static Plan<Status> deleteEntry(Observed<Spec, Status> seen) {
        Plan<Status> plan = Plan.withoutStatus();
        for (V1ConfigMap entry : seen.watched(V1ConfigMap.class)) {
            plan = plan.delete(entry);
        }
        return plan;
    }

    private static Set<ResourceKey> findExport(V1ConfigMap entry) {
        Map<String, String> labels = entry.getMetadata().getLabels();
        return Set.of(new ResourceKey(labels.get(NAMESPACE), labels.get(NAME)));
    }
}
