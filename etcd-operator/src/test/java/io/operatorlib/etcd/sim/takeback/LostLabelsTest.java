package io.operatorlib.etcd.sim.takeback;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** An object whose labels were removed or overwritten does not count as deleted. */
@LargeOnly
class LostLabelsTest {
    private static final List<String> KINDS = List.of("configmaps", "secrets", "persistentvolumeclaims", "pods");

    private static Comeback start(Sim sim, boolean volumes) {
        var site = new Comeback(sim, new TestCluster(sim, TestCluster.shippedRole()));
        if (volumes) {
            site.kubernetes.create(Comeback.CORE + "secrets", """
                    {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "root"},
                     "stringData": {"username": "root", "password": "r1"}}""");
            site.cluster.editSpec("userSecret", "\"root\"");
            site.cluster.editSpec("authentication", "{\"enabled\": true}");
            site.cluster.editSpec("tls", "{\"clients\": \"Required\"}");
            site.cluster.createOnVolumes(3);
            site.retain(); // so that no owner proves whose the claims are
        } else {
            site.cluster.create(3);
        }
        site.settles();
        return site;
    }

    /** The UID, labels and data of the cluster's objects, by their paths. */
    private static Map<String, List<Object>> listObjects(Comeback site) {
        var objects = new TreeMap<String, List<Object>>();
        for (String kind : KINDS) {
            site.kubernetes.list(Comeback.CORE + kind).stream()
                    .filter(object -> TestCluster.name(object).startsWith("db-"))
                    .forEach(object -> objects.put(
                            Comeback.CORE + kind + "/" + TestCluster.name(object),
                            List.of(
                                    Json.uid(object),
                                    Json.object(object, "metadata", "labels"),
                                    Json.object(object, "data"))));
        }
        return objects;
    }

