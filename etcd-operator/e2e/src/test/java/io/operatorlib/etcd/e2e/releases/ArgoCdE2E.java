package io.operatorlib.etcd.e2e.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.ObjectStore;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Checkout;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Releases;
import testsupport.Slow;

/**
 * Real Argo CD with three Applications: the operator's chart, and two clusters with {@code spec.deletionProtection}. The cluster
 * {@code db} has a backup, and the annotations that the manual recommends. The cluster {@code db-bare} has neither.
 */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
@Slow
class ArgoCdE2E {
    private static final String GITOPS = "docs/etcd-operator/gitops.md";
    private static final String REFUSAL = "spec.deletionProtection is true";
    private static final String APP = "apiVersion: example.com/v1\nkind: App\nmetadata: {name: a}\nspec: {size: 1}\n";

    /** An operator that leaves its certificate to another program. */
    private static final String APPS = """
            import io.operatorlib.*;
            import io.operatorlib.conversion.ConversionServer;
            import io.operatorlib.crd.*;

            record Spec(int size) {}

            void main(String[] args) {
                var app = Kind.of("example.com", "v1", "App", Spec.class, Void.class);
                Operator.named("apps")
                        .crd(Crd.hub(app))
                        .crdPolicy(CrdPolicy.CHECK)
                        .controller(Controller.of(app).reconcile(_ -> Plan.withoutStatus()))
                        .webhookServer(ConversionServer.behindService("apps").managedElsewhere(Path.of("/certs")))
                        .run(args);
            }
            """;

    @Test
    void protectedClustersAndAnnotatedBackupsOutlastPruningAndTheDeletionOfAllApplications(@TempDir Path folder)
            throws Exception {
        try (var cluster = new ClusterOfReleases(folder, Programs.helm());
                var store =
                        ObjectStore.start(Programs.s3Server(), folder.resolve("store"), Loopback.host(), "backups")) {
            var today = cluster.add("today", Checkout.ROOT);
            cluster.startGarbageCollector();
            try (var argo = new ArgoCd(cluster, today)) {
                argo.start();
                commitManifests(argo, store);
                argo.create(
                        "operator",
                        "etcd-operator",
                        "path: etcd-operator/deploy/chart, helm: {skipCrds: true, valuesObject: {image: '$IMAGE'}}");
                argo.await(
                        "the chart is applied",
                        () -> Json.text(argo.status("operator"), "sync", "status")
                                .equals("Synced"));
                cluster.startNode(today);
                cluster.awaitOperator(today);
                argo.awaitHealthy("operator");

                argo.run(quote(GITOPS, "(kubectl -n argocd patch .*)"));
                syncInWaves(argo, "db");
                useHealthScriptForAnyOperator(argo);
                syncInWaves(argo, "db-bare");
                argo.run("kubectl wait etcdbackup/all --for=condition=Continuous --timeout=3m");
                for (String name : List.of("db", "db-bare")) {
                    assertThat(cluster.findScaledPods(name)).hasSize(1).isEqualTo(cluster.findMembers(name));
                }

                String before = describeObjects(argo);
                assertThat(before)
                        .contains("Secret/db-bare-ca ", "Secret/store ", "CronJob/all-backup ", "Pod/all-uploader-");
                pruneAndRevert(argo);
                assertThat(describeObjects(argo)).as("after pruning").isEqualTo(before);
                deleteApplications(argo);
                assertThat(describeObjects(argo)).as("after the deletion").isEqualTo(before);
                for (String kind : List.of("validatingadmissionpolicies", "validatingadmissionpolicybindings")) {
                    assertThat(argo.run("kubectl get " + kind + " -o 'jsonpath={.items[*].metadata.name}'"))
                            .isEqualTo("etcd-deletion-protection etcd-volume-retention");
                }
            }
        }
    }

