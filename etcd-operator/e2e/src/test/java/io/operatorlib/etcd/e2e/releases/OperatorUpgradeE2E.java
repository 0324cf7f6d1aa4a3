package io.operatorlib.etcd.e2e.releases;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.releases.ClusterOfReleases.Release;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.Conditions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Programs;
import testsupport.Releases;
import testsupport.Slow;

/**
 * From the last release to this build and back, with the commands of the manual. It uses Helm 4, whose server-side apply can
 * conflict with the operator; {@code -Doperatorlib.upgrade.helm3=true} selects Helm 3.
 */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
class OperatorUpgradeE2E {
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String CLUSTERS = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdclusters";
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String JOBS = "/apis/batch/v1/namespaces/default/jobs";

    /** The operator creates this Secret some time after the cluster. */
    private static final String SPARE = "db-ca-spare";

    /** Fields with a type of Kubernetes, of which one value is enough. */
    private static final Set<String> BUILT_IN =
            Set.of("resources", "affinity", "tolerations", "topologySpreadConstraints");

    static final String FIRST_APPLY =
            "sed \"s,image: .*,image: $IMAGE,\" etcd-operator/deploy/install.yaml | kubectl apply --server-side -f -";

    // These let kubectl and Helm create the CRDs, so that the operator has to take them over.
    private static final String FIRST_CRDS = "kubectl apply --server-side -f etcd-operator/deploy/chart/crds\n";
    private static final String FIRST_HELM =
            "helm install etcd-operator etcd-operator/deploy/chart -n etcd-operator --create-namespace --set image=$IMAGE";

    /** New resources have the default status of today's CRDs, which the earlier release has to read and replace. */
    private static final String REPORT_ON_DEFAULT_STATUS = """
            printf '%s\\napiVersion: etcd.database.coreos.com/v1\\nkind: %s\\nmetadata: {name: late}\\nspec: %s\\n' \\
              --- EtcdCluster '{size: 1, version: 3.6.16, paused: true}' --- EtcdBackup {} --- EtcdRestore {} > late.yaml
            kubectl create -f late.yaml
            kubectl wait -f late.yaml --for=jsonpath={.status.observedGeneration}=1 --timeout=3m
            kubectl delete -f late.yaml
            """;

    private static final String ENCRYPTED_SCHEDULE = """
            kubectl create -f - <<END
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdBackup
            metadata: {name: encrypted}
            spec: {cluster: db, volume: {claimName: b}, encryption: {secret: k}, schedule: {cron: 0 0 1 1 *, suspend: true}}
            END
            kubectl wait etcdbackup/encrypted --for=condition=Reconciled --timeout=3m
            """;

    private static final String SCHEDULE_TAKEN_OVER = """
            kubectl wait cronjob/encrypted-backup --timeout=3m \\
              "--for=jsonpath={.spec.jobTemplate.spec.template.spec.containers[0].image}=$IMAGE"
            kubectl get cronjob/encrypted-backup -o yaml
            """;

    /** Its claim does not exist, so the Job is still under way when the operator changes. */
    private static final String SINGLE_BACKUP = """
            kubectl create -f - <<END
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdBackup
            metadata: {name: single}
            spec: {cluster: db, volume: {claimName: b}}
            END
            """;

    /** One release stores the finalizer of this cluster, and the next one has to remove it. */
    private static final String PROTECTED_CLUSTER = """
            kubectl create -f - <<END
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdCluster
            metadata: {name: protected}
            spec: {size: 1, version: 3.6.16, paused: true, deletionProtection: true}
            END
            kubectl wait etcdcluster/protected --for=jsonpath={.metadata.finalizers} --timeout=3m
            """;

    /** The admission policy refuses the deletion until the protection is lifted. */
    private static final String DELETE_PROTECTED_CLUSTER = """
            kubectl patch etcdcluster protected --type=merge -p '{"spec":{"deletionProtection":false}}'
            kubectl delete etcdcluster protected --timeout=3m
            """;

    @Test
    void theLastReleaseIsUpgradedWithHelmRolledBackAndUpgradedAgain(@TempDir Path folder) throws Exception {
        upgradeAndRollBack(/* helm= */ true, folder);
    }

