package io.operatorlib.etcd.install;

import static io.operatorlib.etcd.install.Manifests.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.etcd.internal.cluster.spec.TemplateRules;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Programs;

/** On a real kube-apiserver, the policy warns of pod templates that the operator refuses, and of no others. */
@Timeout(600)
final class TemplatePolicyIT {
    private static final Path POLICY = Path.of("deploy/template-policy.yaml");
    private static final String WARNING = "the operator will refuse";

    /** The kind, the template, and what the warning names. */
    private static final String CASES = """
            Cluster | {containers: []} | unknown fields: containers
            Cluster | {spec: {volume: [], containers: [{name: etcd, envs: []}]}} | spec.volume, envs
            Cluster | {metadata: {labels: {a: b}}, spec: {nodeSelector: {a: b}}} | metadata, nodeSelector
            Cluster | {spec: {containers: [{name: etcd, image: other, args: [x]}]}} | image, args
            Cluster | {spec: {containers: [{name: ectd}]}} | no image for the new containers: ectd
            Cluster | {spec: {volumes: [{name: data, emptyDir: {}}]}} | uses: data
            Cluster | {spec: {containers: [{name: etcd, volumeMounts: [{name: x, mountPath: '/x'}]}]}} | mount: etcd
            Cluster | {spec: {containers: [{name: s, image: s, volumeMounts: [{name: data, mountPath: '/x'}]}]}} | sidecars: s
            Cluster | {spec: {terminationGracePeriodSeconds: 5}} | at least 30
            Restore | {spec: {dnsPolicy: Default}} | dnsPolicy
            Backup | {spec: {serviceAccountName: x}} | serviceAccountName
            Cluster | {metadata: {labels: {}}, spec: {affinity: {}, tolerations: [], containers: [{name: etcd, image: ''}]}} |
            Cluster | {spec: {serviceAccountName: x, initContainers: [{name: s, image: s, volumeMounts: [{name: data, mountPath: '/x'}]}]}} |
            Restore | {spec: {nodeSelector: {a: b}, initContainers: [{name: fetch-snapshot, env: [{name: A, value: b}]}]}} |
            Backup | {spec: {hostNetwork: true, containers: [{name: snapshot, envFrom: [{secretRef: {name: x}}]}]}} |
            """;

    @Test
    void thePolicyKnowsEveryFieldOfPodsAndContainers() throws Exception {
        assertThat(Files.readString(POLICY).split("'"))
                .containsAll(V1PodSpec.openapiFields)
                .containsAll(V1Container.openapiFields);
    }

    @Test
    void aMistakeIsStoredWithAWarningThatNamesIt(@TempDir Path folder) throws Exception {
        Path kubectl = Programs.kubernetes().resolve("kubectl");
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            String at = "--kubeconfig=" + Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            run(kubectl, at, "create", "-fdeploy/chart/crds", "-f", POLICY).successful();
            run(kubectl, at, "wait", "crd", "--all", "--for=condition=Established", "--timeout=5m")
                    .successful();
            Path probe = write(folder, "Cluster", Json.parse("{typo: 1}"));
            // the API server reads policies from a cache
            Await.within(Duration.ofMinutes(5)).untilAsserted(() -> {
                var created = run(kubectl, at, "create", "--dry-run=server", "-f", probe);
                assertThat(created.output()).contains("Warning");
            });
            for (String line : CASES.lines().toList()) {
                String[] cells = line.split(" \\| ?", -1);
                var template = Json.parse(cells[1]);
                var rules = switch (cells[0]) {
                    case "Cluster" -> TemplateRules.MEMBER;
                    case "Backup" -> TemplateRules.BACKUP;
                    default -> TemplateRules.RESTORE;
                };
                boolean refused = !rules.problems(
                                "", Codec.SHARED.decode(PartialPodTemplate.class, template.toString()))
                        .isEmpty();
                String output = run(kubectl, at, "create", "-f", write(folder, cells[0], template))
                        .output();
                assertThat(output).as(line).contains("created", cells[2]);
                assertThat(output.contains(WARNING))
                        .as("%s: %s", line, output)
                        .isEqualTo(refused)
                        .isEqualTo(!cells[2].isEmpty());
            }
        }
    }

    private static Path write(Path folder, String kind, JsonObject template) throws Exception {
        String rest = kind.equals("Cluster") ? "size: 1, version: 3.6.18" : "cluster: db, volume: {claimName: backups}";
        return Files.writeString(folder.resolve("resource.yaml"), """
                apiVersion: etcd.database.coreos.com/v1
                kind: Etcd%s
                metadata: {generateName: db-, namespace: default}
                spec: {%s, pod: {template: %s}}
                """.formatted(kind, rest, template));
    }
}
