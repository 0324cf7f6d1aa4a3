package com.example.cloud;

import static com.example.RealServers.PATIENCE;
import static com.example.RealServers.await;
import static com.example.cloud.BackendOperator.BACKEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.cloud.BackendOperator.BackendSpec;
import com.google.gson.Gson;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.Schedulers;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Slow;

/** The operator on moto, whose states, tags and defaults others have written. Moto accepts a write to a busy object, so the writes are counted. */
@Slow
class BackendOperatorIT {
    private static final KindRef BACKENDS = KindRef.of(BACKEND);
    private static final ResourceKey SHOP = new ResourceKey("default", "shop");
    private static final String OWNER_KEY = "east/backends/default/shop";

    private final ApiServer server = ApiServer.create(Schedulers.system());
    private final KubeClient client = new KubeClient(server.as(Caller.ADMIN));
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final AtomicInteger listings = new AtomicInteger();
    private Moto moto;
    private RunningOperator running;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        moto = new Moto(folder);
        // a first request could exceed the deadline of a listing on a loaded machine
        sendToSqs("ListQueues", Map.of());
        describeCaches();
        running = BackendOperator.operator(
                        count(moto.sqs()), count(moto.dax()), Duration.ofMillis(500), Duration.ofMillis(100))
                .withoutHttpServer()
                .serve(OperatorEnvironment.of(server.as(Caller.ADMIN)).clusterName("east"));
        await(() -> assertThat(running.ready()).as("%s", running.problems()).isTrue());
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (running != null) {
            running.stop(Duration.ofSeconds(10));
        }
        if (moto != null) {
            moto.close();
        }
    }

    @Test
    void aSlowCacheIsAwaitedAndThenNothingIsWrittenUntilAnEdit() throws Exception {
        moto.holdCaches(true);
        create(new BackendSpec("orders", 1, null, false));
        awaitStatus("the cache orders is usable: creating");
        edit(Map.of("cacheNodes", 3));
        awaitListings();
        assertThat(SimCluster.holds(get(), "Ready")).isFalse();
        assertThat(writes).containsExactly("CreateQueue", "CreateCluster");

        moto.holdCaches(false);
        awaitReady();
        assertThat(Json.text(describeCaches().get(0), "TotalNodes")).isEqualTo("3");

        awaitListings();
        String version = Json.resourceVersion(get());
        awaitListings();
        assertThat(Json.resourceVersion(get())).isEqualTo(version);
        assertThat(writes).containsExactly("CreateQueue", "CreateCluster", "IncreaseReplicationFactor");

        edit(Map.of("visibilitySeconds", 90));
        awaitReady();
        JsonObject queue =
                sendToSqs("GetQueueAttributes", Map.of("QueueUrl", readUrl(), "AttributeNames", List.of("All")));
        assertThat(Json.text(queue, "Attributes", "VisibilityTimeout")).isEqualTo("90");

        client.delete(BACKENDS, SHOP, DeleteOptions.DEFAULT);
        await(() -> assertThat(client.find(BACKENDS, SHOP)).isEmpty());
        assertThat(describeCaches()).isEmpty();
        assertThat(listQueues()).isEmpty();
    }

    @Test
    void aLostQueueReturnsOnlyAfterTheAnswer() throws Exception {
        create(new BackendSpec("orders", 1, null, false));
        awaitReady();

        sendToSqs("DeleteQueue", Map.of("QueueUrl", readUrl()));
        awaitStatus("ObjectLost");
        awaitListings();
        assertThat(SimCluster.holds(get(), "Ready")).isFalse();
        assertThat(listQueues()).isEmpty();

        Matcher advice = Pattern.compile("remove the annotation (\\S+) from").matcher(readStatus());
        assertThat(advice.find()).isTrue();
        var annotations = Json.with(new JsonObject(), advice.group(1), JsonNull.INSTANCE);
        patch("metadata", Json.with(new JsonObject(), "annotations", annotations));
        awaitReady();
        assertThat(listQueues()).hasSize(1);
    }

    @Test
    void anAdministratorHandsAQueueOverWithItsMessage() throws Exception {
        createQueueWithMessage();
        create(new BackendSpec("orders", 1, null, false));
        awaitStatus("NameTaken");
        assertThat(readStatus()).contains(OWNER_KEY);

        sendToSqs("TagQueue", Map.of("QueueUrl", readUrl(), "Tags", Map.of(Aws.OWNER, OWNER_KEY)));

        awaitReady();
        assertThat(writes).containsExactly("CreateCluster");
        assertThat(receiveMessages()).containsExactly("tea");
    }

    @Test
    void theSpecTakesAQueueOverWithItsMessageOnceItHasNoOwner() throws Exception {
        createQueueWithMessage();
        sendToSqs("TagQueue", Map.of("QueueUrl", readUrl(), "Tags", Map.of(Aws.OWNER, "west")));
        create(new BackendSpec("orders", 1, null, true));
        awaitStatus("NameTaken");

        sendToSqs("UntagQueue", Map.of("QueueUrl", readUrl(), "TagKeys", List.of(Aws.OWNER)));

        awaitReady();
        assertThat(writes).containsExactly("TagQueue", "CreateCluster");
        assertThat(receiveMessages()).containsExactly("tea");
    }

    private Aws count(Aws service) {
        return (action, parameters, timeout) -> {
            if (action.equals("DescribeClusters")) {
                listings.incrementAndGet();
            } else if (!action.startsWith("List") && !action.startsWith("Get")) {
                writes.add(action);
            }
            return service.send(action, parameters, timeout);
        };
    }

    private JsonObject sendToSqs(String action, Map<String, ?> parameters) throws IOException, InterruptedException {
        return moto.sqs().send(action, parameters, Moto.TIMEOUT);
    }

    private List<JsonObject> describeCaches() throws IOException, InterruptedException {
        return Json.objects(moto.dax().send("DescribeClusters", Map.of(), Moto.TIMEOUT), "Clusters");
    }

    private List<?> listQueues() throws IOException, InterruptedException {
        return Json.list(sendToSqs("ListQueues", Map.of()), "QueueUrls");
    }

    private String readUrl() throws IOException, InterruptedException {
        return Json.text(sendToSqs("GetQueueUrl", Map.of("QueueName", "orders")), "QueueUrl");
    }

    private void createQueueWithMessage() throws IOException, InterruptedException {
        sendToSqs("CreateQueue", Map.of("QueueName", "orders"));
        sendToSqs("SendMessage", Map.of("QueueUrl", readUrl(), "MessageBody", "tea"));
    }

    private List<String> receiveMessages() throws IOException, InterruptedException {
        return Json.objects(sendToSqs("ReceiveMessage", Map.of("QueueUrl", readUrl())), "Messages").stream()
                .map(message -> Json.text(message, "Body"))
                .toList();
    }

    private void create(BackendSpec spec) {
        var backend = Map.of(
                "apiVersion", "example.com/v1", "kind", "Backend", "metadata", Map.of("name", "shop"), "spec", spec);
        client.create(BACKENDS, "default", toJson(backend), "user");
    }

    private void edit(Map<String, ?> fields) {
        patch("spec", toJson(fields));
    }

    private void patch(String part, JsonObject changes) {
        client.mergePatch(BACKENDS, SHOP, Json.with(new JsonObject(), part, changes), "user");
    }

    private static JsonObject toJson(Map<String, ?> fields) {
        return new Gson().toJsonTree(fields).getAsJsonObject();
    }

    private JsonObject get() {
        return client.get(BACKENDS, SHOP);
    }

    private String readStatus() {
        return Json.object(get(), "status").toString();
    }

    private void awaitStatus(String text) {
        await(() -> assertThat(readStatus()).contains(text));
    }

    private void awaitReady() {
        await(() -> {
            JsonObject backend = get();
            String generation = Json.text(backend, "metadata", "generation");
            assertThat(Json.objects(backend, "status", "conditions"))
                    .filteredOn(each -> Json.text(each, "observedGeneration").equals(generation))
                    .extracting(each -> Json.text(each, "type") + "=" + Json.text(each, "status"))
                    .as("%s", backend.get("status"))
                    .contains("Ready=True", "Reconciled=True");
        });
    }

    /** Gives the operator several chances to write. */
    private void awaitListings() {
        int wanted = listings.get() + 5;
        Await.within(PATIENCE).until("five more listings", () -> listings.get() >= wanted);
    }
}
