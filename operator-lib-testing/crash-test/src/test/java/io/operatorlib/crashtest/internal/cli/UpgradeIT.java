package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.crashtest.internal.isolation.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Prerequisites;
import testsupport.Slow;

/** Upgrades of the example operators. */
class UpgradeIT {
    private final Path folder;

    UpgradeIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        ExampleRun.copy(folder, "tiny/upgrade.yaml");
    }

    private void edit(String from, String to, String text, String replacement) throws IOException {
        String content = Files.readString(folder.resolve(from));
        assertThat(content).contains(text);
        Files.writeString(folder.resolve(to), content.replace(text, replacement));
    }

    private void edit(String text, String replacement) throws IOException {
        edit("upgrade.yaml", "upgrade.yaml", text, replacement);
    }

    private ExampleRun run() {
        return ExampleRun.of(folder.resolve("upgrade.yaml"), List.of("--quiet=200ms"));
    }

    @Test
    void aHarmlessReleasePassesAlsoFromAFileThatWindowsSaved() throws IOException {
        edit("\n", "\r\n");
        edit("command: [python3, tiny.py, shop, v2]", "\uFEFFcommand: [python3, tiny.py, shop, v2]");
        ExampleRun run = run().ends(0, "The upgrade test passed", "1 Deployment", "Not checked: changes of manifests");

        assertThat(run.reports().resolve("junit.xml")).content().contains("tests=\"1\" failures=\"0\" errors=\"0\"");
    }

    @Test
    void eachMistakeIsNamedWithItsFieldAndWithoutThePassword() throws Exception {
        edit("v2]", "v2, label, rename, job, password]");
        String[] findings = {
            "1. changed Secret default/login: data.password",
            "2. deleted ConfigMap default/settings: metadata.name",
            "3. repeated Job default/load-v2: metadata.",
            "4. restarted Deployment default/shop: spec.template.metadata.labels.version"
        };
        ExampleRun run = run().ends(1, findings);

        for (String file : List.of("report.txt", "report.html", "junit.xml")) {
            assertThat(run.reports().resolve(file))
                    .content()
                    .contains(findings)
                    .contains("Not checked: faults")
                    .doesNotContain("\n5. ", "pw-", "cHct"); // the start of each password, also in base64
        }
        assertThat(run.reports().resolve("report.html")).content().contains("new login:");
        assertThat(DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(run.reports().resolve("junit.xml").toFile())
                        .getElementsByTagName("failure")
                        .getLength())
                .isEqualTo(4);
    }

    @Test
    @Slow
    void aRenamedSecretFailsAlthoughTheOldOneStaysAndNoPodNamesIt() throws IOException {
        edit("tiny.py", "new.py", "\"login\"", "\"admin\"");
        edit("tiny.py, shop, v2", "new.py, shop, v2");

        run().ends(1, "1. changed Secret default/login: data.password", "default/admin/password");
    }

    @Test
    @Slow
    void aReleaseThatExitsOnANewClusterDoesNotPass() throws IOException {
        edit("tiny.py", "new.py", "\"login\"", "gadget['status'] and 'admin'");
        edit("tiny.py, shop, v2", "new.py, shop, v2");

        run().ends(2, "today's release on a new cluster: the operator exited", "KeyError");
    }

    @Test
    @Slow
    void anAddedSecretPassesAlthoughASecretOfTheEarlierSetupIsLeft() throws IOException {
        edit(
                "tiny.py",
                "new.py",
                "stringData=login)",
                "stringData=login); ensure(NS + '/secrets', 'extra', stringData=login)");
        edit("tiny.py, shop, v2", "new.py, shop, v2");
        Files.writeString(
                folder.resolve("license.yaml"),
                "{apiVersion: v1, kind: Secret, metadata: {name: license}, stringData: {key: abc}}");
        edit("from:", "from:\n    setup: [crd.yaml, license.yaml]");

        assertThat(run().ends(0, "passed").reports().resolve("report.txt"))
                .content()
                .doesNotContain("renamed");
    }

    @Test
    @Slow
    void aCrdThatDropsTheStoredVersionIsRefused() throws IOException {
        edit("crd.yaml", "new-crd.yaml", "name: v1", "name: v2");
        edit("[crd.yaml]", "[new-crd.yaml]");
        edit("from:", "from:\n    setup: [crd.yaml]");

        run().ends(1, "1. refused CustomResourceDefinition gadgets.example.com: status.storedVersions[0]");
    }

    @Test
    @Slow
    void aResourceIsNotDeletedWhenItsOldVersionIsNoLongerServed() throws IOException {
        edit(
                "crd.yaml",
                "new-crd.yaml",
                "- name: v1",
                "- {name: v1, served: false, storage: false, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}\n    - name: v2");
        edit("tiny.py", "new.py", "example.com/v1", "example.com/v2");
        edit("gadget-2.yaml", "gadget-2.yaml", "/v1", "/v2");
        edit("tiny.py, shop, v2", "new.py, shop, v2");
        edit("[crd.yaml]", "[new-crd.yaml]");
        edit("from:", "from:\n    setup: [crd.yaml]");

        run().ends(0, "passed");
    }

    @Test
    @Slow
    void aChangeThatIsTakenBackAndTheOperatorsOwnCrdAreSeenAndCanBeExpected() throws IOException {
        edit("shop, v2", "flap");
        edit("then:", "expect: [restarted Deployment default/shop, 'refused *: spec.scope']\n  then:");

        run().ends(
                        0,
                        "expected: restarted Deployment default/shop: spec.template.metadata.annotations.migrating",
                        "expected: refused CustomResourceDefinition gadgets.example.com: spec.scope");
    }

    @Test
    @Slow
    void aChangeOfAnImmutableFieldFailsAlthoughOtherUpdatesSucceed() throws IOException {
        edit("v2]", "v2, selector]");

        run().ends(1, "1. after the upgrade, the operator", "patch deployments.apps default/shop [spec.selector]");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"1, the earlier release", "2, today's release"})
    void anUnprovenStepOfEitherReleaseIsAnError(int size, String release) throws IOException {
        edit(", wait: Gadget/a status.size=" + size, "");

        ExampleRun.of(folder.resolve("upgrade.yaml"), List.of("--quiet=100ms", "--patience=100ms"))
                .ends(2, "is incomplete", release + ": nothing proves step 1");
    }

    @Test
    void aReleaseThatDoesNothingIsNotTested() throws IOException {
        edit("shop, v2", "idle");
        edit("status.size=2", "spec.size=2");
        ExampleRun run = run().ends(2, "is incomplete", "today's release: the operator wrote nothing");

        assertThat(run.reports().resolve("junit.xml")).content().contains("<error");
    }

    @Test
    @Slow
    void aReleaseThatOnlyRepeatsItsFirstWriteIsNotTested() throws IOException {
        edit("tiny.py", "new.py", "gadget[\"spec\"][\"size\"]", "3");
        edit("tiny.py, shop, v2", "new.py, shop, v2");
        edit("status.size=2", "spec.size=2");

        run().ends(2, "is incomplete", "today's release: the operator's writes changed nothing");
    }

    @Test
    @Slow
    void aReleaseThatExitsFails() throws IOException {
        edit("tiny.py, shop, v2", "-c, pass");

        run().ends(1, "1. after the upgrade, the operator exits");
    }

    @Test
    @Slow
    void anEarlierReleaseThatExitsIsNoBasis() throws IOException {
        edit("tiny.py, shop, v1", "-c, pass");

        run().ends(2, "the earlier release: ", "exited");
    }

    @Test
    @Slow
    void theOperatorsOwnPodRolesAndCertificateMayChange() throws IOException {
        Prerequisites.require(Namespaces.find().isPresent(), "mount and network namespaces");
        ExampleRun.copy(folder, "shipped/crash-test.yaml");
        edit("install.yaml", "old.yaml", "example.com/gadget-operator", "example.com/gadget-operator:old");
        edit("old.yaml", "old.yaml", "name: settings", "name: old-settings");
        edit("old.yaml", "old.yaml", "[create, patch]", "['*']");
        Files.writeString(folder.resolve("upgrade.yaml"), """
                command: [python3, manager.py]
                install: [install.yaml, api.yaml]
                steps: [apply: gadget.yaml, wait: ConfigMap/a data.size=3]
                upgrade:
                  from: {install: [old.yaml, api.yaml]}
                  then: [apply: gadget-2.yaml, wait: ConfigMap/a data.size=2]
                """);

        run().ends(0, "passed", "ServiceAccount gadget-system/gadget-operator");
    }
}
