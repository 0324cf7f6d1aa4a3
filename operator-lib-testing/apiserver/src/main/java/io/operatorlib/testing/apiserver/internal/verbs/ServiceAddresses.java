package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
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
        String wanted = Json.text(spec, "clusterIP");
        if (Json.text(spec, "type").equals("ExternalName")) {
            return service;
        }
        return withNodePorts(withAddress(service, wanted.isEmpty() ? free() : wanted));
    }

    private JsonObject withNodePorts(JsonObject service) {
        JsonObject spec = Json.object(service, "spec");
        String type = Json.text(spec, "type");
        boolean loadBalancer = type.equals("LoadBalancer")
                && !new JsonPrimitive(false).equals(spec.get("allocateLoadBalancerNodePorts"));
        if (!type.equals("NodePort") && !loadBalancer) {
            return service;
        }
        var ports = new JsonArray();
        for (JsonElement port : JsonValues.array(spec, "ports")) {
            JsonObject numbered = JsonValues.shallow(port.getAsJsonObject());
            if (!numbered.has("nodePort")) {
                numbered.addProperty("nodePort", freeNodePort());
            }
            ports.add(numbered);
        }
        return JsonValues.with(service, "spec", JsonValues.with(spec, "ports", ports));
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
                .flatMap(service -> JsonValues.array(Json.object(service.json(), "spec"), "ports").asList().stream())
                .anyMatch(port -> port.getAsJsonObject().has("nodePort")
                        && port.getAsJsonObject().get("nodePort").getAsInt() == number);
    }

    private static JsonObject withAddress(JsonObject service, String address) {
        JsonObject spec = JsonValues.shallow(Json.object(service, "spec"));
        var addresses = new JsonArray();
        addresses.add(address);
        spec.addProperty("clusterIP", address);
        spec.add("clusterIPs", addresses);
        if (!spec.has("ipFamilies")) {
            spec.add("ipFamilies", JsonValues.arrayOf(List.of("IPv4")));
            spec.addProperty("ipFamilyPolicy", "SingleStack");
        }
        return JsonValues.with(service, "spec", spec);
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
                .anyMatch(service ->
                        Json.text(service.json(), "spec", "clusterIP").equals(address));
    }

    /**
     * The Service after an update: it keeps what it was assigned if the update leaves that out, loses what its former type
     * needed and the update has not touched, and is assigned what its new type needs.
     */
    JsonObject updated(JsonObject next, JsonObject before) {
        JsonObject spec = Json.object(next, "spec").deepCopy();
        JsonObject old = Json.object(before, "spec");
        String type = Json.text(spec, "type");
        boolean external = type.equals("ExternalName");
        boolean exposed = type.equals("NodePort") || type.equals("LoadBalancer");
        for (String name : List.of("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy")) {
            if (external) {
                dropUnchanged(spec, old, name);
            } else if (old.has(name) && Json.text(next, "spec", "clusterIP").isEmpty()) {
                spec.add(name, old.get(name));
            }
        }
        if (!exposed && JsonValues.array(spec, "externalIPs").isEmpty()) {
            dropUnchanged(spec, old, "externalTrafficPolicy");
        }
        if (!type.equals("LoadBalancer")) {
            dropUnchanged(spec, old, "allocateLoadBalancerNodePorts");
        }
        for (JsonObject port : Json.objects(spec, "ports")) {
            for (JsonObject former : Json.objects(old, "ports")) {
                if (!exposed) {
                    dropUnchanged(port, former, "nodePort");
                } else if (!port.has("nodePort")
                        && former.has("nodePort")
                        && JsonValues.same(port.get("name"), former.get("name"))) {
                    port.add("nodePort", former.get("nodePort"));
                }
            }
        }
        JsonObject service = JsonValues.with(next, "spec", spec);
        return Json.text(spec, "clusterIP").isEmpty() ? given(service) : withNodePorts(service);
    }

    private static void dropUnchanged(JsonObject object, JsonObject old, String name) {
        if (JsonValues.same(object.get(name), old.get(name))) {
            object.remove(name);
        }
    }
}
