package io.operatorlib.testing.chaos;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.ExternalState;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** An operator for the topics of a message broker, with a token from a Secret. It has at most one planted bug. */
record Topics(Bug bug, Map<String, Stored> broker, SimPorts ports) {
    enum Bug {
        NONE,
        REMEMBERS_NAMES,
        MARKS_BEFORE_RESIZE,
        IGNORES_RESIZE,
        UNKNOWN_IS_REMOVED,
        SWALLOWS_FAILED_REMOVAL,
        UNKNOWN_DROPS_CHILD,
        CLEANUP_TRUSTS_STATUS,
        CLEANUP_NEEDS_SECRET,
        MISSING_SECRET_IS_FINAL,
        KEEPS_FIRST_TOKEN,
        NAME_WITHOUT_NAMESPACE,
        NAME_WITH_SIZE
    }

    record Spec(int size) {}

    record Status(boolean created) {}

    record Token(String value) {}

    /** @param revision depends on the past, also without a bug */
    record Stored(int size, String token, int revision) {}

    record Remote(Optional<Stored> topic) {}

    record Put(int size) implements ExternalAction {}

    record Remove() implements ExternalAction {}

    static final Kind<Spec, Status> TOPIC = Kind.of("example.com", "v1", "Topic", Spec.class, Status.class);

    /** Its expectation does not look at the broker, so the checks have to. */
    static ChaosScenario<SimCluster> scenario(Bug bug) {
        return scenario(bug, UnaryOperator.identity());
    }

    static ChaosScenario<SimCluster> scenario(Bug bug, UnaryOperator<Operator> change) {
        return ChaosScenario.ofFixture(
                        "topics",
                        sim -> {
                            var broker = new TreeMap<String, Stored>();
                            return SimCluster.running(
                                    sim, ports -> change.apply(new Topics(bug, broker, ports).operator()));
                        },
                        cluster -> cluster)
                .given("""
                        apiVersion: v1
                        kind: Secret
                        metadata: {name: account}
                        stringData: {token: t1}
                        """)
                .given(TOPIC, "a", new Spec(1))
                .edit("resize", TOPIC, "a", _ -> new Spec(2))
                .quietFor(Duration.ofMinutes(2))
                .eventually(
                        "the topic is ready",
                        cluster -> SimCluster.holds(
                                cluster.get("/apis/example.com/v1/namespaces/default/topics/a")
                                        .orElseThrow(),
                                "Ready"));
    }

    private Operator operator() {
        var created = new HashSet<String>();
        var found = new HashSet<
                String>(); // by the last poll of this process, so the library cannot tell when it is unknown
        return Operator.named("topics")
                .crd(Crd.hub(TOPIC))
                .controller(Controller.of(TOPIC)
                        .owns(V1ConfigMap.class)
                        .reads(
                                V1Secret.class,
                                Token.class,
                                (_, secrets) -> secrets.apply("account")
                                        .map(secret -> new Token(
                                                new String(secret.getData().get("token"), StandardCharsets.UTF_8)))
                                        .orElseThrow(() -> new IllegalStateException("create the Secret account")))
                        .polls(Remote.class, Duration.ofMinutes(30), seen -> {
                            Remote remote = poll(seen);
                            var _ = remote.topic().isPresent() ? found.add(name(seen)) : found.remove(name(seen));
                            return remote;
                        })
                        .handles(Put.class, (put, seen, _) -> {
                            if (created.add(name(seen))
                                    || broker.containsKey(name(seen))
                                    || bug != Bug.REMEMBERS_NAMES) {
                                put(name(seen), put.size(), token(seen));
                            }
                        })
                        .handles(Remove.class, (remove, seen, _) -> remove(seen))
                        .cleanup("example.com/topic", seen -> cleanUp(seen, found))
                        .reconcile(this::reconcile));
    }

