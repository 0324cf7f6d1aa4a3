package ${package};

import com.google.common.html.HtmlEscapers;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.MinLength;
import io.operatorlib.leader.LeaderElection;
import java.util.Map;

/** Keeps a ConfigMap with a page for each ${kind}. */
public final class ${kind}Operator {
    /** The desired state, which users declare. */
    record ${kind}Spec(@MinLength(1) String title, String page) {}

    /** Facts that the operator reports. Whether a ${kind} works is in its condition Ready, which the library corrects if a write fails. */
    record ${kind}Status(String configMap) {}

    static final Kind<${kind}Spec, ${kind}Status> KIND =
            Kind.of("${apiGroup}", "v1", "${kind}", ${kind}Spec.class, ${kind}Status.class);

    /** Plans what to write from what is observed. A pure function: no API calls, no clock, no state. */
    static Plan<${kind}Status> reconcile(Observed<${kind}Spec, ${kind}Status> seen) {
        // escaped, so that a browser shows a user's < and & as text
        var title = HtmlEscapers.htmlEscaper().escape(seen.spec().title());
        var text = HtmlEscapers.htmlEscaper().escape(seen.spec().page());
        var html = """
                <h1>%s</h1>
                <p>%s</p>
                """.formatted(title, text);
        var page = new V1ConfigMap().metadata(seen.childMeta("page")).data(Map.of("index.html", html));
        return Plan.of(new ${kind}Status(page.getMetadata().getName()))
                .apply(page) // add further children here
                .condition(Condition.ready(true, "PageWritten", "the page is in a ConfigMap"));
    }

    static Operator operator() {
        return Operator.named("${artifactId}")
                .crd(Crd.hub(KIND))
                .controller(Controller.of(KIND).owns(V1ConfigMap.class).reconcile(${kind}Operator::reconcile));
    }

    public static void main(String[] args) {
        operator().leaderElection(LeaderElection.lease("${artifactId}")).run(args);
    }
}
