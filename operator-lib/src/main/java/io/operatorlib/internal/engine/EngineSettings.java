package io.operatorlib.internal.engine;

import com.google.common.collect.SetMultimap;
import io.operatorlib.EventSource;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.internal.engine.shard.ShardSettings;
import io.operatorlib.internal.engine.write.Adoption;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.queue.Backoff;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an engine that its controllers do not contain.
 *
 * @param namespaces the namespaces to watch; none means all
 * @param namespaceLabels the labels that a namespace needs for its resources to be reconciled
 * @param skipsForbidden whether the other namespaces are reconciled while one cannot be watched
 * @param loops the settings of controllers, by their kind
 * @param shard null if the operator reconciles all resources
 */
public record EngineSettings(
        List<String> namespaces,
        Map<String, String> namespaceLabels,
        boolean skipsForbidden,
        Map<KindRef, Loop> loops,
        @Nullable ShardSettings shard,
        SetMultimap<KindRef, Flag> flags,
        BeforeDeletion beforeDeletion) {
    /** The options of a kind that cannot conflict with others: see {@link io.operatorlib.ControllerOptions}. */
    public enum Flag {
        EXPLICIT_REMOVAL,
        WITHIN_NAMESPACE
    }

    /** Takes the deletion out of an observation, which is not part of its public API. */
    @FunctionalInterface
    public interface BeforeDeletion {
        <S, T> Observed<S, T> of(Observed<S, T> seen);
    }

    /** The settings of the controllers of one kind. */
    public record Loop(Backoff backoff, List<EventSource> sources, Adoption adoption) {
        public static final Loop DEFAULT = new Loop(Backoff.RECONCILE, List.of(), Adoption.NONE);
    }

    /** The same without event sources, whose threads would block a simulation. */
    public EngineSettings withoutSources() {
        var quiet = new HashMap<>(loops);
        quiet.replaceAll((kind, loop) -> new Loop(loop.backoff(), List.of(), loop.adoption()));
        return new EngineSettings(namespaces, namespaceLabels, skipsForbidden, quiet, shard, flags, beforeDeletion);
    }

    boolean has(Kind<?, ?> kind, Flag flag) {
        return flags.containsEntry(KindRef.of(kind), flag);
    }

    Loop of(Kind<?, ?> kind) {
        return loops.getOrDefault(KindRef.of(kind), Loop.DEFAULT);
    }
}
