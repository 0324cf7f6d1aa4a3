package io.operatorlib.internal.engine;

import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.KindOptions;
import io.operatorlib.internal.engine.attempt.LastOutcomes;
import io.operatorlib.internal.engine.monitor.ResourceGauges;
import io.operatorlib.internal.engine.observe.Observer;
import io.operatorlib.internal.engine.places.ExtraMemory;
import io.operatorlib.internal.engine.polls.ExternalStatePoller;
import io.operatorlib.internal.engine.polls.PollMonitor;
import io.operatorlib.internal.engine.systems.ManagedSystems;
import io.operatorlib.internal.engine.systems.WriteTurns;
import io.operatorlib.internal.engine.write.PendingWrites;
import io.operatorlib.internal.engine.write.RepeatedWrites;
import io.operatorlib.internal.kube.KindRef;
import java.util.Optional;
import java.util.function.Consumer;

/** What one controller remembers about its resources between two reconciles. */
final class ControllerState<S, T> implements Workers.Calls {
    /** The observed resource, the reply to its last write, and the reply that is being read. */
    private static final int TREES_OF_RECONCILE = 3;

    final Observer<S, T> observer;
    final ExternalStatePoller<S, T> poller;
    final ManagedSystems<S, T> systems;
    final WriteTurns writeTurns;
    final LastOutcomes outcomes;
    final PendingWrites pendingWrites;
    final RepeatedWrites repeatedWrites;
    final UnreadChanges unread = new UnreadChanges();
    final ResourceGauges<S, T> gauges;

    /**
     * The state of a controller that has not reconciled anything yet.
     *
     * @param externalStateChanged receives resources whose external state has changed
     * @param sameAfterAction receives resources whose external state is the same as before an action
     * @param turnHasCome receives resources that may now write to their server
     */
    ControllerState(
            Declarations<S, T> controller,
            EngineContext context,
            Consumer<ResourceKey> externalStateChanged,
            Consumer<ResourceKey> sameAfterAction,
            Consumer<ResourceKey> turnHasCome) {
        this.repeatedWrites = new RepeatedWrites(KindRef.of(controller.kind()));
        this.observer = new Observer<>(
                controller,
                context.managers.siblings(KindRef.of(controller.kind())).controllers(),
                context.codec,
                context.caches,
                context.visible(KindRef.of(controller.kind())),
                context.client,
                context.scheduler);
        this.outcomes = new LastOutcomes(observer::secretsSeenBy);
        Kind<S, T> kind = controller.kind();
        this.writeTurns = new WriteTurns(controller.workers(), turnHasCome);
        this.systems = new ManagedSystems<>(
                controller,
                context.clusterName,
                context::pacer,
                writeTurns,
                context.scheduler,
                observer,
                context.listCleanups(kind));
        this.poller = new ExternalStatePoller<>(
                controller,
                context.scheduler,
                observer,
                systems,
                outcomes,
                causing(externalStateChanged),
                causing(sameAfterAction),
                new PollMonitor(
                        controller, context.meters, context.settings.has(kind, KindOptions.Flag.EXPECTS_FAILED_POLLS)),
                Optional.of(context.settings.of(kind).backoff()).filter(_ -> context.settings.requiresPolls(kind)),
                context.placesOfPolls(controller),
                context.largePolls);
        observer.followReads(poller::inputChanged);
        this.pendingWrites = new PendingWrites(context.caches);
        this.gauges = new ResourceGauges<>(controller.gauges(), context.meters);
    }

    @Override
    public long estimateMemory(ResourceKey key) {
        return observer.selected(key)
                .map(resource -> observer.estimateMemory(resource, TREES_OF_RECONCILE))
                .orElse(ExtraMemory.OF_THREAD);
    }

    @Override
    public boolean writesToSystem(ResourceKey key) {
        return writeTurns.hasTurn(key);
    }

    private Consumer<ResourceKey> causing(Consumer<ResourceKey> reconcile) {
        return key -> {
            repeatedWrites.changed(key);
            reconcile.accept(key);
        };
    }
}