    private static void label(Comeback site, String path, String labels) {
        site.kubernetes.patch(path, "{\"metadata\":{\"labels\":" + labels.replace('\'', '"') + "}}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachObjectAndAllAtOnceGetTheirLabelsBackAndNothingIsReplaced(boolean volumes) {
        try (var sim = Sim.seeded(1)) {
            var site = start(sim, volumes);
            var before = listObjects(site);
            var processes = site.processes();
            String none = "{'app':null,'etcd_node':null,'etcd_cluster':null,'" + Labels.CLUSTER_UID + "':null}";
            for (String path : before.keySet()) {
                label(site, path, none);
                sim.pass(Duration.ofSeconds(5));
                assertThat(listObjects(site)).as(path).isEqualTo(before);
            }
            for (String labels : List.of(
                    none,
                    "{'app':'shop'}",
                    "{'etcd_node':null}",
                    "{'etcd_node':'shop'}",
                    "{'etcd_cluster':'shop'}",
                    "{'" + Labels.CLUSTER_UID + "':null}",
                    "{'" + Labels.CLUSTER_UID + "':'shop'}")) {
                sim.crash(Duration.ofSeconds(2));
                before.keySet().forEach(path -> label(site, path, labels));
                sim.pass(Duration.ofSeconds(20));
                assertThat(listObjects(site)).as(labels).isEqualTo(before);
            }
            site.isBack();
            assertThat(site.processes()).isEqualTo(processes);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 3", "true, 0"})
    void nothingIsLookedUpForAConvergedCluster(boolean volumes, int size) {
        try (var sim = Sim.seeded(1)) {
            var site = start(sim, volumes);
            site.cluster.resize(size);
            site.await("it has its size", site.cluster::isComplete);
            sim.pass(Duration.ofSeconds(20));
            var read = new ArrayList<String>();
            site.kubernetes.server().observe(request -> {
                if (site.kubernetes.isByOperator(request)
                        && request.verb().equals("get")
                        && KINDS.contains(request.resource())) {
                    read.add(request.name());
                }
            });
            label(site, Comeback.RESOURCE, "{'causes':'a-reconcile'}");
            sim.pass(Duration.ofSeconds(20));
            assertThat(read).isSubsetOf("root");
        }
    }

    @Test
    void unlabelledMembersOfAProtectedClusterOutliveItsDeletion() {
        try (var sim = Sim.seeded(1)) {
            var site = start(sim, false);
            site.edit("{\"deletionProtection\": true}");
            var processes = site.processes();
            sim.crash(Duration.ofSeconds(2));
            listObjects(site).keySet().forEach(path -> label(site, path, "{'app':null,'etcd_node':null}"));
            var manifest = site.delete();
            sim.pass(Duration.ofSeconds(20));
            assertThat(site.processes()).isEqualTo(processes);
            site.kubernetes.create(manifest);
            site.isBack();
        }
    }

    @Test
    void aRestoredNamespaceWhoseAppLabelsWereOverwrittenIsTakenBack() {
        try (var sim = Sim.seeded(1)) {
            var site = start(sim, true);
            var saved = site.loseNamespace();
            saved.stream()
                    .filter(object -> Set.of("ConfigMap", "Secret", "PersistentVolumeClaim")
                            .contains(Comeback.kind(object)))
                    .forEach(object -> Json.object(object, "metadata", "labels").addProperty("app", "shop"));
            site.restore(saved, Duration.ZERO);
            site.isBack();
        }
    }

    @Test
    void aRestoreGoesOnWithItsMemberWhenAllConfigMapsAndPodsLoseTheirLabels() {
        try (var sim = Sim.seeded(1)) {
            var site = new Comeback(
                    sim, TestCluster.converting(sim, TestCluster.shippedRole()).withJobs());
            site.cluster.createOnVolumes(1);
            site.settles();
            String manifest = """
                    {"apiVersion": "etcd.database.coreos.com/v1", "kind": "%s", "metadata": {"name": "db-once"},
                     "spec": {"cluster": "db", %s}}""";
            String store = "\"store\": {\"type\": \"S3\", \"path\": \"backups/etcd\"}";
            site.kubernetes.create(Comeback.GROUP + "etcdbackups", manifest.formatted("EtcdBackup", store));
            site.await(
                    "a snapshot",
                    () -> !site.cluster.runtime().snapshots().stored().isEmpty());
            site.kubernetes.delete(Comeback.GROUP + "etcdbackups/db-once");
            site.kubernetes.create(
                    Comeback.GROUP + "etcdrestores",
                    manifest.formatted("EtcdRestore", RestoreFields.complete(site.cluster, store)));
            site.await(
                    "it has begun",
                    () -> site.kubernetes.list(TestCluster.PODS).toString().contains("etcd-restore"));
            var claims = site.kubernetes.list(Comeback.CLAIMS).stream()
                    .map(Json::uid)
                    .toList();
            sim.crash(Duration.ofSeconds(2));
            listObjects(site)
                    .keySet()
                    .forEach(
                            path -> label(site, path, path.contains("/pods/") ? "{'etcd_node':null}" : "{'app':null}"));
            site.await(
                    "it is restored",
                    () -> site.kubernetes
                            .list(Comeback.GROUP + "etcdrestores")
                            .toString()
                            .contains("\"Restored\""));
            assertThat(site.kubernetes.list(Comeback.CLAIMS)).map(Json::uid).isEqualTo(claims);
            assertThat(site.kubernetes.list(Comeback.CLAIMS))
                    .map(claim -> Json.text(claim, "metadata", "labels", Labels.RETIRED_BY))
                    .containsExactlyInAnyOrder("", "restore");
        }
    }

    @Test
    void noMemberIsReplacedWhileTheDirectReadFails() {
        try (var sim = Sim.seeded(1)) {
            var site = start(sim, false);
            String pod = TestCluster.PODS + "/"
                    + TestCluster.name(site.kubernetes.list(TestCluster.PODS).get(0));
            var fault = new ApiFault.Refuse(
                    request -> request.path().equals(pod) && !request.method().mutating(),
                    503,
                    "ServiceUnavailable",
                    "busy",
                    Duration.ZERO);
            sim.begin(fault);
            label(site, pod, "{'etcd_node':null}");
            sim.pass(Duration.ofSeconds(30));
            assertThat(sim.hits(fault)).isPositive();
            sim.end(fault);
            site.isBack();
        }
    }

    private static void refuseLabels(Sim sim, String path) {
        sim.begin(new ApiFault.Refuse(
                request -> request.path().equals(path) && request.body().matches(".*\"(app|etcd_node)\".*"),
                403,
                "Forbidden",
                "a policy sets this label",
                Duration.ZERO));
    }

    @Test
    void aMemberWhoseLabelIsRefusedCanBeReplaced() {
        try (var sim = Sim.seeded(1)) {
            var site = start(sim, false);
            String member = site.cluster.state().listed().iterator().next();
            String pod = TestCluster.PODS + "/" + member;
            refuseLabels(sim, pod);
            label(site, pod, "{'app':'shop'}");
            sim.pass(Duration.ofMinutes(1));
            assertThat(site.cluster.state().condition("Ready")).contains("a policy sets this label");

            site.edit("{\"maintenance\":{\"requests\":{\"replaceMember\":\"" + member + "\"}}}");

            site.await(
                    "it is replaced",
                    () -> !site.cluster.state().listed().contains(member) && site.cluster.isComplete());
        }
    }

    @Test
    void aPodThatNoWatchShowsKeepsItsMemberWhileItsLabelIsRefused() {
        try (var sim = Sim.seeded(1)) {
            var site = start(sim, false);
            var names = site.cluster.state().listed();
            String pod = TestCluster.PODS + "/" + names.iterator().next();
            refuseLabels(sim, pod);
            label(site, pod, "{'etcd_node':null}");
            sim.pass(Duration.ofMinutes(1));

            assertThat(site.cluster.state().condition("Ready")).startsWith("False ObjectRefused");
            assertThat(site.cluster.state().listed()).isEqualTo(names);
        }
    }
}
