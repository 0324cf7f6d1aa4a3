package io.operatorlib.etcd.sim.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdOperator;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.tls.Certificate;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that members accept each other and the operator, by the flags and the mounted files of their pods. etcd reads its certificate
 * for each connection, and the CAs when it starts. Files change as soon as their Secret does.
 */
final class Handshakes {
    final TestCluster cluster;

    private final IdentityHashMap<EtcdProcess, Member> members = new IdentityHashMap<>();
    private final Set<List<Object>> accepted = new HashSet<>();
    private final Instant beginning;
    private Credentials operator = Credentials.NONE;
    private boolean changed;

    private record Member(JsonObject pod, String clients, String peers) {}

    Handshakes(Sim sim) {
        beginning = sim.scheduler().now();
        cluster = TestCluster.of(
                        sim, TestCluster.shippedRole(), etcd -> EtcdOperator.ofClusters(recordCredentials(etcd)))
                .withBudgets();
        cluster.kubernetes()
                .server()
                .observe(request ->
                        changed |= request.changed() && request.resource().equals("secrets"));
        sim.always("the CAs of new members are read", this::recordStarts);
    }

    private Etcd recordCredentials(Etcd etcd) {
        return (Etcd) Proxy.newProxyInstance(
                Etcd.class.getClassLoader(), new Class<?>[] {Etcd.class}, (_, method, arguments) -> {
                    if (arguments != null && arguments[0] instanceof Credentials used && !used.equals(operator)) {
                        operator = used;
                        changed = true;
                    }
                    try {
                        return method.invoke(etcd, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }

    private void recordStarts() {
        var running = cluster.model().running(_ -> true);
        members.keySet().retainAll(running);
        for (var process : running) {
            if (!members.containsKey(process)) {
                var pod = cluster.kubernetes()
                        .get(TestCluster.PODS + "/" + process.flags.name())
                        .orElseThrow();
                members.put(process, new Member(pod, file(pod, "trusted-ca-file"), file(pod, "peer-trusted-ca-file")));
                changed = true;
            }
        }
    }

    void checkFromNowOn() {
        cluster.sim().always("all handshakes succeed", () -> {
            if (changed) {
                changed = false;
                check();
            }
        });
    }

    private void check() {
        for (var member : members.values()) {
            assertThat(flag(member.pod, "listen-peer-urls") + flag(member.pod, "listen-client-urls"))
                    .doesNotContain("http:");
            accept(new Certificate(operator.certificate(), operator.key()), member.clients);
            accept(certificate(member, ""), operator.authorities());
            var peer = certificate(member, "peer-");
            for (var other : members.values()) {
                accept(peer, other.peers);
                String name = flag(other.pod, "peer-cert-allowed-hostname");
                assertThat(peer.names()).containsAnyOf(name, name.replaceFirst("^[^.]+", "*"));
                if (flag(other.pod, "peer-skip-client-san-verification").isEmpty()) {
                    assertThat(peer.names()).contains(TestCluster.name(member.pod) + ".db.default.svc");
                }
            }
        }
    }

    private void accept(Certificate certificate, String authorities) {
        if (accepted.add(List.of(certificate, authorities))) {
            assertThat(certificate.problem(
                            authorities, beginning.plus(cluster.sim().elapsed())))
                    .as("%s", certificate)
                    .isEmpty();
        }
    }

    long countTrusting(Certificate authority) {
        return members.values().stream()
                .filter(member -> member.peers.contains(authority.chain()))
                .count();
    }

    long countShowing(Certificate certificate) {
        return members.values().stream()
                .filter(member -> certificate(member, "").equals(certificate))
                .count();
    }

    private Certificate certificate(Member member, String prefix) {
        return new Certificate(file(member.pod, prefix + "cert-file"), file(member.pod, prefix + "key-file"));
    }

    private static String flag(JsonObject pod, String name) {
        return Json.objects(pod, "spec", "containers").get(0).getAsJsonArray("args").asList().stream()
                .map(JsonElement::getAsString)
                .filter(argument -> argument.startsWith("--" + name + "="))
                .map(argument -> argument.substring(argument.indexOf('=') + 1))
                .findFirst()
                .orElse("");
    }

    private String file(JsonObject pod, String flag) {
        var path = flag(pod, flag).replace("/etc/etcd/", "").split("/", -1);
        var volume = Json.objects(pod, "spec", "volumes").stream()
                .filter(any -> Json.text(any, "name").equals(path[0]))
                .findFirst()
                .orElseThrow();
        String content = "";
        for (var source : volume.has("secret") ? List.of(volume) : Json.objects(volume, "projected", "sources")) {
            String key = Json.objects(source, "secret", "items").stream()
                    .filter(item -> Json.text(item, "path").equals(path[1]))
                    .map(item -> Json.text(item, "key"))
                    .findFirst()
                    .orElse(path[1]);
            content = cluster.kubernetes()
                    .get(EtcdUsersTest.SECRETS + "/"
                            + Json.text(source, "secret", volume.has("secret") ? "secretName" : "name"))
                    .map(secret -> Json.at(secret, "data", key))
                    .map(JsonElement::getAsString)
                    .orElse(content);
        }
        return new String(Base64.getDecoder().decode(content), StandardCharsets.UTF_8);
    }
}
