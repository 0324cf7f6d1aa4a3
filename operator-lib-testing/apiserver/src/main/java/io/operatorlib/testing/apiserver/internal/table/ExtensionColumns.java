package io.operatorlib.testing.apiserver.internal.table;

import static io.operatorlib.testing.apiserver.internal.table.Column.AGE;
import static io.operatorlib.testing.apiserver.internal.table.Column.NAME;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The table columns of autoscalers, webhooks, certificates, classes, devices and other kinds that are met less often. */
final class ExtensionColumns {
    /** So many metrics are shown. */
    private static final int METRICS = 2;

    /** So many hosts of an Ingress are shown. */
    private static final int HOSTS = 3;

    private static final Column WEBHOOKS = Column.integer("Webhooks", each -> (long) each.size("webhooks"));

    /** By {@code resource.group}. */
    static final Map<String, List<Column>> ALL = Map.ofEntries(
            Map.entry("horizontalpodautoscalers.autoscaling", autoscalers()),
            Map.entry("mutatingwebhookconfigurations.admissionregistration.k8s.io", List.of(NAME, WEBHOOKS, AGE)),
            Map.entry("validatingwebhookconfigurations.admissionregistration.k8s.io", List.of(NAME, WEBHOOKS, AGE)),
            Map.entry("certificatesigningrequests.certificates.k8s.io", signingRequests()),
            Map.entry(
                    "ingresses.networking.k8s.io",
                    List.of(
                            NAME,
                            Column.text("Class", each -> each.text("spec.ingressClassName", "<none>")),
                            Column.text("Hosts", ExtensionColumns::hosts),
                            Column.text(
                                    "Address",
                                    each -> each.joined(
                                            "status.loadBalancer.ingress", of -> of.text("ip", of.text("hostname")))),
                            Column.text("Ports", each -> each.size("spec.tls") > 0 ? "80, 443" : "80"),
                            AGE)),
            Map.entry(
                    "cronjobs.batch",
                    List.of(
                            NAME,
                            text("Schedule", "spec.schedule"),
                            Column.text("Timezone", each -> each.text("spec.timeZone", "<none>")),
                            Column.text("Suspend", each -> each.flag("spec.suspend") ? "True" : "False"),
                            Column.integer("Active", each -> (long) each.size("status.active")),
                            Column.text(
                                    "Last Schedule",
                                    each -> each.has("status.lastScheduleTime")
                                            ? each.since("status.lastScheduleTime")
                                            : "<none>"),
                            AGE)),
            Map.entry(
                    "ingressclasses.networking.k8s.io",
                    List.of(
                            NAME,
                            text("Controller", "spec.controller"),
                            Column.text("Parameters", ExtensionColumns::parameters),
                            AGE)),
            Map.entry(
                    "ipaddresses.networking.k8s.io",
                    List.of(NAME, Column.text("ParentRef", ExtensionColumns::parent), AGE)),
            Map.entry(
                    "servicecidrs.networking.k8s.io",
                    List.of(NAME, Column.text("CIDRs", each -> each.joined("spec.cidrs", View::text)), AGE)),
            Map.entry("runtimeclasses.node.k8s.io", List.of(NAME, text("Handler", "handler"), AGE)),
            Map.entry(
                    "csinodes.storage.k8s.io",
                    List.of(NAME, Column.integer("Drivers", each -> (long) each.size("spec.drivers")), AGE)),
            Map.entry(
                    "csistoragecapacities.storage.k8s.io",
                    List.of(
                            NAME,
                            text("StorageClassName", "storageClassName"),
                            Column.text("Capacity", each -> each.text("capacity", "<unset>")))),
            Map.entry(
                    "volumeattachments.storage.k8s.io",
                    List.of(
                            NAME,
                            text("Attacher", "spec.attacher"),
                            text("PV", "spec.source.persistentVolumeName"),
                            text("Node", "spec.nodeName"),
                            Column.flag("Attached", each -> each.flag("status.attached")),
                            AGE)),
            Map.entry("volumeattributesclasses.storage.k8s.io", List.of(NAME, text("DriverName", "driverName"), AGE)),
            Map.entry(
                    "resourceclaims.resource.k8s.io",
                    List.of(NAME, Column.text("State", ExtensionColumns::claimState), AGE)),
            Map.entry(
                    "resourceslices.resource.k8s.io",
                    List.of(
                            NAME,
                            text("Node", "spec.nodeName"),
                            text("Driver", "spec.driver"),
                            text("Pool", "spec.pool.name"),
                            AGE)),
            Map.entry(
                    "replicationcontrollers",
                    List.of(
                            NAME,
                            Column.integer("Desired", each -> each.number("spec.replicas")),
                            Column.integer("Current", each -> each.number("status.replicas")),
                            Column.integer("Ready", each -> each.number("status.readyReplicas")),
                            AGE)),
            Map.entry(
                    "podtemplates",
                    List.of(
                            NAME,
                            Column.text(
                                    "Containers",
                                    each -> each.joined("template.spec.containers", of -> of.text("name"))),
                            Column.text(
                                    "Images", each -> each.joined("template.spec.containers", of -> of.text("image"))),
                            Column.text("Pod Labels", each -> each.pairs("template.metadata.labels")))));

