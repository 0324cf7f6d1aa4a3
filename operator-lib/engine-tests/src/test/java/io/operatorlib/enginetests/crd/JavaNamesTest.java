package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Resources of an operator that wrote all its classes under their Java names. {@code java-names.yaml} has the CRDs that 0.6.0 printed
 * for such an operator, from {@link Spec}, {@link Status} and {@link BeanStatus}.
 */
class JavaNamesTest {
    enum Phase {
        @JsonProperty("running")
        RUNNING
    }

    record Spec(@JsonProperty("host_name") @Nullable String hostName) {}

    record Status(
            @JsonProperty("public_url") String publicUrl,
            @JsonIgnore @Nullable String databaseId,
            Phase phase) {}

    static final class BeanStatus {
        @JsonProperty("public_url")
        @Nullable
        String publicUrl;

        @JsonIgnore
        @Nullable
        String databaseId;
    }

    // the same classes after the change that the refusal of the start asks for

    enum AliasedPhase {
        @JsonAlias("running")
        RUNNING
    }

    record AliasedSpec(@JsonAlias("host_name") @Nullable String hostName) {}

    record AliasedStatus(
            @JsonAlias("public_url") String publicUrl,
            @Nullable String databaseId,
            AliasedPhase phase) {}

    static final class AliasedBeanStatus {
        @JsonAlias("public_url")
        @Nullable
        String publicUrl;

        @Nullable
        String databaseId;
    }

    private static final Kind<Spec, Status> SITE = kind("Site", Spec.class, Status.class);
    private static final Kind<Spec, BeanStatus> SHOP = kind("Shop", Spec.class, BeanStatus.class);
    private static final ResourceKey KEY = new ResourceKey("default", "a");
    private static final String STORED = "{'publicUrl':'before','databaseId':'db-17'}";
    private static final String SITE_STORED = "{'publicUrl':'before','databaseId':'db-17','phase':'RUNNING'}";

    private final Sim sim = Sim.seeded(1);
    private final KubeApi api = ApiServer.create(sim.scheduler()).as(Caller.ADMIN);
    private final KubeClient client = new KubeClient(api);