    @Test
    @Slow
    void noFieldIsLostAndNoPodRestartsInAnUpgradeARollbackOrAnUninstallation(@TempDir Path folder) throws Exception {
        upgradeAndRollBack(/* helm= */ false, folder);
    }

    private void upgradeAndRollBack(boolean helm, Path folder) throws Exception {
        Files.writeString(
                folder.resolve("clusters.yaml"),
                Resources.toString(requireNonNull(getClass().getResource("clusters.yaml")), StandardCharsets.UTF_8)
                        .replace("ETCD_VERSION", BuildOutput.programs().etcds().lastKey()));
        try (var cluster = new ClusterOfReleases(
                folder, Boolean.getBoolean("operatorlib.upgrade.helm3") ? Programs.helm() : Programs.helm4())) {
            Release earlier = cluster.add("earlier", Releases.last().checkout());
            Release today = cluster.add("today", Checkout.ROOT);
            cluster.run(earlier, helm ? FIRST_HELM : FIRST_CRDS + FIRST_APPLY);
            cluster.startNode(earlier);
            cluster.awaitOperator(earlier);
            cluster.run(earlier, "kubectl apply --validate=ignore -f ../clusters.yaml");
            awaitReconciled(cluster);
            awaitSpare(cluster);
            cluster.run(earlier, SINGLE_BACKUP);
            Await.until("the backup has a Job", () -> !cluster.list(JOBS).isEmpty());

            change(cluster, today, command("Upgrade the operator", helm));
            assertThat(cluster.findScaledPods("db")).hasSize(1).isEqualTo(cluster.findMembers("db"));
            // adds the fields that the earlier release lacks
            cluster.run(today, "kubectl apply -f ../clusters.yaml");
            assertEveryFieldIsSet(cluster);
            var crds = describeCrds(cluster);
            assertThat(crds).hasSize(3).allMatch(crd -> crd.contains("schema-revision"));

            cluster.run(today, ENCRYPTED_SCHEDULE);
            change(cluster, earlier, command("Roll back the operator", helm));
            assertThat(cluster.run(earlier, SCHEDULE_TAKEN_OVER)).contains("--keys");
            cluster.run(earlier, REPORT_ON_DEFAULT_STATUS);
            assertThat(describeCrds(cluster)).isEqualTo(crds);
            change(cluster, today, command("Upgrade the operator", helm));
            assertThat(cluster.findScaledPods("db")).hasSize(1).isEqualTo(cluster.findMembers("db"));

            var before = describeClusters(cluster);
            if (!helm) {
                cluster.run(today, FIRST_APPLY); // a script may repeat it
            }
            cluster.run(today, command("Uninstall the operator", helm));
            // the token of the pods has ended with their ServiceAccount, so this rollout cannot be awaited
            cluster.run(
                    today,
                    command(helm ? "Install with Helm" : "Install with kubectl", helm)
                            .replaceFirst(".* rollout status .*", ""));
            assertThat(describeCrds(cluster)).isEqualTo(crds);
            assertThat(describeClusters(cluster)).isEqualTo(before);
        }
    }

