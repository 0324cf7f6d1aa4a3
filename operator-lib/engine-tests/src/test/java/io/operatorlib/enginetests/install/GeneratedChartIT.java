package io.operatorlib.enginetests.install;

import static io.operatorlib.enginetests.install.Operators.FULL;
import static io.operatorlib.enginetests.install.Operators.PLAIN;
import static io.operatorlib.enginetests.install.Operators.container;
import static io.operatorlib.enginetests.install.Operators.objects;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PolicyRule;
import io.operatorlib.Controller;
import io.operatorlib.Installation;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Selection;
import io.operatorlib.Shard;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Command;
import testsupport.Programs;

/** What Helm 3 and 4 render from a generated chart. */
@Timeout(120)
class GeneratedChartIT {
    @TempDir
    Path folder;

    static List<Path> helms() {
        return List.of(Programs.helm(), Programs.helm4());
    }

    private String run(Path helm, int exitCode, String arguments) {
        return Command.of(helm, arguments.split(" "))
                .in(folder)
                .env("KUBECONFIG", folder.resolve("none"))
                .run()
                .expect(exitCode);
    }

    private void assertSame(Path helm, Operator operator, String ofHelm, String ofManifest) throws Exception {
        operator.run("chart", folder.toString());
        var expected = new ArrayList<>(objects(operator.installManifest(ofManifest.split(" "))));
        if (!ofHelm.contains("createNamespace")) {
            // Helm does not delete the namespace, so the chart needs no policy that keeps resources out of it
            expected.removeIf(object -> Json.text(object, "kind").equals("Namespace")
                    || Json.text(object, "metadata", "name").startsWith("web-namespace"));
        }
        if (!ofManifest.contains("--skip-crds")) {
            expected.addAll(objects(operator.crdManifests().replace("namespace: default", "namespace: web")));
        }
        assertThat(objects(run(helm, 0, "template . --include-crds " + ofHelm)))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @MethodSource("helms")
    void theChartHasTheObjectsOfTheManifest(Path helm) throws Exception {
        assertSame(helm, PLAIN.namespaces(List.of("a")), "-n 123", "--namespace=123");
        assertSame(helm, FULL, "-n web --set createNamespace=true", "--skip-crds");
        assertSame(helm, FULL.installation(FULL.installation().withOpenAdmission()), "-n web", "--skip-crds");
        assertSame(helm, FULL.crdPolicy(CrdPolicy.CHECK), "-n web --set replicas=1", "--replicas=1");
        assertSame(helm, FULL.shard(Shard.named("east").withLabels("a")), "-n web", "--skip-crds");
        assertSame(
                helm,
                FULL.controller(Controller.of(Websites.V2)
                        .reconcile("dns", _ -> Plan.withoutStatus())
                        .cleanup("example.com/dns", _ -> Plan.withoutStatus())),
                "-n on --set-string watchNamespaces={on,123},image=b:2,env[0].name=TEXT,env[0].value=no",
                "--skip-crds --namespace=on --watch=on,123 --image=b:2 --env=TEXT=no");
        var adapted = Installation.defaults()
                .image("a:1")
                .roleName("former")
                .ownRole("election", "leases")
                .namespacesVariable("WATCH")
                .grantInOwnNamespace(new V1PolicyRule()
                        .addApiGroupsItem("")
                        .addResourcesItem("pods")
                        .addVerbsItem("get"))
                .addOptional(
                        "priority",
                        "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: web}, value: 1}");
        assertSame(
                helm,
                FULL.installation(adapted),
                "-n a --set watchNamespaces={a},webhookPort=10250",
                "--skip-crds --namespace=a --watch=a --env=OPERATORLIB_WEBHOOK_PORT=10250");
        run(helm, 0, "lint --strict .");
    }

    @ParameterizedTest
    @MethodSource("helms")
    void listedWebhooksFollowTheNamespacesOfTheRelease(Path helm) throws Exception {
        Operator closed =
                FULL.admission(AdmissionWebhook.of(Selection.of(V1Pod.class).withLabel("agent"))
                        .edits(AdmissionRequest::spec));

        assertSame(helm, closed, "-n tools", "--skip-crds --namespace=tools");
        assertSame(
                helm,
                closed,
                "-n kube-system --set watchNamespaces={a,b}",
                "--skip-crds --namespace=kube-system --watch=a,b");
        assertSame(
                helm,
                closed.namespaces(List.of("a")),
                "-n tools --set watchNamespaces={b}",
                "--skip-crds --namespace=tools --watch=b");
        assertThat(run(helm, 0, "template . -n tools")).contains("merge.pods.web", "NotIn");
    }

    @ParameterizedTest
    @MethodSource("helms")
    void eachValueReachesItsObject(Path helm) throws Exception {
        FULL.run("chart", folder.toString());
        Files.writeString(folder.resolve("mine.yaml"), """
                resources: {limits: {memory: 77Mi}}
                securityContext: {runAsGroup: 1000650001}
                podSecurityContext: {runAsUser: null}
                affinity: null
                nodeSelector: {pool: system}
                tolerations: [{key: dedicated}]
                topologySpreadConstraints: [{topologyKey: zone}]
                imagePullSecrets: [{name: mirror}]
                priorityClassName: high
                podLabels: {tier: "1"}
                podAnnotations: {inject: "false"}
                serviceAccountAnnotations: {role: reader}
                """);

        String manifest = run(helm, 0, "template . -f mine.yaml");

        assertThat(container(manifest).toString()).contains("77Mi", "192Mi", "1000650001");
        assertThat(manifest)
                .contains("pool: system", "key: dedicated", "topologyKey: zone", "name: mirror", "role: reader")
                .contains("priorityClassName: high", "tier: \"1\"", "inject: \"false\"")
                .doesNotContain("runAsUser", "affinity");
    }

    @ParameterizedTest
    @CsvSource({
        "--set replica=1, replica",
        "--set replicas=2, no leader election",
        "--set watchNamespaces=null, name them in watchNamespaces",
        "--set podLabels.app=other, selects by it",
        "--set env[0].name=POD_NAME, sets POD_NAME itself",
        "-n other, install it there"
    })
    void badValuesAreRefused(String option, String message) throws Exception {
        PLAIN.webhookServer(ConversionServer.behindService("web").namespace("fixed"))
                .namespaces(List.of("a"))
                .run("chart", folder.toString());

        assertThat(run(Programs.helm(), 1, "template . -n fixed " + option)).contains(message);
    }
}
