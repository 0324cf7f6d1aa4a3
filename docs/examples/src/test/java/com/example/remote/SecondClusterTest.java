package com.example.remote;

import static com.example.remote.RemoteSiteOperator.SITE;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.remote.RemoteLoginOperator.RemoteLoginSpec;
import com.example.remote.RemoteSiteOperator.RemoteSiteSpec;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ClusterClient;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SecondClusterTest {
    private static final String SHOP = "/apis/example.com/v1/namespaces/default/remotesites/shop";

    private final Sim sim = Sim.seeded(1);

    @AfterEach
    void endSimulation() {
        sim.close();
    }

    private void await(String what, BooleanSupplier condition) {
        sim.eventually(Duration.ofMinutes(3), what, condition);
    }

    private static RemoteSiteSpec spec(String image, int replicas) {
        return new RemoteSiteSpec("east", "default", "hello", image, replicas);
    }

    private static V1ObjectMeta meta(String name) {
        return new V1ObjectMeta().namespace("default").name(name);
    }

    private static void addKubeconfig(SimCluster hub) {
        hub.create(YamlReader.KUBECTL.objects(World.KUBECONFIG).get(0));
    }

    private static boolean reports(World world, String text) {
        return world.hub().get(SHOP).orElseThrow().toString().contains(text);
    }

    @Test
    void aSiteWaitsForItsPodsIsRepairedAndPrunedAndLeavesNothing() {
        World world = World.in(sim);
        SimCluster hub = world.hub();
        addKubeconfig(hub);
        hub.create(SITE, "shop", spec(World.BROKEN_IMAGE, 2));
        await("it waits", () -> reports(world, "not all replicas are ready"));
        assertThat(hub.isReady(SITE, "shop")).isFalse();

        hub.edit(SITE, "shop", _ -> spec("web:1", 2));
        await("another image ends the wait", () -> hub.isReady(SITE, "shop") && reports(world, "\"readyReplicas\":2"));

        World.patch(world.other(), "/api/v1/namespaces/default/configmaps/shop", "{'data':{'index.html':'by hand'}}");
        await("the page is repaired", () -> world.text().equals(Optional.of("hello")));

        hub.edit(SITE, "shop", _ -> spec("web:1", 0));
        await("the Deployment is pruned", () -> world.replicas() == 0);
        assertThat(world.text()).hasValue("hello");

        hub.delete(SITE, "shop");
        await("the site is gone", () -> hub.get(SHOP).isEmpty());
        assertThat(world.text()).isEmpty();
    }

    @Test
    void anObjectOfSomebodyElseIsNeitherChangedNorDeleted() {
        World world = World.in(sim);
        World.client(world.other())
                .apply(new V1ConfigMap().metadata(meta("shop")).data(Map.of("index.html", "theirs")), "stranger");
        addKubeconfig(world.hub());
        world.hub().create(SITE, "shop", spec("web:1", 1));
        await("the name is refused", () -> reports(world, "NameTaken"));

        world.hub().delete(SITE, "shop");
        await("the site is gone", () -> world.hub().get(SHOP).isEmpty());
        assertThat(world.text()).hasValue("theirs");
    }

    @Test
    void aCopiedPasswordStaysDuringAnOutageAndGoesWithItsSource() {
        KubeApi other = ApiServer.create(sim.scheduler()).as(Caller.ADMIN);
        ClusterClient client = World.client(other);
        var down = new AtomicBoolean();
        SimCluster hub = SimCluster.running(
                sim,
                _ -> RemoteLoginOperator.operator(_ -> {
                    if (down.get()) {
                        throw new KubeApi.NoReplyException("no reply");
                    }
                    return other;
                }));
        addKubeconfig(hub);
        byte[] password = {(byte) 0xff, (byte) 0xfe, 0, 'a'}; // not UTF-8
        V1Secret source = client.apply(new V1Secret().metadata(meta("db")).data(Map.of("password", password)), "user");
        hub.create(RemoteLoginOperator.LOGIN, "app", new RemoteLoginSpec("east", "default", "db"));
        await("the password is copied", () -> hub.isReady(RemoteLoginOperator.LOGIN, "app"));
        assertThat(readCopy(hub)).hasValue(password);

        down.set(true);
        client.delete(source);
        sim.pass(Duration.ofSeconds(90));
        assertThat(readCopy(hub)).hasValue(password);

        down.set(false);
        await("the copy is deleted", () -> readCopy(hub).isEmpty());
    }

    private static Optional<byte[]> readCopy(SimCluster hub) {
        return hub.get(V1Secret.class, "app-login").map(V1Secret::getData).map(data -> data.get("password"));
    }
}