    static String command(String heading, boolean helm) throws IOException {
        String page = Files.readString(Checkout.file("docs/etcd-operator/install.md"));
        return Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(page.split("\n## " + heading, -1)[1].split("\n## ", -1)[0])
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.startsWith("helm") == helm)
                .findFirst()
                .orElseThrow();
    }

    private static void change(ClusterOfReleases cluster, Release to, String command) throws Exception {
        cluster.run(to, PROTECTED_CLUSTER);
        var before = describeClusters(cluster);
        // a write under an older CRD would remove fields
        String label = "kubectl label etcdclusters --all --overwrite written=$$\n";
        cluster.run(to, command + label);
        cluster.awaitOperator(to);
        // only the new leader can correct this
        cluster.run(
                to,
                label
                        + "kubectl patch etcdcluster db --subresource=status --type=merge -p '{\"status\":{\"ready\":0}}'");
        awaitReconciled(cluster);
        assertThat(describeClusters(cluster)).as("after %s", command).isEqualTo(before);
        cluster.run(to, DELETE_PROTECTED_CLUSTER);
    }

    private static void awaitSpare(ClusterOfReleases cluster) {
        Await.until(
                SPARE + " exists",
                () -> cluster.list(CORE + "secrets").stream()
                        .anyMatch(secret -> Json.key(secret).name().equals(SPARE)));
    }

    private static void awaitReconciled(ClusterOfReleases cluster) {
        Await.until(
                "db is ready, and nothing is rolled out",
                () -> {
                    JsonObject db = cluster.get(CLUSTERS + "/db");
                    JsonObject status = Json.object(db, "status");
                    return Json.number(0, status, "ready") == 1
                            && Json.text(status, "phase").equals("Running")
                            && Json.object(status, "rollout").isEmpty()
                            && Stream.of("Ready", "Reconciled", "SpecAccepted", "Authenticated", "DeletionProtected")
                                    .allMatch(type -> Conditions.isTrue(db, type));
                },
                () -> cluster.get(CLUSTERS + "/db").get("status"));
    }

    /** What the clusters declare, and what the operator has made of it. */
    private static Map<String, String> describeClusters(ClusterOfReleases cluster) {
        var state = new TreeMap<String, String>();
        for (String kind : List.of(
                CLUSTERS, JOBS, CORE + "pods", CORE + "services", CORE + "persistentvolumeclaims", CORE + "secrets")) {
            for (JsonObject object : cluster.list(kind)) {
                boolean podOfJob = Json.objects(object, "metadata", "ownerReferences").stream()
                        .anyMatch(owner -> Json.text(owner, "kind").equals("Job"));
                if (podOfJob) {
                    continue;
                }
                String name = kind + "/" + Json.key(object).name();
                for (String field : List.of(
                        "spec",
                        "data",
                        "metadata.uid",
                        "metadata.finalizers",
                        "metadata.ownerReferences",
                        "metadata.deletionTimestamp")) {
                    state.put(name + " " + field, String.valueOf(Json.at(object, field.split("\\.", -1))));
                }
                Json.objects(object, "status", "containerStatuses")
                        .forEach(container ->
                                state.put(name + " restarts", String.valueOf(container.get("restartCount"))));
            }
        }
        return state;
    }

    private static List<String> describeCrds(ClusterOfReleases cluster) {
        return cluster.list(CRDS).stream()
                .map(crd -> Json.uid(crd)
                        + Json.text(crd, "metadata", "deletionTimestamp")
                        + Json.object(crd, "metadata", "annotations")
                        + Json.list(crd, "spec", "versions"))
                .toList();
    }

    private static void assertEveryFieldIsSet(ClusterOfReleases cluster) {
        JsonObject hub = Json.objects(cluster.get(CRDS + "/etcdclusters.etcd.database.coreos.com"), "spec", "versions")
                .get(0);
        JsonObject schema = Json.object(hub, "schema", "openAPIV3Schema", "properties", "spec");
        assertThat(findUnset("spec", schema, List.of()))
                .contains("spec.tls.extraNames", "spec.authentication.users.name");
        assertThat(findUnset("spec", schema, select(cluster.list(CLUSTERS), "spec")))
                .as("set new fields in a paused cluster of clusters.yaml")
                .isEmpty();
    }

    private static List<String> findUnset(String path, JsonObject schema, List<JsonElement> values) {
        var unset = new ArrayList<String>(values.isEmpty() ? List.of(path) : List.of());
        JsonObject fields = Json.object(schema.has("items") ? Json.object(schema, "items") : schema, "properties");
        for (String name : fields.keySet()) {
            JsonObject field = BUILT_IN.contains(name) ? new JsonObject() : Json.object(fields, name);
            unset.addAll(findUnset(path + "." + name, field, select(values, name)));
        }
        return unset;
    }

    /** The values of a field in these objects; for a list, its items. */
    private static List<JsonElement> select(List<? extends JsonElement> objects, String field) {
        return objects.stream()
                .flatMap(object -> Stream.ofNullable(Json.at(object, field)))
                .flatMap(value -> value instanceof JsonArray list ? list.asList().stream() : Stream.of(value))
                .toList();
    }
}
