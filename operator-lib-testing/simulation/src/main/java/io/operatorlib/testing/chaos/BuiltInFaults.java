package io.operatorlib.testing.chaos;

import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.chaos.Fault.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The faults that every scenario has. Their names and their order are stable: stored schedules contain the names, and seeds
 * select by position.
 */
final class BuiltInFaults {
    static final String WATCHES_LATE = "watches late";
    static final String EVENTS_SKIPPED = "events skipped";

    /** The names of faults that were renamed, by the former names that schedule files may still have. */
    static final Map<String, String> RENAMED = Map.of(
            "replies lost", "reply-lost",
            "conflicts", "conflict",
            "internal errors", "server-error",
            "watches silent", "stale-watch",
            "back in time", "stale-restart",
            "harmed at some of its effects", "crashes at writes");

    /** How many revisions a stale API server is behind at most: as many as an edit and all its consequences make. */
    private static final int STALE_REVISIONS = 60;

    /** How many writes are skipped at most before the next fault at a write: an edit leads to a handful. */
    private static final int MOST_SKIPPED = 2;

    /** The largest error of a clock: as on a machine whose clock was never set. */
    private static final int WRONG_SECONDS = 2 * 3_600;

    private static final String LONG_AGO = "2000-01-01T00:00:00.000000Z";

    private BuiltInFaults() {}

    /** Faults between any operator and the API server, and crashes of the operator. */
    static <W> List<Fault<W>> ofAnyOperator(Function<W, SimCluster> cluster) {
        return List.of(
                BuiltInFaults.<W>between("cut off", Kind.NETWORK, _ -> new ApiFault.Partition()),
                BuiltInFaults.<W>between(
                        "slow requests", Kind.NETWORK, choice -> new ApiFault.Delay(millis(choice, 2_000))),
                BuiltInFaults.<W>between(
                        "slow replies", Kind.NETWORK, choice -> new ApiFault.SlowReplies(millis(choice, 2_000))),
                BuiltInFaults.<W>between("watches cut", Kind.NETWORK, _ -> new ApiFault.CutWatches()),
                BuiltInFaults.<W>between("stale-watch", Kind.NETWORK, _ -> new ApiFault.FreezeWatches()),
                BuiltInFaults.<W>between(EVENTS_SKIPPED, Kind.NETWORK, _ -> new ApiFault.SkipEvents()),
                BuiltInFaults.<W>between(
                        WATCHES_LATE, Kind.NETWORK, choice -> new ApiFault.LagWatches(millis(choice, 500))),
                BuiltInFaults.<W>between("reply-lost", Kind.NETWORK, _ -> ApiFault.LoseReplies.ofWrites()),
                BuiltInFaults.<W>between("conflict", Kind.API_SERVER, _ -> ApiFault.Refuse.conflicts()),
                BuiltInFaults.<W>between("server-error", Kind.API_SERVER, _ -> ApiFault.Refuse.internalErrors()),
                BuiltInFaults.<W>between("no writes", Kind.API_SERVER, _ -> ApiFault.Refuse.writes()),
                BuiltInFaults.<W>between("versions forgotten", Kind.API_SERVER, _ -> ApiFault.Refuse.expired()),
                BuiltInFaults.<W>between(
                        "too many requests",
                        Kind.API_SERVER,
                        choice -> ApiFault.Refuse.tooManyRequests(Duration.ofSeconds(1 + choice.nextInt(5)))),
                BuiltInFaults.<W>between(
                        "gateway time-outs",
                        Kind.API_SERVER,
                        choice -> choice.nextBoolean()
                                ? new ApiFault.GatewayTimeouts(_ -> true)
                                : new ApiFault.GatewayTimeouts(
                                        request -> request.method().mutating())),
                Fault.<W>lasting("the API server restarts", Kind.API_SERVER, (sim, world, _) -> {
                    var down = new ApiFault.Down();
                    sim.begin(down);
                    return () -> {
                        cluster.apply(world).server().compact();
                        sim.end(down);
                    };
                }),
                Fault.<W>lasting("stale-restart", Kind.API_SERVER, (sim, world, choice) -> {
                    long now = cluster.apply(world).server().revision();
                    var old = new ApiFault.OldView(Math.max(1, now - choice.nextInt(STALE_REVISIONS)));
                    sim.begin(old);
                    sim.crash();
                    return () -> sim.end(old);
                }),
                Fault.<W, SimProcess>onAny(
                        "the operator crashes", Kind.OPERATOR, (sim, _) -> sim.operators(), (_, replica, _) -> {
                            replica.crash();
                            return true;
                        }),
                Fault.<W>lasting("crashes at writes", Kind.OPERATOR, (sim, _, choice) -> atSomeWrites(sim, choice)),
                BuiltInFaults.<W>onOne("the operator stands still", (replica, _) -> {
                    replica.freeze();
                    return replica::thaw;
                }),
                BuiltInFaults.<W>onOne("the operator's clock is wrong", (replica, choice) -> {
                    var by = Duration.ofSeconds(choice.nextInt(-WRONG_SECONDS, WRONG_SECONDS));
                    replica.stepClock(by);
                    return () -> replica.stepClock(by.negated());
                }));
    }

    /** Faults of the Lease and of one replica, for operators that elect a leader. */
    static <W> List<Fault<W>> ofElected(Function<W, SimCluster> cluster, String lease) {
        return List.of(
                onLease("the Lease is stolen", cluster, lease, "{\"spec\": {\"holderIdentity\": \"thief\"}}"),
                onLease("the Lease is expired", cluster, lease, "{\"spec\": {\"renewTime\": \"" + LONG_AGO + "\"}}"),
                Fault.once(
                        "the Lease is deleted",
                        Kind.OPERATOR,
                        (_, world, _) -> cluster.apply(world).delete(lease)),
                onOne("one replica is cut off", (replica, _) -> {
                    var partition = new ApiFault.Partition();
                    replica.begin(partition);
                    return () -> replica.end(partition);
                }));
    }

    private static <W> Fault<W> onLease(String name, Function<W, SimCluster> cluster, String lease, String mergePatch) {
        return Fault.onAny(
                name,
                Kind.OPERATOR,
                (_, _) -> List.of(lease),
                (world, path, _) -> cluster.apply(world).patchIfThere(path, mergePatch));
    }

    private static <W> Fault<W> onOne(String name, BiFunction<SimProcess, RandomGenerator, Runnable> injection) {
        return Fault.lasting(
                name,
                Kind.OPERATOR,
                (sim, _, choice) -> Fault.any(sim.operators(), choice)
                        .map(replica -> injection.apply(replica, choice))
                        .orElse(Fault.Ending.MISSED));
    }

    private static <W> Fault<W> between(String name, Kind kind, Function<RandomGenerator, ApiFault> made) {
        return Fault.lasting(name, kind, (sim, _, choice) -> {
            var fault = made.apply(choice);
            int hits = sim.hits(fault);
            sim.begin(fault);
            return new Fault.Ending(() -> sim.end(fault), () -> sim.hits(fault) > hits);
        });
    }

    private static Runnable atSomeWrites(Sim sim, RandomGenerator choice) {
        var injected = new AtomicBoolean();
        var end = sim.injectAtWrites(() -> choice.nextInt(MOST_SKIPPED + 1), () -> {
            injected.set(true);
            return Fault.any(List.of(CrashPoint.Moment.values()), choice).orElseThrow();
        });
        return new Fault.Ending(end, injected::get);
    }

    private static Duration millis(RandomGenerator choice, int most) {
        return Duration.ofMillis(1 + choice.nextInt(most));
    }
}
