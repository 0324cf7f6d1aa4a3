package io.operatorlib.enginetests.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.KubeConfig;
import io.operatorlib.internal.kube.ClientJavaKubeApi;
import io.operatorlib.leader.FencingPolicy;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import testsupport.Await;
import testsupport.Programs;

/** A fencing policy on a real kube-apiserver. */
class FencingPolicyIT {
    private static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/default/leases/writer";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final FencingPolicy POLICY = FencingPolicy.of(
                    LeaderElection.lease("writer").namespace("default"), RealSite.ACCOUNT)
            .fencing("", "configmaps");

    @Test
    void onlyThePodThatHoldsTheLeaseCanWriteAndOtherUsersNeedNoLease() throws Exception {
        Path assets = Programs.kubernetes();
        try (var site = new RealSite(assets)) {
            KubeApi a = clientOf(site, "writer-a");
            KubeApi b = clientOf(site, "writer-b");
            for (String document : POLICY.yaml().split("(?m)^---\n")) {
                apply(site.admin(), document);
            }
            ok(site.admin(), Method.POST, LEASE.replace("/writer", ""), "{\"metadata\":{\"name\":\"writer\"}}");
            ok(site.admin(), Method.POST, MAPS, "{\"metadata\":{\"name\":\"page\"}}");
            hold(site.admin(), "writer-a");
            awaitFenced(b, true);
            assertThat(write(a)).as("the holder writes").isEqualTo(200);

            hold(site.admin(), "writer-b");
            awaitFenced(a, true);
            assertThat(write(b)).as("the next holder writes").isEqualTo(200);

            ok(site.admin(), Method.DELETE, LEASE, "{}");
            awaitFenced(a, false); // the policy's cache has seen the deletion
            ok(
                    site.admin(),
                    Method.POST,
                    "/api/v1/namespaces/kube-system/configmaps",
                    "{\"metadata\":{\"name\":\"other\"}}");

            ok(site.admin(), Method.POST, LEASE.replace("/writer", ""), "{\"metadata\":{\"name\":\"writer\"}}");
            awaitFenced(b, true);
        }
    }

    private static KubeApi clientOf(RealSite site, String pod) throws Exception {
        String config = site.kubeconfig(pod, site.port());
        return new ClientJavaKubeApi(ClientBuilder.kubeconfig(KubeConfig.loadKubeConfig(new StringReader(config)))
                .build());
    }

    private static void apply(KubeApi admin, String yaml) {
        boolean binding = yaml.contains("PolicyBinding\n");
        String kind = binding ? "validatingadmissionpolicybindings" : "validatingadmissionpolicies";
        try (var reply = admin.send(
                ApiRequest.of(Method.PATCH, "/apis/admissionregistration.k8s.io/v1/" + kind + "/default.writer-fence")
                        .with("fieldManager", "test")
                        .with("fieldValidation", "Strict")
                        .withBody("application/apply-patch+yaml", yaml))) {
            assertThat(reply.ok()).as(reply.text()).isTrue();
        }
    }

    private static void ok(KubeApi api, Method method, String path, String body) {
        try (var reply = api.send(ApiRequest.of(method, path).withBody("application/json", body))) {
            assertThat(reply.ok()).as(reply.text()).isTrue();
        }
    }

    private static void hold(KubeApi admin, String pod) {
        try (var reply = admin.send(ApiRequest.of(Method.PATCH, LEASE)
                .withBody(
                        "application/merge-patch+json",
                        "{\"spec\":{\"leaseDurationSeconds\":15,\"holderIdentity\":\"" + pod + "_0123\"}}"))) {
            assertThat(reply.ok()).as(reply.text()).isTrue();
        }
    }

    private static int write(KubeApi api) {
        try (var reply = api.send(ApiRequest.of(Method.PATCH, MAPS + "/page")
                .withBody("application/merge-patch+json", "{\"data\":{\"n\":\"" + System.nanoTime() + "\"}}"))) {
            String text = reply.text();
            if (!reply.ok()) {
                assertThat(text).contains("the lease is held by");
            }
            return reply.status();
        }
    }

    private static void awaitFenced(KubeApi pod, boolean fenced) {
        Await.within(Duration.ofSeconds(30)).until(fenced ? "a write is refused" : "a write succeeds", () -> {
            try (var reply = pod.send(ApiRequest.of(Method.PATCH, MAPS + "/page")
                    .withBody("application/merge-patch+json", "{\"data\":{\"n\":\"" + System.nanoTime() + "\"}}"))) {
                boolean refused = reply.status() == 403 || reply.status() == 422;
                if (refused) {
                    assertThat(reply.text()).contains("the lease is held by");
                }
                return fenced ? refused : reply.ok();
            }
        });
    }
}
