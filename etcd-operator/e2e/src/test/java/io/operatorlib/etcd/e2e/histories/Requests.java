package io.operatorlib.etcd.e2e.histories;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.Conditions;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import testsupport.Await;

/** The requests in the manifest of the cluster db. They stay in it, also when the cluster is created again. */
final class Requests {
    private final Site site;
    private final JsonObject declared = new JsonObject();

    Requests(Site site) {
        this.site = site;
    }

    /** The field of the spec, after a comma. */
    String spec() {
        return declared.isEmpty() ? "" : ", maintenance: {requests: " + declared + "}";
    }

    void defragment() {
        request(Map.of("defragmentAt", Instant.now().toString()));
    }

    void restart() {
        var before = pods();
        request(Map.of("restartAt", Instant.now().toString()));
        require(Collections.disjoint(before, pods()), "a restart replaces all pods");
    }

    void moveLeader(int choice) {
        String member = member(choice);
        request(Map.of("moveLeaderAt", Instant.now().toString(), "moveLeaderTo", member));
        require(Json.text(cluster(), "status", "leader").equals(member), "the named member leads");
    }

    void replace(int choice) {
        String member = member(choice);
        request(Map.of("replaceMember", member));
        require(
                site.admin.healthyVoters("db").stream()
                        .noneMatch(voter -> voter.name().equals(member)),
                "the named member is replaced");
    }

    /** Whatever else has happened to the cluster, no request is carried out again. */
    void requireNoneOpen() {
        require(declared.isEmpty() || areCompleted(), "a request acts once");
    }

    private void request(Map<String, String> fields) {
        new TreeMap<>(fields).forEach(declared::addProperty);
        site.admin.edit("db", "{\"maintenance\":{\"requests\":" + declared + "}}");
        Await.until(
                fields + " is carried out",
                () -> !site.ready("EtcdCluster", "db").isEmpty() && areCompleted(),
                () -> cluster().get("status"));
    }

    private boolean areCompleted() {
        return Conditions.isTrue(cluster(), "RequestsCompleted");
    }

    private String member(int choice) {
        var members = site.admin.members("db");
        return members.get(choice % members.size()).name();
    }

    private Set<String> pods() {
        return site.admin.pods("db").stream()
                .filter(pod -> Json.at(pod, "metadata", "deletionTimestamp") == null)
                .map(Json::uid)
                .collect(Collectors.toSet());
    }

    private JsonObject cluster() {
        return site.get("EtcdCluster", "db");
    }

    private void require(boolean holds, String promise) {
        if (!holds) {
            throw new Player.Broken(promise, cluster().get("status"));
        }
    }
}
