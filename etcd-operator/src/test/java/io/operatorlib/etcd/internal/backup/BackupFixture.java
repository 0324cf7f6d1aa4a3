package io.operatorlib.etcd.internal.backup;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobCondition;
import io.kubernetes.client.openapi.models.V1JobStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.Condition;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.testing.PlannedSteps;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The observed state of a backup named nightly, of the cluster db. */
final class BackupFixture {
    static final String S3 = "'store':{'type':'S3','path':'backups/etcd','secret':'s3'}";
    static final String IMAGE = "registry.example.com/etcd-operator:2";
    static final String STORED = """
            {"key":"etcd/ns/db/20300101T000000Z.db","sizeBytes":4096,"revision":17,"sha256":"ab","version":"3.6.18",
            "takenAt":"2030-01-01T00:00:00Z","verified":true}""".replace("\n", "");

    private static final Instant MADE = Instant.parse("2029-12-31T02:35:00Z");

    final List<BackupJob> jobs = new ArrayList<>();
    final List<BackupPod> pods = new ArrayList<>();
    final List<ClusterCopy> clusters = new ArrayList<>();
    final List<MemberEncryption> members = new ArrayList<>();
    final List<V1CronJob> cronJobs = new ArrayList<>();

    @Nullable
    V1Secret secret;

    Duration age = Duration.ofSeconds(20);
    String image = IMAGE;
    Outcome lastOutcome = new Outcome.None();
    private String spec;
    private long generation = 1;
    private @Nullable BackupStatus status;

    /** @param spec as a user writes it, with single quotation marks */
    BackupFixture(String spec) {
        this.spec = spec;
        cluster("{'size':3,'version':'3.6.18'}");
        member("db-a", "null");
    }

    /** Adds a voting member with the TLS of its template. */
    BackupFixture member(String name, String tls) {
        members.add(MemberEncryption.of(new V1Pod()
                .metadata(new V1ObjectMeta()
                        .name(name)
                        .putLabelsItem(Labels.ROLE, Labels.VOTER)
                        .putAnnotationsItem(Annotations.TEMPLATE, "{'tls':" + tls + "}"))));
        return this;
    }

    BackupFixture edited(String json) {
        spec = json;
        generation++;
        return this;
    }

    BackupFixture cluster(String clusterSpec) {
        clusters.clear();
        clusters.add(ClusterCopy.of(new Gson()
                .fromJson(
                        "{'metadata':{'name':'db','namespace':'ns','uid':'u'},'spec':" + clusterSpec + "}",
                        JsonObject.class)));
        return this;
    }

    Observed<BackupSpec, BackupStatus> seen() {
        var meta = new Meta(
                "ns", "nightly", "uid-1", "1", generation, Map.of(), Map.of(), List.of(), List.of(), MADE, null);
        var seen = Observed.of(
                        BackupSpec.KIND, new Resource<>(meta, new Gson().fromJson(spec, BackupSpec.class), status))
                .owned(V1CronJob.class, cronJobs)
                .owned(V1ServiceAccount.class, List.of())
                .owned(V1ConfigMap.class, List.of())
                .watched(BackupJob.class, jobs)
                .watched(BackupPod.class, pods)
                .watched(MemberEncryption.class, members)
                .watched(SnapshotRequest.class, List.of())
                .watched(ClusterCopy.class, clusters)
                .lastOutcome(lastOutcome)
                .now(MADE.plus(age))
                .nonce(42);
        return (secret == null ? seen : seen.lookedUp(secret)).build();
    }

    Plan<BackupStatus> plan() {
        return BackupReconciler.plan(seen(), OperatorImage.named(image));
    }

    /** Stores the status of the plan, as the operator does after it. */
    BackupFixture reported() {
        status = plan().status();
        return this;
    }

    /** Stores the CronJob of the plan. */
    V1CronJob applyCronJob() {
        var cronJob = created(V1CronJob.class).orElseThrow();
        cronJobs.clear();
        cronJobs.add(cronJob);
        return cronJob;
    }

    /** Lets a schedule verify its first snapshot, whose Job is then deleted. */
    BackupFixture afterFirstSnapshot() {
        job("Complete").ended(STORED).applyCronJob();
        jobs.clear();
        pods.clear();
        return this;
    }

    V1Job created() {
        return created(V1Job.class).orElseThrow();
    }

    <T extends KubernetesObject> Optional<T> created(Class<T> type) {
        return PlannedSteps.of(plan()).objects(type).stream().findFirst();
    }

    /** The Job of the plan as the API server returns it, in a state: Complete, Failed, or empty while it runs. */
    BackupFixture job(String state) {
        return job(created(), state);
    }

    BackupFixture job(V1Job job, String state) {
        var meta = job.getMetadata();
        jobs.removeIf(known -> known.name().equals(meta.getName()));
        jobs.add(BackupJob.of(new V1Job()
                .metadata(new V1ObjectMeta()
                        .namespace("ns")
                        .name(meta.getName())
                        .uid("uid-" + meta.getName())
                        .annotations(meta.getAnnotations())
                        .creationTimestamp(MADE.plusSeconds(jobs.size()).atOffset(ZoneOffset.UTC)))
                .status(
                        state.isEmpty()
                                ? new V1JobStatus()
                                : new V1JobStatus()
                                        .addConditionsItem(new V1JobCondition()
                                                .type(state)
                                                .status("True")
                                                .reason("BackoffLimitExceeded")
                                                .message("it failed too often")))));
        return this;
    }

    /** A pod of the last Job that has ended with a termination message. */
    BackupFixture ended(String message) {
        return pod(new V1ContainerState().terminated(new V1ContainerStateTerminated().message(message)));
    }

    BackupFixture waits(String reason) {
        return pod(new V1ContainerState()
                .waiting(new V1ContainerStateWaiting().reason(reason).message("no such image")));
    }

    private BackupFixture pod(V1ContainerState state) {
        pods.add(BackupPod.of(new V1Pod()
                .metadata(new V1ObjectMeta()
                        .namespace("ns")
                        .name("pod-" + pods.size())
                        .creationTimestamp(MADE.plusSeconds(pods.size()).atOffset(ZoneOffset.UTC))
                        .addOwnerReferencesItem(new V1OwnerReference()
                                .controller(true)
                                .uid(jobs.get(jobs.size() - 1).uid())))
                .status(new V1PodStatus()
                        .addContainerStatusesItem(new V1ContainerStatus()
                                .name(BackupResources.CONTAINER)
                                .state(state)))));
        return this;
    }

    /** A condition as {@code status reason: message}. */
    String condition(String type) {
        return plan().conditions().stream()
                .filter(condition -> condition.type().equals(type))
                .map(condition -> condition.status().text() + " " + condition.reason() + ": " + condition.message())
                .findFirst()
                .orElse("none");
    }

    String ready() {
        return condition(Condition.READY);
    }
}
