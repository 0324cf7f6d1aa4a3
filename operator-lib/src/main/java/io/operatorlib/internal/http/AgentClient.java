package io.operatorlib.internal.http;

import com.google.common.cache.CacheBuilder;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.kube.PodHttp;
import io.operatorlib.internal.log.Loggers;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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
    private final PodHttp client = PodHttp.create(PATIENCE);

    /** @param signature of the request */
    private record Question(String signature, CompletableFuture<PodHttp.Reply> reply) {}

    public AgentClient(int port) {
        this.port = port;
    }

    /** The answers by the names of the agents. Agents that do not answer, or not with the given token, are missing. */
    public <T> SortedMap<String, T> ask(
            SortedMap<String, String> addresses, long revision, Class<T> type, AgentToken token)
            throws InterruptedException {
        var asked = new TreeMap<String, Question>();
        addresses.forEach((name, address) -> asked.put(name, ask(name, address, revision, token)));
        var answers = new TreeMap<String, T>();
        for (var each : asked.entrySet()) {
            try {
                var response = each.getValue().reply().get();
                if (hasOtherToken(each.getValue().signature(), response, token)) {
                    if (warned.add(each.getKey())) {
                        LOG.warn(
                                "an agent does not have the operator's token, and counts as silent agent={}",
                                each.getKey());
                    }
                } else if (response.status() == 200) {
                    answers.put(each.getKey(), CODEC.decode(type, response.body()));
                }
            } catch (ExecutionException | CodecException _) {
                // the agent counts as silent, and is missing in the answers
            }
        }
        return answers;
    }

    private static boolean hasOtherToken(String asked, PodHttp.Reply response, AgentToken token) {
        if (response.status() != 200) {
            return response.status() == 403;
        }
        String signature = response.headers().getOrDefault(AgentToken.SIGNATURE.toLowerCase(Locale.ROOT), "");
        return !AgentToken.matches(token.signReply(asked, response.body()), signature);
    }

    private Question ask(String name, String address, long revision, AgentToken token) {
        String host = address.contains(":") ? "[" + address + "]" : address;
        String query = "agent=" + name + "&revision=" + revision;
        String url = "http://" + host + ":" + port + "/state?" + query;
        String nonce = UUID.randomUUID().toString();
        String signature = token.signRequest(query, nonce);
        return new Question(
                signature, client.get(url, Map.of(AgentToken.NONCE, nonce, AgentToken.SIGNATURE, signature)));
    }
}
