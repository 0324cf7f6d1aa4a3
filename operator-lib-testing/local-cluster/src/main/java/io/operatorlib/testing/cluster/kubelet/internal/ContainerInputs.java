package io.operatorlib.testing.cluster.kubelet.internal;

import com.google.gson.JsonObject;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import io.operatorlib.testing.cluster.kubelet.Volume;
import java.util.List;
import java.util.Map;

/** The variables and volumes of a pod, for a program that is started without the kubelet. Used by one thread. */
public final class ContainerInputs {
    private final Environment environment;
    private final Volumes volumes;

    public ContainerInputs(KubeApi kubeApi, JsonObject object, String node, String address) {
        var pod = new Pod(object);
        var api = new KubeletApi(kubeApi);
        var fields = new Fields(pod, address, KubeletSettings.ofNode(node));
        this.environment = new Environment(pod, fields, api);
        this.volumes = new Volumes(pod, fields, api, new TokenCache(api, new RealScheduler()));
    }

    /** Reads a container's variables. Throws {@link ContainerException} if a required source is missing. */
    public Map<String, String> variables(JsonObject container) {
        return environment.variables(container);
    }

    /** Reads the volumes. Throws {@link ContainerException} if a required source is missing. */
    public List<Volume> volumes() {
        return volumes.all(true);
    }

    /** Replaces {@code $(NAME)} in an argument. */
    public static String expanded(String argument, Map<String, String> variables) {
        return Environment.expanded(argument, variables);
    }
}
