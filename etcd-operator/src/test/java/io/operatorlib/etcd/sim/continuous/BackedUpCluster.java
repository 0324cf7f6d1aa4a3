package io.operatorlib.etcd.sim.continuous;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.gson.JsonObject;
import io.operatorlib.Measure;
import io.operatorlib.etcd.internal.backup.BackupGauges;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A simulated cluster with one EtcdBackup, whose schedule has no time within a test. */
record BackedUpCluster(TestCluster cluster, String name) {
    static final String RESOURCES = "/apis/etcd.database.coreos.com/v1/namespaces/default/";
    static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    static final String CRON_JOBS = "/apis/batch/v1/namespaces/default/cronjobs";

    static final InstallManifestRbac ROLE = TestCluster.shippedRole();

    static TestCluster start(Sim sim) {
        var cluster = TestCluster.converting(sim, ROLE)
                .withStorage()
                .withBudgets()
                .withJobs()
                .withUploaders();
        cluster.createOnVolumes(1);
        cluster.converges(1);
        return cluster;
    }

    static BackedUpCluster declare(TestCluster cluster, String name) {
        cluster.kubernetes().create(RESOURCES + "etcdbackups", """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "%s"},
                 "spec": {"cluster": "db", "store": {"type": "S3", "path": "backups/etcd"},
                          "schedule": {"cron": "0 0 31 12 *", "continuous": true}}}""".formatted(name));
        return new BackedUpCluster(cluster, name);
    }

    static BackedUpCluster uploading(TestCluster cluster, String name) {
        var backup = declare(cluster, name);
        backup.reports("Continuous", "True Uploading");
        return backup;
    }

    static BackedUpCluster uploading(Sim sim) {
        return uploading(start(sim), "all");
    }

    /** @param spec a merge patch, with single quotation marks */
    void edit(String spec) {
        cluster.kubernetes().patch(RESOURCES + "etcdbackups/" + name, "{\"spec\":" + spec.replace('\'', '"') + "}");
    }

    JsonObject resource() {
        return cluster.kubernetes().get(RESOURCES + "etcdbackups/" + name).orElseThrow();
    }

    /** A condition of the present spec as {@code status reason: message}. */
    String condition(String type) {
        var backup = resource();
        return Json.objects(backup, "status", "conditions").stream()
                .filter(any -> Json.text(any, "type").equals(type)
                        && any.get("observedGeneration").equals(Json.at(backup, "metadata", "generation")))
                .map(any ->
                        Json.text(any, "status") + " " + Json.text(any, "reason") + ": " + Json.text(any, "message"))
                .findFirst()
                .orElse("none");
    }

    void reports(String type, String start) {
        assertThatCode(() ->
                        eventually(type + " is " + start, () -> condition(type).startsWith(start)))
                .as(() -> String.valueOf(resource().get("status")))
                .doesNotThrowAnyException();
    }

    void eventually(String what, BooleanSupplier holds) {
        cluster.eventually(TestCluster.CONVERGED, what, holds);
    }

    List<JsonObject> list(String collection) {
        return cluster.kubernetes().list(collection);
    }

    List<JsonObject> uploaders() {
        return list(TestCluster.PODS).stream()
                .filter(pod -> pod.toString().contains("\"follow\""))
                .toList();
    }

    void losesItsUploader() {
        eventually(
                "no uploader is left",
                () -> list(DEPLOYMENTS).isEmpty() && uploaders().isEmpty());
    }

    /** The value of a gauge; empty if the backup has none. */
    Optional<Double> gauge(String gauge) {
        return BackupGauges.of(Codec.SHARED.resource(BackupSpec.KIND, resource())).stream()
                .filter(measure -> measure.name().equals("etcd.backup." + gauge))
                .map(Measure::value)
                .findFirst();
    }
}
