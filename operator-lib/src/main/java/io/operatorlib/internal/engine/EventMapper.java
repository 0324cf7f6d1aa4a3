package io.operatorlib.internal.engine;

import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.caches.Interest;
import io.operatorlib.internal.engine.monitor.TriggerReasons;
import io.operatorlib.internal.engine.observe.RelatedObjects;
import io.operatorlib.internal.engine.places.FreshKeys;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.WorkloadSummary;
import io.operatorlib.internal.queue.Priority;
import io.operatorlib.internal.queue.WorkQueue;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps watch events to the resources that have to be reconciled, and adds their keys to the queue. An event concerns
 * the resource itself, the owners that a child has or had, or the resources that a watched object concerns or
 * concerned. {@link UnreadChanges} of a child concern nobody.
 *
 * <p>A change of a resource's status alone does not shorten a back-off. Otherwise a failure whose message differs each
 * time would be retried at once, because its own status write is a change. The resources that exist at the start have a
 * lower priority than those that change later.
 */
final class EventMapper<S, T> {
    private final Declarations<S, T> controller;
    private final ControllerState<S, T> state;
    private final WorkQueue<ResourceKey> queue;
    private final BiConsumer<ResourceKey, FreshKeys.Cause> addFresh;
    private final TriggerReasons reasons;
    private final Map<String, ResourceKey> keyOfUid = new HashMap<>();
    private volatile boolean begun;

    EventMapper(
            Declarations<S, T> controller,
            ControllerState<S, T> state,
            WorkQueue<ResourceKey> queue,
            BiConsumer<ResourceKey, FreshKeys.Cause> addFresh,
            TriggerReasons reasons) {
        this.controller = controller;
        this.state = state;
        this.queue = queue;
        this.addFresh = addFresh;
        this.reasons = reasons;
    }

    /** Adds all existing resources to the queue, and from now on those that change. */
    void begin() {
        begun = true;
        for (StoredObject object : state.observer.selected()) {
            state.poller.track(object.key());
            reasons.note(object.key(), "it existed when the operator started");
            queue.add(object.key(), Priority.LOW);
        }
    }

    private void add(ResourceKey key, KindRef changed, Change change, String reason) {
        if (begun) {
            reasons.note(key, reason);
            state.repeatedWrites.changed(key, changed, change);
            addFresh.accept(key, isEdit(key, changed, change) ? FreshKeys.Cause.EDIT : FreshKeys.Cause.INPUT);
        }
    }

    /** The operator itself changes the metadata of a resource, but not its spec. */
    private boolean isEdit(ResourceKey key, KindRef changed, Change change) {
        StoredObject before = change.before();
        StoredObject after = change.after();
        return changed.equals(state.observer.primary())
                && change.key().equals(key)
                && after != null
                && (before == null
                        || before.specFingerprint() != after.specFingerprint()
                        || before.deleting() != after.deleting());
    }

    private void objectChanged(ResourceKey key, KindRef changed, Change change, String reason) {
        state.poller.objectChanged(key);
        add(key, changed, change, reason);
    }

    private void wake(ResourceKey key) {
        if (begun) {
            queue.add(key, Priority.NORMAL);
        }
    }

    /** @param applier the field manager under which the controller applies objects */
    void follow(Caches caches, String applier) {
        KindRef primary = KindRef.of(controller.kind());
        caches.follow(primary, change -> {
            if (state.observer.resourceChanged(change, !isImperative())) {
                state.repeatedWrites.changed(change.key()); // also after our own write, the next plan has other inputs
            }
            wakeWaiting(primary, change);
            primaryChanged(primary, change);
        });
        controller.owned().forEach(selection -> follow(caches, selection, Interest.ofOwner(primary, applier)));
        state.observer.watched().forEach(watched -> follow(caches, watched));
    }

    private void follow(Caches caches, Selection<?, ?> owned, Interest children) {
        WatchSelector selector = WatchSelector.of(owned);
        caches.follow(
                selector,
                state.observer.projection(owned),
                unlessImperative(children),
                change -> {
                    wakeWaiting(selector.kind(), change);
                    childChanged(selector, change);
                    strayChanged(selector.kind(), change);
                },
                () -> servedChanged(caches, selector.kind()));
        if (WorkloadSummary.existsFor(selector.kind())) {
            caches.summarize(
                    selector, json -> WorkloadSummary.of(selector.kind().kind(), json));
        }
    }

