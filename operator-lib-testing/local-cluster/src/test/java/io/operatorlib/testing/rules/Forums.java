package io.operatorlib.testing.rules;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.CommandResult;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.PodCommand;
import io.operatorlib.Pods;
import io.operatorlib.ResourceKey;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;

/** An operator with a Secret of the user, a Job, an external call and a command in a pod, into which a test plants one bug. */
final class Forums {
    enum Bug {
        NONE,
        FAILURE_IN_STATUS,
        FAILURE_REMEMBERED,
        FAILURE_NOT_REPORTED,
        FAILURE_COUNTS_AS_END,
        FAILED_POD_IS_FAILURE,
        SKIPS_JOB_AFTER_FAILED_POD,
        FAILURE_COUNTED_AGAIN,
        FAILED_JOB_STILL_RUNS,
        CREATES_JOB_ONCE,
        MISSING_JOB_COUNTS_AS_DONE,
        SILENT_WITHOUT_SECRET,
        SECRET_NOT_NAMED,
        COMMAND_IN_STATUS,
        UNSEEN_CALL_IN_STATUS
    }

    record Spec(String version, String secret) {}

    record Status(boolean failed, int failures, boolean seeded) {}

    record Register() implements ExternalAction {}

    record Seed() implements ExternalAction {}

    record Greet() implements ExternalAction {}

    static final Kind<Spec, Status> FORUM = Kind.of("example.com", "v1", "Forum", Spec.class, Status.class);

    private Forums() {}

    static ChaosScenario<SimCluster> scenario(Bug bug) {
        return ChaosScenario.ofFixture("forum", sim -> start(sim, bug), cluster -> cluster)
                .given("{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: x}}")
                .given(FORUM, "a", new Spec("1", "login"))
                .eventually("the forum is ready", cluster -> cluster.isReady(FORUM, "a"));
    }

    private static SimCluster start(Sim sim, Bug bug) {
        var cluster = SimCluster.running(sim, ports -> operator(ports, bug));
        SimulatedWorkloads.addTo(cluster);
        cluster.onExec((_, _) -> Optional.of(new CommandResult(0, "", "")));
        return cluster;
    }

    private static Operator operator(SimPorts ports, Bug bug) {
        var controller = Controller.of(FORUM)
                .owns(V1Job.class)
                .owns(V1Pod.class)
                .referencesLocal(V1Secret.class, forum -> Set.of(forum.spec().secret()))
                .handles(Register.class, (_, _, _) -> {
                    var _ = ports.effect("register", () -> true, () -> new UncheckedIOException(new IOException()));
                })
                .handles(Greet.class, (_, _, _) -> {})
                .handles(Seed.class, (_, seen, context) -> {
                    var pod =
                            new ResourceKey(seen.meta().namespace(), seen.meta().name() + "-server");
                    var _ = context.pods().exec(PodCommand.of(pod, "server", "seed"));
                })
                .reconcile(seen -> reconcile(seen, bug));
        return Operator.named("forums")
                .crd(Crd.hub(FORUM))
                .options(ControllerOptions.of(FORUM).podClientMay("exec"))
                .controller(controller);
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen, Bug bug) {
        if (seen.watched(V1Secret.class).isEmpty()) {
            String name =
                    bug == Bug.SECRET_NOT_NAMED ? "of the forum" : seen.spec().secret();
            return bug == Bug.SILENT_WITHOUT_SECRET
                    ? Plan.withoutStatus()
                    : report(false, "the Secret " + name + " is missing");
        }
        return switch (bug) {
            case FAILURE_NOT_REPORTED, FAILURE_COUNTS_AS_END, CREATES_JOB_ONCE, MISSING_JOB_COUNTS_AS_DONE ->
                migrateByHand(seen, bug);
            default -> migrate(seen, bug);
        };
    }

    private static Plan<Status> report(boolean ready, String message) {
        return Plan.<Status>withoutStatus().condition(Condition.ready(ready, "Checked", message));
    }

