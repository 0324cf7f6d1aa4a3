package io.operatorlib.enginetests.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.webhook.UnreadyAddresses;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the Service of conversions leads to pods that are not ready. The test writes the EndpointSlice. */
class UnreadyAddressesTest {
    private static final String SERVICES = "/api/v1/namespaces/default/services";
    private static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
    private static final String READY = "{'serving':true,'terminating':false}";
    private static final String STARTING = "{'serving':false,'terminating':false}";
    private static final String STOPPING = "{'serving':true,'terminating':true}";

    private final World world = new World();
    private final AtomicBoolean ready = new AtomicBoolean();
    private final AtomicInteger writes = new AtomicInteger();

    @BeforeEach
    void install() {
        world.post(
                SERVICES,
                "{'metadata':{'name':'web','annotations':{'operatorlib.io/unready-addresses':'on-demand'}},"
                        + "'spec':{'selector':{'app':'web'},'ports':[{'port':443}]}}");
        world.post(
                SLICES,
                "{'metadata':{'name':'web','labels':{'kubernetes.io/service-name':'web'}},'addressType':'IPv4',"
                        + "'ports':[{'port':9443}],'endpoints':[]}");
        world.server.observe(request -> {
            if (request.mutating() && request.caller().equals("replica")) {
                writes.incrementAndGet();
            }
        });
    }

    @AfterEach
    void end() {
        world.close();
    }

    private void startReplica() {
        var server = ConversionServer.behindService("web").namespace("default").converting(Websites.CONVERSION);
        world.sim.process("replica", () -> world.server.as(Caller.user("replica", Caller.MASTERS)), ports -> {
            var _ = new UnreadyAddresses(ports.environment().kubeApi(), ports.scheduler(), server, ready::get).start();
        });
    }

    private void setPods(String... conditions) {
        String endpoints = IntStream.range(0, conditions.length)
                .mapToObj(i -> "{'addresses':['10.0.0." + (i + 1) + "'],'conditions':" + conditions[i] + "}")
                .collect(Collectors.joining(","));
        world.patch(SLICES + "/web", "{'endpoints':[" + endpoints + "]}");
    }

    private boolean publishesAfter(int seconds) {
        world.sim.pass(Duration.ofSeconds(seconds));
        return Json.flag(world.find(SERVICES + "/web").orElseThrow(), "spec", "publishNotReadyAddresses");
    }

    @Test
    void theFirstReplicasAreReachedUntilAllAreReady() {
        setPods(STARTING, STARTING);
        startReplica();
        assertThat(publishesAfter(1)).isTrue();

        ready.set(true);
        setPods(READY, STARTING);
        assertThat(publishesAfter(30)).isTrue();

        setPods(READY, READY);
        assertThat(publishesAfter(6)).isFalse();
        assertThat(publishesAfter(600)).isFalse();
        assertThat(writes).hasValue(2);
        assertThat(Json.text(world.find(SERVICES + "/web").orElseThrow(), "spec", "selector", "app"))
                .isEqualTo("web");
    }

    @Test
    void aReplicaThatStartsBesideAReadyOneIsReachedOnlyIfItStaysUnready() {
        setPods(READY, STOPPING, STARTING);
        startReplica();
        assertThat(publishesAfter(55)).isFalse();
        assertThat(publishesAfter(11)).isTrue();
    }

    @Test
    void theServiceOpensAgainWhenTheLastReadyPodIsStopping() {
        ready.set(true);
        setPods(READY);
        startReplica();
        assertThat(publishesAfter(6)).isFalse();

        setPods(STOPPING, STARTING);
        assertThat(publishesAfter(6)).isTrue();
    }

    @Test
    void readyPodsWithoutTheWebhooksPortDoNotCount() {
        setPods(READY);
        world.patch(SLICES + "/web", "{'ports':null}");
        startReplica();
        assertThat(publishesAfter(1)).isTrue();
    }

    @Test
    void theFieldStaysAfterARollbackHasRemovedTheAnnotation() {
        setPods(READY, STARTING);
        startReplica();
        assertThat(publishesAfter(70)).isTrue();

        world.patch(SERVICES + "/web", "{'metadata':{'annotations':null}}");
        ready.set(true);
        setPods(READY);

        assertThat(publishesAfter(600)).isTrue();
    }

    @Test
    void whatAManifestHasSetStays() {
        world.patch(SERVICES + "/web", "{'spec':{'publishNotReadyAddresses':true}}");
        ready.set(true);
        setPods(READY, READY);
        startReplica();
        assertThat(publishesAfter(600)).isTrue();
        assertThat(writes).hasValue(0);
    }
}
