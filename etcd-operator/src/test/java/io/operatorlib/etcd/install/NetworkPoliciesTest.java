package io.operatorlib.etcd.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Checkout;

/** The example policies against the manual's table of connections, where everything else is denied. */
final class NetworkPoliciesTest {
    /** @param namespace empty for what is no pod */
    private record End(String namespace, Map<String, String> labels) {}

    private static final Map<String, End> ENDS = Map.of(
            "operator", new End("etcd-operator", Map.of("app", "etcd-operator")),
            "member", new End("shop", Map.of("app", "etcd")),
            "restoring member", new End("shop", Map.of("app", "etcd-restore")),
            "backup", new End("shop", Map.of("app", "etcd-backup")),
            "application", new End("shop", Map.of("example.com/etcd-client", "true")),
            "another pod", new End("shop", Map.of()),
            "a pod with the operator's label", new End("shop", Map.of("app", "etcd-operator")),
            "a member elsewhere", new End("billing", Map.of("app", "etcd")),
            "monitoring", new End("monitoring", Map.of()));

    private final List<JsonObject> policies;

    NetworkPoliciesTest() throws IOException {
        policies = Manifests.objects(Files.readString(Path.of("deploy/network-policies.yaml")));
    }

    @Test
    void everyConnectionOfTheManualIsAllowed() throws IOException {
        var rows = Pattern.compile("(?m)^[|] (.+?) [|] (.+?) [|] ([0-9, ]+) [|]")
                .matcher(Files.readString(Checkout.file("docs/etcd-operator/network-policies.md")))
                .results()
                .toList();
        assertThat(rows).isNotEmpty();
        for (var row : rows) {
            for (String port : row.group(3).split(", ", -1)) {
                assertThat(allows(row.group(1), row.group(2), port))
                        .as(row.group())
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "application, member, 2380",
        "application, member, 2382",
        "application, operator, 8080",
        "another pod, member, 2379",
        "a pod with the operator's label, member, 2379",
        "a member elsewhere, member, 2380",
        "backup, member, 2380",
        "application, backup, 2383",
        "monitoring, member, 2379",
        "member, object store, 22"
    })
    void othersAreDenied(String from, String to, String port) {
        assertThat(allows(from, to, port)).isFalse();
    }

    private boolean allows(String from, String to, String port) {
        var outside = new End("", Map.of());
        End source = ENDS.getOrDefault(from, outside);
        End target = ENDS.getOrDefault(to, outside);
        var ours = List.of("operator", "member", "restoring member", "backup");
        return (!ours.contains(from) || allows(source, "egress", "to", target, port))
                && (!ours.contains(to) || allows(target, "ingress", "from", source, port));
    }

    private boolean allows(End pod, String direction, String peers, End other, String port) {
        return policies.stream()
                .filter(policy -> Json.text(policy, "metadata", "namespace").equals(pod.namespace()))
                .filter(policy -> selects(Json.object(policy, "spec", "podSelector"), pod.labels()))
                .flatMap(policy -> Json.objects(policy, "spec", direction).stream())
                .filter(rule -> Json.objects(rule, "ports").stream()
                        .anyMatch(each -> each.get("port").getAsString().equals(port)))
                .anyMatch(rule -> !rule.has(peers)
                        || Json.objects(rule, peers).stream().anyMatch(peer -> selects(peer, pod, other)));
    }

    private static boolean selects(JsonObject peer, End pod, End other) {
        boolean namespace = peer.has("namespaceSelector")
                ? selects(
                        Json.object(peer, "namespaceSelector"),
                        Map.of("kubernetes.io/metadata.name", other.namespace()))
                : other.namespace().equals(pod.namespace());
        return namespace && !other.namespace().isEmpty() && selects(Json.object(peer, "podSelector"), other.labels());
    }

    private static boolean selects(JsonObject selector, Map<String, String> labels) {
        return Json.object(selector, "matchLabels").entrySet().stream()
                        .allMatch(label -> Objects.equals(label.getValue().getAsString(), labels.get(label.getKey())))
                && Json.objects(selector, "matchExpressions").stream()
                        .allMatch(in -> Json.list(in, "values")
                                .contains(new JsonPrimitive(labels.getOrDefault(Json.text(in, "key"), ""))));
    }
}
