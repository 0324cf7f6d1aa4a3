package io.operatorlib.internal.kube.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeconfigTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    private ClusterSettings current(String... files) throws IOException {
        var paths = new ArrayList<Path>();
        for (String text : files) {
            paths.add(Files.writeString(folder.resolve("config" + paths.size()), text));
        }
        return Kubeconfig.read(paths).current();
    }

    private static String config(String cluster, String user) {
        return """
                apiVersion: v1
                kind: Config
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:1", %s}}]
                users: [{name: u, user: {%s}}]
                contexts: [{name: x, context: {cluster: c, user: u, namespace: n}}]
                current-context: x
                preferences: {colors: true}
                extensions: [{name: tool, extension: {any: thing}}]
                """.formatted(cluster, user);
    }

    @Test
    void ofSeveralFilesTheFirstThatNamesSomethingWins() throws Exception {
        var first = "current-context: x\nusers: [{name: u, user: {token: first}}]";
        var second = config("", "token: second, as: somebody");
        var third = second.replace("127.0.0.1:1", "127.0.0.1:2").replace("current-context: x", "current-context: y");

        ClusterSettings settings = current(first, second, third);

        assertThat(settings.server().port()).isEqualTo(1);
        assertThat(settings.user().token()).isEqualTo("first");
        assertThat(settings.impersonation().size())
                .as("fields of two users are not mixed")
                .isZero();
    }

    @Test
    void pathsStartAtTheFileThatContainsThemInAnyWorkingDirectory() throws Exception {
        String text = config(
                "certificate-authority: pki/ca.crt",
                "client-certificate: ../a.crt, client-key: /abs/a.key, exec: {command: ./get-token, "
                        + "apiVersion: client.authentication.k8s.io/v1beta1}");
        Path file = Files.writeString(folder.resolve("config"), text);
        Path here = Path.of("").toAbsolutePath();
        // on Windows, no relative path leads to another drive
        Path relative = Objects.equals(here.getRoot(), file.getRoot()) ? here.relativize(file) : file;
        ClusterSettings settings = Kubeconfig.read(List.of(relative)).current();

        assertThat(settings.authorities().file())
                .hasValueSatisfying(path -> assertThat(path.normalize()).isEqualTo(folder.resolve("pki/ca.crt")));
        assertThat(settings.user().certificate().file())
                .hasValueSatisfying(path -> assertThat(path.normalize()).isEqualTo(folder.resolveSibling("a.crt")));
        assertThat(settings.user().key().file()).contains(folder.resolve("/abs/a.key"));
    }

    @Test
    void aBareFileNameIsReadFromTheWorkingDirectory() {
        assertThat(Kubeconfig.read(List.of(Path.of("pom.xml-of-nobody"))).source())
                .isEmpty();
        assertThatThrownBy(() -> Kubeconfig.read(List.of(Path.of("pom.xml"))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the kubeconfig pom.xml cannot be ");
    }

    @Test
    void theUserToActAsBecomesHeaders() throws Exception {
        var headers = current(
                        config(
                                "",
                                "as: jane, as-uid: '7', as-groups: [dev, 'a b'], as-user-extra: {'acme.com/Team%': [x, \u00fc]}"))
                .impersonation();

        assertThat(headers.values("Impersonate-User")).containsExactly("jane");
        assertThat(headers.values("Impersonate-Uid")).containsExactly("7");
        assertThat(headers.values("Impersonate-Group")).containsExactly("dev", "a b");
        assertThat(headers.values("Impersonate-Extra-acme.com%2FTeam%25")).containsExactly("x", "\u00fc");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            server: ''                                          |                                       | clusters[c].cluster.server
            server: 127.0.0.1                                   |                                       | clusters[c].cluster.server
            server: 'https://user:word@127.0.0.1'               |                                       | clusters[c].cluster.server
            server: 6443                                        |                                       | clusters[c].cluster.server
            proxy-url: 'https://127.0.0.1:1'                    |                                       | clusters[c].cluster.proxy-url
            proxy-url: '127.0.0.1:1'                            |                                       | clusters[c].cluster.proxy-url
            insecure-skip-tls-verify: 'true'                    |                                       | clusters[c].cluster.insecure-skip-tls-verify
            insecure-skip-tls-verify: true, certificate-authority: a |                                  | clusters[c].cluster.insecure-skip-tls-verify
            certificate-authority: a, certificate-authority-data: YQ== |                                | clusters[c].cluster.certificate-authority
            certificate-authority-data: '-'                     |                                       | clusters[c].cluster.certificate-authority-data
            tls-server-name: [a]                                |                                       | clusters[c].cluster.tls-server-name
            disable-compression: 1                              |                                       | clusters[c].cluster.disable-compression
            | token: 12                                                                                 | users[u].user.token
            | token: 'a b'                                                                              | users[u].user.token
            | token: a, username: b, password: c                                                        | users[u].user.token
            | tokenFile: a, username: b, password: c                                                    | users[u].user.tokenFile
            | password: c                                                                               | users[u].user.username
            | client-certificate: a                                                                     | users[u].user.client-key
            | client-key: a                                                                             | users[u].user.client-certificate
            | client-certificate: a, client-certificate-data: YQ==, client-key: a                       | users[u].user.client-certificate
            | as-groups: [a]                                                                            | users[u].user.as
            | as-uid: '1'                                                                               | users[u].user.as
            | as: 1                                                                                     | users[u].user.as
            | as: a, as-groups: b                                                                       | users[u].user.as-groups
            | as: a, as-user-extra: {b: c}                                                              | users[u].user.as-user-extra.b
            | 'as: "a\\r\\nb: c"'                                                                       | users[u].user.as
            | exec: {apiVersion: client.authentication.k8s.io/v1}                                       | users[u].user.exec.command
            | exec: {command: a, apiVersion: client.authentication.k8s.io/v1alpha1}                     | users[u].user.exec.apiVersion
            | exec: {command: a, apiVersion: client.authentication.k8s.io/v1}                           | users[u].user.exec.interactiveMode
            | exec: {command: a, env: [{value: b}]}                                                     | users[u].user.exec.env
            | auth-provider: {name: gcp}                                                                | users[u].user.auth-provider
            | auth-provider: {name: oidc, config: {client-id: a}}                                       | users[u].user.auth-provider.config.id-token
            """)
    void whatCannotBeUsedIsRefusedByTheNameOfItsField(String cluster, String user, String field) {
        String text = config(cluster == null ? "" : cluster, user == null ? "" : user);
        assertThatThrownBy(() -> current(text))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("config0 cannot be used: " + field + ": ");
    }

    @Test
    void aContextNamesAClusterAndAUserThatExist() {
        String text = config("", "");
        assertThatThrownBy(() -> current(text.replace("current-context: x", "current-context: z")))
                .hasMessageContaining("current-context: there is no context z in [x]");
        assertThatThrownBy(() -> current(text.replace("cluster: c, user", "cluster: d, user")))
                .hasMessageContaining("contexts[x].context.cluster: there is no cluster d");
        assertThatThrownBy(() -> current(text.replace("user: u", "user: v")))
                .hasMessageContaining("contexts[x].context.user: there is no user v");
        assertThatThrownBy(() -> current(text.replace("users: [", "users: [{name: u}, ")))
                .hasMessageContaining("users: the name u occurs twice");
        assertThatThrownBy(() -> current(text.replace("kind: Config", "kind: Secret")))
                .hasMessageContaining("kind: has to be Config, not Secret");
    }

    @Test
    void aProblemIsReportedWithoutTheSecretBesideIt() {
        for (String broken : List.of("token: s3cret: x", "token: 's3cret", "{token: s3cret", "token: \"s3cret\\q\"")) {
            assertThatThrownBy(() -> current("users:\n- name: u\n  user:\n    " + broken))
                    .hasMessageContaining("config0 cannot be read: line ")
                    .hasNoCause()
                    .hasMessageNotContaining("s3cret");
        }
    }

    @Test
    void aFileIsReadInTheEncodingsThatEditorsWrite() throws Exception {
        String text = config("", "token: t").replace("\n", "\r\n");
        for (var encoding :
                Arrays.asList(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Path file = Files.write(folder.resolve("config"), ("\ufeff" + text).getBytes(encoding));
            assertThat(Kubeconfig.read(List.of(file)).current().user().token()).isEqualTo("t");
        }
        Path file = Files.write(folder.resolve("config"), (text + "# \u00fc").getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> Kubeconfig.read(List.of(file))).hasMessageContaining("save the file as UTF-8");
    }
}
