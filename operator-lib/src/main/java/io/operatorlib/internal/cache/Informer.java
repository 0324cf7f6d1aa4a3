package io.operatorlib.internal.cache;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Lists and watches the objects of one query, and keeps them in a {@link Store}.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *            ┌────────────── version unknown: 410, too large, or empty streams ──────────┐
 *            ▼                                                                            │
 *  start ─▶ Listing ── listed, handlers ran ──▶ Watching(version) ── the stream ended ──┐│
 *            │  ▲                                  ▲      │                              ││
 *            └──┘ failed: back-off                 └──────┴── from the last version ◀────┘┘
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>The handlers are notified of every difference between two states of the store. A list that replaces the store
 *       notifies them of the objects that it adds, changes and removes. A handler that is added later is first notified
 *       of all existing objects.
 *   <li>A list requests the most recent state, never any state: its result is not older than what was seen before. It
 *       is a watch that begins with all existing objects or, if the server does not support that, a list in pages.
 *   <li>{@link #synced()} is true once the first list is in the store <em>and</em> the handlers have run.
 *   <li>After the end of a stream, for whatever reason, a new one continues from the last version. All objects are
 *       listed again only if the server no longer knows that version (HTTP 410, an ERROR 410 in the stream, or repeated
 *       streams that end without an event), if it has never reached it (after a restore from a backup; the server is
 *       asked for its version after each interruption), or if it repeatedly refuses the watch.
 *   <li>After a failure, or a stream that ends at once, there is a pause. Pauses grow and have jitter, and respect the
 *       Retry-After of the server. They are short again after a stream that lasted or brought an event.
 *   <li>If the API server says that it does not serve the kind, an {@linkplain #optional optional} informer has synced,
 *       with an empty store. It looks every few seconds whether the kind is served.
 *   <li>An object without a name, or one on which a handler throws, is logged and does not affect other objects.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>One thread and one connection. The memory is that of the objects' text; events are handled one by one and not
 * queued. While the API server does not answer, the store is out of date; {@link #health()} shows since when. A restore
 * from a backup goes unnoticed if the server has since passed the last version seen before the restore.
 */
public final class Informer {
    /** After a stream that lasted this long, the next one is opened without a pause. */
    static final Duration SHORT_STREAM = Duration.ofSeconds(1);

    /**
     * Servers send a bookmark each minute. If nothing arrives for one and a half times as long, the connection is dead.
     */
    static final Duration LONGEST_SILENCE = Duration.ofSeconds(90);

    /**
     * The shortest duration requested for a stream. The longest is twice as long, so that streams do not all end
     * together.
     */
    static final Duration STREAM = Duration.ofMinutes(5);

    /** The end of a complete stream arrives within this time. If it arrives later, the connection was interrupted. */
    static final Duration LATE = Duration.ofSeconds(1);

    /**
     * After this many successive streams that end at once without an event, or watches that are refused, the version is
     * considered unknown to the server.
     */
    static final int MAX_EMPTY_STREAMS = 4;

    private static final Logger LOG = Loggers.get(Informer.class);

    private final KubeClient client;
    private final Scheduler scheduler;
    private final ListQuery query;
    private final Store store;
    private final Relists relists = new Relists();
    private final Retries retries;
    private final Scheduler.Gate progress; // opens after each list, and at the stop
    private final AtomicInteger lists = new AtomicInteger();
    private final AtomicReference<@Nullable ApiWatch> open = new AtomicReference<>();
    private Optional<Runnable> servedChanged = Optional.empty(); // present if the kind may be missing
    private volatile boolean synced;
    private volatile boolean stopped;
    private volatile Scheduler.@Nullable Task task;

    // used only by the informer's thread
    private int emptyStreams;
    private boolean streamed = true;
    private ListQuery sent;

    public Informer(KubeClient client, Scheduler scheduler, ListQuery query, List<ChangeHandler> handlers) {
        this(client, scheduler, query, Projection.whole(), handlers);
    }

    /**
     * An informer that has not started.
     *
     * @param projection selects the part of each object that is stored
     */
    public Informer(
            KubeClient client,
            Scheduler scheduler,
            ListQuery query,
            Projection projection,
            List<ChangeHandler> handlers) {
        this.client = client;
        this.scheduler = scheduler;
        this.query = query;
        this.sent = query;
        this.store = new Store(query.kind().toString(), projection, handlers);
        this.retries = new Retries(scheduler, query, relists);
        this.progress = scheduler.gate();
    }

    public Store store() {
        return store;
    }

    public ListQuery query() {
        return query;
    }

    /**
     * Lets the kind be missing. Called before {@link #start}.
     *
     * @param changed called when the API server begins or ceases to serve the kind
     */
    public void optional(Runnable changed) {
        servedChanged = Optional.of(changed);
    }

    /** Lets the informer end quietly if it lacks a permission or its client throws. Called before {@link #start}. */
    public void dispensable() {
        retries.dispensable();
    }

    /** Adds a handler. It is notified of all stored objects before this returns, and of every change from then on. */
    public void add(ChangeHandler handler) {
        store.add(handler);
    }

    /** Tells whether the store has been filled once and the handlers have run. */
    public boolean synced() {
        return synced;
    }

    public boolean stopped() {
        return stopped;
    }

    public InformerHealth health() {
        return retries.health();
    }

    /** How often all objects have been listed. */
    public int lists() {
        return lists.get();
    }

    /**
     * Has all objects listed again, and returns immediately.
     *
     * @return the number of the request, for {@link #awaitRelisted}
     */
    public long relist() {
        long request = relists.request();
        retries.wake();
        closeWatch();
        return request;
    }

    /**
     * Waits until the store contains every write that had ended before a call of {@link #relist}, and the handlers have run.
     *
     * @return whether that happened in time
     */
    public boolean awaitRelisted(long request, Duration atMost) throws InterruptedException {
        await(() -> relists.fulfilled(request), atMost);
        return relists.fulfilled(request);
    }

    /** Tells whether {@link #awaitRelisted} would return true at once. */
    public boolean hasRelisted(long request) {
        return relists.fulfilled(request);
    }

    private void closeWatch() {
        ApiWatch watch = open.get();
        if (watch != null) {
            watch.close();
        }
    }

    /** Starts the informer in its own thread. Called once. */
    public void start() {
        if (task != null) {
            throw new IllegalStateException("the informer of " + query.kind() + " has already been started");
        }
        task = scheduler.fork("informer-" + query.kind().plural(), this::run);
    }

    /** Stops the informer, and returns immediately. {@link #join} waits for its end. */
    public void stop() {
        stopped = true;
        retries.stop();
        closeWatch();
        Scheduler.Task running = task;
        if (running != null) {
            running.interrupt();
        }
        progress.open();
    }

    /** Waits until the informer's thread has ended. Returns false if it has not ended in time. */
    public boolean join(Duration atMost) throws InterruptedException {
        Scheduler.Task running = task;
        return running == null || running.join(atMost);
    }

    /** Waits until the informer has synced. Returns false if it has not synced in time. */
    public boolean awaitSynced(Duration atMost) throws InterruptedException {
        await(() -> synced, atMost);
        return synced;
    }

    private void await(BooleanSupplier reached, Duration atMost) throws InterruptedException {
        long end = scheduler.nanoTime() + atMost.toNanos();
        while (!reached.getAsBoolean() && !stopped) {
            long ticket = progress.ticket();
            long left = end - scheduler.nanoTime();
            if (!reached.getAsBoolean() && !stopped && (left <= 0 || !progress.await(ticket, Duration.ofNanos(left)))) {
                return;
            }
        }
    }

    void run() {
        InformerState state = new InformerState.Listing();
        try {
            while (!stopped && !retries.givesUp()) {
                if (state instanceof InformerState.Watching watching && !relists.waiting()) {
                    state = watch(watching);
                } else {
                    sent = store.listBegins(query);
                    relists.listBegins();
                    state = streamed ? begin() : page();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            retries.giveUpOrThrow(e);
        }
    }

    /** Lists by a watch that begins with all existing objects, and continues to watch. */
    private InformerState begin() throws InterruptedException {
        long began = scheduler.nanoTime();
        Duration asked = streamTime();
        var initial = new InitialEvents(store);
        @Nullable WatchStream stream = null;
        try (ApiWatch watch = client.watchAll(sent, asked)) {
            open.set(watch);
            while (continues() && initial.takes(watch.next(LONGEST_SILENCE))) {
                retries.reset();
            }
            if (initial.complete()) {
                listed(initial.objects(), initial.version(), began);
                initial.forget();
                stream = new WatchStream(store, initial.version());
                follow(watch, stream);
            }
        } catch (ApiException e) {
            if (kindAbsent(e)) {
                return withoutKind(began);
            }
            boolean served = e.code() != 400 && e.code() != 422;
            streamed = served;
            if (served) {
                retries.failed("list", e);
            }
            return new InformerState.Listing();
        } catch (KubeApi.NoReplyException e) {
            retries.failed("list", e);
            return stream == null ? new InformerState.Listing() : new InformerState.Watching(stream.version(), true);
        } finally {
            open.set(null);
        }
        return stream == null ? incomplete(initial) : ended(stream, since(began), asked);
    }

    private InformerState incomplete(InitialEvents initial) throws InterruptedException {
        if (relists.waiting()) {
            return new InformerState.Listing();
        }
        if (countEmptyStream() || initial.silent()) {
            emptyStreams = 0;
            streamed = false;
        }
        retries.failed("list", initial.problem());
        return new InformerState.Listing();
    }

    private InformerState page() throws InterruptedException {
        long began = scheduler.nanoTime();
        var objects = new TreeMap<ResourceKey, StoredObject>();
        String version;
        try {
            version =
                    client.list(sent, json -> store.read(json).ifPresent(object -> objects.put(object.key(), object)));
        } catch (ApiException | KubeApi.NoReplyException | CodecException e) {
            if (e instanceof ApiException refused && kindAbsent(refused)) {
                return withoutKind(began);
            }
            retries.failed("list", e);
            return new InformerState.Listing();
        }
        listed(objects, version, began);
        return new InformerState.Watching(version, false);
    }

    /** Tells whether a refusal means that the API server does not serve the kind, and that this is allowed. */
    private boolean kindAbsent(ApiException refusal) {
        try {
            return servedChanged.isPresent() && refusal.kindNotServed() && client.absent(query.kind());
        } catch (ApiException | KubeApi.NoReplyException _) {
            return false;
        }
    }

    /** Objects of a kind that is not served do not exist. */
    private InformerState withoutKind(long began) throws InterruptedException {
        boolean disappeared = !retries.health().absent();
        store.replace(new TreeMap<>(), "", began);
        retries.absent();
        markSynced();
        if (disappeared) {
            servedChanged.ifPresent(Runnable::run);
        }
        retries.pauseWhileAbsent();
        return new InformerState.Listing();
    }

    private void listed(SortedMap<ResourceKey, StoredObject> objects, String version, long began) {
        if (ResourceVersions.older(version, store.resourceVersion())) {
            LOG.warn(
                    "the API server was restored to an older state kind={} from={} to={}",
                    query.kind(),
                    store.resourceVersion(),
                    version);
        }
        boolean appeared = retries.health().absent();
        store.replace(objects, version, began);
        retries.synced();
        if (appeared) {
            LOG.info("a kind is served now kind=\"{}\"", query.kind().title());
            servedChanged.ifPresent(Runnable::run);
        }
        if (!synced) {
            LOG.debug("synced kind={} namespace={} objects={}", query.kind(), query.namespace(), objects.size());
        }
        lists.incrementAndGet();
        markSynced();
    }

    private void markSynced() {
        synced = true;
        relists.listEnded();
        progress.open();
    }

    private InformerState watch(InformerState.Watching from) throws InterruptedException {
        String version = from.version();
        var stream = new WatchStream(store, version);
        long opened = scheduler.nanoTime();
        Duration asked = streamTime();
        try {
            if (from.restored(client, sent)) {
                return new InformerState.Listing();
            }
            try (ApiWatch watch = client.watch(sent, version, asked)) {
                open.set(watch);
                follow(watch, stream);
            }
        } catch (ApiException e) {
            if (kindAbsent(e)) {
                return withoutKind(opened);
            }
            retries.failed("watch", e);
            return requiresRelist(e) ? new InformerState.Listing() : new InformerState.Watching(stream.version(), true);
        } catch (KubeApi.NoReplyException e) {
            retries.failed("watch", e);
            return new InformerState.Watching(stream.version(), true);
        } finally {
            open.set(null);
        }
        return ended(stream, since(opened), asked);
    }

    private void follow(ApiWatch watch, WatchStream stream) throws InterruptedException {
        retries.succeeded();
        while (continues() && stream.takes(watch.next(LONGEST_SILENCE))) {
            retries.reset();
        }
    }

    private boolean continues() {
        return !stopped && !relists.waiting();
    }

    private Duration since(long nanoTime) {
        return Duration.ofNanos(scheduler.nanoTime() - nanoTime);
    }

    private InformerState ended(WatchStream stream, Duration lived, Duration asked) throws InterruptedException {
        if (relists.waiting()) {
            return new InformerState.Listing();
        }
        boolean lasted = lived.compareTo(SHORT_STREAM) >= 0;
        if (lasted) {
            retries.reset();
        }
        boolean useful = lasted || stream.brought() > 0;
        if (useful) {
            emptyStreams = 0;
        }
        if (stream.end() == WatchStream.End.FORGOTTEN || (!useful && countEmptyStream())) {
            emptyStreams = 0;
            retries.failed("watch", stream.problem().isEmpty() ? "streams end without an event" : stream.problem());
            return new InformerState.Listing();
        }
        if (stream.end() == WatchStream.End.FAILED) {
            retries.failed("watch", stream.problem());
        } else if (!lasted) {
            retries.pause();
        }
        // A server that is shut down for a restore may close its streams gracefully, but too early. If the connection
        // was interrupted, the end arrives too late. In both cases the version of the server is checked again.
        boolean inTime = lived.compareTo(asked) >= 0 && lived.compareTo(asked.plus(LATE)) < 0;
        return new InformerState.Watching(stream.version(), !inTime || stream.end() != WatchStream.End.CLOSED);
    }

    /** Tells whether a refusal means that no watch can start at this version. */
    private boolean requiresRelist(ApiException e) {
        if (WatchStream.forgotten(e.code(), e.causedBy(WatchStream.TOO_LARGE))) {
            return true;
        }
        boolean temporary = e.code() == 401 || e.code() == 403 || e.code() == 429 || e.code() == 503;
        return !temporary && countEmptyStream();
    }

    /** Counts one more, and tells whether that reaches {@link #MAX_EMPTY_STREAMS}. The count then begins again. */
    private boolean countEmptyStream() {
        emptyStreams = (emptyStreams + 1) % MAX_EMPTY_STREAMS;
        return emptyStreams == 0;
    }

    private Duration streamTime() {
        return STREAM.plusSeconds(scheduler.random().nextLong(STREAM.toSeconds()));
    }
}
