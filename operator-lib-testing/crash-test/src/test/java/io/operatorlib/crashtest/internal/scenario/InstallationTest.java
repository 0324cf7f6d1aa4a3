package io.operatorlib.crashtest.internal.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstallationTest {
    private static final String CHART = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: main, namespace: ops}
            spec:
              template:
                metadata: {labels: {app: main}}
                spec:
                  containers:
                    - {name: manager, ports: [{name: hooks, containerPort: 7443}], volumeMounts: [{name: v, mountPath: /certs}]}
                    - {name: sidecar, ports: [{containerPort: 6443}]}
                  volumes: [{name: v, secret: {secretName: serving}}]
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: other, namespace: ops}
            spec: {template: {metadata: {labels: {app: other}}, spec: {containers: [name: server]}}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: main}
            spec: {selector: {app: main}, ports: [{port: 443, targetPort: hooks}, {port: 6443}]}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: other}, spec: {selector: {app: other}, ports: [port: 443]}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: all, annotations: {helm.sh/hook: "post-install,post-upgrade"}}
            webhooks:
              - {name: own, clientConfig: {caBundle: Cg==, service: {namespace: ops, name: main}}}
              - {name: side, clientConfig: {service: {namespace: ops, name: main, port: 6443}}}
              - {name: other, clientConfig: {service: {namespace: ops, name: other}}}
              - {name: far, clientConfig: {url: "https://policy.invalid"}}
            ---
            {apiVersion: batch/v1, kind: Job, metadata: {generateName: certgen-, annotations: {helm.sh/hook: pre-install}}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: smoke, annotations: {helm.sh/hook: test}}}
            """;

    private final Path folder;

    InstallationTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private Launch read(String manifest, String settings) throws IOException {
        Files.writeString(folder.resolve("m"), manifest);
        Files.writeString(folder.resolve("operator"), "").toFile().setExecutable(true);
        return Launch.read(new Settings(
                Json.parse("{command: ['./operator'], network: host, " + settings + "}"), folder, Map.of()));
    }

    @Test
    void onlyTheWebhooksOfTheChosenContainerRemain() throws IOException {
        Installation installation =
                read(CHART, "install: m, container: manager").installation();

        assertThat(installation.webhooks()).singleElement().satisfies(webhook -> {
            assertThat(installation.operatorPort(webhook)).hasValue(7443);
            assertThat(webhook.authorities()).isNotEmpty();
            assertThat(Webhook.in(webhook.owner())).hasSize(1);
        });
        assertThat(installation.shipped())
                .map(Manifest::kind)
                .contains("Secret")
                .doesNotContain("Job", "ConfigMap");
        assertThat(String.join("\n", installation.notes()))
                .contains(
                        "webhook side, webhook other, webhook far",
                        "ConfigMap smoke",
                        "container sidecar, Deployment other",
                        "--include-crds");
        assertThat(read(CHART, "install: m, container: other").installation().webhooks())
                .hasToString("[webhook other]");
    }

    @Test
    void aWebhookAtAPortThatNoContainerOfItsPodDeclaresIsTheOperators() throws IOException {
        String manifest = CHART.replace("{name: sidecar, ports: [{containerPort: 6443}]}", "{name: sidecar}");

        assertThat(read(manifest, "install: m, container: manager")
                        .installation()
                        .webhooks())
                .hasToString("[webhook own, webhook side]");
    }

    @Test
    void anEmptySecretIsLeftToTheOperator() throws IOException {
        String manifest = CHART + "---\n{apiVersion: v1, kind: Secret, metadata: {name: serving}}";
        Installation installation =
                read(manifest, "install: m, container: manager").installation();

        assertThat(installation.certificate()).isNull();
        assertThat(installation.webhooks().get(0).authorities()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            install: m                  | --container: main/manager, main/sidecar, other/server
            install: m, container: main | has several containers
            install: m, container: x    | has no container 'x'
            install: []                 | has no Deployment
            install: {}                 | install must be a string
            install: absent             | does not exist
            container: manager          | give one with --install
            network: bridge             | own or host
            hostPorts: [65536]          | from 1 to 65535
            webhookPort: 0              | from 1 to 65535
            """)
    void wrongSettingsAreExplained(String settings, String message) {
        assertThatThrownBy(() -> read(CHART, settings))
                .isInstanceOf(CannotTestException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /manager --a              | --b            | ./op --c           | --a --b
            /manager run              | --b            | ./op -v=2          | run --b
            ''                        | operator --b   | ./operator         | operator --b
            ''                        | /bin/op --b    | ./op               | --b
            tini -- /manager          | --b            | ./op               | --b
            tini --                   | /manager --b   | ./op               | --b
            java -Xmx1g -jar /app.jar | --b            | java -jar op.jar   | --b
            java                      | -jar /a.jar -b | java -jar op.jar   | -b
            kopf                      | run /op.py -A  | kopf run op.py     | -A
            kopf run --b /src/op.py   | --c            | kopf run op.py     | --b --c
            /bin/sh -ec               | script         | ./op               | ''
            """)
    void theUsersCommandReplacesWhatStartsTheProgram(String command, String args, String own, String expected) {
        var container = new JsonObject();
        container.add("command", Json.array(words(command)));
        container.add("args", Json.array(words(args)));
        var operator = new OperatorContainer(new Manifest(folder, new JsonObject()), container);

        assertThat(operator.arguments(OperatorContainer.starter(words(own)))).isEqualTo(words(expected));
    }

    private static List<String> words(String line) {
        return line.isEmpty() ? List.of() : List.of(line.split(" "));
    }

    @Test
    void aDamagedManifestIsReadOrRefusedWithAMessage() {
        List<MatchResult> values = Pattern.compile("(?<=: )(\\w+|\\{[^{}]*}|\\[[^\\[\\]]*])")
                .matcher(CHART)
                .results()
                .toList();
        List<String> damages = List.of("null", "[]", "{}", "-1", "''", "[[x]]", "true");
        var random = new Random(1);
        for (int round = 0; round < 60; round++) {
            MatchResult value = values.get(random.nextInt(values.size()));
            String text = CHART.substring(0, value.start())
                    + damages.get(random.nextInt(damages.size()))
                    + CHART.substring(value.end());

            assertThat(catchThrowable(() -> read(text, "install: m, container: manager")))
                    .as(text)
                    .satisfiesAnyOf(
                            e -> assertThat(e).isNull(), e -> assertThat(e).isInstanceOf(CannotTestException.class));
        }
    }
}
