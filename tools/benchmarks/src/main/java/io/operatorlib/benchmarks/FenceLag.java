package io.operatorlib.benchmarks;

import io.operatorlib.KubeApis;
import io.operatorlib.leader.FencingPolicy;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Measures how long a {@link FencingPolicy} still accepts the writes of a former leader after the Lease has changed hands.
 * It runs on the kube-apiserver that {@code KUBEBUILDER_ASSETS} names.
 */
public final class FenceLag {
    private static final int HANDOVERS = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final LeaderElection ELECTION =
            LeaderElection.lease("writer").namespace("default");
    private static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/default/leases/writer";
    private static final String PAGE = "/api/v1/namespaces/default/configmaps/page";

    private FenceLag() {}

    public static void main(String[] args) throws Exception {
        String assets = Objects.requireNonNull(
                System.getenv("KUBEBUILDER_ASSETS"), "export KUBEBUILDER_ASSETS=$(tools/kubernetes-binaries)");
        try (var server = new KubeApiServerProcess(Path.of(assets))) {
            String manifest = FencingPolicy.of(ELECTION, "default:writer")
                    .fencing("", "configmaps")
                    .yaml();
            for (String document : manifest.split("(?m)^---\n")) {
                String kind = document.contains("PolicyBinding\n") ? "policybindings" : "policies";
                apply(
                        server.api(),
                        "/apis/admissionregistration.k8s.io/v1/validatingadmission" + kind + "/default.writer-fence",
                        document);
            }
            List<KubeApi> pods = List.of(asPod(server, "pod-0"), asPod(server, "pod-1"));
            var lags = new ArrayList<Duration>();
            for (int round = 0; round <= HANDOVERS; round++) {
                apply(server.api(), LEASE, """
                        {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: writer},
                         spec: {leaseDurationSeconds: 15, holderIdentity: pod-%d_0123}}""".formatted(round % 2));
                lags.add(writeUntil(false, pods.get(1 - round % 2)));
                writeUntil(true, pods.get(round % 2));
            }
            lags.remove(0); // the first round waits for the policy to be loaded
            Collections.sort(lags);
            System.out.printf(
                    "%d handovers: the first refusal after %.1f ms (median), %.1f ms (maximum); the election's margin is %d ms%n",
                    HANDOVERS,
                    lags.get(HANDOVERS / 2).toNanos() / 1e6,
                    lags.get(HANDOVERS - 1).toNanos() / 1e6,
                    ELECTION.margin().toMillis());
        }
        System.exit(0); // the HTTP client's threads would keep it alive
    }

    /** A client that impersonates the service account in that pod. */
    private static KubeApi asPod(KubeApiServerProcess server, String pod) throws IOException {
        String user = "as: 'system:serviceaccount:default:writer', as-groups: ['system:masters'],"
                + " as-user-extra: {authentication.kubernetes.io/pod-name: [" + pod + "]}, token:";
        Path file = Files.createTempFile("kubeconfig", "");
        file.toFile().deleteOnExit();
        return KubeApis.fromKubeconfig(
                Files.writeString(file, server.kubeconfig().replace("token:", user)));
    }

    private static Duration writeUntil(boolean accepted, KubeApi pod) {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < TIMEOUT.toNanos()) {
            String page =
                    "{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {n: '" + System.nanoTime() + "'}}";
            try (var reply = pod.send(applying(PAGE, page))) {
                if (reply.ok() == accepted) {
                    return Duration.ofNanos(System.nanoTime() - begin);
                }
            }
        }
        throw new IllegalStateException("no write was " + (accepted ? "accepted" : "refused") + " within " + TIMEOUT);
    }

    private static void apply(KubeApi api, String path, String yaml) {
        try (var reply = api.send(applying(path, yaml))) {
            if (!reply.ok()) {
                throw new IllegalStateException(reply.text());
            }
        }
    }

    private static ApiRequest applying(String path, String yaml) {
        return ApiRequest.of(Method.PATCH, path)
                .with("fieldManager", "benchmark")
                .withBody("application/apply-patch+yaml", yaml);
    }
}
