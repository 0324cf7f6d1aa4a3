package io.operatorlib.etcd.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.BaseLib;
import testsupport.Checkout;

/** The health checks for Argo CD. Lua runs them without its standard libraries, which Argo CD withholds by default. */
final class ArgoHealthTest {
    @ParameterizedTest
    @CsvSource({
        "EtcdCluster, Running, Ready=True=AllServing Available=True=AllServing, Healthy AllServing",
        "EtcdCluster, Running, Ready=True=AllServing SettingsSafe=False=UnsafeSettings, Healthy AllServing",
        "EtcdCluster, Running, Ready=True=AllServing Available=False=NoEndpoints, Degraded NoEndpoints",
        "EtcdCluster, Running, Ready=True=AllServing SpecAccepted=False=EditRefused, Degraded EditRefused",
        "EtcdCluster, Running, Ready=Unknown=NotReconciled, Progressing NotReconciled",
        "EtcdCluster, Bootstrapping, Ready=False=Bootstrapping, Progressing Bootstrapping",
        "EtcdCluster, Changing, Ready=False=RollingOut, Progressing RollingOut",
        "EtcdCluster, Degraded, Ready=False=PodNotRunning, Degraded PodNotRunning",
        "EtcdCluster, QuorumLost, Ready=False=QuorumLost, Degraded QuorumLost",
        "EtcdCluster, Unknown, Ready=False=EtcdUnreachable, Degraded EtcdUnreachable",
        "EtcdCluster, Paused, Ready=False=Paused, Healthy Paused",
        "EtcdCluster, Paused, Ready=False=Paused Available=False=NoEndpoints, Degraded NoEndpoints",
        "EtcdCluster, Paused, Ready=False=OldMembers, Degraded OldMembers",
        "EtcdCluster, Hibernated, Ready=False=Hibernated Available=False=Hibernated, Healthy Hibernated",
        "EtcdBackup, Working, Ready=True=Scheduled, Healthy Scheduled",
        "EtcdBackup, Waiting, Ready=False=Running, Progressing Running",
        "EtcdBackup, Failing, Ready=False=SnapshotFailed, Degraded SnapshotFailed",
        "EtcdBackup, Suspended, Ready=True=Suspended, Healthy Suspended",
        "EtcdBackup, Suspended, Ready=False=ClusterHibernated, Progressing ClusterHibernated",
        "EtcdRestore, , Ready=True=Restored, Healthy Restored",
        "EtcdRestore, , Ready=False=AlreadyRestored, Healthy AlreadyRestored",
        "EtcdRestore, , Ready=False=MembersJoin, Progressing MembersJoin",
        "EtcdRestore, , Ready=False=SnapshotMissing, Degraded SnapshotMissing"
    })
    void theHealthFollowsTheConditionsOfTheCurrentGeneration(
            String kind, String phase, String conditions, String health) throws IOException {
        assertThat(check(kind, status(2, phase, conditions))).isEqualTo(health + ": why");
        assertThat(check(kind, status(1, phase, conditions))).startsWith("Progressing waiting");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EtcdCluster", "EtcdBackup", "EtcdRestore"})
    void aResourceWithoutTheConditionReadyIsNotHealthy(String kind) throws IOException {
        for (String status : new String[] {"null", "{observedGeneration: 0}", "{observedGeneration: 2}"}) {
            assertThat(check(kind, status)).startsWith("Progressing waiting");
        }
        assertThat(check(kind, status(2, "null", "Reconciled=False=UnknownFields")))
                .startsWith("Degraded UnknownFields");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EtcdCluster | 2 | Creating | Ready=False=Bootstrapping                            | Progressing
            EtcdCluster | 2 | Running  | Ready=True=AllServing                                | Healthy
            EtcdCluster | 1 | Running  | Ready=True=AllServing                                | Progressing waiting
            EtcdCluster | 2 | Running  | Ready=False=RollingOut                               | Progressing
            EtcdCluster | 2 | Running  | Ready=True=AllServing SpecAccepted=False=EditRefused | Degraded
            EtcdCluster | 2 | Running  | Ready=False=Hibernated                               | Healthy
            EtcdCluster | 2 | Running  | Ready=False=Paused                                   | Healthy
            EtcdCluster | 2 | Failed   | Ready=False=QuorumLost                               | Degraded
            EtcdBackup  | 2 | null     | Ready=True=Scheduled                                 | Healthy
            EtcdBackup  | 2 | null     | Ready=False=SnapshotFailed                           | Progressing
            EtcdRestore | 2 | null     | Ready=True=Restored                                  | Healthy
            EtcdRestore | 2 | null     | Ready=False=SnapshotMissing                          | Degraded
            """)
    void theVersionOfTheCoreOsOperatorIsJudgedByItsConditionsAndFewerPhases(
            String kind, int generation, String phase, String conditions, String health) throws IOException {
        String status = status(generation, phase, conditions).replace(", observedGeneration: " + generation, "");

        assertThat(run(kind, "apiVersion: etcd.database.coreos.com/v1beta2, spec: {size: 2}, status: " + status))
                .startsWith(health);
    }

    @ParameterizedTest
    @CsvSource({
        "2, Reconciled=True=Done Ready=True=Serving, Healthy why",
        "2, Reconciled=True=Done Ready=False=Starting, Progressing why",
        "2, Ready=Unknown=NotReconciled, Progressing why",
        "2, Reconciled=True=Done, Progressing waiting",
        "1, Ready=True=Serving, Progressing waiting"
    })
    void theScriptForAnyOperatorWaitsUntilTheCurrentGenerationIsReady(int generation, String conditions, String health)
            throws IOException {
        assertThat(evaluate(readScriptOfManual(), "status: " + status(generation, "null", conditions)))
                .startsWith(health);
    }

    @ParameterizedTest
    @ValueSource(strings = {"spec: {}", "status: {observedGeneration: 0}"})
    void theScriptForAnyOperatorWaitsForANewResource(String fields) throws IOException {
        assertThat(evaluate(readScriptOfManual(), fields)).startsWith("Progressing waiting");
    }

    private static String readScriptOfManual() throws IOException {
        return Files.readString(Checkout.file("docs/operations/helm-and-gitops.md"))
                .split("```lua", -1)[1]
                .split("```", -1)[0];
    }

    private static String status(int generation, String phase, String conditions) {
        String list = Stream.of(conditions.split(" ", -1))
                .map(condition -> condition.split("=", -1))
                .map(parts -> "{type: %s, status: '%s', reason: %s, message: why, observedGeneration: %d}"
                        .formatted(parts[0], parts[1], parts[2], generation))
                .collect(Collectors.joining(", "));
        return "{observedGeneration: %d, phase: %s, conditions: [%s]}".formatted(generation, phase, list);
    }

    private static String check(String kind, String status) throws IOException {
        return run(kind, "status: " + status);
    }

    private static String run(String kind, String fields) throws IOException {
        JsonObject patch = Manifests.objects(Files.readString(Path.of("deploy/argocd-health.yaml")))
                .get(0);
        return evaluate(
                Json.text(patch, "data", "resource.customizations.health.etcd.database.coreos.com_" + kind), fields);
    }

    private static String evaluate(String script, String fields) {
        var lua = new Globals();
        lua.load(new BaseLib());
        LuaC.install(lua);
        lua.set(
                "obj",
                toLua(Manifests.objects("{metadata: {generation: 2}, " + fields + "}")
                        .get(0)));
        LuaValue health = lua.load(script).call();
        return health.get("status").tojstring() + " " + health.get("message").tojstring();
    }

    private static LuaValue toLua(JsonElement json) {
        if (json instanceof JsonObject object) {
            var table = new LuaTable();
            object.asMap().forEach((name, value) -> table.set(name, toLua(value)));
            return table;
        }
        if (json instanceof JsonArray list) {
            return LuaValue.listOf(
                    list.asList().stream().map(ArgoHealthTest::toLua).toArray(LuaValue[]::new));
        }
        if (json.getAsJsonPrimitive().isBoolean()) {
            return LuaValue.valueOf(json.getAsBoolean());
        }
        return json.getAsJsonPrimitive().isNumber()
                ? LuaValue.valueOf(json.getAsDouble())
                : LuaValue.valueOf(json.getAsString());
    }
}
