package io.operatorlib.etcd.e2e.histories;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.sim.mistakes.cases.Testbed;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.MemberAccess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import testsupport.Await;
import testsupport.Command;

/** A namespace with real etcd, whose processes run on this machine. The client uses etcd's JSON gateway, without TLS or a login. */
public final class RealTestbed implements Testbed, AutoCloseable {
    /** Only a failing case waits for the last two, so they allow for an overloaded machine. */
    private static final Patience PATIENCE =
            new Patience(Duration.ofSeconds(8), Duration.ofSeconds(60), Duration.ofMinutes(6));

    private static final Duration REPLY = Duration.ofSeconds(5);
    private static final String DAMAGED = "damaged";

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final long began = System.nanoTime();
    private final EtcdAdmin admin;
    private Optional<String> undamaged = Optional.empty();

    public RealTestbed(EtcdAdmin admin) {
        this.admin = admin;
    }

    @Override
    public Patience patience() {
        return PATIENCE;
    }

    @Override
    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    @Override
    public void tick() {
        Await.pause(Duration.ofMillis(700));
    }

    @Override
    public KubeClient client() {
        return admin.client();
    }

    @Override
    public String namespace() {
        return admin.key("db").namespace();
    }

    @Override
    public List<JsonObject> list(KindRef kind) {
        var objects = new ArrayList<JsonObject>();
        client().list(ListQuery.all(kind).in(namespace()), objects::add);
        return objects;
    }

    @Override
    public String store() {
        return "{type: S3, path: 'backups/etcd', secret: s3}";
    }

    @Override
    public Optional<Answer> write(JsonObject pod, String key) {
        var written = put(pod, key, "v");
        return written.or(() -> get(pod, key))
                .map(reply -> new Answer(Json.text(reply, "header", "cluster_id"), written.isPresent()));
    }

    @Override
    public Optional<Set<String>> keys(JsonObject pod) {
        return ask(pod, "kv/range", range("\0", "\0") + ", keys_only: true")
                .map(reply -> Json.objects(reply, "kvs").stream()
                        .map(pair -> decode(Json.text(pair, "key")))
                        .collect(Collectors.toSet()));
    }

    @Override
    public void fill(JsonObject pod, int mebibytes) {
        String value = ".".repeat(1 << 20);
        for (int i = 0; i < mebibytes && !isFull(pod); i++) {
            String key = "large/" + i;
            Await.until(
                    "etcd stores a value or is full", () -> put(pod, key, value).isPresent() || isFull(pod));
        }
    }

    private boolean isFull(JsonObject pod) {
        return status(pod)
                .filter(status -> Json.list(status, "errors").toString().contains("NOSPACE"))
                .isPresent();
    }

    @Override
    public boolean free(JsonObject pod) {
        return ask(pod, "kv/deleterange", range("large/", "large0"))
                .flatMap(reply -> ask(pod, "kv/compaction", "revision: " + Json.text(reply, "header", "revision")))
                .isPresent();
    }

    @Override
    public void damageLeader(List<JsonObject> pods) {
        var leaders = new ArrayList<JsonObject>();
        Await.until(
                "there is a leader",
                () -> leaders.addAll(pods.stream().filter(this::leads).toList()));
        var leader = leaders.get(0);
        undamaged = Optional.of(DatabaseFile.of(Json.key(leader).name())
                .changeAByte(
                        DAMAGED,
                        (key, value) -> Await.until(
                                "etcd stores " + key,
                                () -> put(leader, key, value).isPresent())));
    }

    private boolean leads(JsonObject pod) {
        return status(pod)
                .filter(status -> Json.text(status, "leader").equals(Json.text(status, "header", "member_id")))
                .isPresent();
    }

    @Override
    public boolean isDamaged(JsonObject pod) {
        return undamaged.isPresent()
                && !undamaged.equals(get(pod, DAMAGED)
                        .flatMap(reply -> Json.objects(reply, "kvs").stream().findFirst())
                        .map(pair -> decode(Json.text(pair, "value"))));
    }

    @Override
    public boolean setCorruptAlarm(JsonObject pod, boolean raised) {
        return status(pod)
                .flatMap(status -> ask(
                        pod,
                        "maintenance/alarm",
                        "action: %s, alarm: CORRUPT, memberID: '%s'"
                                .formatted(
                                        raised ? "ACTIVATE" : "DEACTIVATE", Json.text(status, "header", "member_id"))))
                .isPresent();
    }

    @Override
    public Runnable freeze(JsonObject pod) {
        var process = EtcdAdmin.process(Json.key(pod).name());
        Command.signal("STOP", process.pid());
        return () -> {
            if (process.isAlive()) {
                Command.signal("CONT", process.pid());
            }
        };
    }

    private Optional<JsonObject> status(JsonObject pod) {
        return ask(pod, "maintenance/status", "");
    }

    private Optional<JsonObject> get(JsonObject pod, String key) {
        return ask(pod, "kv/range", range(key, ""));
    }

    private Optional<JsonObject> put(JsonObject pod, String key, String value) {
        return ask(pod, "kv/put", "key: '%s', value: '%s'".formatted(encode(key), encode(value)));
    }

    /** Empty if the member refuses, or does not answer. */
    private Optional<JsonObject> ask(JsonObject pod, String method, String fields) {
        return MemberAccess.DIRECT.clientUrl(pod).flatMap(url -> {
            var request = HttpRequest.newBuilder(URI.create(url + "/v3/" + method))
                    .timeout(REPLY)
                    .POST(HttpRequest.BodyPublishers.ofString(
                            Json.parse("{" + fields + "}").toString()));
            try {
                var reply = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
                return reply.statusCode() == 200 ? Optional.of(Json.parse(reply.body())) : Optional.empty();
            } catch (IOException _) {
                return Optional.empty();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while asking etcd", e);
            }
        });
    }

    private static String range(String from, String to) {
        return "key: '%s', range_end: '%s'".formatted(encode(from), encode(to));
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String text) {
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    }

    /** Deletes the namespace. */
    @Override
    public void close() {
        admin.close();
    }
}
