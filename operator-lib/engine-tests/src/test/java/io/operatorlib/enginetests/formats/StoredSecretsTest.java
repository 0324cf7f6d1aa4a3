package io.operatorlib.enginetests.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Today's library on generated Secrets without an owner that lack some of today's annotations. Backups bring these forms back. */
class StoredSecretsTest {
    record Spec(boolean paused, String rotate) {}

    record Status() {}

    private static final Kind<Spec, Status> VAULT = Kind.of("example.com", "v1", "Vault", Spec.class, Status.class);
    private static final String VAULTS = "/apis/example.com/v1/namespaces/default/vaults/";
    private static final String PASSWORD = "c3RvcmVk";
    private static final Duration SETTLING = Duration.ofMinutes(1);

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.running(
            sim,
            _ -> Operator.named("vaults")
                    .crd(Crd.hub(VAULT))
                    .controller(Controller.of(VAULT).owns(V1Secret.class).reconcile(StoredSecretsTest::reconcile)));

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var login = GeneratedSecret.of(new V1Secret().metadata(seen.ownedMeta("login")))
                .password("password")
                .retained()
                .rotatedPer(seen.spec().rotate());
        return seen.spec().paused()
                ? Plan.of(new Status())
                : Plan.of(new Status()).generate(login);
    }

    @BeforeEach
    void createAPausedResource() {
        cluster.create(VAULT, "first", new Spec(true, ""));
        sim.pass(SETTLING);
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void aSecretThatNamesOnlyAUidIsGivenToThatResourceAlone() {
        String uid = Json.uid(cluster.get(VAULTS + "first").orElseThrow());
        store("vaults", "{'operatorlib.io/generated-keys':'password','operatorlib.io/generated-for':'" + uid + "'}");

        cluster.create(VAULT, "second", new Spec(false, ""));
        sim.pass(SETTLING);
        assertThat(StoredFiles.readReconciledReason(cluster, VAULTS + "second")).isEqualTo("AlreadyExists");

        resume("");
        assertThat(StoredFiles.readReconciledReason(cluster, VAULTS + "first")).isEqualTo("Reconciled");
        assertThat(readPassword()).isEqualTo(PASSWORD);
    }

    /** Only the managed fields tell the operator's Secret from one that a user has supplied. */
    @ParameterizedTest
    @CsvSource({"vaults, true", "kubectl-create, false"})
    void aSecretWithoutGeneratedKeysKeepsItsValueAndIsRotatedIfTheOperatorHasMadeIt(String manager, boolean rotates) {
        store(manager, "{}");

        resume("");
        assertThat(StoredFiles.readReconciledReason(cluster, VAULTS + "first")).isEqualTo("Reconciled");
        assertThat(readPassword()).isEqualTo(PASSWORD);

        resume("again");
        assertThat(!readPassword().equals(PASSWORD)).isEqualTo(rotates);
    }

    private void store(String manager, String annotations) {
        JsonObject secret =
                Json.parse("""
                {'apiVersion':'v1','kind':'Secret','type':'Opaque','data':{'password':'%s'},
                 'metadata':{'name':'login','namespace':'default','uid':'login','creationTimestamp':'2026-01-01T00:00:00Z','annotations':%s,
                   'managedFields':[{'manager':'%s','operation':'Update','apiVersion':'v1','fieldsType':'FieldsV1',
                                     'fieldsV1':{'f:data':{'.':{},'f:password':{}},'f:type':{}}}]}}
                """.formatted(PASSWORD, annotations, manager).replace('\'', '"'));
        StoredFiles.put(cluster, List.of(secret));
        sim.pass(SETTLING);
    }

    private void resume(String rotate) {
        cluster.edit(VAULT, "first", _ -> new Spec(false, rotate));
        sim.pass(SETTLING);
    }

    private String readPassword() {
        return Json.text(cluster.get("/api/v1/namespaces/default/secrets/login").orElseThrow(), "data", "password");
    }
}
