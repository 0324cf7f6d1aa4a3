package io.operatorlib.testing.internal.api;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.kernel.ProcessRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** The simulated network between one program and the API server, with the faults that are active in it. */
public final class Network {
    /** How long a client waits before it gives up a connection to a server that it cannot reach: a usual timeout. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** How long a write takes: a real API server needs a few milliseconds. */
    private static final Duration ROUND_TRIP = Duration.ofMillis(5);

    private final Kernel kernel;
    private final Optional<Network> shared;
    private final List<ApiFault> own = new ArrayList<>();
    private final Map<ApiFault, Integer> hits = new HashMap<>();

    /** A network of one program. */
    public Network(Kernel kernel) {
        this(kernel, Optional.empty());
    }

    /** A network of one program, in which the faults of another one are active, too. */
    public Network(Kernel kernel, Network shared) {
        this(kernel, Optional.of(shared));
    }

    private Network(Kernel kernel, Optional<Network> shared) {
        this.kernel = kernel;
        this.shared = shared;
    }

    private List<ApiFault> faults() {
        if (shared.isEmpty()) {
            return own;
        }
        var all = new ArrayList<>(shared.get().own);
        all.addAll(own);
        return all;
    }

    /** How often a fault has affected a request or a watch, here or in a network that shares this one. */
    public int hits(ApiFault fault) {
        return hits.getOrDefault(fault, 0);
    }

    /** The active faults that affect the request or the watch at hand. They are counted. */
    private List<ApiFault> hitting(Predicate<ApiFault> affects) {
        var found = faults().stream().filter(affects).toList();
        found.forEach(this::hit);
        return found;
    }

    private void hit(ApiFault fault) {
        shared.orElse(this).hits.merge(fault, 1, Integer::sum);
    }

    /** Starts a fault. */
    public void add(ApiFault fault) {
        kernel.noteFault("fault begins: " + fault);
        kernel.disturbed();
        own.add(fault);
    }

    /** Ends a fault. */
    public void remove(ApiFault fault) {
        if (own.remove(fault)) {
            kernel.note("fault ends: " + fault);
            kernel.disturbed();
        }
    }

    /**
     * Transports a request: it arrives, is delayed, is refused or is lost.
     *
     * @param end the virtual time of its deadline
     * @return the response to a refused request
     * @throws KubeApi.NoReplyException if it is lost
     */
    Optional<ApiResponse> send(ProcessRun caller, ApiRequest request, long end) {
        for (var fault : List.copyOf(faults())) {
            switch (fault) {
                case ApiFault.Delay(var time) -> {
                    hit(fault);
                    pauseOrLose(caller, time, end);
                }
                case ApiFault.Refuse refuse -> {
                    if (refuse.which().test(request)) {
                        hit(fault);
                        return Optional.of(refuse.response());
                    }
                }
                case ApiFault.Partition _ -> {
                    hit(fault);
                    pauseOrLose(caller, CONNECT_TIMEOUT, end);
                    throw new KubeApi.NoReplyException("no route to the API server");
                }
                case ApiFault.Down _ -> {
                    hit(fault);
                    throw new KubeApi.NoReplyException("connection refused");
                }
                case ApiFault.SlowReplies _,
                        ApiFault.CutWatches _,
                        ApiFault.FreezeWatches _,
                        ApiFault.SkipEvents _,
                        ApiFault.OldView _,
                        ApiFault.LagWatches _,
                        ApiFault.LoseReplies _,
                        ApiFault.GatewayTimeouts _ -> {}
            }
        }
        return Optional.empty();
    }

    /**
     * Transports a reply: it arrives, is delayed or is lost.
     *
     * @throws KubeApi.NoReplyException if it is lost
     */
    void reply(ProcessRun caller, long end) {
        for (var fault : List.copyOf(faults())) {
            switch (fault) {
                case ApiFault.SlowReplies(var time) -> {
                    hit(fault);
                    pauseOrLose(caller, time, end);
                }
                case ApiFault.Partition _ -> {
                    hit(fault);
                    pauseOrLose(caller, CONNECT_TIMEOUT, end);
                    throw new KubeApi.NoReplyException("the reply was lost");
                }
                case ApiFault.Down _ -> {
                    hit(fault);
                    throw new KubeApi.NoReplyException("the connection was closed");
                }
                case ApiFault.Refuse _,
                        ApiFault.Delay _,
                        ApiFault.CutWatches _,
                        ApiFault.FreezeWatches _,
                        ApiFault.SkipEvents _,
                        ApiFault.OldView _,
                        ApiFault.LagWatches _,
                        ApiFault.LoseReplies _,
                        ApiFault.GatewayTimeouts _ -> {}
            }
        }
    }

    /** Lets a reply take its time. Without this, time would stand still between the reconciles of an operator. */
    void travel(ProcessRun caller, long end) {
        pauseOrLose(caller, ROUND_TRIP, end);
    }

    private void pauseOrLose(ProcessRun caller, Duration time, long end) {
        Duration left = Duration.ofNanos(Math.max(0, end - kernel.nanos()));
        if (left.compareTo(time) < 0) {
            pause(caller, left);
            throw new KubeApi.NoReplyException("no reply in time");
        }
        pause(caller, time);
    }

    /** Whether watches end now. */
    boolean watchesEnd() {
        return !hitting(Network::endsWatches).isEmpty();
    }

    private static boolean endsWatches(ApiFault fault) {
        return switch (fault) {
            case ApiFault.CutWatches _, ApiFault.Partition _, ApiFault.Down _ -> true;
            case ApiFault.Refuse _,
                    ApiFault.Delay _,
                    ApiFault.SlowReplies _,
                    ApiFault.FreezeWatches _,
                    ApiFault.SkipEvents _,
                    ApiFault.OldView _,
                    ApiFault.LagWatches _,
                    ApiFault.LoseReplies _,
                    ApiFault.GatewayTimeouts _ -> false;
        };
    }

    /** What a gateway returns instead of the server's response to a request that the server has carried out. */
    Optional<ApiResponse> replacement(ApiRequest request) {
        return hitting(fault -> fault instanceof ApiFault.GatewayTimeouts late
                        && late.which().test(request))
                .stream()
                .findFirst()
                .map(_ -> ErrorStatus.response(504, "Timeout", "request did not complete within requested timeout"));
    }

    /** Whether the server's response to a request is lost. */
    boolean loses(ApiRequest request) {
        return !hitting(fault -> fault instanceof ApiFault.LoseReplies lose
                        && lose.which().test(request))
                .isEmpty();
    }

    /** Whether nothing comes through watches now. */
    boolean watchesAreFrozen() {
        return skipsEvents()
                || !hitting(fault -> fault instanceof ApiFault.FreezeWatches).isEmpty();
    }

    /** Whether the open watches never deliver the events of now. */
    boolean skipsEvents() {
        return !hitting(fault -> fault instanceof ApiFault.SkipEvents).isEmpty();
    }

    /** The revision at which a stale API server is; empty if it is up to date. */
    OptionalLong oldRevision() {
        return hitting(fault -> fault instanceof ApiFault.OldView).stream()
                .mapToLong(fault -> ((ApiFault.OldView) fault).revision())
                .min();
    }

    /** The delay of watch events. */
    Duration lag() {
        return hitting(fault -> fault instanceof ApiFault.LagWatches).stream()
                .map(fault -> ((ApiFault.LagWatches) fault).time())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static void pause(ProcessRun caller, Duration time) {
        try {
            caller.scheduler().sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubeApi.NoReplyException("interrupted while waiting for a reply", e);
        }
    }
}
