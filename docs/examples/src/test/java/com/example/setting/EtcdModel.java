// region exec-model
package com.example.setting;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.CommandResult;
import io.operatorlib.PodCommand;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The keys of each pod's etcd. */
final class EtcdModel {
    private final Map<String, Map<String, String>> byPod = new HashMap<>();

    void addTo(SimCluster cluster) {
        SimulatedWorkloads.addTo(cluster);
        cluster.onExec(this::run);
        cluster.onLog((_, _) -> "starting\n");
    }

    Optional<CommandResult> run(V1Pod pod, PodCommand command) {
        String key = command.arguments().get(2);
        if (command.arguments().get(1).equals("put")) {
            keys(pod).put(key, command.input());
            return Optional.of(new CommandResult(0, "OK\n", ""));
        }
        String value = keys(pod).get(key);
        return Optional.of(new CommandResult(0, value == null ? "" : value + "\n", ""));
    }

    Map<String, String> keys(V1Pod pod) {
        return byPod.computeIfAbsent(pod.getMetadata().getUid(), _ -> new HashMap<>());
    }
}
// endregion
