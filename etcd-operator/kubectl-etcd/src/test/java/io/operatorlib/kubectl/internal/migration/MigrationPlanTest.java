package io.operatorlib.kubectl.internal.migration;

import static io.operatorlib.kubectl.internal.migration.FakeSource.CLUSTER;
import static io.operatorlib.kubectl.internal.migration.FakeSource.MIGRATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.commands.FakeHost;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Kubectl;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the settings of a StatefulSet become in the new EtcdCluster. */
class MigrationPlanTest {
    private final FakeHost host = new FakeHost();
    private final FakeSource old = new FakeSource(host);

    @Test
    void settingsAreCarriedOverOrNamedWithoutTheirValues() {
        old.configure("""
                {args: ['--quota-backend-bytes=4294967296', '--enable-v2', '--auto-compaction-retention', 1h, '--log-level=warn'],
                 env: [{name: ETCD_UNHEARD_OF, value: confidential}, {name: GOGC, value: '50'}, {name: ETCD_NAME, value: a}],
                 resources: {limits: {memory: 1Gi}}}""");
        host.set("statefulsets/old", "spec.template.spec.nodeSelector.disk", "ssd");

        assertThat(host.expect(0, MIGRATE))
                .contains(
                        "the setting enable-v2: keys of the v2 API are not copied",
                        "the setting unheard-of",
                        "the variable GOGC")
                .doesNotContain("confidential", "the setting name");

        assertThat(spec()).isEqualTo(Doc.parse("""
                {size: 3, version: '3.5.30', storage: {persistent: {storageClassName: fast, size: 20Gi}},
                 resources: {limits: {memory: 1Gi}}, scheduling: {nodeSelector: {disk: ssd}},
                 options: {quotaBackendBytes: 4294967296, autoCompactionMode: periodic, autoCompactionRetention: 1h,
                   flags: {log-level: warn}}, tls: {clients: Disabled}}"""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newlinesAtTheEndOfAPasswordAreDroppedOnlyIfItIsReadFromAFile(boolean file) {
        host.set("secrets/old", "data.root", FakeSource.encode("hunter2 \n\n"));
        if (!file) {
            old.configure("{env: [{name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: old, key: root}}}]}");
        }
        var etcdctl = host.onExec;
        host.onExec = command -> {
            assertThat(command.contains("sh")).isEqualTo(file);
            assertThat(command.toString()).doesNotContain("hunter2");
            return etcdctl.apply(command);
        };

        host.expect(0, MIGRATE);

        assertThat(host.get("secrets/fresh-root").at("data.password").decode())
                .isEqualTo(file ? "hunter2 " : "hunter2 \n\n");
    }

    @Test
    void aCompactionThatWasOffStaysOff() {
        old.configure("{args: ['--auto-compaction-mode=revision', '--auto-compaction-retention=0']}");
        host.expect(0, MIGRATE);
        assertThat(spec().at("options"))
                .isEqualTo(Doc.parse("{autoCompactionMode: periodic, autoCompactionRetention: '0'}"));
    }

    @Test
    void theManifestOfAPlainClusterStatesThatItHasNeitherTlsNorCompaction() {
        assertThat(host.expect(0, MIGRATE))
                .contains("clients: Disabled", "autoCompactionRetention: '0'", "http://fresh-client");
        assertThat(spec().at("tls")).isEqualTo(Doc.parse("{clients: Disabled}"));
    }

    @Test
    void aPartOfTlsTurnsItOnAndARetentionTurnsCompactionOn() {
        migrateWith("{tls: {clusterDomain: corp}, options: {autoCompactionRetention: 2h}}");
        assertThat(spec().text("tls.clients")).isEqualTo("Required");
        assertThat(spec().at("options")).isEqualTo(Doc.parse("{autoCompactionRetention: 2h}"));
    }

    @Test
    void aTimeAndADateInTheEditsStayTexts() {
        var edits = new MigrateCommand.Edits().convert("{start: 22:30, since: 2027-01-05, gone: null}");
        assertThat(edits).isEqualTo(Doc.parse("{start: '22:30', since: '2027-01-05', gone: null}"));
    }

    @Test
    void theVolumesOfARehearsalGoWithItAndItsPrintedManifestDoesNotSaySo() {
        assertThat(host.expect(0, MIGRATE + " --rehearse")).doesNotContain("retention: Delete");
        assertThat(spec().text("storage.persistent.retention")).isEqualTo("Delete");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{name: ETCD_ROOT_PASSWORD, value: hunter2}",
                "{name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: old, key: root}}}",
                "{name: ETCD_ROOT_PASSWORD_FILE, value: '/secrets/root'}"
            })
    void thePasswordAndTheTokenKeyAreCopied(String variable) {
        old.configure("{env: [" + variable + "], args: ['--auth-token=jwt,priv-key=/secrets/key.pem,ttl=5m']}");

        host.expect(0, MIGRATE);

        assertThat(host.get("secrets/" + spec().text("userSecret"))
                        .at("data.password")
                        .decode())
                .isEqualTo("hunter2");
        assertThat(host.get("secrets/fresh-imported-key").at("data.priv-key").decode())
                .isEqualTo("a key");
        assertThat(spec().text("options.flags.auth-token"))
                .isEqualTo("jwt,priv-key=/etc/etcd-imported-key/priv-key,ttl=5m");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{command: [sh, '-c', 'exec etcd --max-txn-ops 9']}", "{args: ['--config-file=/etcd.yaml']}"})
    void settingsThatCannotBeReadMustBeStated(String container) {
        old.configure(container);
        assertThat(host.expect(1, MIGRATE)).contains("cannot read", "--spec");
        migrateWith("{options: {maxTxnOps: 9}}");
        assertThat(spec().number("options.maxTxnOps")).isEqualTo(9);
    }

    @Test
    void aConfigurationThatTheChartMountsMustBeStated() {
        old.configure("{volumeMounts: [{name: conf, mountPath: '/opt/bitnami/etcd/conf/'}]}");
        host.set("pods/old-0", "spec.volumes", List.of(Doc.parse("{name: conf, configMap: {name: mine}}")));
        assertThat(host.expect(1, MIGRATE)).contains("a configuration file");

        host.set("pods/old-0", "spec.volumes", List.of(Doc.parse("{name: conf, emptyDir: {}}")));
        host.expect(0, MIGRATE);
    }

    @Test
    void signedTokensReplaceTheOldKey() {
        old.configure("{args: ['--auth-token=jwt,priv-key=/secrets/key.pem']}");
        migrateWith("{options: {signedTokens: true}}");
        assertThat(spec().only("options", "pod"))
                .isEqualTo(Doc.parse(
                        "{options: {signedTokens: true, autoCompactionMode: periodic, autoCompactionRetention: '0'}}"));
        assertThat(host.keys("secrets")).containsExactly("secrets/old");
    }

    @Test
    void theTokenKeyIsMountedBesideTheUsersPodTemplate() {
        old.configure("{args: ['--auth-token=jwt,priv-key=/secrets/key.pem']}");
        migrateWith(
                "{pod: {template: {spec: {containers: [{name: etcd, env: [{name: GOGC}]}], volumes: [{name: mine}]}}}}");
        assertThat(spec().at("pod.template.spec")).isEqualTo(Doc.parse("""
                {containers: [{name: etcd, env: [{name: GOGC}],
                   volumeMounts: [{name: imported-key, mountPath: '/etc/etcd-imported-key', readOnly: true}]}],
                 volumes: [{name: imported-key, secret: {secretName: fresh-imported-key}}, {name: mine}]}"""));
    }

    @Test
    void aVersionThatCannotRestoreMustBeReplacedAndNullRemovesAField() {
        old.version = "3.5.9";
        assertThat(host.expect(1, MIGRATE)).contains("3.5.10 or later");
        migrateWith("{version: 3.5.10, storage: {persistent: {storageClassName: null}}}");
        assertThat(spec().only("version", "storage"))
                .isEqualTo(Doc.parse("{version: '3.5.10', storage: {persistent: {size: 20Gi}}}"));
    }

    @Test
    void aClusterWithTlsDoesNotBecomeOneWithout() {
        old.configure(
                "{args: ['--advertise-client-urls=https://old:2379,https://old-0.peers:2379', '--client-cert-auth']}");
        assertThat(host.expect(1, MIGRATE)).contains("--tls-secret");
        host.add("secrets/tls", "{data: {etcd-client.crt: YWJj, etcd-client.key: YWJj, etcd-client-ca.crt: YWJj}}");

        assertThat(host.expect(0, MIGRATE + " --tls-secret tls"))
                .contains("https://old-0.peers:2379", "https://fresh-client");

        assertThat(spec().at("tls")).isEqualTo(Doc.parse("""
                {clients: Required, requireClientCertificate: true,
                 extraNames: [old, old.shop, old.shop.svc, old.shop.svc.cluster.local]}"""));
        assertThat(host.created).anyMatch(object -> object.is("spec.clientTlsSecret", "tls"));
    }

    @Test
    void theOldNamesAreAddedToThoseOfTheUser() {
        migrateWith("{tls: {clients: Required, clusterDomain: corp, extraNames: [etcd.example.com, old]}}");
        assertThat(spec().texts("tls.extraNames"))
                .containsExactly("etcd.example.com", "old", "old.shop", "old.shop.svc", "old.shop.svc.corp");
    }

    @Test
    void theUsersOwnCertificateIsOnlyAdvisedToHaveTheOldNames() {
        assertThat(migrateWith("{tls: {clients: Required, secrets: {server: mine, client: mine}}}"))
                .contains("the certificate in the Secret mine needs", "old.shop.svc");
        assertThat(spec().has("tls.extraNames")).isFalse();
    }

    @Test
    void aLargeLimitOfRequestsIsCarriedOverAndTheSnapshotGetsMemoryForIt() {
        old.configure("{args: ['--max-request-bytes=52428800']}");
        host.expect(0, MIGRATE);
        assertThat(spec().number("options.maxRequestBytes")).isEqualTo(50 << 20);
        assertThat(host.created).anyMatch(object -> object.is("spec.pod.resources.limits.memory", "2000Mi"));
    }

    @Test
    void aDryRunRefusesWhatTheOperatorWouldRefuse() {
        old.configure("{args: ['--max-request-bytes=1073741824', '--log-level=WARN']}");
        assertThat(host.expect(1, MIGRATE + " --dry-run"))
                .contains("spec.options.maxRequestBytes is", "spec.options.flags.log-level must be", "--spec");
        migrateWith("{options: {maxRequestBytes: 128Mi, flags: {log-level: null}}}");
    }

    /** These rules also show that the plugin has all classes that the operator's check needs. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {options: {flags: {unsafe-no-fsync: 'true'}}}                       | it loses data
            {pod: {template: {spec: {restartPolicy: Never, containers: [{name: etcd, command: [sh], resources: {limits: {memory: 1Gi}}}]}}}} | spec.pod.template
            {tls: {extraNames: ['old:2379', 'fd00::7']}}                        | extraNames
            {clientService: {nodePort: 30000}}                                  | nodePort
            {storage: {persistent: {labels: {app: a}}}}                         | labels
            {disruptionBudget: {maxUnavailable: 3}}                             | maxUnavailable
            {maintenance: {defragmentation: {window: {start: '25:00'}}}}        | maintenance
            {size: many}                                                        | spec.size
            """)
    void aDryRunAppliesAllRulesOfTheOperator(String edits, String problem) {
        assertThat(host.expect(1, List.of("migrate", "old", "--to", "fresh", "--dry-run", "--spec", edits)))
                .contains("the operator would refuse", problem);
    }

    @Test
    void encryptedPeersStayEncryptedWhileClientsKeepPlainText() {
        old.configure("{args: ['--peer-auto-tls']}");
        assertThat(host.expect(0, MIGRATE)).contains("clients: Optional", "http://fresh-client");
    }

    @Test
    void generatedSettingsAreReadBackInEveryNotation() {
        var pieces = List.of("$", "$(V0)", "=", " --x", "\\", "\n", "\u00e4", ",", "7");
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var expected = new HashMap<String, String>();
            var shared = new HashMap<String, String>();
            var variables = new ArrayList<Map<String, String>>();
            var words = new ArrayList<>(List.of("/bin/etcd"));
            for (int i = 0; i < 6; i++) {
                String value =
                        random.ints(3, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
                String written = random.nextBoolean() ? value.replace("$", "$$") : "$(V" + i + ")";
                expected.put("flag-" + i, value);
                shared.put("FLAG_" + i, "overridden");
                variables.add(Map.of("name", "V" + i, "value", value.replace("$", "$$")));
                switch (random.nextInt(4)) {
                    case 0 -> words.add("--flag-" + i + "=" + written);
                    case 1 -> words.addAll(List.of("-flag-" + i, written));
                    case 2 -> variables.add(Map.of("name", "ETCD_FLAG_" + i, "value", written));
                    default -> shared.put("FLAG_" + i, value);
                }
            }
            host.set("configmaps/shared", "data", shared);
            var container = Doc.parse("{envFrom: [{prefix: ETCD_, configMapRef: {name: shared}}]}")
                    .with("env", variables)
                    .with("command", words);

            assertThat(SourceSettings.read(new Kubectl(host, List.of(), "shop"), Doc.NONE, container)
                            .values())
                    .as("seed %d", seed)
                    .isEqualTo(expected);
        }
    }

    private String migrateWith(String edits) {
        return host.expect(0, List.of("migrate", "old", "--to", "fresh", "--spec", edits));
    }

    private Doc spec() {
        return host.get(CLUSTER).at("spec");
    }
}
