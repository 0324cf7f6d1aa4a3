package io.operatorlib.testing.cluster.kubelet.internal;

import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime;
import io.operatorlib.testing.cluster.kubelet.HostEntry;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import io.operatorlib.testing.cluster.kubelet.ProbeAction;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * What the workers of all pods of a node share.
 *
 * @param names the lines of a pod's hosts file, as of now
 * @param prober runs a probe, and tells the worker of its result later
 */
public record Node(
        KubeletSettings settings,
        KubeletApi api,
        ContainerRuntime runtime,
        Scheduler scheduler,
        Function<Pod, List<HostEntry>> names,
        Prober prober) {

    /** Runs probes beside the kubelet's loop. */
    public interface Prober {
        void probe(String podUid, String containerId, Probe.Type type, ProbeAction action, Duration timeout);
    }
}
