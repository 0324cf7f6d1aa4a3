package io.operatorlib.enginetests.engine.shard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.Shard;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import testsupport.Await;
import testsupport.Programs;

/** Three shards on a real API server, which all register the CRD. A resource moves by a field, and then by a label. */
@Timeout(300)
class ShardsOnRealServerIT {
    record ShopSpec(String region) {}

    record ShopStatus(String shard) {}

    private static final Kind<ShopSpec, ShopStatus> SHOP =
            Kind.of("shards.example.com", "v1", "Shop", ShopSpec.class, ShopStatus.class);
    private static final KindRef SHOPS = KindRef.of(SHOP);
    private static final ResourceKey CORNER = new ResourceKey("default", "corner");

    private final Scheduler scheduler = new RealScheduler();
    private final List<RunningOperator> running = new ArrayList<>();

    private void start(KubeApi api, String name, String labels, String fields) {
        running.add(Operator.named("shops")
                .crd(Crd.hub(SHOP).selectableFields(".spec.region"))
                .shard(Shard.named(name).withLabels(labels).withFields(fields))
                .controller(Controller.of(SHOP).owns(V1ConfigMap.class).reconcile(seen -> {
                    var plan = Plan.of(new ShopStatus(name));
                    var child = seen.childMeta(Long.toHexString(seen.nonce())).putLabelsItem("of", "shop");
                    return seen.owned(V1ConfigMap.class).isEmpty()
                            ? plan.create(new V1ConfigMap().metadata(child))
                            : plan;
                }))
                .start(OperatorEnvironment.of(api, scheduler)));
    }

    private void await(BooleanSupplier reached) {
        Await.until("the shards have acted", reached);
    }

    private List<JsonObject> childrenWith(KubeClient client, String shard) throws InterruptedException {
        await(() -> Json.text(client.get(SHOPS, CORNER), "status", "shard").equals(shard));
        var children = new ArrayList<JsonObject>();
        client.list(ListQuery.all(BuiltInKinds.of(V1ConfigMap.class)).labelled("of=shop"), children::add);
        return children;
    }

    @Test
    void aResourceMovesWithItsChildAndSelectorsMeanTheSame() throws Exception {
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            var client = new KubeClient(server.api());
            Selectors.compare(client, 100);
            try {
                start(server.api(), "eu", "tier notin (gold, silver)", "spec.region=eu");
                start(server.api(), "world", "tier notin (gold, silver)", "spec.region!=eu");
                start(server.api(), "paying", "tier in (gold, silver)", "metadata.namespace=default");
                await(() -> running.stream().allMatch(RunningOperator::ready));
                client.create(
                        SHOPS,
                        "default",
                        Json.parse("{'metadata':{'name':'corner'},'spec':{'region':'eu'}}".replace('\'', '"')),
                        "user");
                var children = childrenWith(client, "eu");
                assertThat(children).hasSize(1);

                client.mergePatch(SHOPS, CORNER, Json.parse("{\"spec\":{\"region\":\"us\"}}"), "user");
                assertThat(childrenWith(client, "world")).isEqualTo(children);

                client.mergePatch(SHOPS, CORNER, Json.parse("{\"metadata\":{\"labels\":{\"tier\":\"gold\"}}}"), "user");
                assertThat(childrenWith(client, "paying")).isEqualTo(children);
            } finally {
                for (RunningOperator operator : running) {
                    assertThat(operator.stop(Duration.ofSeconds(10))).isTrue();
                }
            }
        }
    }
}
