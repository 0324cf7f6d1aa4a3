package io.operatorlib.etcd.internal.continuous;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.Observed;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.internal.backup.BackupResources;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.BackupStatus;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.Containers;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.continuous.log.UploaderReport;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parts of an uploader's pod that the operator needs. The rest of it is not cached.
 *
 * @param address empty unless the program runs
 * @param leaving whether the pod is being deleted, or was evicted
 * @param trouble why it does not run; empty if nothing is wrong
 * @param reason for a condition while it does not run: that with which the program has ended, if it has named one
 */
record UploaderPod(
        String namespace,
        String name,
        Map<String, String> annotations,
        Instant madeAt,
        String address,
        boolean leaving,
        String trouble,
        String reason) {
    /** The label with the name of the Deployment. */
    static final String LABEL = EtcdCluster.GROUP + "/uploader";

    /** The annotation with the name of the EtcdCluster. */
    static final String CLUSTER = EtcdCluster.GROUP + "/uploader-of";

    /** The annotation with a hash of the pod's template. */
    static final String SETTINGS = EtcdCluster.GROUP + "/uploader-settings";

    static final Selection<V1Pod, UploaderPod> SELECTION =
            Selection.of(V1Pod.class).withLabel(LABEL).transform(UploaderPod.class, UploaderPod::of);

    private static final Gson GSON = new Gson();

    static UploaderPod of(V1Pod pod) {
        var meta = Ownership.meta(pod.getMetadata());
        var status = Objects.requireNonNullElseGet(pod.getStatus(), V1PodStatus::new);
        var containers = new Containers(pod, BackupResources.CONTAINER);
        boolean runs = containers
                .own()
                .map(V1ContainerStatus::getState)
                .map(V1ContainerState::getRunning)
                .isPresent();
        return new UploaderPod(
                meta.namespace(),
                meta.name(),
                meta.annotations(),
                Objects.requireNonNullElse(meta.creationTimestamp(), Instant.EPOCH),
                runs ? Objects.requireNonNullElse(status.getPodIP(), "") : "",
                meta.deleting() || "Failed".equals(status.getPhase()) || "Succeeded".equals(status.getPhase()),
                containers
                        .problem(ended -> findFailure(ended)
                                .map(ProgramResult.Failed::message)
                                .orElse(""))
                        .orElse(""),
                containers.own().stream()
                        .flatMap(own -> Stream.of(own.getState(), own.getLastState()))
                        .filter(Objects::nonNull)
                        .flatMap(state -> Stream.ofNullable(state.getTerminated()))
                        .findFirst()
                        .flatMap(UploaderPod::findFailure)
                        .map(ProgramResult.Failed::reason)
                        .filter(reason -> !reason.equals(ProgramResult.NO_RESULT))
                        .orElse("PodNotRunning"));
    }

    private static Optional<ProgramResult.Failed> findFailure(V1ContainerStateTerminated ended) {
        String message = ended.getMessage();
        return message != null && ProgramResult.read(message) instanceof ProgramResult.Failed failed
                ? Optional.of(failed)
                : Optional.empty();
    }

    /** The newest pod of a backup that is not leaving. */
    static Optional<UploaderPod> findNewest(Observed<BackupSpec, BackupStatus> seen) {
        return seen.watched(UploaderPod.class).stream()
                .filter(pod -> !pod.leaving())
                .max(Comparator.comparing(UploaderPod::madeAt).thenComparing(UploaderPod::name));
    }

    boolean runs() {
        return !leaving && !address.isEmpty();
    }

    Set<ResourceKey> backup() {
        return BackupNames.backup(namespace, annotations);
    }

    Set<ResourceKey> cluster() {
        String cluster = annotations.get(CLUSTER);
        return cluster == null ? Set.of() : Set.of(new ResourceKey(namespace, cluster));
    }

    /**
     * Asks the program for its report.
     *
     * @throws EtcdException if there is no answer, or another one
     */
    UploaderReport ask(Uploaders uploaders) {
        String url = "http://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + Uploaders.PORT
                + Uploaders.PATH;
        try {
            var report = GSON.fromJson(uploaders.get(url), UploaderReport.class);
            if (report == null
                    || report.periods() == null
                    || report.neededKeys() == null
                    || report.missingKeys() == null) {
                throw new JsonParseException("a field is missing");
            }
            return report;
        } catch (JsonParseException e) {
            throw new EtcdException(EtcdException.Reason.NO_ANSWER, url + " answers with no report of an uploader", e);
        }
    }
}
