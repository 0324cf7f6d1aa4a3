package io.operatorlib.internal.engine;

import io.operatorlib.Kind;
import io.operatorlib.internal.declarations.KindOptions;
import io.operatorlib.internal.engine.shard.ShardSettings;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.leader.LeaseScope;
import io.operatorlib.internal.leader.Precedence;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an engine that its controllers do not contain.
 *
 * @param namespaces the namespaces to watch; none means all
 * @param namespaceLabels the labels that a namespace needs for its resources to be reconciled
 * @param loops the settings of controllers, by their kind
 * @param shard null if the operator reconciles all resources
 * @param election that of the operator without shards; null if it has none
 * @param local whether the process runs outside the cluster, and has not been told the namespace of its Lease
 */
public record EngineSettings(
        List<String> namespaces,
        Map<String, String> namespaceLabels,
        Map<KindRef, KindOptions> loops,
        @Nullable ShardSettings shard,
        @Nullable LeaderElection election,
        boolean local,
        Map<KindRef, Set<KindOptions.Flag>> flags) {

    /** The same without event sources, whose threads would block a simulation. */
    public EngineSettings withoutSources() {
        var quiet = new HashMap<>(loops);
        quiet.replaceAll((_, loop) ->
                new KindOptions(loop.backoff(), List.of(), loop.adoption(), loop.readyDespite(), loop.keptKeys()));
        return new EngineSettings(namespaces, namespaceLabels, quiet, shard, election, local, flags);
    }

    boolean has(Kind<?, ?> kind, KindOptions.Flag flag) {
        return flags.getOrDefault(KindRef.of(kind), Set.of()).contains(flag);
    }

    /** Tells whether the polls of a kind are treated like steps. */
    boolean requiresPolls(Kind<?, ?> kind) {
        return !has(kind, KindOptions.Flag.EXPECTS_FAILED_POLLS);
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

    KindOptions of(Kind<?, ?> kind) {
        return loops.getOrDefault(KindRef.of(kind), KindOptions.DEFAULT);
    }
}
