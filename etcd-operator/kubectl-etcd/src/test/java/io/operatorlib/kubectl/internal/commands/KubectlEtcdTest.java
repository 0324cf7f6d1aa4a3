package io.operatorlib.kubectl.internal.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.io.Doc;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubectlEtcdTest {
    private final FakeHost host = new FakeHost();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status X",
                "backup X",
                "snapshots X",
                "restore X -y --to latest",
                "undo X -y",
                "recover X -y",
                "restart X",
                "defragment X",
                "move-leader X",
                "replace X db-a",
                "ctl X -- get a",
                "report X"
            })
    void aWrongNameOrAMissingPermissionIsExplainedAndWritesNothing(String command) {
        assertThat(host.expect(2, command.replace("X", "\"d'b\"\033")))
                .contains("is not a name")
                .doesNotContain("\033");
        assertThat(host.calls).isEmpty();
        assertThat(host.expect(1, "-n shop " + command.replace("X", "other")))
                .contains("no EtcdCluster other in the namespace shop");
        host.forbidden = ".*";
        assertThat(host.expect(1, command.replace("X", "db"))).contains("not permitted", "get etcdclusters");
        assertThat(host.calls).allMatch(call -> call.contains("get"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restore -y",
                "restore db -y",
                "restart db -- --dry-run",
                "restart db --timeout 0s",
                "status -o wide",
                "replace db",
                "-n shop",
                "stat"
            })
    void wrongArgumentsReachNoServer(String command) {
        assertThat(host.expect(2, command)).startsWith("error: ");
        assertThat(host.calls).isEmpty();
    }

    @Test
    void theFlagsOfKubectlReachEveryCall() {
        host.expect(0, "--context prod status --as-group a --as-group=b");
        assertThat(host.calls)
                .allSatisfy(
                        call -> assertThat(call).containsSequence("--context=prod", "--as-group=a", "--as-group=b"));
    }

    @ParameterizedTest
    @CsvSource({
        "rest,restore restart :4",
        "'status ',db :4",
        "'replace db ',db-a db-b db-c :4",
        "restore db --ag,--again :4",
        "'restore db --backup ',nightly :4",
        "status --output=j,json :4",
        "'status db ',:4",
        "'report --file ',:0",
        "-n shop und,undo :4"
    })
    void completionFollowsTheProtocolOfKubectl(String typed, String lines) {
        assertThat(host.expect(0, "__complete " + typed).lines()).containsExactly(lines.split(" "));
    }

    @Test
    void etcdctlRunsInAHealthyMemberWithItsArgumentsAndExitCode() {
        host.set(FakeHost.CLUSTER, "status.corruptMembers", List.of("db-a"));
        host.report("pods/db-b", "Ready", false, "", "");
        host.expect(42, "ctl -- put @key -- -n");
        assertThat(host.calls.get(host.calls.size() - 1))
                .contains("db-c", "--stdin")
                .endsWith("etcdctl", "put", "@key", "--", "-n");
    }

    @Test
    void aLocalEtcdctlGetsTheFilesOfTheMemberOnlyWhileItRuns() {
        host.add("secrets/own", "{data: {ca: b2xk}}");
        host.add("secrets/copy", "{data: {bundle: bmV3}}");
        host.set("pods/db-a", "spec", Doc.parse("""
        {containers: [{name: etcd, env: [{name: ETCDCTL_CACERT, value: '/tls/ca'}]}],
         volumes: [{name: server-tls, projected: {sources: [
           {secret: {name: own}}, {secret: {name: copy, items: [{key: bundle, path: ca}]}}]}}]}"""));
        var files = new ArrayList<Path>();
        host.onAttach = environment -> {
            files.add(Path.of(environment.getOrDefault("ETCDCTL_CACERT", "")));
            assertThat(files.get(0)).hasContent("new");
            assertThat(environment).doesNotContainKey("ETCDCTL_USER");
        };
        host.expect(42, "ctl --local -- get a");
        assertThat(files.get(0)).doesNotExist();
    }

    @Test
    void withAUserThePasswordStaysInTheClusterAndThePodIsNoMember() {
        host.set(FakeHost.CLUSTER, "spec.userSecret", "root");
        host.forbidden = "get secrets";
        host.jobState = "running";
        host.expect(42, "ctl -- get a");
        assertThat(host.created.toString()).contains("secretKeyRef").doesNotContain("etcd_cluster", "voter");
        assertThat(host.keys("jobs")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--user root:hunter2 get a",
                "get a --password=hunter2",
                "user add x:hunter2",
                "user add x --new-user-password hunter2"
            })
    void aPasswordInAnArgumentGoesNowhere(String arguments) {
        assertThat(host.expect(1, "ctl -- " + arguments) + host.calls)
                .contains("audit logs")
                .doesNotContain("hunter2");
    }

    @Test
    void theSecretOfADeclaredUserNeedsNoName() {
        host.set(
                FakeHost.CLUSTER,
                "spec.authentication.users",
                Doc.of(List.of(Doc.parse("{name: cart, secret: login}"))));
        host.add("secrets/login", "{data: {password: b2xk}}");
        host.jobState = "running";
        host.expect(42, "ctl --user-secret login -- get a");
        assertThat(host.created.toString()).contains("cart").doesNotContain("username");
        host.onAttach = environment -> assertThat(environment).containsEntry("ETCDCTL_USER", "cart");
        host.expect(42, "ctl --local --user-secret login -- get a");
    }
}
