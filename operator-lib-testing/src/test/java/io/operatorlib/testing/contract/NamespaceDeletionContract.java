package io.operatorlib.testing.contract;

import static io.operatorlib.spi.ApiRequest.Method.DELETE;
import static io.operatorlib.spi.ApiRequest.Method.PATCH;
import static io.operatorlib.spi.ApiRequest.Method.POST;
import static io.operatorlib.testing.contract.ControlPlane.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What the controllers of a cluster do with a deleted Namespace. */
interface NamespaceDeletionContract extends ControlPlane {
    @Test
    default void aNamespaceIsEmptiedWaitsForFinalizersAndGoes() throws Exception {
        String shop = "/api/v1/namespaces/shop";
        String leases = "/apis/coordination.k8s.io/v1/namespaces/shop/leases";
        String owner = Json.uid(create("/api/v1/namespaces", "{metadata: {name: owner}}"));
        create(
                "/api/v1/namespaces",
                "{metadata: {name: shop, ownerReferences: [{apiVersion: v1, kind: Namespace, name: owner, blockOwnerDeletion: true, uid: '"
                        + owner + "'}]}}");
        create(shop + "/configmaps", "{metadata: {name: a, finalizers: [example.com/keep]}}");
        create(
                shop + "/persistentvolumeclaims",
                "{metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
        create(leases, "{metadata: {name: a}}");
        pause(Duration.ofSeconds(2)); // a garbage collector waits only for the dependents that it has seen

        send(admin(), DELETE, "/api/v1/namespaces/owner", "{propagationPolicy: Foreground}");
        await(
                "the namespace is emptied",
                () -> get(leases + "/a").status() == 404
                        && get(shop + "/persistentvolumeclaims/a").status() == 404
                        && Json.deleting(get(shop + "/configmaps/a").body()));
        assertThat(Json.text(get(shop).body(), "status", "phase")).isEqualTo("Terminating");
        assertThat(send(admin(), POST, leases, "{metadata: {name: b}}").status())
                .isEqualTo(403);

        send(admin(), PATCH, shop + "/configmaps/a", "{metadata: {finalizers: null}}");
        await(
                "both are gone",
                () -> get(shop).status() == 404
                        && get("/api/v1/namespaces/owner").status() == 404);
        create("/api/v1/namespaces", "{metadata: {name: shop}}");
        assertThat(get(shop + "/configmaps/a").status()).isEqualTo(404);
    }
}
