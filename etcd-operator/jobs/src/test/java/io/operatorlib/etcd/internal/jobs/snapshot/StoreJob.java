package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.jobs.snapshot.StoreFront.Answer;
import io.operatorlib.etcd.internal.jobs.snapshot.StoreFront.Call;
import io.operatorlib.etcd.internal.jobs.snapshot.Stores.Kind;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import testsupport.Checkout;
import testsupport.StoreEmulator;

/** Runs the command as the pod of a Job does: with a mounted Secret, and a path of its own in a store behind a {@link StoreFront}. */
final class StoreJob implements AutoCloseable {
    static final String GOOGLE_TOKEN = "{'access_token':'google-token','expires_in':3600,'token_type':'Bearer'}";

    private final Stores stores;
    private final Kind kind;
    private final Path folder;
    private final String prefix;

    private String scheme = "https://";

    final StoreFront front;
    final Map<String, String> secret = new HashMap<>();
    final Map<String, String> environment = new HashMap<>();
    final List<String> options = new ArrayList<>();
    String bucket = StoreEmulator.BUCKET;
    EtcdServer etcd;

    /** Host and port at which the store is asked. */
    String address;

    StoreJob(Stores stores, Kind kind) throws IOException {
        this.stores = stores;
        this.kind = kind;
        folder = Files.createTempDirectory(stores.folder, "job");
        prefix = folder.getFileName() + "/a b+c%20d&e=f";
        front = stores.front(kind);
        etcd = stores.small;
        address = "127.0.0.1:" + front.port();
        switch (kind) {
            case S3 -> {
                secret.putAll(S3Server.CREDENTIALS);
                options.add("--s3-path-style");
            }
            case AZURE -> // with the line break that echo adds
                secret.putAll(Map.of(
                        "AZURE_STORAGE_ACCOUNT",
                        StoreEmulator.AZURE_ACCOUNT,
                        "AZURE_STORAGE_KEY",
                        StoreEmulator.AZURE_KEY + "\n"));
            case GOOGLE -> {
                secret.put("credentials.json", stores.googleKey);
                front.answer(
                        call -> !call.header("Authorization").equals("Bearer google-token"), error(401, "authError"));
                front.answer(call -> call.target().equals("/token"), Answer.json(400, "{'error':'invalid_grant'}"));
                front.answer(call -> call.target().equals("/token") && isTester(call), Answer.json(200, GOOGLE_TOKEN));
            }
            case VOLUME -> {}
        }
        secret.put("ca.crt", stores.ca);
    }

    private static boolean isTester(Call call) {
        String claims = call.form().split("[.]", -1)[1];
        return new String(Base64.getUrlDecoder().decode(claims), StandardCharsets.UTF_8).contains("tester@example.com");
    }

    /** Chooses the etcd whose snapshot has several parts, and no TLS, which is slow without the optimizing compiler. */
    void large() {
        etcd = stores.large;
        scheme = "http://";
        address = "127.0.0.1:" + front.plainPort();
    }

    /** Replaces the credentials. */
    void login(Map<String, String> keys) {
        secret.keySet().retainAll(Set.of("ca.crt"));
        secret.putAll(keys);
    }

    /** An error as this kind of store sends it. */
    Answer error(int status, String code) {
        return kind == Kind.GOOGLE
                ? Answer.json(
                        status,
                        "{'error':{'code':" + status + ",'message':'a test','errors':[{'reason':'" + code + "'}]}}")
                : new Answer(
                        status,
                        Map.of("Content-Type", "application/xml", "x-ms-error-code", code),
                        "<Error><Code>" + code + "</Code><Message>a test</Message></Error>");
    }

    /** Tells whether a request carries the second part of an upload. */
    static boolean isSecondPart(Call call) {
        return call.target().contains("partNumber=2")
                || call.target().contains("blockid=AAAAAg")
                || call.header("Content-Range").startsWith("bytes " + (8 << 20) + "-");
    }

