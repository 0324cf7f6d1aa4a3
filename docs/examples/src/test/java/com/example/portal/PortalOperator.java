package com.example.portal;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Operator;
import io.operatorlib.Selection;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.leader.LeaderElection;
import java.net.http.HttpClient;

/** The operator for Portals and their tenants. */
public final class PortalOperator {
    static final String NAME = "portal-operator";
    static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    static Operator operator(Tenants tenants) {
        return Operator.named(NAME)
                .crd(PortalApi.PORTAL_CRD.release("1.0.0"))
                .crd(PortalApi.TENANT_CRD.release("1.0.0"))
                .controller(PortalReconciler.controller())
                .controller(TenantReconciler.controller(tenants));
    }

    static Operator production() {
        String url = System.getenv().getOrDefault("PORTAL_URL", "http://{portal}.{namespace}.svc:8080");
        return operator(new HttpTenants(HttpClient.newHttpClient(), url))
                .leaderElection(LeaderElection.lease(NAME))
                .webhookServer(ConversionServer.behindService(NAME).converting(PortalApi.CONVERSION));
    }

    public static void main(String[] args) {
        production().run(args);
    }

    /** The API server sends the operator only its own objects. */
    static Selection<?, ?> managed(Class<? extends KubernetesObject> type) {
        return Selection.of(type).withLabel(MANAGED_BY, NAME);
    }

    private PortalOperator() {}
}
