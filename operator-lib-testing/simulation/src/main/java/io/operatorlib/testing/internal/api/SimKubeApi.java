package io.operatorlib.testing.internal.api;

import io.operatorlib.internal.kube.PodRequests;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.internal.EventLog;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.kernel.ProcessRun;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The API client of one {@link ProcessRun}, behind a simulated network. Other actors run before every request. */
public final class SimKubeApi implements KubeApi {
    /** How often a frozen watch checks whether the fault is over. */
    private static final Duration POLL = Duration.ofSeconds(1);

    private final Kernel kernel;
    private final ProcessRun process;
    private final Supplier<KubeApi> server;
    private final Effects effects;
    private final Optional<WatchEventLog> events;
    private final Network network;

    /** @param events counts the watch events; empty for a program that misses none */
    public SimKubeApi(
            Kernel kernel,
            ProcessRun process,
            Supplier<KubeApi> server,
            Effects effects,
            Optional<WatchEventLog> events,
            Network network) {
        this.kernel = kernel;
        this.process = process;
        this.server = server;
        this.effects = effects;
        this.events = events;
        this.network = network;
    }

    @Override
    public ApiResponse send(ApiRequest request) {
        kernel.enter(process);
        long end = kernel.deadlineIn(request.deadline());
        boolean effect = effects.counts(request);
        if (effect) {
            effects.tries(request.toString());
        }
        kernel.pass();
        var refused = network.send(process, request, end);
        if (refused.isPresent()) {
            return logResponse(request, refused.get());
        }
        if (request.tooLate(kernel.nanos())) {
            throw new NoReplyException("the request was not sent before its deadline");
        }
        if (process.isOperator() && PodRequests.isCommand(request)) {
            reachProgram(request);
        }
        if (effect) {
            effects.sends(request);
        }
        var response = effect
                ? effects.perform(
                        process,
                        request.toString(),
                        /* external= */ false,
                        () -> logResponse(request, server.get().send(request)),
                        () -> new NoReplyException("the reply was lost"))
                : logResponse(request, read(request));
        if (request.method().mutating()) {
            kernel.changed();
            if (events.isPresent()) {
                network.travel(process, end);
            }
        }
        if (network.loses(request)) {
            throw new NoReplyException("the reply was lost");
        }
        network.reply(process, end);
        return network.replacement(request)
                .map(other -> logResponse(request, other))
                .orElse(response);
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        kernel.enter(process);
        kernel.pass();
        var refused = network.send(process, request, kernel.deadlineIn(request.deadline()));
        if (refused.isPresent()) {
            return new Refused(
                    refused.get().status(), logResponse(request, refused.get()).text());
        }
        kernel.log("watch " + request, 0);
        var old = network.oldRevision();
        var watch = old.isPresent() && StaleReads.allowed(request)
                ? new StaleReads(server.get(), old.getAsLong())
                        .watch(request)
                        .orElseGet(() -> server.get().watch(request))
                : server.get().watch(request);
        boolean behind =
                old.isPresent() && (StaleReads.allowed(request) || StaleReads.continues(request, old.getAsLong()));
        return new SimWatch(
                events.<ApiWatch>map(counted -> new MissedEventWatch(kernel, process, counted, watch))
                        .orElse(watch),
                behind);
    }

    /** The program in a pod is an external system: checks inject its outage, and repeat its writes as drift. */
    private void reachProgram(ApiRequest command) {
        kernel.current().recordCall();
        boolean writes = command.method().mutating();
        if (writes ? kernel.external().refusesWrite() : kernel.external().refusesRead()) {
            kernel.noteFault("outage: " + command);
            kernel.disturbed();
            throw new NoReplyException("the node cannot be reached");
        }
        if (writes) {
            kernel.external().recordWrite(command.toString(), () -> server.get().send(command));
        }
    }

    private ApiResponse read(ApiRequest request) {
        var old = network.oldRevision();
        if (old.isPresent() && StaleReads.allowed(request)) {
            kernel.log("stale read at revision " + old.getAsLong() + ": " + request, 0);
            return new StaleReads(server.get(), old.getAsLong())
                    .send(request)
                    .orElseGet(() -> server.get().send(request));
        }
        return server.get().send(request);
    }

    private ApiResponse logResponse(ApiRequest request, ApiResponse response) {
        var text = response.text();
        kernel.log(response.status() + " " + request, EventLog.digest(text));
        if (request.method().mutating()) {
            effects.answered(request, response.status(), text);
        }
        return new ApiResponse(
                response.status(), response.headers(), new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** A watch that was refused by a fault. */
    private record Refused(int status, String refusal) implements ApiWatch {
        @Override
        public Next next(Duration atMost) {
            return new Ended();
        }

        @Override
        public void close() {}
    }

    private final class SimWatch extends ForwardingWatch {
        private final boolean behind;
        /** A line that was read and not delivered yet. */
        private @Nullable Next held;

        /** The last line that was logged as delayed. */
        private @Nullable Next delayed;

        private boolean skipped;

        /** @param behind whether the server is stale: the watch delivers later events only when it has caught up */
        SimWatch(ApiWatch watch, boolean behind) {
            super(watch);
            this.behind = behind;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // the line that was held back, not an equal one
        public Next next(Duration atMost) throws InterruptedException {
            kernel.enter(process);
            long end = kernel.deadlineIn(atMost);
            var next = take(end);
            while (silent(next)) {
                if (next instanceof Line line && delayed != next) {
                    delayed = next;
                    note(MissedEventWatch.HELD_BACK, line);
                }
                held = next instanceof Idle ? null : next;
                skipped |= network.skipsEvents();
                long left = end - kernel.nanos();
                if (left <= 0) {
                    return new Idle();
                }
                process.scheduler().sleep(Duration.ofNanos(Math.min(left, POLL.toNanos())));
                next = take(end);
            }
            if (skipped) {
                skipped = false;
                if (next instanceof Line line) {
                    note(MissedEventWatch.DROPPED, line);
                }
                held = new Ended();
                watch.close();
                return MissedEventWatch.EXPIRED;
            }
            if (network.watchesEnd()) {
                kernel.pass();
                watch.close();
                return new Ended();
            }
            var lag = network.lag();
            if (!lag.isZero()) {
                process.scheduler().sleep(lag);
            }
            kernel.enter(process);
            if (next instanceof Line line) {
                if (delayed == next) {
                    note(MissedEventWatch.DELIVERED, line);
                }
                kernel.log("event", EventLog.digest(line.json()));
            }
            return next;
        }

        private void note(String what, Line line) {
            WatchEvent.of(line).ifPresent(event -> kernel.log(what + event, 0));
        }

        /** The next line before the deadline: the one that was held back, or else one of the server. */
        private Next take(long end) throws InterruptedException {
            var kept = held;
            if (kept != null) {
                held = kept instanceof Ended ? kept : null;
                return kept;
            }
            if (silent(new Idle()) || network.watchesEnd()) {
                return new Idle();
            }
            return watch.next(Duration.ofNanos(Math.max(0, end - kernel.nanos())));
        }

        private boolean silent(Next next) {
            if (network.watchesAreFrozen()) {
                return true;
            }
            return behind && next instanceof Line line && network.oldRevision().isPresent() && isNewer(line);
        }

        private boolean isNewer(Line line) {
            var revision = WatchEvent.of(line).map(WatchEvent::revision).orElse(OptionalLong.empty());
            return revision.isEmpty()
                    || revision.getAsLong() > network.oldRevision().orElse(Long.MAX_VALUE);
        }
    }
}
