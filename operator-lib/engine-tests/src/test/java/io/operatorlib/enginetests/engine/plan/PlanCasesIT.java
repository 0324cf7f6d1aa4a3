package io.operatorlib.enginetests.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Programs;
import testsupport.Slow;

/** Ordinary situations of a plan, on a real API server. Each has a namespace of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Slow
class PlanCasesIT
        implements AdoptionCases,
                OwnerCases,
                FieldCases,
                StatusCases,
                ChildCases,
                RolloutCases,
                JobCases,
                NameCases,
                SecretCases,
                SecretChangeCases,
                PruneCases,
                CleanupCases,
                CombinationCases,
                DryRunCases,
                RecoveryCases,
                MemoryCases {
    private KubeApiServerProcess server;
    private Workshop shop;
    private int number;

    @BeforeAll
    void startServer() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
    }

    @BeforeEach
    void open() {
        shop = Workshop.on(server.api(), "case-" + ++number);
    }

    @Override
    public Workshop shop() {
        return shop;
    }

    /** Only here, because the API server for tests has its OpenAPI documents only over HTTP. */
    @Test
    void anOperatorThatMayNotReadItsCrdKeepsItsNames() {
        var kind = storeWithJavaNames("Hidden");
        var document = ApiRequest.of(ApiRequest.Method.GET, "/openapi/v3/apis/" + kind.apiVersion());
        shop.await(
                "the schema is published",
                () -> server.api().send(document).text().contains("Hidden"));
        shop.forbid("customresourcedefinitions");
        shop.start(NameCases.reporting(kind, "url-1"));

        assertThat(awaitStatus(kind, "url-1")).isEqualTo(NameCases.statusWithJavaNames("url-1"));
    }

    /** Only here, because the API server for tests enforces no quotas. */
    @Test
    void aDryRunMayExceedAQuotaButMustSpecifyWhatItLimits() {
        createPredecessor();
        var quotas = KindRef.assumed("v1", "ResourceQuota");
        shop.create(quotas, "{'metadata':{'name':'full'},'spec':{'hard':{'pods':'1'}}}");
        shop.patchStatus(quotas, "full", "{'hard':{'pods':'1'},'used':{'pods':'1'}}");
        shop.await(
                "the quota is enforced",
                () -> catchThrowable(this::createPredecessor).toString().contains("exceeded quota"));
        startTryingPods();
        assertThat(tryUntilRefused("within-quota")).contains("exceeded quota");
        shop.declare("a", "one");
        shop.awaitOutcome("True");

        shop.create(quotas, "{'metadata':{'name':'limits'},'spec':{'hard':{'limits.cpu':'1'}}}");
        shop.patchStatus(quotas, "limits", "{'hard':{'limits.cpu':'1'},'used':{'limits.cpu':'0'}}");

        assertThat(tryUntilRefused("two")).contains("Forbidden", "must specify limits.cpu");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @AfterAll
    void stopServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }
}
