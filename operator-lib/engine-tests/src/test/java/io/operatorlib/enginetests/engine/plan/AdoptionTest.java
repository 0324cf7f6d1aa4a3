package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.internal.injection.CrashPoints;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The takeover from another operator under faults, and options that are refused. */
class AdoptionTest {
    private static final ResourceKey KEY = new ResourceKey("default", "app");

    private static Operator replacing(String manager) {
        return Operator.named("apps")
                .controller(Controller.of(APP)
                        .owns(V1ConfigMap.class)
                        .cleanup("example.com/cleanup", _ -> Plan.withoutStatus())
                        .reconcile(seen -> Plan.of(Status.of("new"))
                                .apply(new V1ConfigMap()
                                        .metadata(seen.ownedMeta("app"))
                                        .putDataItem("kept", "1"))))
                .options(ControllerOptions.of(APP).adoptFieldsOf(manager).adoptOwnerless(V1ConfigMap.class));
    }

    @ParameterizedTest(name = "the former operator applies: {0}")
    @ValueSource(booleans = {true, false})
    void eachWriteSurvivesACrashBeforeItACrashAfterItAndALostReply(boolean applies) {
        FaultReport report = CrashPoints.of("adoption-" + applies, 1, sim -> takeOver(sim, applies))
                .orThrow();
        assertThat(report.injected()).as("three faults at %s", report.moments()).isEqualTo(12);
    }

    private static void takeOver(Sim sim, boolean applies) {
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        cluster.create(Json.parse(Crd.hub(APP).json()));
        var client = new KubeClient(cluster.server().as(Caller.ADMIN));
        client.create(APPS, "default", json("{'metadata':{'name':'app'},'spec':{}}"), "user");
        client.mergePatch(APPS, KEY, "status", json("{'status':{'notes':{'user':'1'}}}"), "user");
        String uid = Json.uid(
                client.create(MAPS, "default", json("{'metadata':{'name':'app'},'data':{'user':'1'}}"), "user"));
        write(
                client,
                applies,
                MAPS,
                "",
                "{'metadata':{'annotations':{'former':'1'}},'data':{'kept':'1','former':'1'}}");
        write(client, applies, APPS, "", "{'metadata':{'finalizers':['example.com/cleanup'],'labels':{'kept':'1'}}}");
        write(client, applies, APPS, "status", """
                {'status':{'phase':'former','notes':{'former':'1'},'conditions':[{'type':'former','status':'True',
                 'reason':'R','message':'','lastTransitionTime':'2020-01-01T00:00:00Z'}]}}""");
        sim.always("nothing is lost", () -> {
            JsonObject map = client.get(MAPS, KEY);
            assertThat(Json.uid(map)).isEqualTo(uid);
            assertThat(Json.object(map, "data").keySet()).contains("kept", "user");
            assertThat(client.get(APPS, KEY).toString())
                    .contains("[\"example.com/cleanup\"]", "\"user\":\"1\"", "\"kept\":\"1\"");
        });
        cluster.operator(ports -> replacing("former").start(ports.environment()));
        sim.pass(Duration.ofMinutes(3));

        assertThat(SimCluster.holds(client.get(APPS, KEY), "Reconciled")).isTrue();
        assertThat(client.get(APPS, KEY).toString()).doesNotContain("former");
        assertThat(client.get(MAPS, KEY).toString()).doesNotContain("former").contains("ownerReferences");
        sim.quiet(Duration.ofMinutes(5));
    }

    private static void write(KubeClient client, boolean applies, KindRef kind, String subresource, String fields) {
        if (applies) {
            client.apply(kind, KEY, subresource, json(fields), "former", true);
        } else {
            client.mergePatch(kind, KEY, subresource, json(fields), "former");
        }
    }

    @Test
    void blankNamesAndTheOperatorsOwnAreRefused() {
        assertThatThrownBy(() -> ControllerOptions.of(APP).adoptFieldsOf()).hasMessageContaining("one or more");
        assertThatThrownBy(() -> replacing(" ")).hasMessageContaining("--show-managed-fields");
        try (var shop = Workshop.simulated()) {
            assertThatThrownBy(() -> shop.start(replacing("apps"))).hasStackTraceContaining("remove it from adopt");
        }
    }
}
