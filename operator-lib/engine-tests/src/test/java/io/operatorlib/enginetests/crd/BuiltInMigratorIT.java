package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.Rule;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.engine.crds.migration.StorageMigration;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Programs;
import testsupport.Servers;

/** The library's storage migration beside that of a real kube-controller-manager. Each test has a kind of its own. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BuiltInMigratorIT {
    private static final String GROUP = "migration.operatorlib.io";
    private static final int OBJECTS = 20;
    private static final KindRef CRDS = KindRef.assumed("apiextensions.k8s.io/v1", "CustomResourceDefinition");
    private static final KindRef MIGRATIONS =
            new KindRef("storagemigration.k8s.io", "v1", "StorageVersionMigration", "storageversionmigrations", false);

    private static final Crd FIRST = crd("First", "v2", "v1");
    private static final Crd OVERTAKEN = crd("Overtaken", "v2", "v1");
    private static final Crd REFUSED = crd("Refused", "v2", "v1");

    @Rule(value = "self.number >= 0 || self.number != oldSelf.number", message = "a negative number must change")
    record Spec(long number) {}

    private final Scheduler scheduler = new RealScheduler();
    private KubeClient client;

    @AutoClose
    private KubeApiServerProcess server;

    @AutoClose
    @SuppressWarnings("unused") // JUnit closes it
    private ChildProcess controllers;

    private static Crd crd(String kind, String hub, String spoke) {
        return Crd.hub(Kind.of(GROUP, hub, kind, Spec.class, Void.class))
                .spoke(CrdVersion.of(Kind.of(GROUP, spoke, kind, Spec.class, Void.class)));
    }

    @BeforeAll
    void storeObjectsInTheOldVersion(@TempDir Path folder) throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        client = new KubeClient(server.api());
        for (Crd crd : List.of(FIRST, OVERTAKEN, REFUSED)) {
            Crd before = crd(crd.kind().kind(), "v1", "v2");
            install(before);
            Served.await(server.api(), KindRef.of(before.kind()), scheduler);
            for (int i = 0; i < OBJECTS; i++) {
                int number = i == 0 && crd.equals(REFUSED) ? -1 : i;
                String object = "{metadata: {name: n%d}, spec: {number: %d}}".formatted(i, number);
                client.create(KindRef.of(before.kind()), "default", Json.parse(object), "user");
            }
            install(crd);
        }
        // started only now, because a running one looks for new kinds only every 30 s
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
        controllers = Servers.controllerManager(kubeconfig, "garbagecollector,storage-version-migrator-controller")
                .start();
    }

    @Test
    void afterTheBuiltInMigratorNothingIsLeftToWrite() throws Exception {
        assertThat(runBuiltIn(FIRST)).isEqualTo("MigrationSucceeded");

        assertThat(runOurs(server.api(), FIRST)).isEqualTo(new StorageMigration.Report(true, 0, List.of()));
        checkThatTheOldVersionCanGo(FIRST);
    }

    @Test
    void aMigrationThatTheBuiltInMigratorOvertakesIsComplete() throws Exception {
        var results = new ArrayList<String>();
        var overtaken = new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                if (request.path().endsWith("/n15") && results.isEmpty()) {
                    results.add(runBuiltIn(OVERTAKEN));
                }
                return server.api().send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return server.api().watch(request);
            }
        };

        assertThat(runOurs(overtaken, OVERTAKEN).complete()).isTrue();

        assertThat(results).containsExactly("MigrationSucceeded");
        checkThatTheOldVersionCanGo(OVERTAKEN);
    }

    @Test
    void afterAFailureOfTheBuiltInMigratorTheOldVersionStaysUntilEveryObjectIsMigrated() throws Exception {
        assertThat(runBuiltIn(REFUSED)).isEqualTo("MigrationFailed");

        var report = runOurs(server.api(), REFUSED);

        assertThat(report.complete()).isFalse();
        assertThat(report.refused()).singleElement().asString().startsWith("default/n0: ");
        assertThatThrownBy(() -> install(Crd.hub(REFUSED.kind()))).hasMessageContaining("status.storedVersions");

        var key = new ResourceKey("default", "n0");
        client.mergePatch(KindRef.of(REFUSED.kind()), key, Json.parse("{spec: {number: 0}}"), "user");
        assertThat(runOurs(server.api(), REFUSED).complete()).isTrue();
        assertThat(runOurs(server.api(), REFUSED).written()).isZero();
        checkThatTheOldVersionCanGo(REFUSED);
    }

    private StorageMigration.Report runOurs(KubeApi api, Crd crd) throws InterruptedException {
        return new StorageMigration(api, scheduler, "operator").run(crd);
    }

    /** Returns the reason with which the migration has ended. */
    private String runBuiltIn(Crd crd) {
        String migration = "{metadata: {name: %s}, spec: {resource: {group: %s, resource: %1$s}}}"
                .formatted(crd.kind().plural(), GROUP);
        client.create(MIGRATIONS, "", Json.parse(migration), "administrator");
        for (int turn = 0; ; turn++) {
            // the migrator waits until its cache has a recent event of the kind, which takes minutes if nobody writes
            JsonObject label = Json.parse("{metadata: {labels: {turn: t" + turn + "}}}");
            client.mergePatch(KindRef.of(crd.kind()), new ResourceKey("default", "n1"), label, "user");
            for (JsonObject condition : Json.objects(read(crd), "status", "conditions")) {
                if (Json.text(condition, "type").equals("StorageMigrating")
                        && Json.text(condition, "status").equals("False")) {
                    return Json.text(condition, "reason");
                }
            }
            try {
                scheduler.sleep(Duration.ofMillis(100));
            } catch (InterruptedException e) {
                throw new AssertionError("the built-in migrator has not finished " + crd, e);
            }
        }
    }

    private void checkThatTheOldVersionCanGo(Crd crd) throws InterruptedException {
        assertThat(Json.list(read(crd), "status", "storedVersions"))
                .map(JsonElement::getAsString)
                .containsExactly("v2");
        assertThat(Json.object(read(crd), "metadata", "annotations").keySet())
                .doesNotContain("operatorlib.io/storage-migration");
        install(Crd.hub(crd.kind()));
        Await.until("the old version is gone", () -> !isOldVersionServed(crd));
        // a single object in the removed version would make the list fail
        Served.await(server.api(), KindRef.of(crd.kind()), scheduler);
        var numbers = new ArrayList<Long>();
        client.list(
                ListQuery.all(KindRef.of(crd.kind())), each -> numbers.add(Json.number(-1, each, "spec", "number")));
        assertThat(numbers)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.range(0, OBJECTS).boxed().toList());
    }

    private boolean isOldVersionServed(Crd crd) {
        String path = "/apis/" + GROUP + "/v1/" + crd.kind().plural();
        try (ApiResponse response = server.api().send(ApiRequest.of(ApiRequest.Method.GET, path))) {
            return response.status() != 404;
        }
    }

    private void install(Crd crd) {
        client.apply(CRDS, new ResourceKey("", crd.name()), Json.parse(crd.json()), "administrator", true);
    }

    private JsonObject read(Crd crd) {
        return client.get(CRDS, new ResourceKey("", crd.name()));
    }
}
