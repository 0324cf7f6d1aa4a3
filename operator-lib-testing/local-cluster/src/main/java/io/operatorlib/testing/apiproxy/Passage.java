package io.operatorlib.testing.apiproxy;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiproxy.Rule.Reaction;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.internal.http.HttpExchange;
import io.operatorlib.testing.apiserver.internal.http.HttpRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Okio;
import okio.Socket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One request on its way through a proxy to the API server, and its reply on the way back. Used by one thread. */
final class Passage {
    private static final Logger LOG = LoggerFactory.getLogger(Passage.class);

    /** A reply that is known to be no longer than that is sent as a whole; any other as it comes. */
    private static final int WHOLE_BYTES = 64 << 10;

    /** Those of one connection, and not of what is said over it; the transport makes its own. */
    private static final Set<String> NOT_PASSED_ON =
            Set.of("connection", "content-length", "content-type", "keep-alive", "transfer-encoding");

    /** Failed Dependency. Kubernetes does not use this status, so no client has a rule for it. */
    private static final int NOT_RETRIED = 424;

    private final Rules rules;
    private final Upstream server;
    private final Scheduler scheduler;
    private final HttpExchange exchange;
    private final HttpRequest http;
    private final @Nullable ExecAnswers execs;
    private int status;

    Passage(Rules rules, Upstream server, Scheduler scheduler, HttpExchange exchange, @Nullable ExecAnswers execs) {
        this.rules = rules;
        this.server = server;
        this.scheduler = scheduler;
        this.exchange = exchange;
        this.execs = execs;
        this.http = exchange.request();
    }

