package io.operatorlib.quickstart;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.kv.PutResponse;
import io.etcd.jetcd.options.GetOption;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An application that writes to an etcd cluster: one key after another, each at one endpoint after another until one of them
 * acknowledges the write. It counts the acknowledged writes and records the longest gap between two of them.
 */
public final class LoadWriter implements AutoCloseable {
    /** The time limit of one endpoint, after which the next one is tried. */
    public static final Duration TRY = Duration.ofMillis(400);

    /** Between the writes of a paced writer. Without it, the writer and etcd keep a processor busy. */
    private static final Duration PAUSE = Duration.ofMillis(15);

    /** A paced writer keeps its endpoints for so many successful writes: a list of the pods costs more than a write. */
    private static final int WRITES_PER_LOOKUP = 10;

    private static final int PAGE = 10_000;

    private final String prefix;
    private final Supplier<List<String>> endpoints;
    private final Function<String, Client> connection;
    private final Duration pause;
    private final Map<String, Client> clients = new HashMap<>();
    private final Thread thread;
    private volatile boolean stopped;
    private volatile long acknowledged;
    private final AtomicLong failedTries = new AtomicLong();
    private final long begin = System.nanoTime();
    private volatile Gap longestGap = Gap.NONE;

    /**
     * The time between two acknowledgements.
     *
     * @param since when it began, from the start of the writer
     * @param asking the part of it that was spent on finding the endpoints
     * @param tries the failures in this time, with their number
     */
    public record Gap(Duration length, Duration since, Duration asking, Map<String, Integer> tries) {
        static final Gap NONE = new Gap(Duration.ZERO, Duration.ZERO, Duration.ZERO, Map.of());

        /** Longer gaps are printed with their cause. */
        private static final Duration LONG = Duration.ofSeconds(2);

        /** The length, and for a long gap what happened in it. */
        @Override
        public String toString() {
            return length.compareTo(LONG) < 0
                    ? length.toMillis() + " ms"
                    : length.toMillis() + " ms (after " + since.toMillis() + " ms, asked for endpoints for "
                            + asking.toMillis() + " ms; tries: " + tries + ")";
        }
    }

    private LoadWriter(
            String prefix, Supplier<List<String>> endpoints, Function<String, Client> connection, Duration pause) {
        this.pause = pause;
        this.prefix = prefix;
        this.endpoints = endpoints;
        this.connection = connection;
        this.thread = Thread.ofPlatform().name("writer").daemon().unstarted(this::write);
    }

    /**
     * Starts writing without a pause.
     *
     * @param prefix of all keys
     * @param endpoints returns the client URLs of the current members; called before each write
     */
    public static LoadWriter start(String prefix, Supplier<List<String>> endpoints) {
        return start(prefix, endpoints, MemberAccess::client);
    }

    /** @param connection makes the client for a URL */
    public static LoadWriter start(
            String prefix, Supplier<List<String>> endpoints, Function<String, Client> connection) {
        return new LoadWriter(prefix, endpoints, connection, Duration.ZERO).started();
    }

    /** Starts writing with a short pause after each try. The pause after an acknowledged write is no gap. */
    public static LoadWriter paced(String prefix, Supplier<List<String>> endpoints) {
        return paced(prefix, endpoints, MemberAccess::client);
    }

    public static LoadWriter paced(
            String prefix, Supplier<List<String>> endpoints, Function<String, Client> connection) {
        return new LoadWriter(prefix, endpoints, connection, PAUSE).started();
    }

    private LoadWriter started() {
        thread.start();
        return this;
    }

    /** The number of acknowledged writes. */
    public long acknowledged() {
        return acknowledged;
    }

    /** The number of tries that failed or timed out; each was repeated at another endpoint. */
    public long failedTries() {
        return failedTries.get();
    }

    /** The longest time between two acknowledgements. */
    public Gap longestGap() {
        return longestGap;
    }

    /** Forgets the gaps so far. */
    public void forgetGaps() {
        longestGap = Gap.NONE;
    }

