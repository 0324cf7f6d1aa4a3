package io.operatorlib.enginetests.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;

/**
 * No request fails while two replicas with a conversion and closed admission meet bursts, idle connections, rolling upgrades and a drain.
 * {@code tools/real-cluster --webhooks} runs it.
 */
class WebhookSoakNightly {
    /** By default the JDK closes an idle connection after 30 to 40 seconds, and the API server after 90. */
    private static final List<Integer> IDLE_SECONDS = List.of(5, 30, 40, 100);

    private static final int UPGRADES = 5;
    private static final String DEPLOYMENT = "deployment/" + PageOperator.NAME;

    @Test
    void noRequestFails(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        try (var nodes = new PagesOnNodes(folder)) {
            nodes.start(findClassPath());
            KubeApi api = KubeApis.fromKubeconfig(nodes.kubeconfig());
            awaitTwoReplicas(nodes);
            Await.until("the webhooks answer", () -> isAdmitted(api));
            try (var clients = new PageClients(api);
                    ApiWatch lease = watchLease(api)) {
                var gaps = new LeaseGaps(lease);
                for (int seconds : IDLE_SECONDS) {
                    run(clients, "a burst", clients::burst);
                    Await.pause(Duration.ofSeconds(seconds));
                    run(clients, "work after " + seconds + " idle seconds", () -> Await.pause(Duration.ofSeconds(2)));
                    gaps.read();
                }
                for (int upgrade = 1; upgrade <= UPGRADES; upgrade++) {
                    run(clients, "a rolling upgrade with a burst", () -> upgrade(nodes, clients));
                    gaps.read();
                }
                run(clients, "a drain of the leader's node", () -> drainLeader(nodes));
                gaps.read();

                System.out.printf(
                        "%d of %d requests failed; the longest of %d handovers of the Lease took %d ms%n",
                        clients.failures().size(), clients.requests(), gaps.handovers, gaps.longest.toMillis());
                assertThat(clients.failures()).isEmpty();
                assertThat(gaps.handovers).isGreaterThan(UPGRADES);
                assertThat(gaps.longest).isLessThan(LeaderElection.RETRY.multipliedBy(2));
            }
        }
    }

    private static List<String> findClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty() && Files.exists(Path.of(entry)))
                .toList();
    }

    private static boolean isAdmitted(KubeApi api) {
        try (ApiResponse response = api.send(PageClients.apply(PageOperator.OLD_PAGE, "first", "a"))) {
            return response.ok();
        }
    }

    private static void run(PageClients clients, String what, Runnable step) {
        int requests = clients.requests();
        int failures = clients.failures().size();
        clients.workDuring(step);
        System.out.printf(
                "%s: %d of %d requests failed; the slowest other one took %d ms%n",
                what, clients.failures().size() - failures, clients.requests() - requests, clients.takeSlowestMillis());
    }

    private static void upgrade(PagesOnNodes nodes, PageClients clients) {
        nodes.kubectl("rollout", "restart", DEPLOYMENT);
        Await.until(
                "an old pod is being deleted",
                () -> !nodes.kubectl("get", "pods", "-o", "jsonpath={..deletionTimestamp}")
                        .isEmpty());
        clients.burst();
        awaitTwoReplicas(nodes);
    }

    private static void drainLeader(PagesOnNodes nodes) {
        String holder = nodes.kubectl("get", "lease", PageOperator.NAME, "-o", "jsonpath={.spec.holderIdentity}");
        String pod = holder.substring(0, holder.indexOf('_'));
        nodes.kubectl("drain", nodes.kubectl("get", "pod", pod, "-o", "jsonpath={.spec.nodeName}"));
        awaitTwoReplicas(nodes);
    }

    private static void awaitTwoReplicas(PagesOnNodes nodes) {
        nodes.kubectl("rollout", "status", DEPLOYMENT, "--timeout=4m");
        Await.until(
                "the old pods are gone",
                () -> nodes.kubectl("get", "pods", "-o", "name").lines().count() == 2);
    }

    private static ApiWatch watchLease(KubeApi api) {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/" + PageOperator.NAME + "/leases";
        return api.watch(ApiRequest.of(ApiRequest.Method.GET, leases).with("watch", "true"));
    }

    /** Measures each handover, from the last write of one leader to the first of the next. All nodes have one clock. */
    private static final class LeaseGaps {
        private final ApiWatch lease;
        private JsonObject last = new JsonObject();
        private int handovers;
        private Duration longest = Duration.ZERO;

        LeaseGaps(ApiWatch lease) {
            this.lease = lease;
        }

        void read() throws InterruptedException {
            while (lease.next(Duration.ofMillis(200)) instanceof ApiWatch.Line line) {
                JsonObject spec = Json.object(Json.parse(line.json()), "object", "spec");
                if (last.has("renewTime") && !spec.get("leaseTransitions").equals(last.get("leaseTransitions"))) {
                    handovers++;
                    Duration gap = Duration.between(renewed(last), renewed(spec));
                    longest = gap.compareTo(longest) > 0 ? gap : longest;
                }
                last = spec;
            }
        }

        private static Instant renewed(JsonObject spec) {
            return Instant.parse(Json.text(spec, "renewTime"));
        }
    }
}
