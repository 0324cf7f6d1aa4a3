package com.example.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.CommandResult;
import io.operatorlib.PodClient;
import io.operatorlib.PodClientException;
import io.operatorlib.PodClientException.Reason;
import io.operatorlib.PodCommand;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.yaml.KubeYaml;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What the operator must report on every kind of cluster, with only its generated roles. The pods have an {@code etcdctl} that fails, hangs or
 * prints 100 MB when it is to put the keys {@code fails}, {@code hangs} and {@code floods}.
 */
abstract class SettingContract {
    static final String VALUE = "s3cret Zoë '$(id)' \"&a=%20+\n\n";
    static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, labels: {example.com/settings: ""}}
            spec:
              terminationGracePeriodSeconds: 1
              initContainers: [{name: setup, image: "etcd:test", command: [sh, -c, "exit 0"]}]
              containers:
              - {name: etcd, image: "etcd:test", command: [sh, -c, "exec etcd --data-dir /tmp/data --unsafe-no-fsync"]}
            """;
    static final ResourceKey STORE = key("store");

    private static final KindRef PODS = KindRef.assumed("v1", "Pod");
    private static final KindRef SETTINGS = KindRef.of(SettingOperator.SETTING);

    /** A client with all permissions, for a cluster in which the operator runs. */
    abstract KubeApi admin();

    abstract void await(String what, BooleanSupplier condition);

    @BeforeEach
    void createStore() {
        if (client().find(PODS, STORE).isEmpty()) {
            createEtcd(STORE.name());
        }
    }

    @AfterEach
    void deleteSettings() {
        String all = admin().send(ApiRequest.of(ApiRequest.Method.GET, "/api/v1/namespaces/default/events"))
                .text();
        admin().send(ApiRequest.of(ApiRequest.Method.DELETE, SETTINGS.collection("default")))
                .close();
        assertThat(all).doesNotContain("s3cret");
    }

    @Test
    void aValueIsStoredUnchangedAndReturnsAfterAChangeByHand() {
        try (ApiWatch watch = create("color", "store", "etcd")) {
            awaitCondition(watch, "Stored: ");
        }
        assertThat(get(STORE, "color")).isEqualTo(VALUE + "\n");
        pods().exec(PodCommand.of(STORE, "etcd", "etcdctl", "put", "color").input("other"));
        await("the repair", () -> get(STORE, "color").equals(VALUE + "\n"));
    }

    @Test
    void exitCode3FailsTheActionAndOnlyTheCallerSeesTheOutput() {
        expect(
                "fails",
                "etcd",
                "CommandFailed: .*etcdctl in container etcd of pod default/store ended with exit code 3");
        assertThatThrownBy(() -> pods().exec(PodCommand.of(STORE, "etcd", "etcdctl", "put", "fails")
                        .input(VALUE)))
                .isInstanceOfSatisfying(
                        PodClientException.class,
                        e -> assertThat(e.result()).contains(new CommandResult(3, "", VALUE)));
    }

    @Test
    void aMissingContainerIsRefused() {
        expect("color", "typo", ".* was refused: container typo is not valid for pod store.*");
    }

    @Test
    void aContainerThatHasEndedGivesNoResult() {
        expect("color", "setup", ".* has no known result: [^{]*container not found.*");
    }

    @Test
    void aMissingPodIsRefused() {
        assertThatThrownBy(() -> get(key("missing"), "color"))
                .isInstanceOfSatisfying(
                        PodClientException.class, e -> assertThat(e.reason()).isEqualTo(Reason.REQUEST_REFUSED));
    }

    @Test
    void aCommandThatHangsHasNoResult() {
        expect("hangs", "etcd", "ResultUnknown: .* has no known result: it did not end within its timeout.*");
    }

    @Test
    void anOutputOf100MegabytesIsNotRead() {
        expect("floods", "etcd", "OutputTooLarge: .* has more than 4 MiB of output");
    }

    @Test
    void aCommandIsKilledWithItsPod() {
        interruptCommand(
                "victim",
                () -> client().delete(PODS, key("victim"), DeleteOptions.DEFAULT),
                "CommandFailed: .* ended with exit code 137");
    }

    @Test
    void aPodThatIsNotReadyIsReportedWithTheLastLineOfItsLog() {
        createPod(POD.formatted("ended").replaceFirst("exec etcd[^\"]*", "echo starting; echo no space; exit 1")
                + "  restartPolicy: Never\n");
        try (ApiWatch watch = create("color", "ended", "etcd")) {
            awaitCondition(watch, "NotStored: the pod is not ready: no space");
        }
    }

    /** Injects a fault while a command of the operator runs in a new pod. */
    void interruptCommand(String pod, Runnable fault, String expected) {
        createEtcd(pod);
        try (ApiWatch watch = create("hangs", pod, "etcd")) {
            await("the start of the command", () -> !get(key(pod), "started").isEmpty());
            fault.run();
            awaitCondition(watch, expected);
        }
    }

    private void expect(String name, String container, String condition) {
        try (ApiWatch watch = create(name, STORE.name(), container)) {
            awaitCondition(watch, condition);
        }
    }

    /** Creates a Setting, and watches it so that no condition is missed. */
    private ApiWatch create(String name, String pod, String container) {
        JsonObject setting = json(Map.of(
                "metadata", Map.of("name", name), "spec", Map.of("pod", pod, "container", container, "value", VALUE)));
        String version = Json.resourceVersion(client().create(SETTINGS, "default", setting, "user"));
        return admin().watch(ApiRequest.of(ApiRequest.Method.GET, SETTINGS.collection("default"))
                .with("watch", "true")
                .with("resourceVersion", version));
    }

    /** @param expected a pattern for the reason, a colon and the message */
    private void awaitCondition(ApiWatch watch, String expected) {
        var seen = new LinkedHashSet<String>();
        try {
            // the number of events is limited, because a resource that keeps failing may keep changing
            for (int i = 0;
                    i < 100
                            && seen.stream().noneMatch(text -> text.matches(expected))
                            && watch.next(Duration.ofMinutes(1)) instanceof ApiWatch.Line line;
                    i++) {
                Json.objects(Json.parse(line.json()), "object", "status", "conditions")
                        .forEach(each -> seen.add(Json.text(each, "reason") + ": " + Json.text(each, "message")));
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        assertThat(seen).anyMatch(text -> text.matches(expected), expected).noneMatch(text -> text.contains("s3cret"));
    }

    private void createEtcd(String name) {
        createPod(POD.formatted(name));
        await("etcd answers", () -> {
            try {
                return get(key(name), "started").isEmpty();
            } catch (PodClientException _) {
                return false;
            }
        });
    }

    private void createPod(String yaml) {
        client().create(PODS, "default", json(KubeYaml.read(yaml).get(0)), "user");
    }

    private String get(ResourceKey pod, String key) {
        return pods().exec(PodCommand.of(pod, "etcd", "etcdctl", "get", key, "--print-value-only"))
                .stdout();
    }

    PodClient pods() {
        return client().podsForPoll();
    }

    private KubeClient client() {
        return new KubeClient(admin());
    }

    private static ResourceKey key(String name) {
        return new ResourceKey("default", name);
    }

    private static JsonObject json(Map<String, ?> object) {
        return new Gson().toJsonTree(object).getAsJsonObject();
    }
}
