package io.operatorlib.quickstart;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The upgrade of a cluster of three by one edit of its spec.
 *
 * @param versions that there are images of, the oldest first. The cluster has that one, and gets the newest
 */
public record Upgrade(EtcdAdmin admin, String cluster, List<String> versions) {
    public Upgrade {
        versions = List.copyOf(versions);
    }

    private String newest() {
        return versions.getLast();
    }

    /** Declares the newest version, and that an upgrade may pass through the others only. */
    public void begin() {
        String path = versions.stream().map(version -> '"' + version + '"').collect(Collectors.joining(","));
        admin.edit(cluster, "{\"version\":\"" + newest() + "\",\"upgradePath\":[" + path + "]}");
    }

    /** Tells whether all members run the newest version and have agreed on it. */
    public boolean isComplete() {
        var status = status();
        return Json.text(status, "version").equals(newest()) && !status.has("rollout") && admin.healthy(cluster, 3);
    }

    /** The progress that the cluster's status shows, for example {@code 3.5.37: 1/3}. */
    public String progress() {
        return Json.text(status(), "rollout", "progress");
    }

    private JsonObject status() {
        return admin.cluster(cluster)
                .map(found -> found.getAsJsonObject("status"))
                .orElseGet(JsonObject::new);
    }
}
