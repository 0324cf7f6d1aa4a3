package io.operatorlib.testing.rules;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.InMemoryObjects;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.SimulatedKind;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** Operators that are correct, although they resemble the bugs of {@link JobsAndReferencesTest}. */
@LargeOnly
class CorrectShapesTest {
    record Spec(String secret) {}

    record Status(boolean done) {}

    record Queue(int size) {}

    record Seed() implements ExternalAction {}

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    private static final ExternalKind<Queue> QUEUE =
            ExternalKind.of("queue", Queue.class).holdsData().withoutIds();
    private static final ControllerOptions PLAIN = ControllerOptions.of(APP).plainStatus();

    private static Operator operator(Controller<Spec, Status> controller) {
        return Operator.named("apps").crd(Crd.hub(APP)).controller(controller);
    }

    private static ChaosScenario<SimCluster> scenario(Function<Sim, Function<SimPorts, Operator>> operators) {
        return ChaosScenario.ofFixture("app", sim -> SimCluster.running(sim, operators.apply(sim)), cluster -> cluster)
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given("{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: x}}")
                .given(APP, "a", new Spec("login"))
                .eventually(
                        "it is done",
                        cluster -> cluster.get(APP, "a")
                                .map(app -> app.status())
                                .filter(Status::done)
                                .isPresent());
    }

    private static Rollout runJob(Observed<Spec, Status> seen, String name) {
        var pod = new V1PodSpec()
                .restartPolicy("Never")
                .addContainersItem(new V1Container().name("main").image("app:1"));
        return Rollout.of(
                seen,
                new V1Job()
                        .metadata(seen.childMeta(name))
                        .spec(new V1JobSpec().template(new V1PodTemplateSpec().spec(pod))));
    }

    private static Operator runTwoJobs() {
        return operator(Controller.of(APP).owns(V1Job.class).reconcile(seen -> {
            Rollout one = runJob(seen, "one");
            Rollout two = runJob(seen, "two");
            return Plan.of(new Status(one.complete() && two.complete()))
                    .apply(one)
                    .apply(two)
                    .condition(Rollout.allReady(one, two));
        }));
    }

    @Test
    void anotherJobWithTheSameContainerIsNoRetry() throws Throwable {
        var scenario = scenario(_ -> _ -> runTwoJobs()).given(APP, "b", new Spec("login"));

        Shops.run("failedJobs", scenario);
    }

    @Test
    void theLibraryReportsAFailedJobOfAPlainStatus() throws Throwable {
        var controller = Controller.of(APP).owns(V1Job.class).reconcile(seen -> {
            Rollout job = runJob(seen, "one");
            return Plan.of(new Status(job.complete())).applyAndWait(job);
        });

        Shops.run("failedJobs", scenario(_ -> _ -> operator(controller).options(PLAIN)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"missingReferences", "drift"})
    void theLibraryReportsMissingCredentialsAndLostDataOfAPlainStatus(String check) throws Throwable {
        Shops.run(check, scenario(sim -> {
            var queues = SimulatedKind.of(sim, QUEUE, new InMemoryObjects<>());
            return ports -> operator(Controller.of(APP)
                            .manages(ExternalSystem.withUniqueKeys(
                                            APP, "example.com/broker", meta -> "east/" + meta.key())
                                    .credentials(app -> app.spec().secret())
                                    .kind(QUEUE, queues.client(ports))
                                    .keptIf(_ -> false))
                            .reconcile(seen -> Plan.of(
                                            new Status(QUEUE.find(seen, "in").isPresent()))
                                    .apply(QUEUE, "in", new Queue(1))))
                    .options(PLAIN);
        }));
    }

    @Test
    void anOptionalReferenceMayTurnAConditionOfItsOwnOff() throws Throwable {
        var controller = Controller.of(APP)
                .referencesLocal(V1Secret.class, app -> Set.of(app.spec().secret()))
                .reconcile(seen -> Plan.of(new Status(true))
                        .condition(Condition.ready(true, "Serving", ""))
                        .condition(Condition.of(
                                "Authenticated", !seen.watched(V1Secret.class).isEmpty(), "Checked", "")));

        Shops.run("missingReferences", scenario(_ -> _ -> operator(controller)));
    }

    @Test
    void anActionThatOnlyAsksAgainRepeatsNoWork() throws Throwable {
        Shops.run("lostStatus", scenario(_ -> {
            var seeded = new HashSet<String>();
            return ports -> operator(Controller.of(APP)
                    .handles(Seed.class, (_, _, _) -> {
                        if (!ports.call("ask", () -> seeded.contains("a"))) {
                            var _ = ports.effect(
                                    "seed", () -> seeded.add("a"), () -> new UncheckedIOException(new IOException()));
                        }
                    })
                    .reconcile(seen -> seen.status().filter(Status::done).isPresent()
                            ? Plan.of(new Status(true))
                            : Plan.of(new Status(true)).run(new Seed())));
        }));
    }
}
