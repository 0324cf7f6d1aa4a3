package io.operatorlib.internal.http;

import com.google.common.cache.CacheBuilder;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.log.Loggers;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Reads the states of agents over HTTP. Thread-safe. */
public final class AgentClient {
    /** A healthy agent answers from memory, in milliseconds. A slower one counts as silent. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private static final Codec CODEC = new Codec();

    private static final Logger LOG = Loggers.get(AgentClient.class);

    /** So many agents are remembered as named in a warning. Polls are too frequent for a warning each. */
    private static final int MOST_WARNED = 1_000;

    private final Set<String> warned = Collections.newSetFromMap(CacheBuilder.newBuilder()
            .maximumSize(MOST_WARNED)
            .<String, Boolean>build()
            .asMap());
    private final int port;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(PATIENCE)
            .build();

    public AgentClient(int port) {
        this.port = port;
    }

    /** The answers by the names of the agents. Agents that do not answer, or not with the given token, are missing. */
    public <T> SortedMap<String, T> ask(
            SortedMap<String, String> addresses, long revision, Class<T> type, @Nullable AgentToken token)
            throws InterruptedException {
        var asked = new TreeMap<String, CompletableFuture<HttpResponse<String>>>();
        addresses.forEach((name, address) -> asked.put(name, ask(name, address, revision, token)));
        var answers = new TreeMap<String, T>();
        for (var each : asked.entrySet()) {
            try {
                var response = each.getValue().get();
                if (hasOtherToken(response, token)) {
                    if (warned.add(each.getKey())) {
                        LOG.warn(
                                "an agent does not have the operator's token, and counts as silent agent={}",
                                each.getKey());
                    }
                } else if (response.statusCode() == 200) {
                    answers.put(each.getKey(), CODEC.decode(type, response.body()));
                }
            } catch (ExecutionException | CodecException e) {
                // the agent counts as silent, and is missing in the answers
            }
        }
        return answers;
    }

    private static boolean hasOtherToken(HttpResponse<String> response, @Nullable AgentToken token) {
        if (token == null || response.statusCode() != 200) {
            return response.statusCode() == 403;
        }
        String asked =
                response.request().headers().firstValue(AgentToken.SIGNATURE).orElseThrow();
        String signature = response.headers().firstValue(AgentToken.SIGNATURE).orElse("");
        return !AgentToken.matches(token.signReply(asked, response.body()), signature);
    }

    private CompletableFuture<HttpResponse<String>> ask(
            String name, String address, long revision, @Nullable AgentToken token) {
        String host = address.contains(":") ? "[" + address + "]" : address;
        String query = "agent=" + name + "&revision=" + revision;
        var request = HttpRequest.newBuilder(URI.create("http://" + host + ":" + port + "/state?" + query))
                .timeout(PATIENCE);
        if (token != null) {
            String nonce = UUID.randomUUID().toString();
            request.header(AgentToken.NONCE, nonce).header(AgentToken.SIGNATURE, token.signRequest(query, nonce));
        }
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
