// region website-operator
package com.example;

import com.google.common.html.HtmlEscapers;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.MinLength;
import java.util.List;
import java.util.Map;

/** Runs a web server for each Website. */
public final class WebsiteOperator {
    /** The desired state, which users write. */
    record WebsiteSpec(@MinLength(1) String title, String page) {}

    /** Facts that the operator reports, beside its conditions. */
    record WebsiteStatus(String configMap) {}

    static final Kind<WebsiteSpec, WebsiteStatus> KIND =
            Kind.of("example.com", "v1", "Website", WebsiteSpec.class, WebsiteStatus.class);

    private static final int PORT = 8000;

    /** Plans the writes for one Website: a pure function, without calls, clock or memory. */
    static Plan<WebsiteStatus> reconcile(Observed<WebsiteSpec, WebsiteStatus> seen) {
        // escaped, so that a browser shows a user's < and & as text
        var title = HtmlEscapers.htmlEscaper().escape(seen.spec().title());
        var text = HtmlEscapers.htmlEscaper().escape(seen.spec().page());
        var html = "<h1>" + title + "</h1>\n<p>" + text + "</p>\n";
        var page = new V1ConfigMap().metadata(seen.childMeta("page")).data(Map.of("index.html", html));
        var labels = Map.of("website", seen.meta().name());
        var deployment = Resources.deployment(seen.childMeta("web"), labels, 1, pod(page));
        var server = Rollout.of(seen, deployment).autoscaled();
        return Plan.of(new WebsiteStatus(page.getMetadata().getName()))
                .apply(page)
                .apply(server)
                .apply(Resources.service(seen.ownedMeta(seen.meta().name()), labels, Map.of("http", PORT)))
                .condition(server.readyCondition());
    }

    private static V1PodTemplateSpec pod(V1ConfigMap page) {
        var httpd = new V1Container()
                .name("httpd")
                .image("busybox:1.37")
                .command(List.of("httpd", "-f", "-p", String.valueOf(PORT), "-h", "/www"))
                .readinessProbe(Pods.httpProbe("/", PORT).periodSeconds(1))
                .addVolumeMountsItem(new V1VolumeMount().name("page").mountPath("/www"));
        var volume = Pods.configMapVolume("page", page.getMetadata().getName());
        // with the page's hash in the template, the Deployment rolls out a changed page
        return new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta().putAnnotationsItem("page-hash", Resources.contentHash(page)))
                .spec(new V1PodSpec().addContainersItem(httpd).addVolumesItem(volume));
    }

    static Operator operator() {
        return Operator.named("website-operator")
                .crd(Crd.hub(KIND)
                        .revision(2)
                        .printerColumn("Title", ".spec.title")
                        .printerColumn("Ready", ".status.conditions[?(@.type==\"Ready\")].status"))
                .controller(Controller.of(KIND)
                        .owns(V1ConfigMap.class)
                        .owns(V1Deployment.class)
                        .owns(V1Service.class)
                        .reconcile(WebsiteOperator::reconcile));
    }

    static void main(String[] args) {
        operator().run(args);
    }
}
// endregion
