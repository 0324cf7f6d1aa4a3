package com.example.site;

import com.example.site.Dns.DnsChange;
import com.example.site.Dns.DnsRecord;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.ActionContext;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ExternalState;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resource;
import io.operatorlib.Resources;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Rule;
import io.operatorlib.leader.LeaderElection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Serves the files of a ConfigMap, and registers a host name for them in DNS. */
public final class SiteOperator {
    // region types
    record SiteSpec(
            @Description("The ConfigMap with the files to serve.")
            String files,

            @Description("The host name to register in DNS.")
            @Rule(value = "self == oldSelf", message = "the host name cannot be changed")
            String host,

            @Minimum(1) @Default("1") int replicas) {}

    record SiteStatus(int readyReplicas) {}

    static final Kind<SiteSpec, SiteStatus> SITE =
            Kind.of("example.com", "v1", "Site", SiteSpec.class, SiteStatus.class);
    // endregion

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    // region reconcile
    static Plan<SiteStatus> reconcile(Observed<SiteSpec, SiteStatus> seen) {
        if (seen.externalState(DnsRecord.class) instanceof ExternalState.Unknown<DnsRecord> unknown
                && unknown.pending()) {
            return Plan.withoutStatus(); // nothing to do or report until the answer comes: it triggers a reconcile
        }
        int ready = readyReplicas(seen);
        var plan = Plan.of(new SiteStatus(ready));
        var files = seen.watched(V1ConfigMap.class);
        if (files.isEmpty()) {
            String message = "there is no ConfigMap " + seen.spec().files();
            return plan.condition(Condition.ready(false, "FilesMissing", message))
                    .warningEvent("FilesMissing", message);
        }
        return register(seen, plan.apply(deployment(seen, files.getFirst())).apply(service(seen)), ready);
    }
    // endregion

    // region register
    private static Plan<SiteStatus> register(Observed<SiteSpec, SiteStatus> seen, Plan<SiteStatus> plan, int ready) {
        if (seen.externalState(DnsRecord.class) instanceof ExternalState.Unknown<DnsRecord> unknown) {
            return plan.condition(Condition.unknown(Condition.READY, "DnsUnknown", unknown.reason()));
        }
        String host = seen.spec().host();
        String address = seen.externalState(DnsRecord.class)
                .known()
                .map(DnsRecord::address)
                .orElse("");
        if (address.isEmpty()) {
            return plan.run(new DnsChange.Register(host, address(seen)))
                    .condition(Condition.ready(false, "Registering", host + " is not registered yet"));
        }
        if (!address.equals(address(seen))) {
            String message = host + " points to " + address;
            return plan.condition(Condition.ready(false, "HostTaken", message)).warningEvent("HostTaken", message);
        }
        return plan.event("Registered", host + " points to " + address)
                .condition(Condition.ready(ready > 0, ready > 0 ? "Serving" : "Starting", "ready replicas: " + ready));
    }
    // endregion

    // region unregister
    static Plan<SiteStatus> unregister(Observed<SiteSpec, SiteStatus> seen) {
        var unregister = new DnsChange.Unregister(seen.spec().host(), address(seen));
        return Plan.<SiteStatus>withoutStatus().run(unregister);
    }
    // endregion

    static String address(Observed<SiteSpec, SiteStatus> seen) {
        return seen.meta().name() + "." + seen.meta().namespace() + ".svc.cluster.local";
    }

    private static int readyReplicas(Observed<SiteSpec, SiteStatus> seen) {
        return seen.owned(V1Deployment.class).stream()
                .map(V1Deployment::getStatus)
                .filter(status -> status != null && status.getReadyReplicas() != null)
                .mapToInt(status -> status.getReadyReplicas())
                .sum();
    }

    // region deployment
    private static V1Deployment deployment(Observed<SiteSpec, SiteStatus> seen, V1ConfigMap files) {
        var httpd = new V1Container()
                .name("httpd")
                .image("busybox:1.37")
                .command(List.of("httpd", "-f", "-p", "8080", "-h", "/www"))
                .addVolumeMountsItem(new V1VolumeMount().name("files").mountPath("/www"));
        // a pod template that changes with the files, so that the Deployment rolls out changed files
        var meta = new V1ObjectMeta().putAnnotationsItem("example.com/files", Resources.contentHash(files));
        var volume = Pods.configMapVolume("files", seen.spec().files());
        var template = new V1PodTemplateSpec()
                .metadata(meta)
                .spec(new V1PodSpec().addContainersItem(httpd).addVolumesItem(volume));
        int replicas = seen.spec().replicas();
        return Resources.deployment(seen.ownedMeta(seen.meta().name()), labels(seen), replicas, template);
    }

    private static V1Service service(Observed<SiteSpec, SiteStatus> seen) {
        return Resources.service(seen.ownedMeta(seen.meta().name()), labels(seen), Map.of("http", 8080));
    }
    // endregion

    private static Map<String, String> labels(Observed<SiteSpec, SiteStatus> seen) {
        return Map.of("site", seen.meta().name());
    }

    // region change-dns
    private static void changeDns(Dns dns, DnsChange change, ActionContext context) throws Exception {
        String current = dns.get(change.host()).address();
        switch (change) {
            case DnsChange.Register(String host, String address) -> {
                if (!current.isEmpty() && !current.equals(address)) {
                    throw new ActionRejectedException("HostTaken", host + " points to " + current);
                }
                dns.put(host, address, context.timeout(WRITE_TIMEOUT));
            }
            case DnsChange.Unregister(String host, String address) -> {
                if (current.equals(address)) {
                    dns.delete(host, context.timeout(WRITE_TIMEOUT));
                }
            }
        }
    }
    // endregion

    // region controller
    static Controller<SiteSpec, SiteStatus> controller(Dns dns) {
        return Controller.of(SITE)
                .owns(V1Deployment.class)
                .owns(V1Service.class)
                // region watches
                .referencesLocal(V1ConfigMap.class, SiteOperator::files)
                // endregion
                // region observe
                .polls(
                        DnsRecord.class,
                        Duration.ofMinutes(1),
                        seen -> dns.get(seen.spec().host()))
                // endregion
                // region performs
                .handles(DnsChange.class, (change, _, context) -> changeDns(dns, change, context))
                // endregion
                // region cleanup
                .cleanup("example.com/dns-record", SiteOperator::unregister)
                // endregion
                .reconcile(SiteOperator::reconcile);
    }

    // region serves
    private static Set<String> files(Resource<SiteSpec, SiteStatus> site) {
        return Set.of(site.spec().files());
    }
    // endregion
    // endregion

    // region operator
    static Operator operator(Dns dns) {
        return Operator.named("site-operator")
                .crd(Crd.hub(SITE)
                        .printerColumn("Host", ".spec.host")
                        .printerColumn("Ready", ".status.conditions[?(@.type==\"Ready\")].status"))
                .controller(controller(dns));
    }

    static void main(String[] args) {
        String url = System.getenv().getOrDefault("DNS_URL", "http://localhost:8053");
        operator(new HttpDns(URI.create(url)))
                .leaderElection(LeaderElection.lease("site-operator"))
                .run(args);
    }
    // endregion
}
