package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.testing.apiserver.internal.Json;
import io.operatorlib.testing.apiserver.internal.store.Store;
import java.util.List;

/** Assigns cluster IPs and node ports to Services, from kubeadm's default ranges. */
final class ServiceAddresses {
    private static final int FIRST = 10;
    private static final int LAST = 0xfffe;
    private static final int FIRST_NODE_PORT = 30000;
    private static final int LAST_NODE_PORT = 32767;

    private final Store store;
    private int next = FIRST;
    private int nextNodePort = FIRST_NODE_PORT;

    ServiceAddresses(Store store) {
        this.store = store;
    }

    JsonObject given(JsonObject service) {
        JsonObject spec = Json.object(service, "spec");
        String wanted = Json.string(spec, "clusterIP");
        if (Json.string(spec, "type").equals("ExternalName")) {
            return service;
        }
        return withNodePorts(withAddress(service, wanted.isEmpty() ? free() : wanted));
    }

    private JsonObject withNodePorts(JsonObject service) {
        JsonObject spec = Json.object(service, "spec");
        String type = Json.string(spec, "type");
        boolean loadBalancer = type.equals("LoadBalancer")
                && !new JsonPrimitive(false).equals(spec.get("allocateLoadBalancerNodePorts"));
        if (!type.equals("NodePort") && !loadBalancer) {
            return service;
        }
        var ports = new JsonArray();
        for (JsonElement port : Json.array(spec, "ports")) {
            JsonObject numbered = Json.shallow(port.getAsJsonObject());
            if (!numbered.has("nodePort")) {
                numbered.addProperty("nodePort", freeNodePort());
            }
            ports.add(numbered);
        }
        return Json.with(service, "spec", Json.with(spec, "ports", ports));
    }

    private synchronized int freeNodePort() {
        int number = nextNodePort;
        while (takenNodePort(number)) {
            number = number == LAST_NODE_PORT ? FIRST_NODE_PORT : number + 1;
        }
        nextNodePort = number == LAST_NODE_PORT ? FIRST_NODE_PORT : number + 1;
        return number;
    }

    private boolean takenNodePort(int number) {
        return store.list("services", "").objects().values().stream()
                .flatMap(service -> Json.array(Json.object(service.json(), "spec"), "ports").asList().stream())
                .anyMatch(port -> port.getAsJsonObject().has("nodePort")
                        && port.getAsJsonObject().get("nodePort").getAsInt() == number);
    }

    private static JsonObject withAddress(JsonObject service, String address) {
        JsonObject spec = Json.shallow(Json.object(service, "spec"));
        var addresses = new JsonArray();
        addresses.add(address);
        spec.addProperty("clusterIP", address);
        spec.add("clusterIPs", addresses);
        if (!spec.has("ipFamilies")) {
            spec.add("ipFamilies", Json.arrayOf(List.of("IPv4")));
            spec.addProperty("ipFamilyPolicy", "SingleStack");
        }
        return Json.with(service, "spec", spec);
    }

    private synchronized String free() {
        while (true) {
            int number = next;
            next = next == LAST ? FIRST : next + 1;
            String address = "10.96." + (number >> 8) + "." + (number & 0xff);
            if (!taken(address)) {
                return address;
            }
        }
    }

    private boolean taken(String address) {
        return store.list("services", "").objects().values().stream()
                .anyMatch(service -> Json.string(Json.object(service.json(), "spec"), "clusterIP")
                        .equals(address));
    }

    /** Keeps the address if an update leaves it out. */
    JsonObject kept(JsonObject next, JsonObject before) {
        JsonObject spec = Json.object(next, "spec");
        JsonObject old = Json.object(before, "spec");
        String address = Json.string(old, "clusterIP");
        boolean external = Json.string(spec, "type").equals("ExternalName");
        if (external || address.isEmpty() || !Json.string(spec, "clusterIP").isEmpty()) {
            return next;
        }
        JsonObject kept = Json.shallow(spec);
        for (String name : List.of("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy")) {
            JsonElement value = old.get(name);
            if (value != null) {
                kept.add(name, value);
            }
        }
        return Json.with(next, "spec", kept);
    }
}
