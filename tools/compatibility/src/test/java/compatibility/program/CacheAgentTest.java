package compatibility.program;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Ports;
import io.operatorlib.ResourceKey;
import io.operatorlib.agent.Agents;
import io.operatorlib.agent.Notice;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.linearizability.Action;
import io.operatorlib.testing.linearizability.History;
import io.operatorlib.testing.linearizability.Linearizability;
import io.operatorlib.testing.network.TcpProxy;
import io.operatorlib.testing.network.Traffic;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the agent on this machine's loopback address, with a server that stores one byte. */
@Timeout(60)
class CacheAgentTest {
    private static final String NAME = "shop-0";
    private static final InetSocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final Scheduler scheduler = new MachineScheduler();
    private final KubeApi admin = ApiServer.create(scheduler).as(Caller.ADMIN);

    @Test
    void clientsReachTheServerWhileItsAgentLeads() throws Exception {
        try (var server = new ServerSocket(0, 10, ANY.getAddress());
                var proxy = TcpProxy.start(1)) {
            scheduler.fork("server", () -> serve(server));
            var agent = new CacheAgent(
                    NAME,
                    new Ports(admin, scheduler),
                    new ResourceKey("default", "shop-settings"),
                    ANY,
                    server.getLocalSocketAddress());
            int port = freePort();
            var running = scheduler.fork("agent", () -> run(agent, port));
            assertThat(agent.ready()).isFalse();

            tellThatItIsThePrimary();
            var primary = new CacheAgent.State(true, 1);
            var agents = new Agents(port);
            var addresses = new TreeMap<>(Map.of(NAME, ANY.getHostString()));
            while (!primary.equals(
                    agents.ask(addresses, 1, CacheAgent.State.class).get(NAME))) {
                scheduler.sleep(Duration.ofMillis(20));
            }
            assertThat(agent.ready()).isTrue();

            var way = proxy.open("client", "server", ANY, (InetSocketAddress) agent.address());
            try (var client = new Socket(way.getAddress(), way.getPort())) {
                client.setSoTimeout(10_000);
                whatTheClientSeesIsLinearizable(client);
                proxy.toward("server", "client", Traffic.CUT);
                proxy.between("client", "server", Traffic.delayed(Duration.ofMillis(1), Duration.ZERO));
                assertThat(exchange(client, 'c')).isEqualTo('b');
                proxy.breakOff("client", "server");
            }

            agent.end();
            assertThat(running.join(Duration.ofSeconds(20))).isTrue();
            assertThat(agent.ready()).isFalse();
        }
    }

    private static void whatTheClientSeesIsLinearizable(Socket client) throws IOException {
        var history = new History(System::nanoTime);
        String held = null;
        for (char next : new char[] {'a', 'b'}) {
            long called = history.now();
            int before = exchange(client, next);
            assertThat(before).isEqualTo(held == null ? '-' : held.charAt(0));
            history.answered("client", "byte", new Action.Read(held), called);
            history.answered("client", "byte", new Action.Write(String.valueOf(next)), called);
            held = String.valueOf(next);
        }
        assertThat(Linearizability.violation(history.operations())).isEmpty();
        long called = history.now();
        history.answered("client", "byte", new Action.Read("a"), called);
        assertThat(Linearizability.violation(history.operations()))
                .hasValueSatisfying(
                        stale -> assertThat(stale.operation().action()).isEqualTo(new Action.Read("a")));
    }

    private void tellThatItIsThePrimary() {
        var told = Notice.write(new V1ConfigMap(), new CacheAgent.Settings(1, NAME));
        var data = new JsonObject();
        told.getData().forEach(data::addProperty);
        var request = ApiRequest.of(ApiRequest.Method.POST, "/api/v1/namespaces/default/configmaps")
                .withBody("application/json", "{\"metadata\": {\"name\": \"shop-settings\"}, \"data\": " + data + "}");
        try (var reply = admin.send(request)) {
            assertThat(reply.ok()).isTrue();
        }
    }

    private void run(CacheAgent agent, int port) {
        try {
            Agents.run(agent, NAME, new InetSocketAddress(ANY.getAddress(), port), scheduler);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, ANY.getAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Answers each byte with the one before. */
    private static void serve(ServerSocket server) {
        try (Socket client = server.accept()) {
            InputStream in = client.getInputStream();
            int held = '-';
            for (int next = in.read(); next >= 0; next = in.read()) {
                client.getOutputStream().write(held);
                held = next;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int exchange(Socket client, char next) throws IOException {
        client.getOutputStream().write(next);
        return client.getInputStream().read();
    }
}