    String endpoint() {
        return scheme + address + (kind == Kind.AZURE ? "/" + StoreEmulator.AZURE_ACCOUNT : "");
    }

    String target() {
        return switch (kind) {
            case S3 -> "s3://" + bucket + "/" + prefix;
            case AZURE -> "azblob://" + bucket + "/" + prefix;
            case GOOGLE -> "gs://" + bucket + "/" + prefix;
            case VOLUME -> "file://" + folder.resolve(bucket).resolve(prefix);
        };
    }

    /** A file of the pod that is not in the Secret. */
    Path file(String name) {
        return folder.resolve(name);
    }

    /** Mounts the Secret, and returns the variables that the operator gives the container. */
    private Map<String, String> variables() throws IOException {
        var mount = Files.createTempDirectory(folder, "secret");
        var variables = new HashMap<>(environment);
        for (var key : secret.entrySet()) {
            Files.writeString(
                    mount.resolve(key.getKey()), key.getValue().replace("TOKEN_URL", scheme + address + "/token"));
            if (S3Server.CREDENTIALS.containsKey(key.getKey())) {
                variables.put(key.getKey(), key.getValue());
            }
        }
        variables.put("STORE_SECRET", "store");
        variables.put("STORE_SECRET_DIR", mount.toString());
        variables.put("AWS_SHARED_CREDENTIALS_FILE", mount + "/credentials");
        variables.put("AWS_CONFIG_FILE", mount + "/config");
        return variables;
    }

    private List<String> arguments(String command, String... more) {
        var arguments = new ArrayList<>(List.of(command, "--cluster=shop/db", "--store-endpoint=" + endpoint()));
        arguments.add((command.equals("fetch") ? "--from=" : "--target=") + target());
        if (command.equals("save")) {
            arguments.add("--endpoints=" + etcd.url());
        } else if (command.equals("fetch")) {
            arguments.add("--into=" + file("fetched.db"));
        }
        arguments.addAll(options);
        arguments.addAll(List.of(more));
        return arguments;
    }

    Run run(String command, String... more) throws IOException {
        return Run.snapshot(variables(), arguments(command, more).toArray(String[]::new));
    }

    /** Saves a snapshot, which must succeed. */
    Run save(String... more) throws IOException {
        var saved = run("save", more);
        assertThat(saved.result().has("verified") && saved.verified())
                .as(saved.result().toString())
                .isTrue();
        return saved;
    }

    /**
     * Runs the command in a process with the Java modules of the image, a third of a Job's heap, and no variables but its own. The
     * process can resolve no host name, so it reaches no real service.
     */
    Run runInProcess(String javaOptions, String command, String... more) throws IOException, InterruptedException {
        String modules = Files.readAllLines(Checkout.file("etcd-operator/src/image/runtime")).stream()
                .filter(line -> line.startsWith("modules="))
                .findFirst()
                .orElseThrow()
                .substring("modules=".length());
        var hosts = Files.writeString(file("hosts"), "127.0.0.1 localhost\n");
        var launcher = new ArrayList<>(List.of("env", "-i"));
        variables().forEach((name, value) -> launcher.add(name + "=" + value));
        launcher.add("JDK_JAVA_OPTIONS=-Xmx64m -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError --limit-modules=" + modules
                + " -Djdk.net.hosts.file=" + hosts + " " + javaOptions);
        return Run.inProcess(launcher, arguments(command, more).toArray(String[]::new));
    }

    SnapshotStore open() throws IOException {
        var arguments = Arguments.parse(arguments("list"), variables());
        var progress = new Progress();
        progress.limit(arguments.timeout());
        return arguments.target("--target").open(arguments.store(progress));
    }

    /** The URLs of the cluster's objects. */
    List<String> objects() throws IOException {
        try (var store = open()) {
            return store.list("shop/db").stream()
                    .map(item -> store.url(item.key()))
                    .toList();
        }
    }

    @Override
    public void close() {
        front.close();
    }
}
