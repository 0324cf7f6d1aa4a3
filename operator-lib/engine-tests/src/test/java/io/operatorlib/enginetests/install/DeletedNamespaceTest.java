package io.operatorlib.enginetests.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An operator with the roles of its manifest, whose watched namespace is deleted. The tests act as the namespace controller. */
class DeletedNamespaceTest {
    private static final String FINALIZER = "example.com/account";
    private static final String GREETINGS = "/apis/demo.operatorlib.io/v1/namespaces/shop/greetings";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/";

    private final World world = new World();
    private boolean reachable;

    record Close() implements ExternalAction {}

    private final Operator operator = Operator.named("greeter")
            .namespaces(List.of("shop"))
            .withoutHttpServer()
            .controller(Controller.of(World.GREETING)
                    .owns(V1Secret.class)
                    .handles(Close.class, (_, _, _) -> {
                        if (!reachable) {
                            throw new IOException("the accounts are not reachable");
                        }
                    })
                    .reconcile(_ -> Plan.of(new World.GreetingStatus(0)))
                    .cleanup(
                            FINALIZER,
                            _ -> Plan.<World.GreetingStatus>withoutStatus().run(new Close())));

    private SimProcess install() {
        world.post("/api/v1/namespaces", "{'metadata':{'name':'shop'}}");
        var client = new KubeClient(world.server.as(Caller.ADMIN));
        for (JsonObject object :
                Operators.objects(operator.installManifest("--image=greeter:1") + "---\n" + operator.crdManifests())) {
            var kind = KindRef.assumed(Json.text(object, "apiVersion"), Json.text(object, "kind"));
            client.create(kind, Json.key(object).namespace(), object, "user");
        }
        world.post(
                GREETINGS,
                "{'apiVersion':'demo.operatorlib.io/v1','kind':'Greeting','metadata':{'name':'a'},'spec':{}}");
        return start("first");
    }

    private SimProcess start(String name) {
        var process =
                world.sim.process(name, () -> world.server.as(Caller.serviceAccount("greeter", "greeter")), ports -> {
                    var _ = operator.serve(ports.environment());
                });
        world.sim.pass(World.SOON);
        return process;
    }

    @AfterEach
    void end() {
        world.close();
    }

    private void deleteAll(String collection) {
        world.items(collection)
                .forEach(object ->
                        world.delete(collection + "/" + Json.key(object).name()));
    }

    private void deleteShop() {
        world.delete("/api/v1/namespaces/shop");
        world.sim.pass(Duration.ofSeconds(5));
        List.of(RBAC + "roles", RBAC + "rolebindings", GREETINGS).forEach(this::deleteAll);
        world.sim.pass(World.SOON);
    }

    @Test
    void aCleanupOutlastsTheRoleAndARestartAndLeavesNothing() {
        var first = install();
        deleteShop();
        assertThat(world.items(GREETINGS)).hasSize(1);

        first.crash();
        reachable = true;
        start("second");
        assertThat(world.items(GREETINGS)).isEmpty();
        assertThat(world.items(RBAC + "rolebindings")).isEmpty();
    }

    @Test
    void anUninstallationWaitsForNoBinding() {
        install();
        deleteAll(RBAC + "rolebindings");
        assertThat(world.items(RBAC + "rolebindings")).isEmpty();
    }

    @Test
    void anOperatorWhoseOwnNamespaceIsDeletedKeepsNoBinding() {
        install();
        world.delete("/api/v1/namespaces/greeter");
        deleteShop();
        assertThat(world.items(RBAC + "rolebindings")).isEmpty();
    }

    @Test
    void theRolesAllowNothingInOtherNamespaces() {
        install();
        var api = world.server.as(Caller.serviceAccount("greeter", "greeter"));
        for (String path : List.of(
                GREETINGS, RBAC + "rolebindings", "/api/v1/namespaces/shop", "/api/v1/namespaces/shop/secrets")) {
            try (var response = api.send(ApiRequest.of(ApiRequest.Method.GET, path.replace("shop", "default")))) {
                assertThat(response.status()).as(path).isEqualTo(403);
            }
        }
    }
}
