package com.example.cloud;

import com.example.cloud.BackendOperator.Cache;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The clusters of DAX that have the owner's tag. */
record DaxCaches(Aws dax) implements ExternalClient<Cache> {
    private static final String ROLE = "arn:aws:iam::123456789012:role/cache";

    @Override
    public Map<String, Cache> list(ExternalCall call) throws IOException, InterruptedException {
        var caches = new TreeMap<String, Cache>();
        Map<String, ?> request = Map.of();
        while (true) {
            JsonObject page = dax.send(call, "DescribeClusters", request);
            for (JsonElement each : page.getAsJsonArray("Clusters")) {
                JsonObject cluster = each.getAsJsonObject();
                if (isOwned(call, cluster)) {
                    caches.put(cluster.get("ClusterName").getAsString(), read(cluster));
                }
            }
            if (!(page.get("NextToken") instanceof JsonPrimitive token)) {
                return caches;
            }
            request = Map.of("NextToken", token);
        }
    }

    private boolean isOwned(ExternalCall call, JsonObject cluster) throws IOException, InterruptedException {
        var tag = new JsonObject();
        tag.addProperty("Key", Aws.OWNER);
        tag.addProperty("Value", call.owner());
        return dax.send(call, "ListTags", Map.of("ResourceName", cluster.get("ClusterArn")))
                .getAsJsonArray("Tags")
                .contains(tag);
    }

    private static Cache read(JsonObject cluster) {
        return new Cache(
                cluster.get("TotalNodes").getAsInt(), cluster.get("Status").getAsString());
    }

    @Override
    public void create(ExternalCall call, String name, Cache wanted) throws IOException, InterruptedException {
        dax.send(
                call,
                "CreateCluster",
                Map.ofEntries(
                        Map.entry("ClusterName", name),
                        Map.entry("NodeType", "dax.t3.small"),
                        Map.entry("ReplicationFactor", wanted.nodes()),
                        Map.entry("IamRoleArn", ROLE),
                        Map.entry("Tags", List.of(Map.of("Key", Aws.OWNER, "Value", call.owner())))));
    }

    @Override
    public void update(ExternalCall call, String name, Cache wanted) throws IOException, InterruptedException {
        Cache found = read(dax.send(call, "DescribeClusters", Map.of("ClusterNames", List.of(name)))
                .getAsJsonArray("Clusters")
                .get(0)
                .getAsJsonObject());
        if (found.nodes() != wanted.nodes()) {
            dax.send(
                    call,
                    found.nodes() < wanted.nodes() ? "IncreaseReplicationFactor" : "DecreaseReplicationFactor",
                    Map.of("ClusterName", name, "NewReplicationFactor", wanted.nodes()));
        }
    }

    @Override
    public void delete(ExternalCall call, String name) throws IOException, InterruptedException {
        dax.send(call, "DeleteCluster", Map.of("ClusterName", name));
    }
}
