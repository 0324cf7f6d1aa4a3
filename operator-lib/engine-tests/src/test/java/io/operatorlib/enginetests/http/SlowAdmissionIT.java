package io.operatorlib.enginetests.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.Elector;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** A third party's webhook that fails open is down, and an administrator gives the operator a Lease that outlasts it. */
@Slow
@SuppressWarnings("InlineFormatString") // the long template would hide the test
class SlowAdmissionIT {
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases/";

    /** Each write of a ConfigMap in the namespace default succeeds after 6 seconds. */
    private static final String POLICY = """
            {"metadata": {"name": "policy"}, "webhooks": [{
              "name": "policy.example.com", "failurePolicy": "Ignore", "timeoutSeconds": 6, "sideEffects": "None",
              "admissionReviewVersions": ["v1"], "clientConfig": {"url": "https://127.0.0.1:%d"},
              "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}},
              "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "resources": ["configmaps"], "operations": ["CREATE", "UPDATE"]}]}]}
            """;

    /** An operator with a short Lease, whose process also holds a second Lease. */
    static final class Program {
        public static void main(String[] arguments) {
            var environment = OperatorEnvironment.detect();
            var _ = Elector.start(
                    LeaderElection.lease("other"),
                    environment,
                    _ -> environment.scheduler().sleep(Duration.ofDays(1)));
            PageOperator.plain()
                    .crd(Crd.hub(PageOperator.PAGE))
                    .leaderElection(LeaderElection.lease(PageOperator.NAME).leaseDuration(Duration.ofSeconds(7)))
                    .withoutHttpServer()
                    .run(arguments);
        }
    }

    @Test
    void theConditionNamesTheLeaseAndTheVariableChangesOnlyThatLease(@TempDir Path folder) throws Exception {
        try (var server = new KubeApiServerProcess(Programs.kubernetes());
                var silent = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
            KubeApi api = server.api();
            Command operator = Command.java(Program.class)
                    .env("KUBECONFIG", Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig()))
                    .env("POD_NAMESPACE", "default")
                    .env("POD_NAME", "only");
            send(
                    api,
                    ApiRequest.of(Method.POST, "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations")
                            .withBody("application/json", POLICY.formatted(silent.getLocalPort())));

            try (ChildProcess first = operator.start()) {
                var page = PageClients.apply(PageOperator.PAGE, "a", "text");
                Await.until("the CRD is served", () -> send(api, page).has("spec"), first::output);
                Await.until("the write fails", () -> readReconciled(api).startsWith("NoReply"), first::output);
                assertThat(readReconciled(api))
                        .contains(
                                "left of the operator's Lease", "slow admission webhook", "OPERATORLIB_LEASE_SECONDS");
                assertThat(readSeconds(api, PageOperator.NAME)).isEqualTo(7);
            }
            send(api, ApiRequest.of(Method.DELETE, LEASES + "other"));

            try (ChildProcess second =
                    operator.env("OPERATORLIB_LEASE_SECONDS", 30).start()) {
                Await.until("the write succeeds", () -> readReconciled(api).startsWith("Reconciled"), second::output);
                assertThat(readSeconds(api, PageOperator.NAME)).isEqualTo(30);
                assertThat(readSeconds(api, "other")).isEqualTo(15);
            }
        }
    }

    private static long readSeconds(KubeApi api, String lease) {
        return Json.number(0, send(api, ApiRequest.of(Method.GET, LEASES + lease)), "spec", "leaseDurationSeconds");
    }

    private static String readReconciled(KubeApi api) {
        JsonObject page = send(api, ApiRequest.of(Method.GET, PageClients.path(PageOperator.PAGE) + "/a"));
        return Json.objects(page, "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals("Reconciled"))
                .map(condition -> Json.text(condition, "reason") + ": " + Json.text(condition, "message"))
                .findFirst()
                .orElse("");
    }

    private static JsonObject send(KubeApi api, ApiRequest request) {
        try (ApiResponse response = api.send(request)) {
            return response.ok() ? Json.parse(response.text()) : new JsonObject();
        }
    }
}
