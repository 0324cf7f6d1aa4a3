package compatibility.program;

import compatibility.program.CacheAgent.Members;
import io.operatorlib.Operator;
import io.operatorlib.Ports;
import io.operatorlib.conversion.ConversionReviews;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ShippedRole;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * A simulated cluster with the operator, and a simulated DNS.
 *
 * @param records the targets of the host names
 */
record CacheWorld(Sim sim, SimCluster cluster, SortedMap<String, String> records) {
    static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/default/leases/cache-operator";

    /** A world with one process of the operator, which may only do what its account may do. */
    static CacheWorld restricted(Sim sim, ShippedRole role) {
        return started(begin(sim, role.cluster(sim)));
    }

    /** A world with one process of the operator. */
    static CacheWorld alone(Sim sim) {
        return started(begin(sim, SimCluster.in(sim, SimCluster.OPERATOR)));
    }

    private static CacheWorld started(CacheWorld world) {
        world.cluster.operator(ports -> {
            var unused = world.operator(ports).start(new Ports(ports.kubeApi(), ports.scheduler()));
        });
        return world;
    }

    /** A world with two replicas of the operator, one of which leads. */
    static CacheWorld replicated(Sim sim) {
        var world = begin(sim, SimCluster.in(sim, SimCluster.OPERATOR));
        world.cluster.replicas(ports -> {
            LeaderElection election = CacheOperator.ELECTION.as(ports.incarnation());
            var unused =
                    world.operator(ports).leaderElection(election).start(new Ports(ports.kubeApi(), ports.scheduler()));
        });
        return world;
    }

    private static CacheWorld begin(Sim sim, SimCluster cluster) {
        var world = new CacheWorld(sim, cluster, new ConcurrentSkipListMap<>());
        var reviews = ConversionReviews.of(List.of(Cache.CONVERSION));
        world.cluster.server().webhooks((webhook, review) -> reviews.answer(review));
        return world;
    }

    private Operator operator(SimPorts ports) {
        return CacheOperator.operator(dns(ports), seen -> new Members(new TreeMap<>()));
    }

    private Dns dns(SimPorts ports) {
        return new Dns() {
            @Override
            public SortedSet<String> hosts(String target) {
                return ports.call("hosts of " + target, () -> hostsOf(target));
            }

            @Override
            public String target(String host) {
                return ports.call("target of " + host, () -> records.getOrDefault(host, ""));
            }

            @Override
            public void publish(String host, String target, Duration timeout) {
                var unused = ports.effect("publish host " + host, () -> records.put(host, target), CacheWorld::noReply);
            }

            @Override
            public void withdraw(String host, Duration timeout) {
                var unused = ports.effect("withdraw host " + host, () -> records.remove(host), CacheWorld::noReply);
            }
        };
    }

    private static UncheckedIOException noReply() {
        return new UncheckedIOException(new IOException("no reply"));
    }

    SortedSet<String> hostsOf(String target) {
        return records.entrySet().stream()
                .filter(record -> record.getValue().equals(target))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