    private void follow(Caches caches, RelatedObjects<S, T, ?, ?> watched) {
        WatchSelector selector = WatchSelector.of(watched.selection());
        caches.follow(
                selector,
                state.observer.projection(watched.selection()),
                unlessImperative(watched.interest()),
                change -> wakeWaiting(selector.kind(), change),
                () -> servedChanged(caches, selector.kind()));
        boolean isHost = controller.externalKinds().stream()
                .flatMap(listing -> listing.system().host().stream())
                .anyMatch(host -> KindRef.of(host.kind()).equals(selector.kind()));
        caches.index(
                selector,
                change -> watched.changed(change).forEach(key -> {
                    if (isHost) {
                        state.poller.hostChanged(key);
                    }
                    objectChanged(key, selector.kind(), change, change.key() + ", which concerns it, has changed");
                }));
    }

    private Interest unlessImperative(Interest interest) {
        return isImperative() ? Interest.ALL : interest;
    }

    /** Such a reconciler reads any object from the caches. */
    private boolean isImperative() {
        return controller.isImperative();
    }

    /** A kind was installed or removed: each resource may need other objects now. */
    private void servedChanged(Caches caches, KindRef kind) {
        if (begun) {
            for (StoredObject object : caches.of(KindRef.of(controller.kind())).all()) {
                reasons.note(object.key(), kind.title() + " was installed or removed");
                state.repeatedWrites.changed(object.key());
                wake(object.key());
            }
        }
    }

    /** A namespace has entered or left the selection. The reconcile of a resource that has left it discards its state. */
    void selectionChanged(Caches caches, String namespace) {
        if (begun) {
            for (StoredObject object : caches.of(state.observer.primary()).in(namespace)) {
                reasons.note(object.key(), "the labels of its namespace have changed");
                state.repeatedWrites.changed(object.key());
                wake(object.key());
            }
        }
    }

    private void wakeWaiting(KindRef kind, Change change) {
        state.pendingWrites.changed(new ObjectRef(kind, change.key())).forEach(this::wake);
    }

    private void primaryChanged(KindRef kind, Change change) {
        StoredObject before = change.before();
        StoredObject after = change.after();
        if (after == null) {
            if (before != null) {
                synchronized (keyOfUid) {
                    keyOfUid.remove(before.uid());
                }
            }
            state.poller.forget(change.key());
            add(change.key(), kind, change, "it was deleted");
            return;
        }
        if (before == null) {
            synchronized (keyOfUid) {
                keyOfUid.put(after.uid(), after.key());
            }
            if (begun) {
                state.poller.track(after.key());
            }
        }
        if (before != null && !after.sameButForStatus(before)) {
            state.poller.resourceChanged(before, after);
        }
        if (before != null && begun && after.sameButForStatus(before)) {
            reasons.note(after.key(), "its status has changed");
            state.repeatedWrites.changed(after.key(), kind, change);
            queue.addUnlessFailing(after.key());
        } else {
            add(after.key(), kind, change, before == null ? "it was created" : "it has changed");
        }
    }

    private void strayChanged(KindRef kind, Change change) {
        if (!isStray(change.before()) && !isStray(change.after())) {
            return;
        }
        Stream.concat(Stream.ofNullable(change.before()), Stream.ofNullable(change.after()))
                .flatMap(child -> child.formerOwners().stream())
                .filter(record -> record.isOf(state.observer.primary()))
                .map(ChildRecord::resource)
                .distinct()
                .forEach(key -> add(key, kind, change, change.key() + ", which has no owner any more, has changed"));
    }

    private static boolean isStray(@Nullable StoredObject child) {
        return child != null && !child.formerOwners().isEmpty();
    }

    private void childChanged(WatchSelector selector, Change change) {
        KindRef kind = selector.kind();
        for (ResourceKey key : state.observer.secrets().observers(kind, change.key())) {
            objectChanged(key, kind, change, change.key() + ", which it generates, has changed");
        }
        var owners = new TreeSet<String>();
        if (change.before() != null) {
            change.before().owners().forEach(owner -> owners.add(CleanupHold.readUid(owner)));
        }
        if (change.after() != null) {
            change.after().owners().forEach(owner -> owners.add(CleanupHold.readUid(owner)));
        }
        for (String uid : owners) {
            ResourceKey key;
            synchronized (keyOfUid) {
                key = keyOfUid.get(uid);
            }
            if (key != null && state.unread.include(key, selector, change)) {
                state.poller.objectChanged(key);
            } else if (key != null) {
                objectChanged(
                        key,
                        kind,
                        change,
                        change.key()
                                + (change.after() == null
                                        ? ", which it owned, was deleted"
                                        : ", which it owns, has changed"));
            }
        }
    }
}
