package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.crd.MaxItems;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Rule;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.OtherNameRules;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.CrdRevisions;
import io.operatorlib.testing.apiserver.Caller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;

/** A transition rule also holds in an edit that moves its field to another of its names. */
class SecondNamesTest {
    private static final String FIXED = "self == oldSelf";

    record Disk(
            @MaxLength(20) String name,

            @JsonProperty("disk-type") @Rule(FIXED) @MaxLength(63)
            String diskType) {}

    record Port(
            @MaxLength(20) String name,
            @JsonProperty("port_number") @Rule(FIXED) int portNumber) {}

    record Owner(@Rule(FIXED) String namespace, @Nullable String note) {}

    record Rack(int id, @ListMapKeys("name") @MaxItems(5) List<Port> ports) {}

    record Payer(@MaxLength(63) String name, @Nullable Integer limit) {}

    record Spec(
            @JsonProperty("db_name") @JsonAlias("database") @Rule(FIXED) @Nullable
            String dbName,

            @JsonProperty("shard_count") @Rule(FIXED) @Default("1")
            int shardCount,

            @JsonProperty("owned_by") @Nullable Owner ownedBy,
            @JsonProperty("made_by") @Rule(FIXED) @Nullable Owner madeBy,
            @JsonProperty("zone_names") @Rule(FIXED) List<String> zoneNames,

            @JsonAlias("volumes") @ListMapKeys("name") @MaxItems(100)
            List<Disk> disks,

            @JsonProperty("disk_size") @Rule("self >= oldSelf") @Default("2")
            int diskSize,

            @JsonProperty("log_size") @Rule("quantity(self).compareTo(quantity(oldSelf)) >= 0") @MaxLength(20) @Nullable
            String logSize,

            @JsonProperty("run_mode") @Rule("oldSelf != 'self' || self != 'shared'") @MaxLength(20) @Nullable
            String runMode,

            @JsonProperty("key_id")
            @Rule(value = "!oldSelf.hasValue() || self == oldSelf.value()", optionalOldSelf = true)
            @Nullable
            Integer keyId,

            @JsonProperty("paid_by") @Rule("self.name == oldSelf.name") @Nullable
            Payer paidBy,

            @JsonProperty("main_port") @Rule(FIXED) @Nullable
            Port mainPort,

            @JsonAlias("shelves") @ListMapKeys("id") @MaxItems(5)
            List<Rack> racks,

            @JsonAlias("labels") @Rule("size(self) >= oldSelf.size()") @MaxItems(10)
            List<String> tags,

            @MaxItems(100) Map<String, Disk> spares,
            @ListMapKeys("name") List<Port> unbounded) {}

    private static final Kind<Spec, Void> KIND =
            Kind.of("names.operatorlib.io", "v1", "Database", Spec.class, Void.class);

    /** A spec, and a patch with a place for a value. Then the value that is accepted, and one that is refused. */
    private static final String EDITS = """
            db_name: a | db_name: null, dbName: %s | a | b
            dbName: a | db_name: %s | a | b
            database: a | dbName: %s | a | b
            db_name: a, dbName: b | %s: null | dbName | db_name
            shard_count: 1 | shardCount: %s | 1 | 2
            shardCount: 2 | shardCount: %s | 2 | null
            ownedBy: {namespace: a} | ownedBy: null, owned_by: {namespace: %s, note: new} | a | b
            madeBy: {namespace: a, note: a} | made_by: {namespace: a, note: %s} | a | b
            zone_names: [a] | zone_names: null, zoneNames: [%s] | a | b
            disks: [{name: d, disk-type: a}] | disks: [{name: d, diskType: %s}] | a | b
            volumes: [{name: d, diskType: a}] | disks: [{name: d, diskType: %s}] | a | b
            volumes: [{name: d, diskType: a}] | disks: [{name: e, diskType: c}, {name: d, disk-type: %s}] | a | b
            disk_size: 2 | diskSize: %s | 3 | 1
            logSize: 1Gi | log_size: %s | 2Gi | 5Mi
            runMode: self | run_mode: %s | other | shared
            keyId: 1 | key_id: %s | 1 | 2
            paidBy: {name: a} | paid_by: {name: %s, limit: 1} | a | b
            mainPort: {name: a, portNumber: 1} | main_port: {name: %s, port_number: 1} | a | b
            labels: [a, b] | tags: [%s] | a, b, c | a
            shelves: [{id: 1, ports: [{name: a, portNumber: 1}]}] | racks: [{id: 1, ports: [{name: a, portNumber: %s}]}, {id: 2}] | 1 | 2
            spares: {s: {name: d, diskType: a}} | spares: {s: {disk-type: %s}} | a | b
            """;

    @LargeOnly
    @Test
    void anEditThatChangesTheNameIsRefusedOnlyIfItBreaksTheRule() throws Exception {
        try (var world = new World()) {
            check(world.server.as(Caller.ADMIN), world.sim.scheduler());
        }
    }

