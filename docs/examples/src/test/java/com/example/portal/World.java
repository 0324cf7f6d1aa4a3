package com.example.portal;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** A simulated cluster with the operator, and the display names of the tenants in its Portals. */
record World(SimCluster cluster, Map<String, String> tenants) {
    static final String PORTALS = "/apis/portal.example.com/v1/namespaces/default/portals";
    static final String TENANTS = "/apis/portal.example.com/v1/namespaces/default/portaltenants";
    static final String JOBS = "/apis/batch/v1/namespaces/default/jobs";
    static final String PODS = "/api/v1/namespaces/default/pods";
    static final String SECRETS = "/api/v1/namespaces/default/secrets";
    static final String ID = PORTALS + "/id";
    static final String ACME = TENANTS + "/acme";
    static final String SET = "/apis/apps/v1/namespaces/default/statefulsets/id";
    static final String INGRESS = "/apis/networking.k8s.io/v1/namespaces/default/ingresses/id";

    static final String TLS = """
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "tls", "namespace": "default"},
             "type": "kubernetes.io/tls", "data": {"tls.crt": "YQ==", "tls.key": "YQ=="}}""";
    static final String PORTAL = """
            {"apiVersion": "portal.example.com/v1", "kind": "Portal", "metadata": {"name": "id", "namespace": "default"},
             "spec": {"hostname": "id.example.com", "tlsSecret": "tls", "ingress": {"enabled": true},
                      "podTemplate": {"spec": {"nodeSelector": {"disk": "ssd"}}}}}""";
    static final String TENANT = """
            {"apiVersion": "portal.example.com/v1", "kind": "PortalTenant",
             "metadata": {"name": "acme", "namespace": "default"},
             "spec": {"portal": "id", "displayName": "Acme", "importFrom": "users"}}""";

    static World in(Sim sim) {
        return in(SimCluster.in(sim, SimCluster.OPERATOR));
    }

    /** A pod fails if it names something "broken", such as an image. */
    static World in(SimCluster cluster) {
        var world = new World(cluster, new TreeMap<>());
        cluster.operator(ports -> PortalOperator.operator(new SimulatedTenants(world.tenants, ports))
                .start(ports.environment()));
        cluster.server().observe(request -> {
            if (request.resource().equals("portals") && request.verb().equals("delete") && request.changed()) {
                // a Portal holds its tenants
                String portal = request.namespace() + "/" + request.name() + "/";
                world.tenants.keySet().removeIf(tenant -> tenant.startsWith(portal));
            }
        });
        SimulatedWorkloads.addTo(cluster, pod -> pod.toString().contains("broken"));
        return world;
    }

    /** The text of a field; empty if there is none. */
    String at(String object, String... path) {
        JsonElement element = cluster.get(object).orElse(null);
        for (String field : path) {
            element = element instanceof JsonObject parent ? parent.get(field) : null;
        }
        return element == null ? "" : element.isJsonPrimitive() ? element.getAsString() : element.toString();
    }

    /** What {@code kubectl wait --for=condition=Ready} waits for. */
    boolean ready(String object) {
        return cluster.get(object)
                        .filter(found -> SimCluster.holds(found, "Ready"))
                        .isPresent()
                && at(object, "metadata", "generation").equals(at(object, "status", "observedGeneration"));
    }

    int made(String resource) {
        return cluster.made().getOrDefault(resource, 0);
    }

    private record SimulatedTenants(Map<String, String> tenants, SimPorts ports) implements Tenants {
        @Override
        public Tenant get(Access access) {
            return ports.call("get " + access, () -> new Tenant(tenants.get(access.toString())));
        }

        @Override
        public void change(Access access, Change change, Duration timeout) {
            String key = access.toString();
            var _ = ports.effect(
                    change + " " + key,
                    () -> change instanceof Change.Put put ? tenants.put(key, put.displayName()) : tenants.remove(key),
                    () -> new UncheckedIOException(new IOException("no reply")));
        }
    }
}
