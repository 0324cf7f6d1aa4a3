package com.example.valkey;

import static com.example.valkey.ValkeyOperator.CLUSTER;
import static com.example.valkey.ValkeyOperator.USER;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.valkey.ValkeyChaosTest.World;
import com.example.valkey.ValkeyOperator.ClusterSpec;
import com.example.valkey.ValkeyOperator.UserSpec;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedStorage;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** A simulated ValkeyCluster named shop with the user cart, behind a network that a test can break. No step may lose a key. */
final class Shop implements AutoCloseable {
    static final Duration SOON = Duration.ofMinutes(3);

    final Sim sim = Sim.seeded(1);
    final SimulatedValkey valkey = new SimulatedValkey(sim);
    final SimCluster cluster;

    boolean namesFail;
    Set<String> failingPods = Set.of();
    int calls;

    Shop() {
        var network = (Valkey) Proxy.newProxyInstance(
                Valkey.class.getClassLoader(), new Class<?>[] {Valkey.class}, (_, method, arguments) -> {
                    calls++;
                    if (namesFail) {
                        throw new UnknownHostException("shop-valkey");
                    }
                    try {
                        return method.invoke(valkey, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        cluster = SimCluster.running(
                sim, ports -> ValkeyOperator.operator(ports.proxy(Valkey.class, network, "ring", "findAccount")));
        SimulatedWorkloads.addTo(cluster, pod -> failingPods.contains(String.valueOf(pod.getHostname())));
        SimulatedStorage.addTo(cluster);
    }

    /** Creates both resources, and waits until they are ready. */
    Shop open(int size) {
        var world = new World(cluster, valkey);
        sim.always("no key is lost", () -> assertThat(world.hasAllSlots()).isTrue());
        createCluster(size);
        cluster.create(USER, "cart", new UserSpec("shop", "cart:"));
        awaitReady();
        sim.eventually(SOON, "the user is ready", () -> cluster.isReady(USER, "cart"));
        sim.pass(SOON);
        return this;
    }

    void createCluster(int size) {
        cluster.create(CLUSTER, "shop", new ClusterSpec(size, "valkey:1", "1Gi"));
    }

    void resize(int size) {
        cluster.edit(CLUSTER, "shop", spec -> new ClusterSpec(size, spec.image(), spec.storage()));
    }

    void awaitReady() {
        sim.eventually(SOON, "the cluster is ready", () -> cluster.isReady(CLUSTER, "shop"));
    }

    int replicas() {
        return cluster.get(V1StatefulSet.class, "shop-valkey")
                .map(set -> set.getSpec().getReplicas())
                .orElse(-1);
    }

    List<String> claims() {
        return cluster.list(V1PersistentVolumeClaim.class).stream()
                .map(claim -> claim.getMetadata().getName())
                .toList();
    }

    /** The number of answering members on which the user can log in. */
    long countAccounts() {
        return valkey.members.answering("shop-valkey").values().stream()
                .filter(member -> member.memory().containsKey("user-cart"))
                .count();
    }

    String message(Kind<?, ?> kind, String name, String type) {
        return cluster.get("/apis/example.com/v1/namespaces/default/" + kind.plural() + "/" + name).stream()
                .flatMap(resource -> Json.objects(resource, "status", "conditions").stream())
                .filter(condition -> Json.text(condition, "type").equals(type))
                .map(condition -> Json.text(condition, "message"))
                .findFirst()
                .orElse("");
    }

    @Override
    public void close() {
        sim.close();
    }
}
