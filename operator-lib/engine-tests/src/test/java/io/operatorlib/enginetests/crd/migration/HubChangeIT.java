package io.operatorlib.enginetests.crd.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.FreePorts;
import testsupport.Programs;

@Execution(ExecutionMode.CONCURRENT)
class HubChangeIT extends HubChangeCases {
    private static final AtomicInteger GROUPS = new AtomicInteger();
    private static KubeApiServerProcess server;

    private final Scheduler scheduler = new RealScheduler();
    private final int port;

    HubChangeIT() throws IOException {
        super("case" + GROUPS.incrementAndGet() + ".example.com");
        port = FreePorts.pick();
    }

    @BeforeAll
    static void startServer() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
    }

    @AfterAll
    static void stopServer() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        stopOperator();
    }

    @Override
    public boolean warnsOfBrokenRules() {
        return true;
    }

    @Override
    KubeApi api() {
        return server.api();
    }

    @Override
    Scheduler scheduler() {
        return scheduler;
    }

    @Override
    RunningOperator start(Operator operator, UnaryOperator<KubeApi> network) {
        return operator.withoutHttpServer().serve(OperatorEnvironment.of(network.apply(api())));
    }

    @Override
    String route(Conversion<?, ?> conversion) {
        return "https://127.0.0.1:" + port;
    }

    @Test
    void aShortNameThatIsTakenStopsNeitherARestartNorARollback() throws InterruptedException {
        Operator next = operator(notes.first().revision(2).shortNames("note"));
        upgrade(operator(notes.first()));
        upgrade(next);
        await(() -> assertThat(installed().json().toString()).contains("ShortNamesConflict"));

        upgrade(next);
        upgrade(operator(notes.first()));
    }

    @Test
    void anOperatorThatOnlyChecksItsCrdServesItsHubInTheInstalledOne() throws InterruptedException {
        storeInV1();
        upgrade(converting(notes.prepared()));

        launch(
                converting(notes.promoted()).crdPolicy(CrdPolicy.CHECK).controller(Notes.controller(notes.v2())),
                api -> api);

        awaitReconciledIn("v2", "full");
        assertThat(installed().storage()).isEqualTo("v1");
    }

    @Test
    void admissionDoesNotWaitForAPromotionThatTheOperatorMayNotMake() throws InterruptedException {
        storeInV1();
        upgrade(converting(notes.added()));
        await(() -> assertThat(installed().served()).contains("v2"));

        // the name is also that of the webhook configuration, which the other tests must not share
        launch(
                converting(Operator.named("frozen-notes"), notes.promoted())
                        .admission(AdmissionWebhook.of(notes.v2())
                                .validates(_ -> Verdict.allow().deny("spec", "the notes are frozen")))
                        .controller(Notes.controller(notes.v2())),
                HubChangeIT::reportCrdsAsReadOnly);

        var size = new AtomicInteger(1);
        await(() -> assertThatThrownBy(() -> patch("plain", "{spec: {size: " + size.incrementAndGet() + "}}"))
                .hasMessageContaining("the notes are frozen"));
        assertThat(installed().storage()).isEqualTo("v1");
    }

    private static KubeApi reportCrdsAsReadOnly(KubeApi api) {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return request.path().endsWith("/selfsubjectaccessreviews")
                                && request.body().contains("customresourcedefinitions")
                                && request.body().contains("patch")
                        ? ApiResponse.of(201, "{\"status\": {\"allowed\": false}}")
                        : api.send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        };
    }
}
