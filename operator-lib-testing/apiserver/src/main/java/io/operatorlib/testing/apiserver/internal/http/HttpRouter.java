package io.operatorlib.testing.apiserver.internal.http;

import com.google.gson.JsonObject;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes the requests of the HTTPS server: authenticates the user, serves documents about the server, and passes
 * requests for resources on to the API server.
 */
final class HttpRouter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpRouter.class);

    /** Readable without credentials, as Kubernetes' role {@code system:public-info-viewer} allows. */
    private static final Set<String> PUBLIC = Set.of("/healthz", "/livez", "/readyz", "/version", "/version/");

    private final Authentication authentication;
    private final Impersonation impersonation;
    private final ServerDocuments documents;
    private final ResourceHandler resources;

    HttpRouter(
            Authentication authentication,
            Impersonation impersonation,
            ServerDocuments documents,
            ResourceHandler resources) {
        this.authentication = authentication;
        this.impersonation = impersonation;
        this.documents = documents;
        this.resources = resources;
    }

    void handle(HttpExchange exchange) {
        try {
            Optional<JsonObject> refusal = answer(exchange);
            if (refusal.isPresent()) {
                refuse(exchange, refusal.get());
            }
        } catch (IOException e) {
            LOG.debug(
                    "client disconnected request={} reason={}",
                    exchange.request().path(),
                    e.toString());
        } catch (KubeApi.NoReplyException e) {
            // no reply is sent: the client cannot know whether the request took effect
            LOG.debug("no reply request={} reason={}", exchange.request().path(), e.toString());
        } catch (RuntimeException e) {
            LOG.warn("request failed request={}", exchange.request().path(), e);
            try {
                refuse(exchange, ErrorStatus.internal(String.valueOf(e.getMessage())));
            } catch (IOException gone) {
                LOG.debug("client disconnected reason={}", gone.toString());
            }
        }
    }

    /** Serves the request, or returns an error. */
    private Optional<JsonObject> answer(HttpExchange exchange) throws IOException {
        HttpRequest request = exchange.request();
        Optional<Caller> caller = authentication.caller(exchange);
        if (caller.isEmpty() && !PUBLIC.contains(request.path())) {
            exchange.header("WWW-Authenticate", "Bearer realm=\"kubernetes\"");
            return Optional.of(ErrorStatus.unauthorized());
        }
        Impersonation.Result acting = impersonation.of(caller.orElse(Caller.ANONYMOUS), request);
        if (acting.refusal().isPresent()) {
            return acting.refusal();
        }
        return documents.has(request.path())
                ? documents.answer(acting.caller(), exchange)
                : resources.answer(acting.caller(), exchange);
    }

    private static void refuse(HttpExchange exchange, JsonObject status) throws IOException {
        if (ErrorStatus.code(status) == 404) {
            NotFound.reply(exchange);
            return;
        }
        exchange.reply(ErrorStatus.code(status), ErrorStatus.JSON, (status + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
