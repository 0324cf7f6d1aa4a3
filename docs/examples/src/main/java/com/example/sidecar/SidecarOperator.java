package com.example.sidecar;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapEnvSource;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EmptyDirVolumeSource;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Operator;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.leader.LeaderElection;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Adds a sidecar to each pod whose label names a ConfigMap. The sidecar prints the log file of the pod's application. */
public final class SidecarOperator {
    // region webhook
    static final String LABEL = "example.com/logs";

    static final AdmissionWebhook<V1Pod> WEBHOOK = AdmissionWebhook.of(
                    Selection.of(V1Pod.class).withLabel(LABEL))
            .looksUp(V1ConfigMap.class, request -> Set.of(settingsOf(request)))
            .edits(SidecarOperator::addSidecar)
            .reinvoked()
            .validates(SidecarOperator::validate);

    static String settingsOf(AdmissionRequest<V1Pod> request) {
        return request.meta().labels().getOrDefault(LABEL, "");
    }

    static V1Pod addSidecar(AdmissionRequest<V1Pod> request) {
        V1PodSpec pod = Objects.requireNonNull(request.spec().getSpec());
        List<V1Container> initContainers = Objects.requireNonNull(pod.getInitContainers());
        var mount = new V1VolumeMount().name("example-logs").mountPath("/logs");
        if (initContainers.stream().noneMatch(each -> each.getName().equals("example-logs"))) {
            var settings = new V1ConfigMapEnvSource().name(settingsOf(request));
            var sidecar = new V1Container()
                    .name("example-logs")
                    .image("busybox:1.37")
                    .restartPolicy("Always") // makes an init container a sidecar
                    .command(List.of("sh", "-c", "trap exit TERM; tail -F \"/logs/$FILE\" & wait"))
                    .addEnvFromItem(new V1EnvFromSource().configMapRef(settings))
                    .addVolumeMountsItem(mount);
            initContainers.add(0, sidecar);
            pod.addVolumesItem(new V1Volume().name("example-logs").emptyDir(new V1EmptyDirVolumeSource()));
        }
        for (V1Container container : pod.getContainers()) {
            if (!Objects.requireNonNull(container.getVolumeMounts()).contains(mount)) {
                container.addVolumeMountsItem(mount);
            }
        }
        return request.spec();
    }
    // endregion

    // region validate
    static Verdict validate(AdmissionRequest<V1Pod> request) {
        if (request.oldMeta().isPresent()) {
            String before = request.oldMeta().get().labels().get(LABEL);
            return Verdict.allow()
                    .denyIf(!settingsOf(request).equals(before), "metadata.labels", "only a new pod gets a sidecar");
        }
        boolean missing = request.lookedUp(V1ConfigMap.class).isEmpty();
        return Verdict.allow().denyIf(missing, "metadata.labels", "no ConfigMap " + settingsOf(request));
    }
    // endregion

    private SidecarOperator() {}

    // region operator
    static Operator operator() {
        return Operator.named("sidecar-operator")
                .leaderElection(LeaderElection.lease("sidecar-operator"))
                .webhookServer(ConversionServer.behindService("sidecar-operator"))
                .admission(WEBHOOK);
    }

    static void main(String[] args) {
        operator().run(args);
    }
    // endregion
}