    /** @param own whether the client has proved that it may act with the proxy's credentials */
    void pass(boolean own) {
        try {
            if (!own && http.header("authorization").isEmpty()) {
                reply(new ApiFault.Refuse(_ -> true, 401, "Unauthorized", "Unauthorized", Duration.ZERO).response());
            } else {
                pass(call());
            }
        } catch (IOException e) {
            LOG.debug("a request did not get through path={} problem={}", http.path(), e.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Call call() throws IOException {
        ApiRequest.Method method;
        try {
            method = ApiRequest.Method.valueOf(http.method());
        } catch (IllegalArgumentException e) {
            throw new IOException("no method of the Kubernetes API: " + http.method(), e);
        }
        var request = new ApiRequest(
                method,
                http.path(),
                http.query(),
                http.contentType(),
                http.contentType().endsWith("protobuf")
                        ? new String(http.bytes(), StandardCharsets.ISO_8859_1)
                        : http.text(),
                ApiRequest.DEADLINE,
                OptionalLong.empty());
        String verb = method.name().toLowerCase(Locale.ROOT);
        return Call.of(request).orElseGet(() -> new Call(verb, "", "", "", "", "", "", request));
    }

    private void pass(Call call) throws IOException, InterruptedException {
        List<Rule> met = rules.arrived(call);
        try {
            forward(call, met);
        } finally {
            for (Rule rule : met) {
                if (rule.reaction() instanceof Reaction.Observe observe) {
                    observe.observer().accept(call, status);
                }
            }
        }
    }

    private void forward(Call call, List<Rule> met) throws IOException, InterruptedException {
        if (!arrives(call, met)) {
            return;
        }
        if (call.verb().equals("watch")) {
            status = new PassedWatch(rules, server, scheduler, exchange).pass(call, met);
            return;
        }
        ExecAnswers here = ExecAnswers.isExec(call) ? execs : null;
        try (Response response = server.send(here == null ? inView(call, met) : ExecAnswers.withoutUpgrade(http))) {
            boolean authorized = here != null && ExecAnswers.authorizes(response);
            status = authorized ? 0 : response.code();
            if (!leaves(call, met, response)) {
                return;
            }
            if (here != null && authorized) {
                status = here.answer(call, exchange);
            } else {
                passBack(response);
            }
        }
    }

    /** Under {@link ApiFault.OldView}, turns a list that accepts any state into a list at the old revision. */
    private HttpRequest inView(Call call, List<Rule> met) {
        if (!call.verb().equals("list") || !"0".equals(http.query().get("resourceVersion"))) {
            return http;
        }
        for (Rule rule : met) {
            if (rule.reaction() instanceof Reaction.Meet meet && meet.fault() instanceof ApiFault.OldView old) {
                var query = new TreeMap<>(http.query());
                query.put("resourceVersion", Long.toString(old.revision()));
                query.put("resourceVersionMatch", "Exact");
                var repeated = new TreeMap<String, List<String>>();
                query.forEach((name, value) -> repeated.put(name, List.of(value)));
                return new HttpRequest(http.method(), http.path(), query, repeated, http.headers(), http.body());
            }
        }
        return http;
    }

    /** Tells whether the request goes on to the API server. */
    private boolean arrives(Call call, List<Rule> met) throws IOException, InterruptedException {
        for (Rule rule : met) {
            if (rule.afterArrival()) {
                continue;
            }
            switch (rule.reaction()) {
                case Reaction.Before(var hook) -> hook.accept(call);
                case Reaction.Headers(var observer) -> observer.accept(http.headers());
                case Reaction.Fail(var error, var _) -> {
                    status = error.code();
                    replyWithoutRetry(error);
                    return false;
                }
                case Reaction.Crash(var _, var kill) -> {
                    kill.run();
                    return false;
                }
                case Reaction.Meet(var fault) -> {
                    if (stopsRequest(fault, call, rule)) {
                        return false;
                    }
                }
                case Reaction.Observe _, Reaction.Then _ -> {}
            }
        }
        return true;
    }

    private boolean stopsRequest(ApiFault fault, Call call, Rule rule) throws IOException, InterruptedException {
        switch (fault) {
            case ApiFault.Refuse refuse -> {
                if (refuse.which().test(call.request())) {
                    reply(refuse.response());
                    return true;
                }
            }
            case ApiFault.Partition _ -> {
                while (!rule.ended() && !exchange.clientGone()) {
                    scheduler.sleep(PassedWatch.LOOK);
                }
                return true;
            }
            case ApiFault.Delay(var time) -> scheduler.sleep(time);
            case ApiFault.SlowReplies _,
                    ApiFault.CutWatches _,
                    ApiFault.FreezeWatches _,
                    ApiFault.SkipEvents _,
                    ApiFault.OldView _,
                    ApiFault.LagWatches _,
                    ApiFault.LoseReplies _,
                    ApiFault.GatewayTimeouts _,
                    ApiFault.Down _ -> {}
        }
        return false;
    }

    /** Tells whether the reply goes on to the client. */
    private boolean leaves(Call call, List<Rule> met, Response response) throws IOException, InterruptedException {
        if (response.isSuccessful()) {
            for (Reaction reaction : rules.accepted(call)) {
                switch (reaction) {
                    case Reaction.Crash(var _, var kill) -> {
                        kill.run();
                        return false;
                    }
                    case Reaction.Then(var hook) -> hook.accept(call);
                    case Reaction.Fail(var error, var _) -> {
                        replyWithoutRetry(error);
                        return false;
                    }
                    case Reaction.Meet _, Reaction.Headers _, Reaction.Before _, Reaction.Observe _ -> {}
                }
            }
        }
        for (Rule rule : met) {
            if (rule.reaction() instanceof Reaction.Meet(var fault) && stopsReply(fault, call)) {
                return false;
            }
        }
        return true;
    }

    private boolean stopsReply(ApiFault fault, Call call) throws InterruptedException {
        return switch (fault) {
            case ApiFault.LoseReplies(var which) -> which.test(call.request());
            case ApiFault.SlowReplies(var time) -> {
                scheduler.sleep(time);
                yield false;
            }
            case ApiFault.Refuse _,
                    ApiFault.Delay _,
                    ApiFault.CutWatches _,
                    ApiFault.FreezeWatches _,
                    ApiFault.SkipEvents _,
                    ApiFault.OldView _,
                    ApiFault.LagWatches _,
                    ApiFault.GatewayTimeouts _,
                    ApiFault.Down _,
                    ApiFault.Partition _ -> false;
        };
    }

    private void reply(ApiResponse refusal) throws IOException {
        status = refusal.status();
        refusal.headers().forEach((name, value) -> {
            if (!NOT_PASSED_ON.contains(name)) {
                exchange.header(name, value);
            }
        });
        exchange.reply(refusal.status(), "application/json", refusal.text().getBytes(StandardCharsets.UTF_8));
    }

    private void replyWithoutRetry(ApiFault.Refuse error) throws IOException {
        exchange.reply(NOT_RETRIED, "application/json", error.response().text().getBytes(StandardCharsets.UTF_8));
    }

    private void passBack(Response response) throws IOException {
        response.headers().forEach(header -> {
            if (!NOT_PASSED_ON.contains(header.getFirst().toLowerCase(Locale.ROOT))) {
                exchange.header(header.getFirst(), header.getSecond());
            }
        });
        Socket upgraded = response.socket();
        if (upgraded != null) {
            tunnel(exchange.upgrade(), upgraded);
            return;
        }
        ResponseBody body = response.body();
        String type = response.header("Content-Type", "application/octet-stream");
        long length = body.contentLength();
        if (length >= 0 && length <= WHOLE_BYTES) {
            exchange.reply(response.code(), type, body.bytes());
            return;
        }
        OutputStream out = exchange.stream(response.code(), type);
        InputStream in = body.byteStream();
        byte[] part = new byte[WHOLE_BYTES];
        for (int read = in.read(part); read >= 0; read = in.read(part)) {
            out.write(part, 0, read);
            out.flush();
        }
        out.close();
    }

    /** Copies both directions until either side ends. */
    private void tunnel(HttpExchange.Wire client, Socket upgraded) {
        scheduler.fork("proxy-tunnel", () -> {
            copy(client.in(), Okio.buffer(upgraded.getSink()).outputStream());
            upgraded.cancel();
        });
        copy(Okio.buffer(upgraded.getSource()).inputStream(), client.out());
        upgraded.cancel();
    }

    private void copy(InputStream in, OutputStream out) {
        byte[] part = new byte[WHOLE_BYTES];
        try {
            for (int read = in.read(part); read >= 0; read = in.read(part)) {
                out.write(part, 0, read);
                out.flush();
            }
        } catch (IOException e) {
            LOG.debug("an upgraded connection broke path={} problem={}", http.path(), e.toString());
        }
    }
}
