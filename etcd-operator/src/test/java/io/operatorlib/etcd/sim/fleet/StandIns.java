package io.operatorlib.etcd.sim.fleet;

import com.google.common.reflect.Reflection;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdIntegrity;
import io.operatorlib.etcd.Membership;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.SimCluster;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The clusters of the namespace "fleet". They are too many for the model of etcd, so their pods have only a status, and reads get fixed answers. */
final class StandIns {
    static final String NAMESPACE = "fleet";

    private static final String PODS = "/api/v1/namespaces/fleet/pods";
    private static final Duration ROUND_TRIP = Duration.ofMillis(3);

    /** The real client waits so long for a member that does not answer. */
    private static final Duration SILENCE = Duration.ofMillis(1500);

    /** Whether one member of each cluster is silent. */
    boolean zoneIsDown;

    /** How long a member needs to hash its data. */
    Duration hashing = Duration.ZERO;

    /** The most hashes that were computed at a time. */
    int mostHashes;

    private int hashes;
    private int addresses;

    /** Reports each new pod as running and ready. */
    void startPods(SimCluster cluster, Instant now) {
        for (JsonObject pod : cluster.list(PODS)) {
            if (Json.text(pod, "status", "podIP").isEmpty()) {
                String address = "10.9." + addresses / 200 + "." + (1 + addresses % 200);
                addresses++;
                cluster.patch(PODS + "/" + Json.text(pod, "metadata", "name") + "/status", """
                        {"status": {"phase": "Running", "podIP": "%2$s", "podIPs": [{"ip": "%2$s"}], "startTime": "%1$s",
                         "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "%1$s"},
                                        {"type": "Ready", "status": "True", "lastTransitionTime": "%1$s"}],
                         "containerStatuses": [{"name": "etcd", "image": "etcd", "imageID": "", "ready": true, "started": true,
                                                "restartCount": 0, "state": {"running": {"startedAt": "%1$s"}}}]}}
                        """.formatted(
                                now.truncatedTo(ChronoUnit.SECONDS), address));
            }
        }
    }

    /** A client that answers for these clusters, and passes all other calls to the model. */
    Etcd clientBeside(Etcd model, Scheduler scheduler) {
        return Reflection.newProxy(Etcd.class, (proxy, method, arguments) -> {
            if (Set.of("with", "preferring").contains(method.getName())) {
                return proxy;
            }
            if (Arrays.toString(arguments).contains("." + NAMESPACE + ".svc")) {
                return answer(method.getName(), arguments, scheduler);
            }
            try {
                return method.invoke(model, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private Object answer(String method, Object[] arguments, Scheduler scheduler) {
        if (method.equals("integrity")) {
            return new Hashes((Etcd.Endpoint) arguments[0], scheduler);
        }
        if (arguments.length != 2 || !(arguments[1] instanceof List<?> endpoints)) {
            throw new EtcdException(EtcdException.Reason.REFUSED, "a stand-in cannot " + method);
        }
        List<Etcd.Endpoint> all = endpoints.stream()
                .map(Etcd.Endpoint.class::cast)
                .sorted(Comparator.comparing(Etcd.Endpoint::peerUrl))
                .toList();
        List<Etcd.Endpoint> serving = zoneIsDown ? all.subList(0, all.size() - 1) : all;
        sleep(scheduler, zoneIsDown ? SILENCE : ROUND_TRIP);
        return switch (method) {
            case "observe" ->
                new Membership(
                        (Long) arguments[0],
                        id(all.get(0)),
                        all.stream()
                                .map(one -> member(one, serving.contains(one)))
                                .toList());
            case "version" -> new ClusterVersion(6, false);
            case "databases" ->
                serving.stream()
                        .map(one -> new Etcd.Database(id(one), 20_480, 20_480, 1, false))
                        .toList();
            default -> List.of();
        };
    }

    private static Membership.Member member(Etcd.Endpoint one, boolean serves) {
        return new Membership.Member(
                id(one),
                one.peerUrl().replaceAll(".*//|[.].*", ""),
                one.peerUrl(),
                true,
                false,
                serves ? new Membership.Serving("3.6.18", List.of()) : new Membership.Silent("no answer"));
    }

    private static long id(Etcd.Endpoint member) {
        return Integer.toUnsignedLong(member.peerUrl().hashCode());
    }

    private static void sleep(Scheduler scheduler, Duration time) {
        try {
            scheduler.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new EtcdException(EtcdException.Reason.NO_ANSWER, "interrupted");
        }
    }

    private final class Hashes implements EtcdIntegrity {
        private final Etcd.Endpoint member;
        private final Scheduler scheduler;

        Hashes(Etcd.Endpoint member, Scheduler scheduler) {
            this.member = member;
            this.scheduler = scheduler;
        }

        @Override
        public long revision() {
            return 1;
        }

        @Override
        public Hash hash(long revision, Duration atMost) {
            mostHashes = Math.max(mostHashes, ++hashes);
            try {
                sleep(scheduler, hashing);
            } finally {
                hashes--;
            }
            return new Hash(id(member), 1, 0, 1);
        }

        @Override
        public void disarm(Duration atMost) {}
    }
}
