package io.operatorlib.etcd.sim.maintenance;

import static io.operatorlib.etcd.model.database.ModelDatabases.MIB;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.model.database.ModelDatabases;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the user of a simulated cluster does and sees of its maintenance. */
record Administrator(Sim sim, TestCluster cluster) {
    static final String RESOURCE = TestCluster.CLUSTERS + "/" + TestCluster.NAME;

    /** The size that the manual recommends for the default quota. */
    private static final String VOLUME = "5Gi";

    /** A cluster that serves. Fault injection begins after that. */
    static Administrator of(Sim sim, int size, boolean volumes, String quota) {
        return of(sim, size, volumes ? VOLUME : null, quota);
    }

    /** @param volume the size of each volume; null for members without one */
    static Administrator of(Sim sim, int size, @Nullable String volume, String quota) {
        var cluster =
                new TestCluster(sim, TestCluster.shippedRole()).withBudgets().withStorage();
        cluster.editSpec("options", "{\"quotaBackendBytes\":\"" + quota + "\"}");
        if (volume != null) {
            cluster.volumes(volume, null);
        }
        cluster.create(size);
        cluster.converges(size);
        sim.pass(Duration.ofSeconds(6)); // the leader has settled
        cluster.injectFaultsFromHere();
        return new Administrator(sim, cluster);
    }

    ModelDatabases databases() {
        return cluster.model().databases();
    }

    /** Leaves so much free space in each database, beside further values. */
    void fragment(long values, long free) {
        databases().write(values * MIB, free * MIB);
        databases().compactByItself();
    }

    /** Edits {@code spec.maintenance} by a merge patch with single quotation marks. */
    void edit(String maintenance) {
        cluster.editSpec("maintenance", maintenance.replace('\'', '"'));
    }

    /** Sets a request to the present time, and returns that. */
    Instant request(String field) {
        var now = sim.scheduler().now();
        request(field, now.toString());
        return now;
    }

    void request(String field, String value) {
        edit("{'requests':{'" + field + "':'" + value + "'}}");
    }

    /** Waits until a condition for the present spec has a text. */
    void sees(String type, String text) {
        cluster.eventually(TestCluster.CONVERGED, type + " has " + text, () -> has(type, text));
    }

    boolean has(String type, String text) {
        return cluster.state().condition(type).contains(text)
                && Json.number(0, resource(), "status", "observedGeneration")
                        == Json.number(-1, resource(), "metadata", "generation");
    }

    void awaitRequests() {
        sees("RequestsCompleted", "True Completed");
        awaitComplete();
    }

    void awaitComplete() {
        cluster.eventually(TestCluster.CONVERGED, "all members serve", this::isAtRest);
    }

    boolean isAtRest() {
        return cluster.isComplete() && has("Ready", "AllServing");
    }

    /** Waits until no database has free space, and etcd accepts writes. */
    void awaitPacked() {
        cluster.eventually(
                TestCluster.CONVERGED,
                "no database has free space",
                () -> !databases().hasAlarm()
                        && members().stream()
                                .allMatch(member ->
                                        databases().size(member) == databases().inUse())
                        && isAtRest());
    }

    JsonObject resource() {
        return cluster.kubernetes().get(RESOURCE).orElseThrow();
    }

    List<EtcdProcess> members() {
        return cluster.model().running(_ -> true);
    }

    String member(boolean leader) {
        return members().stream()
                .filter(member -> member.leads == leader)
                .map(member -> member.flags.name())
                .findFirst()
                .orElseThrow();
    }

    /** The UIDs of the pods. */
    Set<String> pods() {
        return cluster.kubernetes().list(TestCluster.PODS).stream()
                .map(Json::uid)
                .collect(Collectors.toSet());
    }

    /** Waits until another pod is created, and returns its name. */
    String awaitNewPod() {
        var known = pods();
        Supplier<Optional<JsonObject>> created = () -> cluster.kubernetes().list(TestCluster.PODS).stream()
                .filter(pod -> !known.contains(Json.uid(pod)))
                .findFirst();
        cluster.eventually(
                TestCluster.CONVERGED, "a pod is created", () -> created.get().isPresent());
        return TestCluster.name(created.get().orElseThrow());
    }

    /** The reasons of all Events. */
    List<String> events() {
        return cluster.kubernetes().list("/apis/events.k8s.io/v1/namespaces/default/events").stream()
                .map(event -> Json.text(event, "reason"))
                .toList();
    }
}