    private ExtensionColumns() {}

    private static Column text(String name, String path) {
        return Column.text(name, each -> each.text(path));
    }

    private static List<Column> autoscalers() {
        return List.of(
                NAME,
                Column.text(
                        "Reference",
                        each -> each.text("spec.scaleTargetRef.kind") + "/" + each.text("spec.scaleTargetRef.name")),
                Column.text("Targets", ExtensionColumns::targets),
                Column.text("MinPods", each -> each.text("spec.minReplicas", "<unset>")),
                Column.text("MaxPods", each -> Long.toString(each.number("spec.maxReplicas"))),
                Column.text("Replicas", each -> Long.toString(each.number("status.currentReplicas"))),
                AGE);
    }

    private static String targets(View autoscaler) {
        List<View> metrics = autoscaler.list("spec.metrics");
        List<View> measured = autoscaler.list("status.currentMetrics");
        if (autoscaler.has("spec.targetCPUUtilizationPercentage")) { // version v1
            String current = autoscaler.text("status.currentCPUUtilizationPercentage");
            return "cpu: " + (current.isEmpty() ? "<unknown>" : current + "%") + "/"
                    + autoscaler.text("spec.targetCPUUtilizationPercentage") + "%";
        }
        var texts = new ArrayList<String>();
        for (int i = 0; i < metrics.size() && i < METRICS; i++) {
            texts.add(target(metrics.get(i), i < measured.size() ? measured.get(i) : autoscaler.at("none")));
        }
        String more = metrics.size() > METRICS ? " + " + (metrics.size() - METRICS) + " more..." : "";
        return texts.isEmpty() ? "<none>" : String.join(", ", texts) + more;
    }

    private static String target(View metric, View measured) {
        String type = metric.text("type");
        String source = type.isEmpty() ? "none" : type.substring(0, 1).toLowerCase(Locale.ROOT) + type.substring(1);
        View target = metric.at(source + ".target");
        View current = measured.at(source + ".current");
        boolean ofResource = type.equals("Resource") || type.equals("ContainerResource");
        String name = ofResource ? metric.text(source + ".name") + ": " : "";
        if (target.has("averageValue")) {
            String average = ofResource || type.equals("Pods") ? "" : " (avg)";
            return name + current.text("averageValue", "<unknown>") + "/" + target.text("averageValue") + average;
        }
        return ofResource
                ? name + percentage(current, "<unknown>") + "/" + percentage(target, "<auto>")
                : current.text("value", "<unknown>") + "/" + target.text("value");
    }

    private static String percentage(View of, String otherwise) {
        return of.has("averageUtilization") ? of.text("averageUtilization") + "%" : otherwise;
    }

    private static List<Column> signingRequests() {
        return List.of(
                NAME,
                AGE,
                Column.text("SignerName", each -> each.text("spec.signerName", "<none>")),
                text("Requestor", "spec.username"),
                Column.text(
                        "RequestedDuration",
                        each -> each.has("spec.expirationSeconds")
                                ? HumanDuration.of(Duration.ofSeconds(each.number("spec.expirationSeconds")))
                                : "<none>"),
                Column.text("Condition", ExtensionColumns::decision));
    }

    private static String decision(View request) {
        String decided = request.ofType("status.conditions", "Denied").isPresent()
                ? "Denied"
                : request.ofType("status.conditions", "Approved").isPresent() ? "Approved" : "Pending";
        String failed = request.ofType("status.conditions", "Failed").isPresent() ? ",Failed" : "";
        return decided + failed + (request.text("status.certificate").isEmpty() ? "" : ",Issued");
    }

    private static String hosts(View ingress) {
        List<String> hosts = ingress.list("spec.rules").stream()
                .map(rule -> rule.text("host"))
                .filter(host -> !host.isEmpty())
                .toList();
        String more = hosts.size() > HOSTS ? " + " + (ingress.size("spec.rules") - HOSTS) + " more..." : "";
        return hosts.isEmpty() ? "*" : hosts.stream().limit(HOSTS).collect(Collectors.joining(",")) + more;
    }

    private static String parameters(View ingressClass) {
        View parameters = ingressClass.at("spec.parameters");
        String group = parameters.text("apiGroup");
        return parameters.exists()
                ? parameters.text("kind") + (group.isEmpty() ? "" : "." + group) + "/" + parameters.text("name")
                : "<none>";
    }

    private static String parent(View address) {
        View parent = address.at("spec.parentRef");
        return parent.exists()
                ? List.of(
                                parent.text("resource")
                                        + (parent.text("group").isEmpty() ? "" : "." + parent.text("group")),
                                parent.text("namespace"),
                                parent.text("name"))
                        .stream()
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("/"))
                : "<none>";
    }

    private static String claimState(View claim) {
        var states = new ArrayList<String>();
        boolean deleted = claim.has("metadata.deletionTimestamp");
        boolean allocated = claim.has("status.allocation");
        if (deleted) {
            states.add("deleted");
        }
        if (allocated) {
            states.add("allocated");
        } else if (!deleted) {
            states.add("pending");
        }
        if (allocated && claim.size("status.reservedFor") > 0) {
            states.add("reserved");
        }
        return String.join(",", states);
    }
}
