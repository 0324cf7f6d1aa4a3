package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.TENANT;
import static io.operatorlib.enginetests.engine.systems.Broker.TENANTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The administrator gives the cluster another name, and so each resource another owner key. */
class ChangedOwnerKeyTest {
    private static final Duration SETTLED = Duration.ofMinutes(3);
    private static final String IN_EAST = "east/tenants/default/a/orders";

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private final Map<String, Queue> queues = new TreeMap<>();
    private ExternalKind<Queue> kind = Broker.QUEUE.holdsData().withoutIds();
    private String clusterName = "east";

    /** The name of each queue begins with its owner key, so two keys never compete for a name. */
    private final class PrefixedQueues implements ExternalClient<Queue> {
        @Override
        public Map<String, Queue> list(ExternalCall call) {
            var own = new TreeMap<String, Queue>();
            queues.forEach((name, queue) -> {
                if (name.startsWith(call.owner() + "/")) {
                    own.put(name.substring(call.owner().length() + 1), queue);
                }
            });
            return own;
        }

        @Override
        public void create(ExternalCall call, String name, Queue wanted) {
            queues.put(call.owner() + "/" + name, wanted);
        }

        @Override
        public void update(ExternalCall call, String name, Queue wanted) {
            create(call, name, wanted);
        }

        @Override
        public void delete(ExternalCall call, String name) {
            queues.remove(call.owner() + "/" + name);
        }
    }

    @AfterEach
    void close() {
        sim.close();
    }

    private void startWithTenant() {
        cluster.operator(ports -> {
            var system = ExternalSystem.of(
                            TENANT, "example.com/broker", (name, meta) -> name + "/tenants/" + meta.key())
                    .kind(kind, new PrefixedQueues())
                    .keptIf(_ -> false);
            Operator.named("tenants")
                    .crd(Crd.hub(TENANT))
                    .controller(Controller.of(TENANT)
                            .manages(system)
                            .reconcile(seen -> Broker.planQueues(seen).prune(kind)))
                    .start(ports.environment().clusterName(clusterName));
        });
        sim.pass(SETTLED);
        cluster.create(TENANT, "a", new Spec("", List.of("orders"), 1));
        sim.pass(SETTLED);
    }

    private void restartAs(String name) {
        clusterName = name;
        sim.crash();
        sim.pass(SETTLED);
    }

    private String readStatus() {
        return Json.object(cluster.get(TENANTS + "a").orElseThrow(), "status").toString();
    }

    private void followAdvice() {
        Matcher advice = Pattern.compile("remove the annotation (\\S+) from").matcher(readStatus());
        assertThat(advice.find()).as(readStatus()).isTrue();
        cluster.patch(TENANTS + "a", "{\"metadata\":{\"annotations\":{\"" + advice.group(1) + "\":null}}}");
        sim.pass(SETTLED);
    }

    @Test
    void aTypoCreatesNothingAndItsRevertAsksNothing() {
        startWithTenant();

        restartAs("esat");

        assertThat(cluster.isReady(TENANT, "a")).isFalse();
        assertThat(readStatus()).contains("east/tenants/default/a", "esat/tenants/default/a", "OPERATORLIB_CLUSTER");

        restartAs("east");

        assertThat(cluster.isReady(TENANT, "a")).isTrue();
        assertThat(queues).containsOnlyKeys(IN_EAST);
    }

    @Test
    void aDeletionWaitsForTheRevertAndSparesTheObjectsOfTheOtherKey() {
        startWithTenant();
        queues.put("west/tenants/default/a/orders", new Queue(7));
        restartAs("west");

        cluster.delete(TENANT, "a");
        sim.pass(SETTLED);
        restartAs("east");

        assertThat(cluster.get(TENANTS + "a")).isEmpty();
        assertThat(queues).containsExactly(Map.entry("west/tenants/default/a/orders", new Queue(7)));
    }

    @Test
    void theUserCanAcceptTheNewKeyWhichIsThenGuardedToo() {
        startWithTenant();
        restartAs("west");

        followAdvice();

        assertThat(cluster.isReady(TENANT, "a")).isTrue();
        restartAs("wset");
        assertThat(queues).containsOnlyKeys(IN_EAST, "west/tenants/default/a/orders");
    }

    @Test
    void aResourceThatIsRestoredIntoAClusterWithAnotherNameWaits() {
        startWithTenant();
        JsonObject backup = cluster.get(TENANTS + "a").orElseThrow();
        Json.object(backup, "metadata").keySet().retainAll(List.of("name", "annotations"));
        cluster.delete(TENANT, "a");
        sim.pass(SETTLED);
        queues.put(IN_EAST, new Queue(1));
        restartAs("esat");

        cluster.create(TENANTS.substring(0, TENANTS.length() - 1), backup.toString());
        sim.pass(SETTLED);

        assertThat(cluster.isReady(TENANT, "a")).isFalse();
        restartAs("east");
        assertThat(cluster.isReady(TENANT, "a")).isTrue();
        assertThat(queues).containsOnlyKeys(IN_EAST);
    }

    @Test
    void aResourceThatIsOlderThanTheRecordGetsOne() {
        kind = Broker.QUEUE;
        startWithTenant();
        kind = Broker.QUEUE.holdsData().withoutIds();
        restartAs("east");

        restartAs("esat");

        assertThat(queues).containsOnlyKeys(IN_EAST);
    }
}
