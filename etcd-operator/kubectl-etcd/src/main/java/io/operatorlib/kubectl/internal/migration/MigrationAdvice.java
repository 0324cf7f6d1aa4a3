package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What the user has to do after a migration. */
final class MigrationAdvice {
    private MigrationAdvice() {}

    static String describeNextSteps(MigrationObjects objects, SourceAccess access, Doc cluster) {
        var kubectl = objects.kubectl();
        var source = objects.source();
        String address = cluster.name() + "-client." + kubectl.namespace() + ".svc:2379";
        boolean encrypted =
                cluster.has("spec.tls") && !cluster.text("spec.tls.clients").matches("Optional|Disabled");
        String url = (encrypted ? "https://" : "http://") + address;
        var check = new ArrayList<>(List.of("etcd", "migrate", source.name(), "--to", cluster.name(), "--check"));
        Stream.of(
                        "--user-secret=" + access.userSecret,
                        "--tls-secret=" + access.tlsSecret,
                        "--endpoint=" + access.endpoint)
                .filter(option -> !option.endsWith("="))
                .forEach(check::add);

        var lines = new ArrayList<String>();
        lines.add("Next:");
        lines.add("- Point the applications to " + url + ", and start them.");
        if (encrypted && !cluster.has("spec.tls.secrets")) {
            lines.add("  They need the new CA and certificate in the Secret " + cluster.name() + "-client.");
        }
        if (source.object().at("metadata.labels").field("helm.sh/chart").text().startsWith("etcd-")) {
            String user = cluster.has("spec.userSecret")
                    ? "existingSecret: " + cluster.text("spec.userSecret") + ", secretPasswordKey: password"
                    : "user: \"\"";
            lines.add("  Milvus:  externalEtcd: {enabled: true, endpoints: [\"" + address + "\"]}");
            lines.add("  APISIX:  externalEtcd: {host: [\"" + url + "\"], " + user + "}");
            lines.add("           etcd: {enabled: false}   # removes " + source.name()
                    + ", so run the check below first");
        }
        lines.add("- Right before you remove " + source.name() + ", check that no client has written to it:");
        lines.add("  " + kubectl.suggest(check.toArray(String[]::new)));
        // the Service is kept in Git, and a rebuilt cluster has another UID
        var selector = kubectl.get("services", cluster.name() + "-client")
                .at("spec.selector")
                .without(Resources.GROUP + "/cluster-uid");
        for (var service : source.listClientServices()) {
            lines.add(
                    "- If clients need the name " + service.name() + ", create this Service once the old one is gone:");
            lines.add("  "
                    + objects.buildCore("Service", service.name())
                            .with("spec.selector", selector)
                            .with(
                                    "spec.ports",
                                    List.of(Doc.NONE.with("name", "client").with("port", 2379))));
            if (encrypted && !cluster.texts("spec.tls.extraNames").contains(service.name())) {
                lines.add("  Clients verify that name, so "
                        + (cluster.has("spec.tls.secrets.server")
                                ? "the certificate in the Secret " + cluster.text("spec.tls.secrets.server")
                                : "spec.tls.extraNames")
                        + " needs those of these that they use: "
                        + String.join(", ", MigrationPlan.listDnsNames(service, cluster.at("spec"))));
            }
        }
        lines.add("- Set up a backup of " + cluster.name()
                + ". Keep its manifest in Git, and a copy of the Secrets that it names.");
        var claims = source.listClaims();
        if (!claims.isEmpty()) {
            lines.add("- After you have removed " + source.name()
                    + ", delete its claims by name, because a label may also select those of " + cluster.name() + ":");
            lines.add("  "
                    + kubectl.suggest(Stream.concat(Stream.of("delete", "pvc"), claims.stream())
                            .toArray(String[]::new)));
        }
        return String.join("\n", lines);
    }
}
