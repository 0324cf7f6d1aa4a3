package io.operatorlib.kubectl.internal.base;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Interruption;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Terminal;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/** A pod that lives as long as one command. It belongs to a Job, so that Kubernetes removes it even if the plugin is killed. */
public final class TemporaryJob implements AutoCloseable {
    /** Time to read the result of a pod that has ended. */
    private static final int KEPT_SECONDS = 300;

    /** Leaves room for the suffix in a label value. */
    private static final int LONGEST_PREFIX = 40;

    /** A pod that has not started by then may have a cause that only Events tell. */
    private static final Duration USUAL_START = Duration.ofSeconds(10);

    private final Kubectl kubectl;
    private final String name;
    private boolean mayExist;

    public TemporaryJob(Kubectl kubectl, Doc cluster, String purpose) {
        this.kubectl = kubectl;
        this.name = cluster.name()
                        .substring(0, Math.min(LONGEST_PREFIX, cluster.name().length())) + "-" + purpose + "-"
                + UUID.randomUUID().toString().substring(0, 8);
    }

    /**
     * Returns the pod once a container has reached a state.
     *
     * @param template of a pod of the operator; the copy loses what would make the operator or a Service take it for that
     */
    public Doc run(Doc template, String container, String state, Duration lifetime) {
        Predicate<String> foreign =
                key -> !key.startsWith(Resources.GROUP) && !key.matches("etcd_.*|(.*/)?(controller-uid|job-name)");
        // network policies let the pods with these labels reach etcd and the store
        var labels = template.at("metadata.labels")
                .filter(foreign)
                .withField("app", "etcd-backup")
                .withField("app.kubernetes.io/component", "backup");
        var job = Doc.NONE
                .with("apiVersion", "batch/v1")
                .with("kind", "Job")
                .with("metadata.name", name)
                .with("metadata.labels", Map.of("app.kubernetes.io/managed-by", Kubectl.MANAGER))
                .with("spec.backoffLimit", 0)
                .with("spec.activeDeadlineSeconds", lifetime.toSeconds())
                .with("spec.ttlSecondsAfterFinished", KEPT_SECONDS)
                .with("spec.template.metadata.labels", labels)
                .with(
                        "spec.template.metadata.annotations",
                        template.at("metadata.annotations").filter(foreign))
                .with("spec.template.spec", template.at("spec").with("restartPolicy", "Never"));
        mayExist = true;
        try {
            kubectl.create(job);
        } catch (Failure e) {
            mayExist = !e.isRefusal();
            throw e;
        }
        return awaitPod(container, state, new Wait(kubectl.host(), lifetime));
    }

    private Doc awaitPod(String container, String state, Wait wait) {
        var late = kubectl.host().now().plus(USUAL_START);
        return wait.until(
                () -> kubectl.list("pods", "--selector=job-name=" + name).stream()
                        .findFirst()
                        .orElse(Doc.NONE),
                pod -> {
                    var present = pod.find("status.containerStatuses", "name", container)
                            .at("state");
                    if (present.has(state)) {
                        return true;
                    }
                    if (present.has("terminated") || pod.is("status.phase", "Failed")) {
                        throw new Failure("the pod " + pod.name() + " has failed: "
                                + Resources.describe(
                                        present.has("terminated") ? present.at("terminated") : pod.at("status")));
                    }
                    if (wait.lasts("start", !present.has("running"))) {
                        throw new Failure("the pod of the Job " + name + " does not start: " + findObstacle(pod));
                    }
                    if (!present.has("running") && kubectl.host().now().isAfter(late)) {
                        wait.show(findObstacle(pod));
                    }
                    return false;
                });
    }

    private String findObstacle(Doc pod) {
        String known = Text.or(Resources.describeObstacle(pod), "the pod has not started yet");
        try {
            return kubectl
                    .list("events", "--field-selector=type=Warning,involvedObject.name=" + Text.or(pod.name(), name))
                    .stream()
                    .map(Resources::describe)
                    .reduce(known, (_, later) -> later);
        } catch (Failure _) {
            return known;
        }
    }

    @Override
    public void close() {
        try {
            if (mayExist) {
                kubectl.delete("jobs", name);
            }
        } catch (Interruption e) {
            close();
            throw e;
        } catch (Failure e) {
            new Terminal(kubectl.host()).tell("warning: the Job " + name + " stays until it expires: " + e.text());
        }
    }
}
