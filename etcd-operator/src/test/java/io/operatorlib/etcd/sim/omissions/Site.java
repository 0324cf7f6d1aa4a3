package io.operatorlib.etcd.sim.omissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.coreos.conversion.BackupConversion;
import io.operatorlib.etcd.internal.coreos.conversion.ClusterConversion;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** A simulated Kubernetes cluster with the whole operator, in which a user writes manifests. Each resource has the name {@code db}. */
final class Site implements AutoCloseable {
    static final String CLUSTER = "EtcdCluster";
    static final String BACKUP = "EtcdBackup";
    static final String RESTORE = "EtcdRestore";
    static final String CORE = "/api/v1/namespaces/default/";
    static final String JOBS = "/apis/batch/v1/namespaces/default/jobs";
    static final String CRON_JOBS = "/apis/batch/v1/namespaces/default/cronjobs";
    static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";

    private static final InstallManifestRbac ROLE = TestCluster.shippedRole();

    /** It has 32 equal bytes, and protects nothing. */
    private static final String KEY = "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX";

    final Sim sim = Sim.seeded(1);
    final TestCluster cluster = TestCluster.converting(sim, ROLE);
    final SimCluster kubernetes = cluster.kubernetes();

    Site() {
        kubernetes.collectGarbage();
        cluster.withStorage().withBudgets().withJobs().withUploaders();
        await("the kinds are served", () -> kubernetes.get(TestCluster.CLUSTERS).isPresent());
        createSecret("keys", Json.parse("{first: '" + KEY + "'}"));
    }

    @Override
    public void close() {
        sim.close();
    }

    /** Starts one member in plain text and without a volume, which is the fastest to simulate. */
    Site withCluster() {
        cluster.create(1);
        cluster.converges(1);
        return this;
    }

    void createSecret(String name, JsonObject files) {
        kubernetes.create(Json.with(
                Json.parse("{apiVersion: v1, kind: Secret, metadata: {namespace: default, name: " + name + "}}"),
                "stringData",
                files));
    }

    static String locate(String kind) {
        return locate(kind, "v1");
    }

    private static String locate(String kind, String version) {
        return "/apis/etcd.database.coreos.com/" + version + "/namespaces/default/" + kind.toLowerCase(Locale.ROOT)
                + "s/db";
    }

    /** The manifest that a user has in Git, without the annotation in which a conversion preserves fields. */
    static JsonObject render(Edit edit, String kind, JsonObject spec) {
        var manifest = Json.with(
                Json.parse("{apiVersion: 'etcd.database.coreos.com/v1', kind: " + kind + ", metadata: {name: db}}"),
                "spec",
                spec);
        if (!edit.converts) {
            return manifest;
        }
        var conversion = kind.equals(CLUSTER)
                ? ClusterConversion.CONVERSION
                : kind.equals(BACKUP) ? BackupConversion.BACKUPS : BackupConversion.RESTORES;
        var old = Json.parse(conversion.convert(manifest.toString(), "v1beta2"));
        Json.object(old, "metadata").remove("annotations");
        return old;
    }

    /** Writes a manifest, and waits until the operator has reported on it. */
    void write(Edit edit, String kind, JsonObject spec) {
        send(edit, kind, spec);
        await("the edit is reported", () -> {
            var resource = get(kind);
            return Json.number(0, resource, "status", "observedGeneration")
                    == Json.number(1, resource, "metadata", "generation");
        });
    }

    private void send(Edit edit, String kind, JsonObject spec) {
        var manifest = render(edit, kind, spec);
        String path = locate(kind, edit.converts ? "v1beta2" : "v1");
        var present = kubernetes.get(path);
        if (edit.replaces && present.isPresent()) {
            Json.object(manifest, "metadata").addProperty("resourceVersion", Json.resourceVersion(present.get()));
            new KubeClient(kubernetes.server().as(Caller.ADMIN))
                    .send(ApiRequest.of(ApiRequest.Method.PUT, path).withBody("application/json", manifest.toString()));
        } else {
            kubernetes.apply(path, manifest.toString());
        }
    }

    JsonObject get(String kind) {
        return kubernetes.get(locate(kind)).orElseThrow();
    }

    /** A condition as {@code status reason: message}. */
    String condition(String kind, String type) {
        return Json.objects(get(kind), "status", "conditions").stream()
                .filter(any -> Json.text(any, "type").equals(type))
                .map(any ->
                        Json.text(any, "status") + " " + Json.text(any, "reason") + ": " + Json.text(any, "message"))
                .findFirst()
                .orElse("none");
    }

    void reports(String kind, String type, String start) {
        assertThatCode(() ->
                        await(type + " is " + start, () -> condition(kind, type).startsWith(start)))
                .as(() -> String.valueOf(get(kind).get("status")))
                .doesNotThrowAnyException();
    }

    /** Runs the command {@code kubectl annotate} with which a condition of the backup ends. */
    void followAdvice(String type) {
        var command = Pattern.compile("annotate etcdbackup db (?:--overwrite )?(\\S+?)(?:=(\\S+)|-)$")
                .matcher(condition(BACKUP, type));
        assertThat(command.find()).as(condition(BACKUP, type)).isTrue();
        String value = command.group(2) == null ? "null" : "\"" + command.group(2) + "\"";
        kubernetes.patch(
                locate(BACKUP), "{\"metadata\":{\"annotations\":{\"" + command.group(1) + "\":" + value + "}}}");
        reports(BACKUP, type, "none");
    }

    /** The pods, Jobs, CronJobs and Deployments whose program writes into a store, as text. */
    List<String> listWriters() {
        return List.of(TestCluster.PODS, JOBS, CRON_JOBS, DEPLOYMENTS).stream()
                .flatMap(collection -> kubernetes.list(collection).stream())
                .map(object -> object.get("spec").toString())
                .filter(spec -> spec.contains("\"snapshot\",\"save\"") || spec.contains("\"snapshot\",\"follow\""))
                .toList();
    }

    void await(String what, BooleanSupplier holds) {
        sim.eventually(Duration.ofMinutes(3), what, holds);
    }

    void pass(int seconds) {
        sim.pass(Duration.ofSeconds(seconds));
    }
}
