package com.example.nativeimage;

import static com.example.nativeimage.RealNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Checkout;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.FreePorts;
import testsupport.Programs;

/** The programs that {@code tools/native-tests} builds, on a real node. The same classes on the JVM are the reference. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NativeImageNightly {
    private static final Path EXAMPLES = Checkout.file("target/native/examples");
    private static final Path PROJECT = Checkout.file("target/native/website-operator");
    private static final Path WEBSITE = PROJECT.resolve("target/native/operator");
    private static final String SHOP =
            "tier: size-large, env: [{name: A, value: b}], limits: {memory: 1Gi, timeout: 5s},"
                    + " storage: {disk: {}}, owner: {group: web, onCall: MONDAY, phones: {desk: 7}}";

    private enum Form {
        NATIVE,
        JVM
    }

    private final List<ChildProcess> started = new ArrayList<>();
    private int probePort;
    private RealNode node;
    private String webhookUrl;
    private String classPath;

    @BeforeAll
    void startNode(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
        node = new RealNode(folder);
        classPath = Files.readString(EXAMPLES.resolve("class-path")).strip();
        probePort = FreePorts.pick();
        webhookUrl = "https://127.0.0.1:" + FreePorts.pick();
        node.control("up");
        node.loadImage(
                "localhost/tools:1",
                "/bin/sh=" + Programs.onPath("busybox"),
                "/bin/sleep=" + Programs.onPath("busybox"),
                "/bin/etcd=" + Programs.etcd().resolve("etcd"),
                "/bin/etcdctl=" + Programs.etcdctl(),
                "--entrypoint=sleep 3600");
        node.kubectl("create namespace operators");
    }

    @AfterEach
    void stopOperators() {
        for (ChildProcess operator : started) {
            System.out.println(operator.terminate().awaitExit().output());
        }
        started.clear();
    }

    @AfterAll
    void stopNode() {
        node.control("down");
    }

    @Test
    void theArchetypesProjectRunsInAPodAndLogsInItsFormat() throws IOException {
        node.loadImage(
                "localhost/website:1",
                "/app=" + WEBSITE.getParent(),
                "/app/operator=" + WEBSITE, // with its shared libraries
                "--entrypoint=/app/operator",
                "--user=65532:65532");
        node.apply(print(Command.of(WEBSITE, "manifest", "--skip-crds", "--image=localhost/website:1")));
        node.apply(Files.readString(PROJECT.resolve("example.yaml")));

        node.awaitReady("website/hello");
        node.awaitField("-n website-operator deployment/website-operator", ".status.readyReplicas", "2");
        assertThat(node.get("configmap/hello-page", ".data.*")).contains("<h1>Hello</h1>");
        assertThat(node.kubectl("-n website-operator logs --tail=-1 -l app=website-operator"))
                .containsPattern("(?m)^\\d\\d:\\d\\d:\\d\\d INFO  \\w+ reconciled controller=");
        assertThat(node.get("-n website-operator pods", "..restartCount")).isEqualTo("0 0");
    }

    @Test
    void theArchetypesProjectPassesCrashTest(@TempDir Path folder) throws IOException {
        Path example = PROJECT.resolve("example.yaml");
        Files.writeString(
                folder.resolve("install.yaml"),
                print(Command.of(WEBSITE, "manifest", "--image=localhost/website:1")) + "---\n"
                        + print(Command.of(WEBSITE, "crds")));

        System.out.println(Command.of(Checkout.file("tools/crash-test"), WEBSITE, "--install", "install.yaml")
                .with("--apply", example, "--wait", "Website/hello condition=Ready", "--delete", example)
                .env("BUILT", "yes")
                .in(folder)
                .run(Duration.ofMinutes(20))
                .successful());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cache", "greeting", "note", "setting", "share", "shop", "sidecar"})
    void bothFormsPrintTheSameManifests(String example) {
        for (String line : List.of("crds", "rbac", "manifest --image=localhost/operator:1")) {
            // as objects, because GraalVM lists the variants of a sealed type in another order
            assertThat(KubeYaml.read(print(program(Form.NATIVE, example + " " + line))))
                    .isEqualTo(KubeYaml.read(print(program(Form.JVM, example + " " + line))));
        }
    }

    @Test
    void bothFormsWriteTheSameChart(@TempDir Path folder) throws IOException {
        Stream.of(Form.values())
                .forEach(form -> print(program(form, "cache chart " + form + " --image=localhost/operator:1")
                        .in(folder)));
        String crd = "caches.example.com.yaml"; // has a sealed type, whose order differs from build to build
        Command.of("diff", "-r", "--exclude=" + crd, Form.values())
                .in(folder)
                .run()
                .successful();
        assertThat(KubeYaml.read(Files.readString(folder.resolve("NATIVE/crds/" + crd))))
                .isEqualTo(KubeYaml.read(Files.readString(folder.resolve("JVM/crds/" + crd))));
    }

    @Test
    void bothFormsKnowTheSameBuiltInKinds() {
        assertThat(print(program(Form.NATIVE, "built-in-kinds")))
                .contains("V1CronJobStatus")
                .isEqualTo(print(program(Form.JVM, "built-in-kinds")));
    }

    @Test
    void aBeanOfAnotherJarNeedsNoConstructorWithoutParameters() {
        assertThat(print(program(Form.NATIVE, "letter"))).isEqualTo("Ada\n");
    }

    @Test
    void aDeletedChildReturnsAndTheOperatorLogsWithoutABackend() {
        ChildProcess operator = start(Form.NATIVE, "greeting");
        node.apply(resource("Greeting", "first", "text: grüß"));
        node.awaitReady("greeting/first");
        node.kubectl("delete configmap/first-page");

        node.awaitField("configmap/first-page", ".data.*", "grüß");
        assertThat(operator.output()).contains("reconciled controller=");
    }

    @Test
    void aCredentialPluginSuppliesTheToken(@TempDir Path folder) throws IOException {
        node.kubectl("create serviceaccount plugin");
        node.kubectl("create clusterrolebinding plugin --clusterrole=cluster-admin --serviceaccount=default:plugin");
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                current-context: c
                contexts: [{name: c, context: {cluster: c, user: c}}]
                clusters: %s
                users:
                - name: c
                  user:
                    exec:
                      apiVersion: client.authentication.k8s.io/v1
                      interactiveMode: Never
                      command: echo
                      args: ['{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "%s"}}']
                """.formatted(
                        "[{name: c, cluster: "
                                + node.kubectl("config view --flatten -o jsonpath={.clusters[0].cluster}")
                                        .strip() + "}]",
                        node.kubectl("create token plugin").strip()));
        started.add(
                connect(Form.NATIVE, "greeting").env("KUBECONFIG", kubeconfig).start());

        node.apply(resource("Greeting", "plugin", "text: b"));
        node.awaitReady("greeting/plugin");
    }

    @Test
    void aResourceIsAdmittedConvertedRolledOutAndCleanedUp() {
        ChildProcess operator = start(Form.NATIVE, "shop");
        node.apply(resource("Shop", "a", SHOP));
        node.awaitReady("shop/a");
        await(() -> fetch("/readyz"));

        assertThat(node.tryToApply(resource("Shop", "big", "tier: size-small, env: [{name: A}, {name: B}, {name: C}]"))
                        .expect(1))
                .contains("too many");
        assertThat(node.get("deployment/a-web", ".spec"))
                .contains("\"replicas\":2", "Disk[size=5]", "web MONDAY {desk=7}", "1Gi");
        assertThat(node.get("secret/a-login", ".data.password")).isNotEmpty();
        node.awaitField("service/a-web", ".spec.ports[0].port", "8080");
        node.awaitField("shop/a", ".status.address", "Address[hosts=[a]]");
        await(() -> assertThat(node.get("events --field-selector=involvedObject.name=a", "..reason"))
                .contains("Planned"));
        assertThat(operator.output()).contains("registered Register[host=a]");
        assertThat(fetch("/metrics")).contains("reconcile").containsPattern("(?m)^process_cpu_time_ns_total\\S* [1-9]");
        assertThat(print(connect(Form.NATIVE, "shop dry-run"))).isEqualTo(print(connect(Form.JVM, "shop dry-run")));

        node.awaitField("shops.v1alpha1.example.com/a", ".spec.large", "true");
        node.apply(resource("Shop", "old", "large: false").replace("/v1", "/v1alpha1"));
        node.awaitField("shop/old", ".spec.tier", "size-small");

        assertThat(node.get("shop/a", ".metadata.finalizers")).contains("example.com/shop");
        node.kubectl("delete --timeout=60s shop/a shop/old");
    }

    @Test
    void aSuccessorTakesTheLeaseAndTheCertificatesAndSigtermReleasesTheLease() {
        ChildProcess first = start(Form.NATIVE, "shop");
        node.apply(resource("Shop", "kept", "tier: size-small"));
        node.awaitReady("shop/kept");
        String killed = findLeader();
        first.process().destroyForcibly();
        first.awaitExit();

        ChildProcess successor = start(Form.NATIVE, "shop");
        await(() -> assertThat(findLeader()).isNotIn("", killed));
        node.awaitField("shops.v1alpha1.example.com/kept", ".spec.large", "false");
        successor.terminate().awaitExit();
        assertThat(findLeader()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "shop | Shop | deployment/switched-web service/switched-web secret/switched-login | " + SHOP,
                "cache | Cache | deployment/switched-memcached | servers: 1, image: localhost/tools:1, storage: {disk: {path: /tmp}}",
                "greeting | Greeting | configmap/switched-page | text: a",
                "note | Note | configmap/switched-note | bean: own"
            })
    void aSwitchInEitherDirectionChangesNoChildAndNoPod(String example, String kind, String children, String spec) {
        String resource = example + "/switched";
        var states = new ArrayList<String>();
        for (Form form : List.of(Form.NATIVE, Form.JVM, Form.NATIVE)) {
            ChildProcess operator = start(form, example);
            node.apply(resource(kind, "switched", spec));
            node.awaitReady(resource);
            operator.terminate().awaitExit();
            states.add(node.get(children, "..resourceVersion") + " "
                    + node.get("pods -l " + example + "=switched", "..uid") + " " + node.get("crds", "..generation"));
            // the return of the status shows that the next form has carried out its plan
            node.kubectl("patch " + resource + " --subresource=status --type=merge -p {\"status\":null}");
        }
        assertThat(states.get(0)).isNotBlank();
        assertThat(states).containsOnly(states.get(0));
    }

    @Test
    void aBeanWithoutMetadataIsNamedInAnEventAndTheAdvisedEntryHelps() throws IOException {
        start(Form.NATIVE, "note");
        Stream.of("own", "listed", "unlisted").forEach(bean -> node.apply(resource("Note", bean, "bean: " + bean)));

        node.awaitField("configmap/own-note", ".data.text", "own");
        node.awaitField("configmap/listed-note", ".data.text", "listed");
        String entry = readMissingEntry();
        await(() -> assertThat(node.get("events --field-selector=involvedObject.name=unlisted", "..message"))
                .contains(entry));
        assertThat(node.get("note/unlisted", ".status")).doesNotContain("True");
    }

    @Test
    void aSpecWithoutMetadataIsNamedWithItsEntry() throws IOException {
        assertThat(program(Form.NATIVE, "unlisted-spec crds").run().expect(1)).contains(readMissingEntry());
    }

    /** The entry that helps the bean {@code Listed}, for its twin. */
    private static String readMissingEntry() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/native/reachability-metadata.json"))
                .get(2)
                .strip()
                .replace("Listed", "Unlisted");
    }

    @Test
    void aCommandRunsInAPod() {
        start(Form.NATIVE, "setting");
        node.apply(pod("store", "example.com/settings: all", "etcd, --data-dir=/tmp/data"));
        node.apply(resource("Setting", "colour", "pod: store, container: main, value: grün"));

        node.awaitReady("setting/colour");
        assertThat(node.kubectl("exec store -- etcdctl get colour")).contains("grün");
    }

    @Test
    void anExternalObjectIsCreatedUpdatedAndDeleted() throws IOException {
        Path server = Files.createDirectories(node.folder().resolve("target/server"));
        started.add(connect(Form.NATIVE, "share")
                .env("OPERATORLIB_CLUSTER", "local")
                .start());
        for (String note : List.of("first", "second")) {
            node.apply(resource("Share", "team", "folders: [docs], note: " + note));
            await(() ->
                    assertThat(server.resolve("local_default_team_docs/NOTE")).hasContent(note));
        }
        node.apply(resource("Share", "team", "folders: [], note: second"));
        await(() -> assertThat(server).isEmptyDirectory());
        node.kubectl("delete --timeout=60s share/team");
    }

    @Test
    void aWebhookEditsAndRefusesPods() {
        node.kubectl("create configmap logs");
        start(Form.NATIVE, "sidecar");
        String refused = pod("refused", "example.com/logs: absent", "sh");
        await(() -> assertThat(node.tryToApply(refused, "--dry-run=server").output())
                .contains("no ConfigMap absent"));

        // a dry run, because the node lacks the sidecar's image
        String edited = pod("edited", "example.com/logs: logs", "sh");
        await(() -> assertThat(node.tryToApply(edited, "--dry-run=server", "-o=jsonpath={.spec.initContainers[*].name}")
                        .successful())
                .contains("example-logs"));
    }

    private Command program(Form form, String line) {
        return form == Form.NATIVE
                ? Command.of(EXAMPLES.resolve("operator"), line.split(" "))
                : Command.of(
                        Command.JAVA,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        Examples.class.getName(),
                        line.split(" "));
    }

    private Command connect(Form form, String line) {
        return program(form, line)
                .in(node.folder())
                .env("KUBECONFIG", node.kubeconfig())
                .env("OPERATORLIB_PROBE_PORT", probePort)
                .env("OPERATORLIB_WEBHOOK_URL", webhookUrl)
                .env("POD_IP", "127.0.0.1")
                .env("POD_NAMESPACE", "operators");
    }

    private ChildProcess start(Form form, String example) {
        ChildProcess operator = connect(form, example).start();
        started.add(operator);
        return operator;
    }

    private String findLeader() {
        return node.get("-n operators lease/shop", ".spec.holderIdentity");
    }

    private String fetch(String path) {
        return print(Command.of("curl", "-fsS", "http://127.0.0.1:" + probePort + path));
    }

    private static String print(Command command) {
        return command.separateErrors().run().successful();
    }

    private static String resource(String kind, String name, String spec) {
        String group = kind.equals("Greeting") ? "demo.operatorlib.io" : "example.com";
        return "apiVersion: %s/v1\nkind: %s\nmetadata: {name: %s}\nspec: {%s}".formatted(group, kind, name, spec);
    }

    private static String pod(String name, String label, String command) {
        return """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, labels: {%s}}
                spec: {containers: [{name: main, image: "localhost/tools:1", command: [%s]}]}
                """.formatted(name, label, command);
    }
}
