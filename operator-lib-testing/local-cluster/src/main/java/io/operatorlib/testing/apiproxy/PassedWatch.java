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
                Say say = say(call, met);
                if (say instanceof Say.Break) {
                    return 0;
                }
                if (say instanceof Say.Cut || (next instanceof ApiWatch.Ended && !(say instanceof Say.Hold))) {
                    out.end();
                    return 0;
                }
                if (say instanceof Say.Fail fail) {
                    write(error(fail.why()), out);
                    out.end();
                    return 0;
                }
                if (say instanceof Say.Pass pass && next instanceof ApiWatch.Line line) {
                    scheduler.sleep(pass.late());
                    write(line.json(), out);
                    passed += isOfAnObject(line) ? 1 : 0;
                    next = new ApiWatch.Idle();
                } else if (++looks % LOOKS_PER_CLIENT_CHECK == 0 && out.gone()) {
                    return 0;
                } else if (say instanceof Say.Hold) {
                    scheduler.sleep(LOOK);
                }
            }
        }
    }

    private Say say(Call call, List<Rule> met) {
        Duration late = Duration.ZERO;
        boolean held = false;
        Optional<ApiFault.Refuse> failure = Optional.empty();
        for (Rules.Met now : rules.over(call, met, passed).toList()) {
            if (now.fault() instanceof ApiFault.Partition) {
                return new Say.Break();
            } else if (now.fault() instanceof ApiFault.CutWatches) {
                return new Say.Cut();
            } else if (now.fault() instanceof ApiFault.FreezeWatches) {
                held = true;
            } else if (now.fault() instanceof ApiFault.OldView old) {
                held |= Long.toString(old.revision())
                        .equals(call.request().query().get("resourceVersion"));
            } else if (now.fault() instanceof ApiFault.SkipEvents) {
                held = true;
                skipped = true;
            } else if (now.fault() instanceof ApiFault.LagWatches lag) {
                late = late.plus(lag.time());
            } else if (now.fault() instanceof ApiFault.Refuse refuse && now.meant()) {
                failure = Optional.of(refuse);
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