    /**
     * Stops writing and reads everything back.
     *
     * @return the number of acknowledged writes that are missing
     */
    public long stopAndCountLost() throws InterruptedException {
        stopped = true;
        thread.join();
        long lost = acknowledged - readBack();
        clients.values().forEach(Client::close);
        clients.clear();
        return lost;
    }

    @Override
    public void close() {
        stopped = true;
    }

    private void write() {
        long last = System.nanoTime();
        long asking = 0;
        var tries = new TreeMap<String, Integer>();
        var acknowledgement = new CompletableFuture<PutResponse>();
        int turn = 0;
        List<String> urls = List.of();
        for (long number = 0; !stopped; LockSupport.parkNanos(pause.toNanos())) {
            long asked = System.nanoTime();
            if (urls.isEmpty() || !tries.isEmpty() || pause.isZero() || number % WRITES_PER_LOOKUP == 0) {
                urls = endpoints.get();
            }
            asking += System.nanoTime() - asked;
            if (urls.isEmpty()) {
                continue;
            }
            String url = urls.get(turn % urls.size());
            String refusal = put(url, number, acknowledgement);
            if (refusal.isEmpty()) {
                long now = System.nanoTime();
                if (now - last > longestGap.length().toNanos()) {
                    longestGap = new Gap(
                            Duration.ofNanos(now - last),
                            Duration.ofNanos(last - begin),
                            Duration.ofNanos(asking),
                            Collections.unmodifiableMap(new TreeMap<>(tries)));
                }
                asking = 0;
                tries.clear();
                acknowledgement = new CompletableFuture<>();
                number++;
                acknowledged = number;
                last = now + pause.toNanos();
            } else {
                tries.merge(url + " " + refusal, 1, Integer::sum);
                failedTries.incrementAndGet();
                turn++;
            }
        }
    }

    /**
     * Returns why a try failed, or an empty text if this try or an earlier one was acknowledged.
     *
     * @param acknowledgement of any try of this write, because a slow endpoint may still acknowledge it
     */
    private String put(String url, long number, CompletableFuture<PutResponse> acknowledgement) {
        try {
            var answer = client(url).getKVClient().put(key(number), bytes("x"));
            var _ = answer.thenAccept(acknowledgement::complete);
            CompletableFuture.anyOf(answer, acknowledgement).get(TRY.toMillis(), TimeUnit.MILLISECONDS);
            return "";
        } catch (ExecutionException e) {
            return String.valueOf(e.getCause());
        } catch (TimeoutException _) {
            return "no answer";
        } catch (InterruptedException _) {
            stopped = true;
            return "interrupted";
        }
    }

    /** The keys are numbered without gaps, so at least as many keys as acknowledgements must exist. */
    private long readBack() throws InterruptedException {
        for (String url : endpoints.get()) {
            try {
                var found = new ArrayList<String>();
                ByteSequence from = bytes(prefix);
                while (true) {
                    var page = client(url)
                            .getKVClient()
                            .get(
                                    from,
                                    GetOption.builder()
                                            .withRange(bytes(prefix + "~"))
                                            .withLimit(PAGE)
                                            .withKeysOnly(true)
                                            .build())
                            .get(30, TimeUnit.SECONDS);
                    page.getKvs().forEach(kv -> found.add(kv.getKey().toString(StandardCharsets.UTF_8)));
                    if (!page.isMore()) {
                        return found.stream()
                                .filter(key -> key.compareTo(name(acknowledged)) < 0)
                                .count();
                    }
                    from = bytes(found.getLast() + "\0");
                }
            } catch (ExecutionException | TimeoutException _) {
                failedTries.incrementAndGet();
            }
        }
        return 0;
    }

    private Client client(String url) {
        return clients.computeIfAbsent(url, connection);
    }

    private ByteSequence key(long number) {
        return bytes(name(number));
    }

    private String name(long number) {
        return prefix + String.format("%012d", number);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
