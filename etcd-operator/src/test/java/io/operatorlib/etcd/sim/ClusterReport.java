package io.operatorlib.etcd.sim;

import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.ModelContainerRuntime;
import io.operatorlib.testing.SimCluster;
import java.util.List;

/** Describes the state of a simulated cluster, for the message when an expectation is not met in time. */
record ClusterReport(SimCluster cluster, EtcdModel model, ModelContainerRuntime runtime) {

    String text() {
        var text = new StringBuilder();
        cluster.get(TestCluster.CLUSTERS + "/" + TestCluster.NAME)
                .ifPresent(etcd -> text.append(etcd.get("status")).append('\n'));
        cluster.list(TestCluster.PODS)
                .forEach(pod -> text.append("pod ")
                        .append(TestCluster.name(pod))
                        .append(' ')
                        .append(pod.getAsJsonObject("spec").get("schedulingGates"))
                        .append(' ')
                        .append(pod.get("status"))
                        .append('\n'));
        for (var collection : List.of(TestCluster.CLAIMS, TestCluster.VOLUMES)) {
            cluster.list(collection)
                    .forEach(object -> text.append(collection)
                            .append(' ')
                            .append(object.get("metadata"))
                            .append(' ')
                            .append(object.get("status"))
                            .append('\n'));
        }
        model.running(_ -> true)
                .forEach(process -> text.append("etcd ")
                        .append(process)
                        .append(' ')
                        .append(process.applied().peers())
                        .append(process.leads ? " leads" : "")
                        .append(model.canRead(process) ? " reads" : "")
                        .append('\n'));
        text.append(model.clusters().size())
                .append(" clusters; data directories: ")
                .append(runtime.dataDirs().size())
                .append('\n');
        return text.toString();
    }
}