    @AfterEach
    void close() {
        sim.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "APPLY | {'hostName':'java'}                       | java",
                "CHECK | {'hostName':'java'}                       | java",
                "APPLY | {'host_name':'jackson'}                   | jackson",
                "APPLY | {'hostName':'same','host_name':'same'}    | same",
                "APPLY | {'hostName':'java','host_name':'jackson'} | jackson",
            })
    void unchangedRecordsAreReadUnderBothNamesAndKeepTheirStatus(CrdPolicy policy, String spec, String host) {
        store(SITE, spec, SITE_STORED);

        start(Operator.named("sites")
                .crd(Crd.hub(SITE))
                .crdPolicy(policy)
                .controller(Controller.of(SITE).reconcile(seen -> {
                    Status before = seen.status().orElseThrow();
                    return Plan.of(
                            new Status("https://" + seen.spec().hostName(), before.databaseId(), before.phase()));
                })));

        assertThat(status(SITE))
                .isEqualTo(json("{'publicUrl':'https://" + host + "','databaseId':'db-17','phase':'RUNNING'}"));
        assertThat(client.get(KindRef.of(SITE), KEY).get("spec")).isEqualTo(json(spec));
    }

    @Test
    void changedClassesHaveTheInstalledSchemas() {
        for (Kind<?, ?> kind : List.of(
                kind("Site", AliasedSpec.class, AliasedStatus.class),
                kind("Shop", AliasedSpec.class, AliasedBeanStatus.class))) {
            assertThat(CrdCompatibility.between(
                                    installed(kind).json(), Crd.hub(kind).json())
                            .changes())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"APPLY", "CHECK"})
    void aChangedBeanKeepsItsValues(CrdPolicy policy) {
        var kind = kind("Shop", AliasedSpec.class, AliasedBeanStatus.class);
        store(kind, "{'hostName':'java','host_name':'jackson'}", STORED);

        start(Operator.named("sites")
                .crd(Crd.hub(kind))
                .crdPolicy(policy)
                .controller(Controller.of(kind).reconcile(seen -> {
                    var status = new AliasedBeanStatus();
                    status.publicUrl = "https://" + seen.spec().hostName();
                    status.databaseId = seen.status().orElseThrow().databaseId;
                    return Plan.of(status);
                })));

        assertThat(status(kind)).isEqualTo(json("{'publicUrl':'https://java','databaseId':'db-17'}"));
    }

    /** Without a policy, the operator does not declare the CRD. */
    @ParameterizedTest
    @CsvSource({"APPLY, field removed", "CHECK, @JsonAlias", ", @JsonAlias"})
    void anUnchangedBeanStopsTheOperatorBeforeItLosesAValue(@Nullable CrdPolicy policy, String explanation) {
        store(SHOP, "{}", STORED);
        Operator operator = Operator.named("sites")
                .controller(Controller.of(SHOP)
                        .reconcile(seen -> Plan.of(seen.status().orElseThrow())));

        RunningOperator running =
                start(policy == null ? operator : operator.crd(Crd.hub(SHOP)).crdPolicy(policy));

        assertThat(status(SHOP)).isEqualTo(json(STORED));
        assertThat(running.ready()).isFalse();
        assertThat(running.problems().toString()).contains("status.publicUrl", "status.databaseId", explanation);
    }

    @Test
    void anUnchangedBeanThatIsOnlyReadStopsNothing() {
        store(SITE, "{}", SITE_STORED);
        store(SHOP, "{}", STORED);

        RunningOperator running = start(Operator.named("sites")
                .controller(Controller.of(SITE).owns(SHOP).reconcile(_ -> Plan.withoutStatus())));

        assertThat(running.problems()).isEmpty();
        assertThat(running.ready()).isTrue();
    }

    @Test
    void anUnchangedBeanInTheSpecOfAChildStopsItsOwner() {
        store(SITE, "{}", SITE_STORED);
        Crd plain = Crd.hub(kind("Child", AliasedBeanStatus.class, Void.class));
        client.create(CrdManifest.KIND, "", Json.parse(plain.json()), "administrator");

        RunningOperator running = start(Operator.named("sites")
                .controller(Controller.of(SITE)
                        .owns(kind("Child", BeanStatus.class, Void.class))
                        .reconcile(_ -> Plan.withoutStatus())));

        assertThat(running.ready()).isFalse();
        assertThat(running.problems().toString()).contains("spec.publicUrl", "@JsonAlias");
    }

    private static <S, T> Kind<S, T> kind(String name, Class<S> spec, Class<T> status) {
        return Kind.of("example.com", "v1", name, spec, status);
    }

    private static Crd installed(Kind<?, ?> kind) {
        return Crd.fromManifest(JavaNamesTest.class.getResource("java-names.yaml"), kind);
    }

    /** Installs the CRD and a resource, whose status belongs to the operator's field manager. */
    private void store(Kind<?, ?> kind, String spec, String status) {
        client.create(CrdManifest.KIND, "", Json.parse(installed(kind).json()), "sites");
        sim.pass(Duration.ofSeconds(5));
        client.create(KindRef.of(kind), "default", json("{'metadata':{'name':'a'},'spec':" + spec + "}"), "user");
        client.apply(
                KindRef.of(kind),
                KEY,
                "status",
                json("{'metadata':{'name':'a'},'status':" + status + "}"),
                "sites",
                true);
    }

    private RunningOperator start(Operator operator) {
        var started = new CopyOnWriteArrayList<RunningOperator>();
        sim.process("operator", () -> api, ports -> started.add(operator.start(ports.environment())));
        sim.pass(Duration.ofMinutes(1));
        return started.get(0);
    }

    private JsonObject status(Kind<?, ?> kind) {
        JsonObject status = Json.object(client.get(KindRef.of(kind), KEY), "status");
        status.keySet().removeAll(Set.of("conditions", "observedGeneration"));
        return status;
    }

    private static JsonObject json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }
}
