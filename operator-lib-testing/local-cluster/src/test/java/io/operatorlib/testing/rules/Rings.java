package io.operatorlib.testing.rules;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.kubernetes.client.openapi.models.V1StatefulSetStatus;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** An operator for a replicated cache, into which a test plants one bug. A member must be drained before its pod goes. */
final class Rings {
    enum Bug {
        NONE,
        DRAIN_GIVES_UP,
        CLEANUP_GIVES_UP,
        COUNTS_ANSWERS,
        DROPS_SILENT_MEMBER,
        NO_CERTIFICATE_HASH,
        CERTIFICATE_NOT_WATCHED,
        /** No bug: an action tells the members to read the new certificate. */
        RELOADS_CERTIFICATE,
        EMPTY_SELECTOR,
        SELECTS_OTHER_LABEL,
        TRUSTS_STALE_STATUS,
        READY_BEFORE_UPGRADE,
        KEEPS_CLAIMS,
        DRAINS_ONCE
    }

    record Spec(int size, String version) {}

    record Status(int members) {}

    record Ring(List<Integer> members, List<Integer> answering) {}

    record Join(int member) implements ExternalAction {}

    record Drain(int member) implements ExternalAction {}

    record Dissolve() implements ExternalAction {}

    record Reload() implements ExternalAction {}

    static final Kind<Spec, Status> CACHE = Kind.of("example.com", "v1", "Cache", Spec.class, Status.class);

    private static final int LARGEST = 3;
    private static final Duration POLL = Duration.ofSeconds(20);
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Map<String, String> LABELS = Map.of("cache", "a");

    private final Bug bug;
    private final Set<Integer> members;
    private final IntPredicate answers;
    private final SimPorts ports;
    private final Map<String, Instant> waitingSince = new HashMap<>();

    private Rings(Bug bug, Set<Integer> members, IntPredicate answers, SimPorts ports) {
        this.bug = bug;
        this.members = members;
        this.answers = answers;
        this.ports = ports;
    }

    /** It has no invariant, so the rules are on their own. */
    static ChaosScenario<SimCluster> scenario(Bug bug) {
        return ChaosScenario.ofFixture(
                        "cache",
                        sim -> {
                            var members = new TreeSet<Integer>();
                            var cluster = new AtomicReference<SimCluster>();
                            IntPredicate answers = member -> Objects.requireNonNull(cluster.get())
                                    .get(V1Pod.class, "a-server-" + member)
                                    .filter(Pods::isReady)
                                    .isPresent();
                            var running = SimCluster.running(
                                    sim, ports -> new Rings(bug, members, answers, ports).operator());
                            cluster.set(running);
                            SimulatedWorkloads.addTo(running);
                            return running;
                        },
                        cluster -> cluster)
                .given("{apiVersion: v1, kind: Secret, metadata: {name: tls}, stringData: {tls.crt: serial-1}}")
                .given(CACHE, "a", new Spec(LARGEST, "1"))
                .edit("upgrade", CACHE, "a", spec -> new Spec(spec.size(), "2"))
                .edit("shrink", CACHE, "a", spec -> new Spec(2, spec.version()))
                .eventually("the cache is ready", cluster -> cluster.isReady(CACHE, "a"))
                .quietFor(Duration.ofMinutes(1));
    }

    private Operator operator() {
        var controller = Controller.of(CACHE)
                .owns(V1StatefulSet.class)
                .owns(V1Service.class)
                .referencesLocal(V1Secret.class, _ -> bug == Bug.CERTIFICATE_NOT_WATCHED ? Set.of() : Set.of("tls"))
                .polls(
                        Ring.class,
                        POLL,
                        _ -> ports.call(
                                "get ring",
                                () -> new Ring(
                                        List.copyOf(members),
                                        IntStream.range(0, LARGEST)
                                                .filter(answers)
                                                .boxed()
                                                .toList())))
                .handles(Join.class, (join, _, _) -> change(join, () -> members.add(join.member())))
                .handles(Drain.class, (drain, _, _) -> drain(drain))
                .handles(Dissolve.class, (all, _, _) -> change(all, () -> members.removeIf(_ -> true)))
                .handles(Reload.class, (reload, _, _) -> change(reload, () -> true))
                .cleanup("example.com/ring", this::cleanUp)
                .reconcile(this::reconcile);
        return Operator.named("caches")
                .crd(Crd.hub(CACHE))
                .controller(controller)
                .options(ControllerOptions.of(CACHE).expectsFailedPolls());
    }

    private void drain(Drain drain) {
        if (!answers.test(drain.member())) {
            throw new UncheckedIOException(new IOException("connection refused"));
        }
        change(drain, () -> members.remove(drain.member()));
    }

    private void change(ExternalAction action, Supplier<Boolean> body) {
        var _ = ports.effect(action.toString(), body, () -> new UncheckedIOException(new IOException("no reply")));
    }

    private Plan<Status> cleanUp(Observed<Spec, Status> seen) {
        Plan<Status> nothing = Plan.withoutStatus();
        return bug == Bug.CLEANUP_GIVES_UP && hasWaited(seen, "cleanup", true) ? nothing : nothing.run(new Dissolve());
    }

