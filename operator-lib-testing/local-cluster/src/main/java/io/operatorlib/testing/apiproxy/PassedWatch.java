package io.operatorlib.testing.apiproxy;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.internal.http.HttpExchange;
import io.operatorlib.testing.apiserver.internal.http.WatchReply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A watch that passes through a proxy, event by event. Used by one thread.
 *
 * <p><b>Flow.</b> An event is taken from the API server; then it is asked what the rules say now; then it passes, is kept,
 * or is the first that the client does not get any more.
 */
final class PassedWatch {
    /** So soon it is noticed that a client has given up, or that what is held back may go on. */
    static final Duration LOOK = Duration.ofMillis(50);

    private static final String JSON = "application/json";

    /** Asking a TLS socket whether its client has gone is the main cost of an idle watch. */
    private static final int LOOKS_PER_CLIENT_CHECK = 20;

    private final Rules rules;
    private final Upstream server;
    private final Scheduler scheduler;
    private final HttpExchange exchange;
    private int passed;
    private int looks;
    private boolean skipped;

    PassedWatch(Rules rules, Upstream server, Scheduler scheduler, HttpExchange exchange) {
        this.rules = rules;
        this.server = server;
        this.scheduler = scheduler;
        this.exchange = exchange;
    }

    /** What the rules say. */
    private sealed interface Say {
        /** Passes each event on, after that delay. */
        record Pass(Duration late) implements Say {}

        /** Nothing passes. */
        record Hold() implements Say {}

        /** It ends, in order. */
        record Cut() implements Say {}

        /** It breaks off. */
        record Break() implements Say {}

        /** It ends with an error. */
        record Fail(ApiFault.Refuse why) implements Say {}
    }

    /**
     * Returns the status with which the API server has refused the watch, or 0.
     *
     * @param met the rules that it met when it arrived
     */
    int pass(Call call, List<Rule> met) throws IOException, InterruptedException {
        try (ApiWatch watch = server.watch(exchange.request())) {
            if (watch.status() != 200) {
                exchange.reply(watch.status(), JSON, watch.refusal().getBytes(StandardCharsets.UTF_8));
                return watch.status();
            }
            WatchReply out = WatchReply.of(exchange);
            ApiWatch.Next next = new ApiWatch.Idle();
            while (true) {
                if (next instanceof ApiWatch.Idle) {
                    next = watch.next(LOOK);
                }
                boolean ended = next instanceof ApiWatch.Ended;
                switch (say(call, met)) {
                    case Say.Break _ -> {
                        return 0;
                    }
                    case Say.Cut _ -> {
                        out.end();
                        return 0;
                    }
                    case Say.Fail(var why) -> {
                        if (!ended) {
                            write(error(why), out);
                        }
                        out.end();
                        return 0;
                    }
                    case Say.Hold _ -> {
                        if (hasGone(out)) {
                            return 0;
                        }
                        scheduler.sleep(LOOK);
                    }
                    case Say.Pass(var late) -> {
                        if (!deliver(next, late, out)) {
                            return 0;
                        }
                        next = new ApiWatch.Idle();
                    }
                }
            }
        }
    }

    /** Tells whether the watch goes on. */
    private boolean deliver(ApiWatch.Next next, Duration late, WatchReply out)
            throws IOException, InterruptedException {
        return switch (next) {
            case ApiWatch.Line line -> {
                scheduler.sleep(late);
                write(line.json(), out);
                passed += isOfAnObject(line) ? 1 : 0;
                yield true;
            }
            case ApiWatch.Idle _ -> !hasGone(out);
            case ApiWatch.Ended _ -> {
                out.end();
                yield false;
            }
        };
    }

    private boolean hasGone(WatchReply client) {
        return ++looks % LOOKS_PER_CLIENT_CHECK == 0 && client.gone();
    }

    private Say say(Call call, List<Rule> met) {
        Duration late = Duration.ZERO;
        boolean held = false;
        Optional<ApiFault.Refuse> failure = Optional.empty();
        for (Rules.Met now : rules.over(call, met, passed).toList()) {
            switch (now.fault()) {
                case ApiFault.Partition _ -> {
                    return new Say.Break();
                }
                case ApiFault.CutWatches _ -> {
                    return new Say.Cut();
                }
                case ApiFault.FreezeWatches _ -> held = true;
                case ApiFault.OldView(long revision) ->
                    held |= Long.toString(revision)
                            .equals(call.request().query().get("resourceVersion"));
                case ApiFault.SkipEvents _ -> {
                    held = true;
                    skipped = true;
                }
                case ApiFault.LagWatches(var time) -> late = late.plus(time);
                case ApiFault.Refuse refuse -> {
                    if (now.meant()) {
                        failure = Optional.of(refuse);
                    }
                }
                case ApiFault.Delay _,
                        ApiFault.SlowReplies _,
                        ApiFault.LoseReplies _,
                        ApiFault.GatewayTimeouts _,
                        ApiFault.Down _ -> {}
            }
        }
        if (held) {
            return new Say.Hold();
        }
        if (skipped) {
            return new Say.Fail(ApiFault.Refuse.expired());
        }
        return failure.<Say>map(Say.Fail::new).orElse(new Say.Pass(late));
    }

    private static boolean isOfAnObject(ApiWatch.Line line) {
        String type = Json.text(Json.parse(line.json()), "type");
        return !type.equals("BOOKMARK") && !type.equals("ERROR");
    }

    private static String error(ApiFault.Refuse why) {
        var event = new JsonObject();
        event.addProperty("type", "ERROR");
        event.add("object", Json.parse(why.response().text()));
        return event.toString();
    }

    private static void write(String line, WatchReply out) throws IOException {
        out.send(line);
        out.flush();
    }
}
