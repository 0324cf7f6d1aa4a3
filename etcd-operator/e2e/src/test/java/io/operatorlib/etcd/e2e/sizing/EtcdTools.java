package io.operatorlib.etcd.e2e.sizing;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.internal.story.Teller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Servers;

/**
 * Compares a plain backup and its restore with etcd's own tools, for which curl moves the file to and from the same store. Our
 * times begin when a container starts, which Kubernetes reports in whole seconds.
 */
record EtcdTools(Site site, Clients clients) {
    private static final String FOLDER = "plain";
    private static final String STORE = "store: {type: S3, path: " + Site.BUCKET + "/" + FOLDER + ", secret: s3}";

    /** Returns the rows of the result. */
    List<String> compare() throws Exception {
        site.teller.chapter("beside etcdctl and etcdutl");
        var files = Files.createDirectory(site.folder.resolve("tools"));
        var rows = List.of(
                describe("plain backup, until it is stored", backUp(), saveWithEtcdctl(files)),
                describe("plain restore, until etcd can start", restore(), restoreWithEtcdutl(files)));
        Folders.delete(files);
        Folders.delete(site.store.file(FOLDER));
        return rows;
    }

    private String describe(String what, Duration ours, Duration theirs) {
        double ratio = (double) ours.toMillis() / theirs.toMillis();
        String row = String.format(
                Locale.ROOT,
                "| %s | %s | etcd's tools: %s | ratio %.2f |",
                what,
                Teller.seconds(ours),
                Teller.seconds(theirs),
                ratio);
        site.teller.say(row);
        return row;
    }

    private Duration backUp() throws Exception {
        site.apply("EtcdBackup", "plain", "cluster: db, " + STORE);
        site.awaitTrue("EtcdBackup", "plain", "Ready");
        var pod = site.list(ListQuery.all(BuiltInKinds.of(V1Pod.class)).in(Site.NAMESPACE)).stream()
                .filter(each -> Json.text(each, "metadata", "name").startsWith("plain-"))
                .findFirst()
                .orElseThrow();
        String snapshot = site.store.objects(FOLDER).stream()
                .filter(name -> name.endsWith(".db"))
                .findFirst()
                .orElseThrow();
        return Duration.between(
                readTime(Json.objects(pod, "status", "containerStatuses").get(0), "startedAt"),
                Files.getLastModifiedTime(site.store.file(snapshot)).toInstant());
    }

    private Duration restore() throws Exception {
        site.apply(
                "EtcdCluster",
                "copy",
                "size: 1, version: %s, restoreFrom: {%s, cluster: db, to: {latest: true}}, %s"
                        .formatted(site.version, STORE, Site.SETTINGS));
        site.await(
                "the copy is restored",
                () -> site.describe("EtcdCluster", "copy", "Ready"),
                () -> site.admin.pods("copy").stream()
                        .anyMatch(pod -> Json.text(pod, "status", "phase").equals("Running")));
        var time = Duration.ZERO;
        for (var container : Json.objects(site.admin.pods("copy").get(0), "status", "initContainerStatuses")) {
            var part = Duration.between(readTime(container, "startedAt"), readTime(container, "finishedAt"));
            site.teller.done(Json.text(container, "name"), part);
            time = time.plus(part);
        }
        site.admin.delete("copy");
        site.await("the copy is gone", () -> "", () -> site.admin.pods("copy").isEmpty());
        return time;
    }

    private static Instant readTime(JsonObject container, String field) {
        return Instant.parse(Json.text(container, "state", "terminated", field));
    }

    private Duration saveWithEtcdctl(Path files) throws IOException {
        var snapshot = files.resolve("saved.db");
        var time = time(clients.etcdctl().with("snapshot", "save", snapshot), curl("--upload-file", snapshot));
        Files.delete(snapshot);
        return time;
    }

    private Duration restoreWithEtcdutl(Path files) {
        var snapshot = files.resolve("fetched.db");
        return time(
                curl("--output", snapshot),
                Command.of(Programs.etcd(6).resolve("etcdutl"), "snapshot", "restore", snapshot)
                        .with("--data-dir", files.resolve("data"), "--bump-revision=1000000000", "--mark-compacted"));
    }

    private Command curl(String direction, Path file) {
        return Command.of("curl", "--fail-with-body", "--silent", "--show-error", "--noproxy", "*", direction, file)
                .with("--aws-sigv4", "aws:amz:us-east-1:s3", "--user", Servers.S3_KEY + ":" + Servers.S3_SECRET)
                .with("--header", "x-amz-content-sha256: UNSIGNED-PAYLOAD")
                .with(site.store.url() + "/" + Site.BUCKET + "/" + FOLDER + "/etcdctl");
    }

    private static Duration time(Command... commands) {
        var began = Instant.now();
        for (var command : commands) {
            command.run(Duration.ofHours(1)).successful();
        }
        return Duration.between(began, Instant.now());
    }
}