    private static Plan<Status> migrate(Observed<Spec, Status> seen, Bug bug) {
        var job = Rollout.of(seen, buildJob(seen, chooseImage(seen, bug)));
        boolean failed = job.failed()
                || seen.remembered("failed").isPresent()
                || seen.status().filter(Status::failed).isPresent();
        if (failed && bug == Bug.FAILURE_IN_STATUS) {
            return Plan.of(new Status(true, 1, false)).and(report(false, job + " has failed"));
        }
        if (failed && bug == Bug.FAILURE_REMEMBERED) {
            return report(false, job + " has failed").remember("failed", "yes");
        }
        if (bug == Bug.SKIPS_JOB_AFTER_FAILED_POD && (failed || hasFailedPod(seen))) {
            Plan<Status> skipped = report(true, "").remember("failed", "yes");
            return seen.owned(V1Job.class).stream()
                    .findFirst()
                    .map(skipped::delete)
                    .orElse(skipped);
        }
        var server = new V1Pod()
                .metadata(seen.childMeta("server"))
                .spec(new V1PodSpec()
                        .addContainersItem(new V1Container().name("server").image("forum:1")));
        boolean serves = seen.owned(V1Pod.class).stream().anyMatch(Pods::isReady);
        var plan = Plan.of(new Status(false, countFailures(seen, job, bug), job.complete() && serves))
                .condition(
                        countFailures(seen, job, bug) > 0
                                ? Condition.ready(false, "RolloutFailed", job + " has failed")
                                : job.readyCondition())
                .runOnce("registered", "1", new Register())
                .applyAndWait(job)
                .apply(server)
                .waitUntil(serves, "the server runs");
        if (bug != Bug.COMMAND_IN_STATUS && bug != Bug.UNSEEN_CALL_IN_STATUS) {
            return plan.runOnce("seeded", "1", new Seed());
        }
        return seen.status().filter(Status::seeded).isPresent()
                ? plan
                : plan.run(bug == Bug.COMMAND_IN_STATUS ? new Seed() : new Greet());
    }

    private static Plan<Status> migrateByHand(Observed<Spec, Status> seen, Bug bug) {
        Optional<V1Job> job = seen.owned(V1Job.class).stream().findFirst();
        if (job.isEmpty()) {
            boolean begun = seen.remembered("begun").isPresent()
                    && (bug == Bug.CREATES_JOB_ONCE || bug == Bug.MISSING_JOB_COUNTS_AS_DONE);
            return begun
                    ? report(bug == Bug.MISSING_JOB_COUNTS_AS_DONE, "")
                    : report(false, "migrating")
                            .create(buildJob(seen, chooseImage(seen, bug)))
                            .remember("begun", "yes");
        }
        String status = String.valueOf(job.get().getStatus());
        boolean ended = status.contains("type: Complete")
                || (bug == Bug.FAILURE_COUNTS_AS_END && status.contains("type: Failed"));
        return report(ended, ended ? "" : "migrating");
    }

    private static int countFailures(Observed<Spec, Status> seen, Rollout job, Bug bug) {
        if (job.failed()) {
            return bug == Bug.FAILURE_COUNTED_AGAIN
                    ? seen.status().map(Status::failures).orElse(0) + 1
                    : 1;
        }
        return hasFailedPod(seen) && bug == Bug.FAILED_POD_IS_FAILURE ? 1 : 0;
    }

    private static boolean hasFailedPod(Observed<Spec, Status> seen) {
        return seen.owned(V1Job.class).stream()
                .flatMap(live -> Optional.ofNullable(live.getStatus()).map(V1JobStatus::getFailed).stream())
                .anyMatch(pods -> pods > 0);
    }

    private static String chooseImage(Observed<Spec, Status> seen, Bug bug) {
        return seen.owned(V1Job.class).stream()
                .filter(live -> bug == Bug.FAILED_JOB_STILL_RUNS
                        && !String.valueOf(live.getStatus()).contains("type: Complete"))
                .map(live -> live.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getImage())
                .findFirst()
                .orElse("forum:" + seen.spec().version());
    }

    private static V1Job buildJob(Observed<Spec, Status> seen, String image) {
        var container = new V1Container().name("migrate").image(image);
        var pod = new V1PodSpec().restartPolicy("Never").addContainersItem(container);
        return new V1Job()
                .metadata(seen.childMeta("migration"))
                .spec(new V1JobSpec().template(new V1PodTemplateSpec().spec(pod)));
    }
}