    /**
     * Two operators move from the last release's manifests to today's: etcd, and one with {@code managedElsewhere}. The earlier commit also has
     * their CRDs, and a ConfigMap. No pod runs, because only Argo CD and the API server decide what is deleted.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resourcesOutlastTheMoveFromTheLastReleaseAndTheDeletionOfTheOperator(boolean overlay, @TempDir Path folder)
            throws Exception {
        String suffix = overlay ? "-moved" : "";
        Map<String, String> namespaces = Map.of("etcd", "etcd-operator" + suffix, "apps", "apps" + suffix);
        try (var cluster = new ClusterOfReleases(folder, Programs.helm())) {
            var today = cluster.add("today", Checkout.ROOT);
            cluster.startGarbageCollector();
            try (var argo = new ArgoCd(cluster, today)) {
                argo.start();
                writeManifests(argo, Releases.last().checkout(), namespaces, /* withCrds= */ true);
                argo.commit();
                namespaces.forEach((name, namespace) -> argo.create(name, namespace, "path: " + name));
                namespaces.keySet().forEach(name -> awaitSync(argo, name));
                writeCluster(argo, "resources", "annotations: {}");
                argo.run("mv resources/etcd-cluster.yaml resources/etcd.yaml");
                argo.write("resources/apps.yaml", APP);
                argo.run("kubectl wait crd --all --for=condition=Established --timeout=3m");
                namespaces.forEach((name, namespace) -> createResources(argo, name, namespace));
                String describe = "kubectl get crds,namespaces,etcdclusters,apps.example.com -A -o"
                        + " 'jsonpath={range .items[*]}{.kind} {.metadata.uid} {.metadata.deletionTimestamp};{end}'";
                String before = argo.run(describe);
                assertThat(before).contains(";EtcdCluster ", ";App ");
                namespaces.values().forEach(namespace -> argo.run("kubectl -n " + namespace + " get configmap/former"));

                writeManifests(argo, Checkout.ROOT, namespaces, /* withCrds= */ false);
                argo.commit();
                namespaces.forEach((name, namespace) -> {
                    awaitSync(argo, name);
                    assertThat(argo.run("kubectl -n " + namespace + " get configmaps -o name"))
                            .as("an object without protection is pruned")
                            .doesNotContain("configmap/former");
                    String another =
                            "sed 's/{name: /&new-/' resources/%s.yaml | kubectl -n %s create --dry-run=server -f - || true"
                                    .formatted(name, namespace);
                    argo.await(
                            "a new resource is refused in " + namespace,
                            () -> argo.run(another).contains("annotate namespace " + namespace + " "));
                });
                assertThat(argo.run(describe)).as("after pruning").isEqualTo(before);

                argo.run("kubectl -n argocd delete applications --all --wait=false");
                argo.await(
                        "the Applications are gone",
                        () -> namespaces.keySet().stream()
                                .allMatch(name -> argo.find(name).isEmpty()));
                assertThat(argo.run("kubectl get deployments -A -o name")).isEmpty();
                assertThat(argo.run(describe)).as("after the deletion").isEqualTo(before);
            }
        }
    }

    /** Renders the manifests of a built checkout into the folders {@code etcd} and {@code apps}. */
    private static void writeManifests(ArgoCd argo, Path built, Map<String, String> namespaces, boolean withCrds)
            throws IOException {
        argo.write("../Apps.java", APPS);
        argo.run("""
                rm -rf ../sources etcd apps; mkdir -p ../sources/{etcd,apps} etcd apps
                built='%s'
                generate() { '%s/bin/java' -XX:TieredStopAtLevel=1 -cp "$built/etcd-operator/target/lib/*" ../Apps.java "$@"; }
                cp "$built"/etcd-operator/deploy/base/{namespace,operator}.yaml ../sources/etcd
                generate manifest --image=apps:1 --output ../sources/apps/install.yaml
                if %s; then
                  kubectl create configmap former --dry-run=client -o yaml | tee ../sources/{etcd,apps}/former.yaml
                  cp "$built"/etcd-operator/deploy/chart/crds/*.yaml ../sources/etcd
                  grep -q 'kind: CustomResourceDefinition' ../sources/apps/install.yaml || generate crds > ../sources/apps/crds.yaml
                fi
                """.formatted(built, System.getProperty("java.home"), withCrds));
        namespaces.forEach((name, namespace) -> argo.run("""
                files=$(cd ../sources/%1$s; ls | paste -sd,)
                printf 'resources: [%%s]\\nnamespace: %2$s\\n' "$files" > ../sources/%1$s/kustomization.yaml
                kubectl kustomize ../sources/%1$s > %1$s/all.yaml
                """.formatted(name, namespace)));
    }

    /** Creates one resource in an ordinary namespace, and one beside the operator. */
    private static void createResources(ArgoCd argo, String name, String namespace) {
        argo.run("kubectl create -f resources/" + name + ".yaml");
        argo.run("kubectl annotate namespace " + namespace + " operatorlib.io/allow-resources=true");
        argo.await(
                "a resource is admitted in " + namespace,
                () -> argo.run("kubectl -n " + namespace + " create -f resources/" + name + ".yaml || true")
                        .contains(" created"));
        argo.run("kubectl annotate namespace " + namespace + " operatorlib.io/allow-resources-");
    }

    private static void awaitSync(ArgoCd argo, String application) {
        String commit = argo.run("git rev-parse HEAD").strip();
        argo.await(application + " has synced the last commit", () -> {
            var operation = Json.object(argo.status(application), "operationState");
            return Json.text(operation, "syncResult", "revision").equals(commit)
                    && Json.text(operation, "phase").equals("Succeeded");
        });
    }

    private static void commitManifests(ArgoCd argo, ObjectStore store) throws IOException {
        String keep = "annotations: {argocd.argoproj.io/sync-options: '%s'}"
                .formatted(quote(GITOPS, "`argocd.argoproj.io/sync-options: (.*?)`"));
        writeCluster(argo, "db", keep);
        writeCluster(argo, "db-bare", "annotations: {}");
        argo.write("db/etcd-store.yaml", store.secret("store, " + keep));
        argo.write("db/etcd-backup.yaml", """
                apiVersion: etcd.database.coreos.com/v1
                kind: EtcdBackup
                metadata: {name: all, %s}
                spec:
                  cluster: db
                  store: {type: S3, path: backups/etcd, secret: store}
                  schedule: {cron: 0 0 1 1 *, continuous: true}
                """.formatted(keep));
        argo.commit();
    }

    private static void writeCluster(ArgoCd argo, String name, String annotations) throws IOException {
        argo.write(name + "/etcd-cluster.yaml", """
                apiVersion: etcd.database.coreos.com/v1
                kind: EtcdCluster
                metadata: {name: %s, %s}
                spec: {size: 1, version: %s, deletionProtection: true, tls: {clients: Required}, storage: {persistent: {size: 1Gi}}}
                """.formatted(
                        name, annotations, BuildOutput.programs().etcds().lastKey()));
        argo.write(name + "/later.yaml", """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: after-%s, annotations: {argocd.argoproj.io/sync-wave: '1'}}
                """.formatted(name));
    }

    private static void useHealthScriptForAnyOperator(ArgoCd argo) throws IOException {
        argo.write(
                "../health.yaml",
                "data:\n  resource.customizations.health.etcd.database.coreos.com_EtcdCluster: |\n"
                        + quote("docs/operations/helm-and-gitops.md", "(?s)```lua\n(.*?)```")
                                .indent(4));
        argo.run("kubectl -n argocd patch configmap argocd-cm --type=merge --patch-file ../health.yaml");
    }

    private static void syncInWaves(ArgoCd argo, String name) {
        argo.create(name, "default", "path: " + name);
        argo.awaitHealthy(name);
        assertThat(Json.objects(argo.status(name), "resources"))
                .filteredOn(resource -> Json.text(resource, "kind").equals("EtcdCluster"))
                .map(resource -> Json.text(resource, "health", "status"))
                .containsExactly("Healthy");
        argo.run("kubectl wait etcd/" + name + " --for=condition=Ready --timeout=3m");
        assertThat(readTime(argo, "configmap/after-" + name, ".metadata.creationTimestamp"))
                .as("the second wave of %s", name)
                .isAfterOrEqualTo(
                        readTime(argo, "etcd/" + name, ".status.conditions[?(@.type==\"Ready\")].lastTransitionTime"));
    }

    private static Instant readTime(ArgoCd argo, String object, String field) {
        return Instant.parse(argo.run("kubectl get " + object + " -o 'jsonpath={" + field + "}'"));
    }

    private static void pruneAndRevert(ArgoCd argo) {
        argo.run("rm db*/etcd-*.yaml");
        argo.commit();
        argo.await(
                "the annotated objects are skipped",
                () -> Json.objects(argo.status("db"), "operationState", "syncResult", "resources").stream()
                                .filter(resource ->
                                        Json.text(resource, "status").equals("PruneSkipped"))
                                .count()
                        == 3);
        argo.await(
                "the pruning is refused",
                () -> Json.text(argo.status("db-bare"), "operationState", "message")
                        .contains(REFUSAL));
        argo.run("git checkout -q HEAD~ -- .");
        argo.commit();
        argo.awaitHealthy("db");
        argo.awaitHealthy("db-bare");
    }

    private static void deleteApplications(ArgoCd argo) {
        argo.run("kubectl -n argocd delete applications --all --wait=false");
        argo.await(
                "two Applications are gone",
                () -> argo.find("operator").isEmpty() && argo.find("db").isEmpty());
        argo.await(
                "the API server has noticed the deleted policies",
                () -> argo.run(
                                "kubectl delete secret db-bare-ca --dry-run=server --ignore-not-found && echo accepted || true")
                        .endsWith("accepted\n"));
        // only a refusal from now on counts
        argo.run("kubectl -n argocd patch application db-bare --type=merge -p '{\"status\":{\"conditions\":null}}'");
        argo.refresh();
        argo.await(
                "the deletion is repeated",
                () -> Json.list(argo.status("db-bare"), "conditions").toString().contains(REFUSAL)
                        || !argo.run("kubectl get etcd/db-bare -o jsonpath={.metadata.deletionTimestamp}")
                                .isEmpty());
    }

    private static String describeObjects(ArgoCd argo) {
        return argo.run(
                "kubectl get etcdclusters,etcdbackups,pods,services,pvc,secrets,cronjobs,deployments -o"
                        + " 'jsonpath={range .items[*]}{.kind}/{.metadata.name} {.metadata.uid} {.metadata.deletionTimestamp}{\"\\n\"}{end}'");
    }

    /** The first group of a pattern in a page of the manual. */
    private static String quote(String page, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Checkout.file(page)))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