    private Plan<Status> reconcile(Observed<Spec, Status> seen) {
        Plan<Status> none = Plan.withoutStatus();
        if (bug == Bug.MISSING_SECRET_IS_FINAL
                && (lacksSecret(seen) || seen.remembered("failed").isPresent())) {
            return none.remember("failed", "yes");
        }
        if (seen.externalState(Remote.class) instanceof ExternalState.Unknown<Remote> unknown) {
            if (unknown.pending()) {
                return none;
            }
            var plan = none.condition(Condition.unknown("Ready", "NoAnswer", unknown.reason()));
            return bug == Bug.UNKNOWN_DROPS_CHILD
                    ? seen.owned(V1ConfigMap.class, seen.meta().name() + "-client")
                            .map(plan::delete)
                            .orElse(plan)
                    : plan;
        }
        Optional<Stored> topic = findTopic(seen);
        String size = String.valueOf(seen.spec().size());
        boolean current = topic.filter(one -> one.size() == seen.spec().size()
                        || bug == Bug.IGNORES_RESIZE
                        || seen.remembered("size").equals(Optional.of(size)))
                .filter(one -> bug == Bug.KEEPS_FIRST_TOKEN
                        || seen.externalState(Token.class)
                                .known()
                                .map(token -> token.value().equals(one.token()))
                                .orElse(true))
                .isPresent();
        var plan = Plan.of(new Status(topic.isPresent()))
                .apply(new V1ConfigMap().metadata(seen.childMeta("client")))
                .condition(Condition.ready(current, "Compared", ""));
        if (bug == Bug.MARKS_BEFORE_RESIZE && topic.isPresent() && !current) {
            plan = plan.remember("size", size);
        }
        return current ? plan : plan.run(new Put(seen.spec().size()));
    }

    private Plan<Status> cleanUp(Observed<Spec, Status> seen, Set<String> found) {
        boolean done = switch (bug) {
            case UNKNOWN_IS_REMOVED -> !found.contains(name(seen));
            case CLEANUP_TRUSTS_STATUS ->
                !new Status(true).equals(seen.resource().status());
            case CLEANUP_NEEDS_SECRET -> false;
            default -> lacksSecret(seen);
        };
        Plan<Status> none = Plan.withoutStatus();
        return done ? none : none.run(new Remove());
    }

    private static Optional<Stored> findTopic(Observed<Spec, Status> seen) {
        return seen.externalState(Remote.class).known().flatMap(Remote::topic);
    }

    private static boolean lacksSecret(Observed<Spec, Status> seen) {
        return seen.whyUnknown(Token.class)
                .filter(cause -> cause.type() == ExternalState.Cause.Type.NOT_FOUND)
                .isPresent();
    }

    private static String token(Observed<Spec, Status> seen) {
        return seen.externalState(Token.class).known().orElseThrow().value();
    }

    private String name(Observed<Spec, Status> seen) {
        return (bug == Bug.NAME_WITHOUT_NAMESPACE ? "" : seen.meta().namespace() + ".")
                + seen.meta().name()
                + (bug == Bug.NAME_WITH_SIZE ? "-" + seen.spec().size() : "");
    }

    private Remote poll(Observed<Spec, Status> seen) {
        var _ = token(seen);
        return ports.call("get " + name(seen), () -> new Remote(Optional.ofNullable(broker.get(name(seen)))));
    }

    private void put(String name, int size, String token) {
        var _ = ports.effect(
                "put " + name,
                () -> broker.compute(name, (_, old) -> new Stored(size, token, old == null ? 1 : old.revision() + 1)),
                Topics::noReply);
    }

    private void remove(Observed<Spec, Status> seen) {
        String call = "remove " + name(seen) + " with " + token(seen);
        try {
            var _ = ports.effect(call, () -> broker.remove(name(seen)), Topics::noReply);
        } catch (UncheckedIOException e) {
            if (bug != Bug.SWALLOWS_FAILED_REMOVAL) {
                throw e;
            }
        }
    }

    private static RuntimeException noReply() {
        return new UncheckedIOException(new IOException("no reply"));
    }
}