    @Test
    void aCrdWithoutTheseRulesIsCompatible() {
        String json = Crd.hub(KIND).json();
        JsonObject former = Json.parse(json);
        JsonObject version = Json.objects(former, "spec", "versions").get(0);
        JsonObject spec = Json.object(version, "schema", "openAPIV3Schema", "properties", "spec");
        assertThat(spec.remove("x-kubernetes-validations")).isNotNull();

        assertThat(CrdCompatibility.between(former.toString(), Crd.hub(KIND)).compatible())
                .isTrue();
    }

    record Named(
            @JsonProperty("db_name") @Rule(FIXED) @Nullable String dbName) {}

    @Test
    void aRevisionFromBeforeTheseRulesPassesTheBuildAndStarts(@TempDir Path folder) throws Exception {
        Crd crd = Crd.hub(Kind.of(KIND.group(), "v1", "Database", Named.class, Void.class))
                .revision(1);
        JsonObject former = Json.parse(crd.json());
        JsonObject version = Json.objects(former, "spec", "versions").get(0);
        JsonObject spec = Json.object(version, "schema", "openAPIV3Schema", "properties", "spec");
        assertThat(spec.remove("x-kubernetes-validations")).isNotNull();
        Path file = folder.resolve("crd-revisions.txt");
        // as release 0.2.0 records it
        Files.writeString(file, "databases.names.operatorlib.io 1 v1 a0a960d7c9aa3d65ada3451585b343de\n");

        CrdRevisions.verify(Operator.named("databases").crd(crd), file);

        try (var world = new World()) {
            KubeApi api = world.server.as(Caller.ADMIN);
            new KubeClient(api)
                    .create(KindRef.assumed("apiextensions.k8s.io/v1", "CustomResourceDefinition"), "", former, "test");
            for (CrdPolicy policy : List.of(CrdPolicy.CHECK, CrdPolicy.APPLY)) {
                new CrdRegistrar(api, world.sim.scheduler(), "test", policy).register(crd);
            }
        }
        assertThat(CrdCompatibility.between(crd.json(), former.toString()).compatible())
                .as("a rollback")
                .isTrue();
    }

    private static final String BY_JAVA_NAME = "self.minSize <= self.max";
    private static final String BY_BOTH_NAMES =
            "(has(self.min_size)) && (self.min_size <= self.max) || (" + BY_JAVA_NAME + ")";

    @Rule(BY_JAVA_NAME)
    record Range(@JsonProperty("min_size") int minSize, int max) {}

    @Rule(BY_BOTH_NAMES)
    record RepairedRange(@JsonProperty("min_size") int minSize, int max) {}

    private static List<String> advise(Crd crd) {
        return OtherNameRules.adviseOnDeprecatedNames(
                Json.object(new CrdManifest(Json.parse(crd.json())).schema("v1"), "properties", "spec"));
    }

    @Test
    void theAdviceForARuleOnAJavaNameCanBeInstalledAndAcceptsBothNames() throws Exception {
        Crd before = Crd.hub(Kind.of(KIND.group(), "v1", "Range", Range.class, Void.class));
        Crd after = Crd.hub(Kind.of(KIND.group(), "v1", "Range", RepairedRange.class, Void.class));
        assertThat(advise(before)).singleElement().asString().endsWith(BY_BOTH_NAMES);
        assertThat(advise(after)).isEmpty();

        try (var world = new World()) {
            KubeApi api = world.server.as(Caller.ADMIN);
            var registrar = new CrdRegistrar(api, world.sim.scheduler(), "test");
            registrar.register(before);
            registrar.register(after);
            Consumer<String> create = field -> new KubeClient(api)
                    .create(
                            KindRef.of(after.kind()),
                            "default",
                            Json.parse("{metadata: {generateName: a}, spec: {max: 2, " + field + "}}"),
                            "user");
            for (String name : List.of("minSize", "min_size")) {
                create.accept(name + ": 2");
                assertThatThrownBy(() -> create.accept(name + ": 3")).hasMessageContaining("422");
            }
        }
    }

    static void check(KubeApi api, Scheduler scheduler) throws InterruptedException {
        new CrdRegistrar(api, scheduler, "test", CrdPolicy.APPLY).register(Crd.hub(KIND));
        var client = new KubeClient(api);
        KindRef kind = KindRef.of(KIND);
        for (String line : EDITS.lines().toList()) {
            String[] edit = line.split(" \\| ", -1);
            String object = "{apiVersion: '%s', kind: Database, metadata: {generateName: a}, spec: {%s}}"
                    .formatted(KIND.apiVersion(), edit[0]);
            var key = Json.key(client.create(kind, "default", Json.parse(object), "user"));
            String patch = "{spec: {" + edit[1] + "}}";

            assertThatThrownBy(
                            () -> client.mergePatch(kind, key, Json.parse(patch.formatted(edit[3])), "user"),
                            "%s",
                            line)
                    .hasMessageContaining("breaks its rule in an edit that replaces");
            client.mergePatch(kind, key, Json.parse(patch.formatted(edit[2])), "user");
        }
    }
}
