package io.operatorlib.internal.engine;

import com.google.common.collect.Sets;
import io.operatorlib.EventSource;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.internal.compat.Rules;
import io.operatorlib.internal.engine.fields.Adoption;
import io.operatorlib.internal.engine.shard.ShardSettings;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.leader.LeaseScope;
import io.operatorlib.internal.leader.Precedence;
import io.operatorlib.internal.queue.Backoff;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an engine that its controllers do not contain.
 *
 * @param namespaces the namespaces to watch; none means all
 * @param namespaceLabels the labels that a namespace needs for its resources to be reconciled
 * @param skipsForbidden whether the other namespaces are reconciled while one cannot be watched
 * @param loops the settings of controllers, by their kind
 * @param shard null if the operator reconciles all resources
 * @param election that of the operator without shards; null if it has none
 * @param local whether the process runs outside the cluster, and has not been told the namespace of its Lease
 */
public record EngineSettings(
        List<String> namespaces,
        Map<String, String> namespaceLabels,
        boolean skipsForbidden,
        Map<KindRef, Loop> loops,
        @Nullable ShardSettings shard,
        @Nullable LeaderElection election,
        boolean local,
        Map<KindRef, Set<Flag>> flags,
        Rules rules,
        BeforeDeletion beforeDeletion) {
    /** The options of a kind that cannot conflict with others: see {@link io.operatorlib.ControllerOptions}. */
    public enum Flag {
        EXPLICIT_REMOVAL,
        WITHIN_NAMESPACE,
        PLAIN_STATUS,
        EXPECTS_FAILED_POLLS,
        /** Each event causes a reconcile, and each apply a comparison. */
        NO_SHORTCUTS
    }

    /** Takes the deletion out of an observation, which is not part of its public API. */
    @FunctionalInterface
    public interface BeforeDeletion {
        <S, T> Observed<S, T> of(Observed<S, T> seen);
    }

    /** The settings of the controllers of one kind. */
    public record Loop(
            Backoff backoff,
            List<EventSource> sources,
            Adoption adoption,
            Predicate<Outcome.Failed> readyDespite,
            Set<String> keptKeys) {
        public static final Loop DEFAULT =
                new Loop(Backoff.RECONCILE, List.of(), Adoption.NONE, failed -> false, Set.of());

        public Loop and(Loop other) {
            var delays = Stream.of(backoff, other.backoff)
                    .filter(each -> !each.equals(DEFAULT.backoff))
                    .distinct()
                    .toList();
            if (delays.size() > 1) {
                throw new IllegalStateException(
                        "two ControllerOptions of one kind set different retryDelays: remove one of " + delays);
            }
            return new Loop(
                    delays.isEmpty() ? backoff : delays.get(0),
                    Stream.concat(sources.stream(), other.sources.stream())
                            .distinct()
                            .toList(),
                    adoption.and(other.adoption),
                    readyDespite.or(other.readyDespite),
                    Set.copyOf(Sets.union(keptKeys, other.keptKeys)));
        }
    }

    /** The same without event sources, whose threads would block a simulation. */
    public EngineSettings withoutSources() {
        var quiet = new HashMap<>(loops);
        quiet.replaceAll((kind, loop) ->
                new Loop(loop.backoff(), List.of(), loop.adoption(), loop.readyDespite(), loop.keptKeys()));
        return new EngineSettings(
                namespaces,
                namespaceLabels,
                skipsForbidden,
                quiet,
                shard,
                election,
                local,
                flags,
                rules,
                beforeDeletion);
    }

    boolean has(Kind<?, ?> kind, Flag flag) {
        return flags.getOrDefault(KindRef.of(kind), Set.of()).contains(flag);
    }

    /** Tells whether the polls of a kind are treated like steps. */
    boolean requiresPolls(Kind<?, ?> kind) {
        return rules.requiresPolls() && !has(kind, Flag.EXPECTS_FAILED_POLLS);
    }

    public LeaseScope scope() {
        return new LeaseScope(namespaces, namespaceLabels);
    }

    /** Empty if the operator gives way to no other installation. */
    Optional<Precedence> precedence(KubeApi api, Scheduler scheduler) {
        if (election == null || (shard == null && !local)) {
            return Optional.empty();
        }
        var names = shard == null
                ? List.of(election.name())
                : List.of(election.name(), shard.election().name());
        return Optional.of(new Precedence(election, scope(), shard != null, local ? names : List.of(), api, scheduler));
    }

    Loop of(Kind<?, ?> kind) {
        return loops.getOrDefault(KindRef.of(kind), Loop.DEFAULT);
    }
}
