package com.example.nativeimage;

import com.example.foreign.Beans;
import com.example.foreign.Beans.NoteSpec;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import java.util.Map;

/** Has a bean as its spec, and patches a ConfigMap from a bean that is the type of no field. */
final class NoteOperator {
    static class Own {
        String text = "own";
    }

    static final Kind<NoteSpec, Void> NOTE = Kind.of("example.com", "v1", "Note", NoteSpec.class, Void.class);

    private NoteOperator() {}

    static Plan<Void> reconcile(Observed<NoteSpec, Void> seen) {
        Object data = switch (seen.spec().bean) {
            case "listed" -> new Beans.Listed();
            case "unlisted" -> new Beans.Unlisted();
            default -> new Own();
        };
        Plan<Void> plan = Plan.<Void>withoutStatus().apply(new V1ConfigMap().metadata(seen.childMeta("note")));
        for (V1ConfigMap map : seen.owned(V1ConfigMap.class)) {
            plan = plan.patch(map, Map.of("data", data)).condition(Condition.ready(true, "Patched", ""));
        }
        return plan;
    }

    /** No constant names the spec of this kind, so that bean has no metadata. */
    static Operator withUnlistedSpec() {
        return operator().crd(Crd.hub(Kind.of("example.com", "v1", "Memo", Beans.Unlisted.class, Void.class)));
    }

    static Operator operator() {
        return Operator.named("note-operator")
                .crd(Crd.hub(NOTE))
                .controller(Controller.of(NOTE).owns(V1ConfigMap.class).reconcile(NoteOperator::reconcile));
    }
}
