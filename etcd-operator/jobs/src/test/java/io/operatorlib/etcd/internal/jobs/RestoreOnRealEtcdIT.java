package io.operatorlib.etcd.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Resource;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import io.operatorlib.etcd.internal.restore.seed.SnapshotData;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Servers;

/** Runs the containers of a restored member's pod, in their order, as processes on this machine. */
final class RestoreOnRealEtcdIT {
    private static final String SEED = "db-bcdfg";

    /** More revisions than any test writes. */
    private static final long SKIPPED = 1_000_000_000;

    private static final Duration START = Duration.ofSeconds(30);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path work;

    private final String host = Loopback.host();
    private final List<ChildProcess> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(ChildProcess::close);
    }

    private static String program(String name) {
        return Programs.etcd().resolve(name).toString();
    }

    private ChildProcess start(Command command) {
        var process = command.start();
        running.add(process);
        return process;
    }

    /** Asks etcd's JSON gateway, as soon as it serves. */
    private JsonObject ask(String call, String key, String value) throws Exception {
        var question = new JsonObject();
        question.addProperty("key", base64(key));
        if (!value.isEmpty()) {
            question.addProperty("value", base64(value));
        }
        var request = HttpRequest.newBuilder(URI.create("http://" + host + ":2379/v3/kv/" + call))
                .POST(HttpRequest.BodyPublishers.ofString(question.toString()))
                .build();
        return Await.within(START).untilPresent("etcd serves", () -> {
            try {
                var answer = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
                if (answer.statusCode() == 200) {
                    return Optional.of(JsonParser.parseString(answer.body()).getAsJsonObject());
                }
            } catch (ConnectException _) {
                // it has not opened its port yet
            }
            return Optional.empty();
        });
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private long revision(JsonObject answer) {
        return answer.getAsJsonObject("header").get("revision").getAsLong();
    }

    /** Takes a snapshot of a cluster with one key. */
    private void backUp() throws Exception {
        var etcd = start(Servers.etcd(Programs.etcd().resolve("etcd"), "default", host, work.resolve("source")));
        ask("put", "greeting", "hello");
        assertThat(SnapshotCommand.run(List.of(
                        "save",
                        "--cluster=ns/db",
                        "--endpoints=http://" + host + ":2379",
                        "--target=file://" + work.resolve("snapshots"))))
                .isZero();
        etcd.terminate().awaitExit();
    }

    /** A new cluster with this spec, in which single quotation marks stand for double ones. */
    private static Observed<ClusterSpec, ClusterStatus> observe(String spec) {
        var meta = new Meta("ns", "db", "uid-1", "1", 1, Map.of(), Map.of(), List.of(), List.of(), Instant.EPOCH, null);
        var parsed = new Gson().fromJson(spec.replace('\'', '"'), ClusterSpec.class);
        return Observed.of(ClusterSpec.KIND, new Resource<>(meta, parsed, null))
                .owned(IssuedSecret.class, List.of())
                .owned(V1ConfigMap.class, List.of())
                .build();
    }

    private static V1Pod pod(Observed<ClusterSpec, ClusterStatus> cluster) {
        var restore = new SeedRestore(
                "operator", Objects.requireNonNull(cluster.spec().restoreFrom()), Instant.now());
        var record = BootstrapRecord.of(
                cluster, List.of(SEED), "token", MemberTemplate.of(cluster), Optional.of(restore.json()));
        return new MemberPod(cluster, record, new SnapshotData(Optional.empty(), Instant.EPOCH)).seed(SEED);
    }

    /** The command line of a container, with the folders and addresses of this test. */
    private List<String> command(V1Container container) {
        return Stream.concat(
                        Optional.ofNullable(container.getCommand()).orElse(List.of()).stream(),
                        container.getArgs().stream())
                .map(word -> word.replace(
                                "/var/lib/etcd", work.resolve("volume").toString())
                        .replace("file:///snapshots", "file://" + work.resolve("snapshots"))
                        .replace("0.0.0.0", host))
                .toList();
    }

    private void initialize(V1Pod pod) throws Exception {
        for (V1Container container : pod.getSpec().getInitContainers()) {
            var command = new ArrayList<>(command(container));
            if (container.getName().equals(InitialData.RESTORE)) {
                command.set(0, program(command.get(0)));
                Command.of(command).run().successful();
            } else {
                assertThat(command.get(0)).isEqualTo("restore");
                assertThat(RestoreCommand.run(command.subList(1, command.size()), System.err))
                        .isZero();
            }
        }
    }

    private ChildProcess startMember(V1Pod pod) {
        var command = new ArrayList<>(command(pod.getSpec().getContainers().get(0)));
        command.set(0, program("etcd"));
        var annotations = pod.getMetadata().getAnnotations(); // the kubelet expands these variables
        command.replaceAll(word -> word.replace("$(JOIN_STATE)", annotations.get(Annotations.JOIN_STATE))
                .replace("$(JOIN_MEMBERS)", annotations.get(Annotations.JOIN_MEMBERS)));
        return start(Command.of(command).log(work.resolve("member.log")));
    }

    @Test
    void theMemberHasTheDataAndTheIdsOfTheRecordAndKeepsItsWritesWhenItsPodStartsAgain() throws Exception {
        backUp();
        Files.createDirectories(work.resolve("volume"));
        var cluster = observe("{'size':3,'version':'3.7.3','tls':{'clients':'Disabled'},"
                + "'restoreFrom':{'volume':{'claimName':'backups'}}}");
        var pod = pod(cluster);
        initialize(pod);
        var member = startMember(pod);

        var read = ask("range", "greeting", "");
        assertThat(read.getAsJsonArray("kvs")).hasSize(1);
        assertThat(revision(read)).isGreaterThan(SKIPPED);
        assertThat(read.getAsJsonObject("header")
                        .get("member_id")
                        .getAsBigInteger()
                        .longValue())
                .isEqualTo(MemberIds.member(MemberTemplate.of(cluster).peerUrl(cluster.meta(), SEED), "token"));

        long written = revision(ask("put", "greeting", "good morning"));
        member.terminate().awaitExit();
        initialize(pod); // as after a reboot of the node
        startMember(pod);
        assertThat(revision(ask("range", "greeting", ""))).isEqualTo(written);
    }
}
