package io.operatorlib.benchmarks.etcd;

import com.google.gson.Gson;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.tls.Certificate;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A cluster on volumes that changes by edits of its spec and of its Secret. */
final class SecuredByOperator implements SecuredCluster {
    private final EtcdAdmin admin;
    private final String name;
    private final Map<String, String> addresses = new TreeMap<>();
    private volatile List<String> members = List.of();

    SecuredByOperator(EtcdAdmin admin, String name, String version) throws Exception {
        this.admin = admin;
        this.name = name;
        admin.apply(EtcdAdmin.cluster(name, 3, version) + "  storage: {persistent: {size: 1Gi}}\n");
        await("AllServing", List.of());
    }

    @Override
    public List<String> members() {
        return members;
    }

    @Override
    public void store(Certificate certificate, String authorities) {
        var files = Map.of(
                "tls.crt",
                certificate.chain(),
                "tls.key",
                certificate.key(),
                "ca.crt",
                authorities,
                "username",
                "root",
                "password",
                "measured");
        admin.apply("{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}, stringData: "
                + new Gson().toJson(files) + "}");
    }

    @Override
    public void acceptTls() throws Exception {
        var before = members;
        admin.edit(
                name,
                "{\"tls\":{\"clients\":\"Optional\",\"secrets\":{\"server\":\"%s\",\"client\":\"%s\"}}}"
                        .formatted(name, name));
        await("PlainTextAccepted", before);
    }

    @Override
    public void requireTls() throws Exception {
        admin.edit(name, "{\"tls\":{\"clients\":\"Required\"}}");
        await("TlsRequired", List.of());
    }

    @Override
    public void trust(Certificate certificate, String authorities) throws Exception {
        store(certificate, authorities);
        await("TlsRequired", members);
    }

    @Override
    public void requireUsers(String prefix) throws Exception {
        admin.edit(name, """
                {"userSecret": "%s", "authentication": {"enabled": true, "users": [
                  {"name": "%s", "permissions": [{"prefix": "%s", "access": "ReadWrite"}]}]}}""".formatted(name, USER, prefix));
        await("UsersRequired", List.of());
    }

    /** Follows the addresses of the pods until the cluster is at rest, a condition has this reason, and those runs have ended. */
    private void await(String reason, List<String> ended) throws Exception {
        Timing.until(name + " has " + reason, () -> {
            var pods = admin.pods(name);
            for (var pod : pods) {
                MemberAccess.DIRECT
                        .clientUrl(pod)
                        .ifPresent(url -> addresses.put(
                                Json.text(pod, "metadata", "name"),
                                URI.create(url).getAuthority() + "/" + Json.text(pod, "metadata", "uid")));
            }
            members = List.copyOf(addresses.values());
            var cluster = admin.cluster(name).orElseThrow();
            return members.size() == 3
                    && Collections.disjoint(members, ended)
                    && Json.text(cluster, "status", "phase").equals("Running")
                    && Json.at(cluster, "status", "rollout") == null
                    && Json.objects(cluster, "status", "conditions").stream()
                            .anyMatch(
                                    condition -> Json.text(condition, "reason").equals(reason));
        });
    }
}
