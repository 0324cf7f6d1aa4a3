package io.operatorlib.crashtest.internal.run;

import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.apiserver.Call;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether an injected error gets past the retries of the operator's client library. Thread-safe.
 *
 * <p>fabric8 repeats a request ten times in about 20 seconds after status 429, a status from 500 or a broken connection.
 * client-go repeats no write unless the reply has {@code Retry-After}. Of other clients, only the requests tell.
 */
final class ClientRetries {
    private boolean fabric8;
    private boolean clientGo;
    private boolean repeated;

    /** The request that failed last, until the next one arrives. */
    private @Nullable Call failed;

    void record(ApiProxy proxy) {
        proxy.on(Calls::isWork)
                .observeHeaders(headers -> noteAgent(String.join(" ", headers.getOrDefault("user-agent", List.of()))));
        proxy.on(call -> call.verb().equals("watch")).observeHeaders(this::noteWatch);
        proxy.on(Calls::isWork).before(this::noteRequest);
    }

    private synchronized void noteAgent(String agent) {
        fabric8 |= agent.contains("fabric8");
        clientGo |= agent.contains(") kubernetes/");
    }

    /** An operator may set its own user agent. Of the usual clients, only fabric8 watches over a WebSocket. */
    private synchronized void noteWatch(Map<String, List<String>> headers) {
        fabric8 |= headers.containsKey("sec-websocket-key");
    }

    @SuppressWarnings("ReferenceEquality") // a retry is an equal request, but another one
    private synchronized void noteRequest(Call call) {
        if (failed != null && call != failed) {
            repeated = call.equals(failed);
            failed = null;
        }
    }

    synchronized void noteError(Call call) {
        failed = call;
        repeated = false;
    }

    synchronized boolean isFabric8() {
        return fabric8;
    }

    /** Whether an unknown client answered the last error with nothing but the same request. */
    synchronized boolean mayHaveAbsorbed() {
        return repeated && !fabric8 && !clientGo;
    }
}