    private boolean hasWaited(Observed<Spec, Status> seen, String what, boolean waits) {
        if (!waits) {
            waitingSince.remove(what);
            return false;
        }
        return waitingSince
                .computeIfAbsent(what, _ -> seen.now())
                .plus(bug == Bug.READY_BEFORE_UPGRADE ? POLL.multipliedBy(2) : PATIENCE)
                .isBefore(seen.now());
    }

    private Plan<Status> reconcile(Observed<Spec, Status> seen) {
        int wanted = seen.spec().size();
        Optional<Ring> ring = seen.externalState(Ring.class).known();
        int size = chooseSize(seen, ring);
        var servers = Rollout.of(seen, buildServers(seen, size));
        List<Integer> known = ring.map(Ring::members).orElse(List.of());
        boolean settled = ring.isPresent()
                && known.containsAll(IntStream.range(0, wanted).boxed().toList())
                && size == wanted;
        V1Service service = Resources.headlessService(seen.childMeta("peers"), LABELS, Map.of("cache", 6379));
        service.getSpec()
                .selector(
                        switch (bug) {
                            case EMPTY_SELECTOR -> Map.of();
                            case SELECTS_OTHER_LABEL -> Map.of("app", "cache");
                            default -> LABELS;
                        });
        var plan = Plan.of(new Status(known.size()))
                .condition(Condition.ready(settled && isRolledOut(seen, servers), "Checked", ""))
                .requeueAfter(Duration.ofMinutes(1))
                .apply(service);
        if (bug == Bug.DRAINS_ONCE && known.contains(wanted)) {
            plan = plan.runOnce("drained", String.valueOf(wanted), new Drain(wanted));
        }
        plan = plan.apply(servers);
        if (bug == Bug.RELOADS_CERTIFICATE) {
            plan = plan.runOnce("certificate", Resources.contentHash(seen.watched(V1Secret.class)), new Reload());
        }
        for (int member : ring.map(Ring::answering).orElse(List.of())) {
            if (member < wanted && !known.contains(member)) {
                plan = plan.run(new Join(member));
            } else if (member >= wanted && known.contains(member) && bug != Bug.DRAINS_ONCE) {
                plan = plan.run(new Drain(member));
            }
        }
        return plan;
    }

    private int chooseSize(Observed<Spec, Status> seen, Optional<Ring> ring) {
        int wanted = seen.spec().size();
        int present = findServers(seen).map(set -> set.getSpec().getReplicas()).orElse(wanted);
        if (bug == Bug.DRAIN_GIVES_UP && hasWaited(seen, "drain", present > wanted)) {
            return wanted;
        }
        if (ring.isEmpty()) {
            return present;
        }
        List<Integer> answering = ring.get().answering();
        if (bug == Bug.DROPS_SILENT_MEMBER && hasWaited(seen, "member", answering.size() < wanted)) {
            return answering.size();
        }
        List<Integer> counted = bug == Bug.COUNTS_ANSWERS
                ? ring.get().members().stream().filter(answering::contains).toList()
                : ring.get().members();
        return bug == Bug.DRAINS_ONCE
                ? wanted
                : counted.stream().mapToInt(member -> member + 1).reduce(wanted, Math::max);
    }

    private boolean isRolledOut(Observed<Spec, Status> seen, Rollout servers) {
        Optional<V1StatefulSetStatus> status = findServers(seen).map(V1StatefulSet::getStatus);
        int ready = status.map(V1StatefulSetStatus::getReadyReplicas).orElse(0);
        return bug == Bug.TRUSTS_STALE_STATUS
                ? ready == seen.spec().size()
                        && status.map(V1StatefulSetStatus::getUpdatedReplicas).equals(Optional.of(ready))
                : servers.complete();
    }

    private String chooseImage(Observed<Spec, Status> seen) {
        String wanted = "cache:" + seen.spec().version();
        String present = findServers(seen)
                .map(set -> set.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getImage())
                .orElse(wanted);
        return bug != Bug.READY_BEFORE_UPGRADE || hasWaited(seen, "upgrade", !present.equals(wanted))
                ? wanted
                : present;
    }

    private static Optional<V1StatefulSet> findServers(Observed<Spec, Status> seen) {
        return seen.owned(V1StatefulSet.class).stream().findFirst();
    }

    private V1StatefulSet buildServers(Observed<Spec, Status> seen, int size) {
        boolean hashes = bug != Bug.NO_CERTIFICATE_HASH && bug != Bug.RELOADS_CERTIFICATE;
        var template = new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta()
                        .putAnnotationsItem("tls", hashes ? Resources.contentHash(seen.watched(V1Secret.class)) : ""))
                .spec(new V1PodSpec()
                        .addVolumesItem(Pods.secretVolume("tls", "tls"))
                        .addContainersItem(new V1Container().name("cache").image(chooseImage(seen))));
        V1StatefulSet set = Resources.statefulSet(seen.childMeta("server"), LABELS, size, template);
        set.getSpec()
                .serviceName("a-peers")
                .addVolumeClaimTemplatesItem(
                        Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null))
                .persistentVolumeClaimRetentionPolicy(new V1StatefulSetPersistentVolumeClaimRetentionPolicy()
                        .whenScaled(bug == Bug.KEEPS_CLAIMS ? "Retain" : "Delete"));
        return set;
    }
}
