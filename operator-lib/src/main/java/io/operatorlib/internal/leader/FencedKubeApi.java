package io.operatorlib.internal.leader;

import io.operatorlib.internal.kube.PodRequests;
import io.operatorlib.leader.Leadership;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The fence: a Kubernetes client that sends writes only while this process leads. Reads pass at any time. A
 * command in a pod starts only while this process leads, but may run longer: Kubernetes cannot cancel it, so a shorter wait would fence nothing.
 *
 * <p>This is the check that keeps a former leader from writing to Kubernetes. All other checks of the leadership only
 * end useless work early: {@code ReconcileAttempt.checkMayWrite}, before each step and each request. For external
 * systems, whose requests do not pass here, {@code ReconcileAttempt.permit} is the fence.
 *
 * <p><b>Guarantees.</b> No write is sent before the first leadership, nor after the current one has ended. A write that
 * is sent carries three deadlines: the client waits for the reply no longer than the leadership lasts; the transport
 * does not begin to send after its end; the server gives up what it has not done by then ({@code ?timeout=}).
 *
 * <p><b>Limits.</b> A request that has left the process cannot be cancelled. A packet that the network delays for
 * longer than the margin of the Lease may arrive after the next leader has begun.
 */
public final class FencedKubeApi implements KubeApi {
    /** The server accepts no shorter timeout, and could hardly reply in less time. */
    private static final Duration LEAST = Duration.ofMillis(1);

    private static final int GATEWAY_TIMEOUT = 504;

    private final KubeApi api;
    private final @Nullable Scheduler scheduler;
    private volatile @Nullable Leadership leadership;

    /** The client of an operator, which sends no writes until {@link #lead} is called. */
    public FencedKubeApi(KubeApi api, Scheduler scheduler) {
        this.api = api;
        this.scheduler = scheduler;
    }

    public FencedKubeApi(KubeApi api, Leadership leadership) {
        this.api = api;
        this.scheduler = null;
        this.leadership = leadership;
    }

    /** Lets writes pass for as long as this leadership lasts. */
    public void lead(Leadership gained) {
        leadership = gained;
    }

    /** Tells whether there has been a leadership, even if it has ended. */
    public boolean hasLed() {
        return leadership != null;
    }

    /** For how long writes may pass; zero if this process does not lead. */
    public Duration remaining() {
        Leadership present = leadership;
        return present == null ? Duration.ZERO : present.remaining();
    }

    @Override
    public ApiResponse send(ApiRequest request) {
        if (PodRequests.isCommand(request)) {
            return runCommand(fenced(request));
        }
        if (!request.method().mutating()) {
            return api.send(request);
        }
        ApiRequest write = fenced(request);
        return scheduler != null && write.deadline().compareTo(request.deadline()) < 0
                ? sendShortened(write, scheduler)
                : api.send(write);
    }

    /** Names the Lease if the write uses up its time. Client and server give up at the same moment, so either can be the first. */
    private ApiResponse sendShortened(ApiRequest write, Scheduler clock) {
        long limit = clock.nanoTime() + write.deadline().minus(LEAST).toNanos();
        ApiResponse response;
        try {
            response = api.send(write);
        } catch (NoReplyException e) {
            throw clock.nanoTime() - limit < 0 ? e : blameLease(write, e);
        }
        if (response.status() == GATEWAY_TIMEOUT && clock.nanoTime() - limit >= 0) {
            response.close();
            throw blameLease(write, null);
        }
        return response;
    }

    private static NoReplyException blameLease(ApiRequest write, @Nullable Throwable cause) {
        var limit = new LeaseLimitException(cause);
        return new NoReplyException(write.method() + " " + write.path() + ": " + limit.getMessage(), limit);
    }

    /** The end of the leadership interrupts the thread that waits. */
    private ApiResponse runCommand(ApiRequest command) {
        try {
            return api.send(command);
        } catch (NoReplyException e) {
            if (Thread.currentThread().isInterrupted() && remaining().isZero()) {
                throw new NoReplyException("this replica has lost its Lease", e);
            }
            throw e;
        }
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        return api.watch(request);
    }

    private ApiRequest fenced(ApiRequest request) {
        Leadership present = leadership;
        if (present == null) {
            throw new LeadershipLostException("this process does not lead yet: " + request + " was not sent");
        }
        OptionalLong until = present.validUntil();
        if (until.isEmpty()) {
            return request;
        }
        Duration left = present.remaining();
        if (left.compareTo(LEAST) < 0) {
            throw new LeadershipLostException(
                    present.holder() + " does not lead any more: " + request + " was not sent");
        }
        ApiRequest inTime = request.notAfter(until.getAsLong());
        if (PodRequests.isCommand(request)) {
            return inTime;
        }
        return withServerTimeout(left.compareTo(request.deadline()) < 0 ? inTime.within(left) : inTime);
    }

    private static ApiRequest withServerTimeout(ApiRequest request) {
        return request.with("timeout", request.deadline().toMillis() + "ms");
    }
}
