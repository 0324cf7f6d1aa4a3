package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.etcd.FailedSteps;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The condition Ready while the API server or a webhook refuses a write. */
final class RefusedWritesTest {
    private final ClusterFixture cluster = new ClusterFixture("{'size':3,'version':'3.6.18'}");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Create Pod db-a       | InternalError         | 1 | ObjectRefused
            Create Pod db-a       | PolicyError           | 1 | ObjectRefused
            Create Pod db-a       | NotFound              | 1 | ObjectRefused
            Create Pod db-a       | RequestEntityTooLarge | 1 | ObjectRefused
            Create Pod db-a       | Timeout               | 1 | Bootstrapping
            Create Pod db-a       | Timeout               | 5 | ObjectRefused
            Apply Service db      | AlreadyExists         | 1 | Bootstrapping
            Apply Service db      | AlreadyExists         | 5 | ObjectRefused
            Patch Pod db-a        | InternalError         | 5 | ObjectRefused
            Perform an action     | InternalError         | 9 | Bootstrapping
            """)
    void everyLastingRefusalIsNamed(String step, String reason, int times, String expected) {
        cluster.lastOutcome = FailedSteps.of(plan -> addStep(plan, step), reason, "the webhook says no")
                .repeated(times, ClusterFixture.NOW);

        assertThat(cluster.reason("Ready")).isEqualTo("False " + expected);
        assertThat(cluster.message("Ready").contains("the webhook says no"))
                .isEqualTo(expected.equals("ObjectRefused"));
    }

    private static Plan<Object> addStep(Plan<Object> plan, String step) {
        return switch (step) {
            case "Create Pod db-a" -> plan.create(new V1Pod().metadata(FailedSteps.named("db-a")));
            case "Apply Service db" -> plan.apply(new V1Service().metadata(FailedSteps.named("db")));
            case "Patch Pod db-a" ->
                plan.patch(new V1Pod().metadata(FailedSteps.named("db-a").uid("uid")), Map.of());
            case "Perform an action" -> plan.run(new ExternalAction() {});
            default -> throw new IllegalArgumentException(step);
        };
    }

    @Test
    void aPodThatAPolicyRefusesNamesTheFieldsToChange() {
        cluster.lastOutcome = FailedSteps.of(
                        plan -> plan.create(new V1Pod().metadata(FailedSteps.named("db-a"))), "Forbidden", "no")
                .repeated(1, ClusterFixture.NOW);

        assertThat(cluster.message("Ready")).contains("spec.resources", "spec.pod.ids");
    }

    @ParameterizedTest
    @CsvSource({"db-ca, true", "db-client, true", "db-operator-user, false"})
    void aUsersSecretWithTheNameOfACertificateNeedNotBeDeleted(String secret, boolean ofCertificate) {
        cluster.lastOutcome = FailedSteps.of(
                        plan -> plan.create(new V1Secret().metadata(FailedSteps.named(secret))),
                        "AlreadyExists",
                        "it exists")
                .repeated(5, ClusterFixture.NOW);

        assertThat(cluster.message("Ready").contains("another name, or name your own certificates in spec.tls.secrets"))
                .isEqualTo(ofCertificate);
    }

    @Test
    void aClusterThatServesStaysReadyAndNamesTheRefusal() {
        cluster.formed().known().lastOutcome = FailedSteps.of(
                        plan -> plan.apply(new V1Service().metadata(FailedSteps.named("db-client"))),
                        "Forbidden",
                        "over quota")
                .repeated(1, ClusterFixture.NOW);

        assertThat(cluster.reason("Ready")).startsWith("True");
        assertThat(cluster.message("Ready")).contains("over quota");
    }
}
