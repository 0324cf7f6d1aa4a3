package com.example.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.PodClient;
import io.operatorlib.PodCommand;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import testsupport.Await;

/** An operator with a leader election, whose poll and action each run a command of 30 seconds. The pod counts their starts. */
final class LongCommands {
    record Spec(String text) {}

    record Status(boolean polled) {}

    record Drain() implements ExternalAction {}

    private static final Kind<Spec, Status> WORKER = Kind.of("example.com", "v1", "Worker", Spec.class, Status.class);
    private static final ResourceKey KEY = new ResourceKey("default", "workers");
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final KubeApi admin;
    private final PodClient tester;
    private final List<String> results = new CopyOnWriteArrayList<>();

    LongCommands(KubeApi admin, PodClient tester) {
        this.admin = admin;
        this.tester = tester;
    }

    void check() throws InterruptedException {
        RunningOperator running = operator().start(OperatorEnvironment.of(admin));
        try {
            var client = new KubeClient(admin);
            Await.within(PATIENCE).until("the operator is ready", running::ready);
            client.create(
                    KindRef.of(WORKER),
                    "default",
                    Json.parse("{metadata: {name: workers}, spec: {text: first}}"),
                    "user");
            Await.within(PATIENCE)
                    .untilAsserted(() -> assertThat(results).contains("poll ended", "first ended", "after ended"));
            assertThat(results).noneMatch(result -> result.contains("no known result"));
            assertThat(listStarts()).containsOnlyOnce("first").startsWith("poll");
            assertThat(listStarts().subList(0, listStarts().indexOf("first"))).containsOnlyOnce("poll");

            results.clear();
            client.mergePatch(KindRef.of(WORKER), KEY, Json.parse("{spec: {text: second}}"), "user");
            Await.within(PATIENCE)
                    .every(Duration.ofSeconds(1))
                    .until("the command starts", () -> listStarts().contains("second"));
            client.mergePatch(
                    KindRef.assumed("coordination.k8s.io/v1", "Lease"),
                    KEY,
                    Json.parse("{spec: {holderIdentity: other, leaseDurationSeconds: 600}}"),
                    "user");
            Await.within(PATIENCE)
                    .untilAsserted(() -> assertThat(results).anyMatch(result -> result.startsWith("after")));
            assertThat(results).anyMatch(result -> result.matches("second failed: .*this replica has lost its Lease"));
            assertThat(listStarts()).containsOnlyOnce("second", "after");
        } finally {
            running.stop(Duration.ofSeconds(1));
        }
    }

    private Operator operator() {
        return Operator.named("workers")
                .crd(Crd.hub(WORKER))
                .leaderElection(LeaderElection.lease("workers").namespace("default"))
                .controller(Controller.of(WORKER)
                        .pollsPods(
                                Boolean.class,
                                Duration.ofHours(1),
                                PATIENCE,
                                (_, pods) -> listStarts().contains("first") || run(pods, "poll", 30))
                        .handles(Drain.class, PATIENCE, (_, seen, context) -> {
                            run(context.pods(), seen.spec().text(), 30);
                            run(context.pods(), "after", 0);
                        })
                        .reconcile(seen ->
                                seen.externalState(Boolean.class).known().isEmpty()
                                        ? Plan.of(new Status(false))
                                        : Plan.of(new Status(true))
                                                .runOnce("drain", seen.spec().text(), new Drain())));
    }

    /** Goes on after a failure, as a careless handler would. */
    private boolean run(PodClient pods, String name, int seconds) {
        try {
            pods.exec(
                    shell("echo " + name + " >> /tmp/starts; sleep " + seconds).waitAtMost(PATIENCE));
            results.add(name + " ended");
            return true;
        } catch (RuntimeException e) {
            results.add(name + " failed: " + e.getMessage());
            return false;
        }
    }

    private List<String> listStarts() {
        return tester.exec(shell("cat /tmp/starts || true")).stdout().lines().toList();
    }

    private static PodCommand shell(String script) {
        return PodCommand.of(SettingContract.STORE, "etcd", "sh", "-c", script);
    }
}
