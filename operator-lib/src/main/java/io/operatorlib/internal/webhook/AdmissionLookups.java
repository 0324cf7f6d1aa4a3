package io.operatorlib.internal.webhook;

import com.google.common.base.Suppliers;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.slf4j.Logger;

/** Reads the objects of {@link AdmissionWebhook#looksUp}. No cache is used, because a user may have created one a moment ago. */
final class AdmissionLookups {
    /** The names come from a user's spec, and each costs a request while the API server waits. */
    private static final int MAX_NAMES = 20;

    /** Well below the ten seconds of a webhook, so that the user learns which read has failed. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Logger LOG = Loggers.get(AdmissionLookups.class);

    private final KubeClient client;

    /** A lookup whose result is unknown. The message is for the user, and shows nothing of the object's content. */
    static final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        FailedException(String message) {
            super(message);
        }
    }

    AdmissionLookups(KubeApi kube) {
        this.client = new KubeClient(kube);
    }

    /**
     * The objects are read on first use, so a lookup that fails affects only the functions that need it.
     *
     * @param secrets gets each Secret that is read
     */
    <S> AdmissionRequest<S> addTo(
            AdmissionRequest<S> request, WebhookSettings.Lookup<S, ?> lookup, List<JsonObject> secrets) {
        return request.withLookup(lookup.selection(), Suppliers.memoize(() -> read(request, lookup, secrets)));
    }

    private <S, O extends KubernetesObject> List<KubernetesObject> read(
            AdmissionRequest<S> request, WebhookSettings.Lookup<S, O> lookup, List<JsonObject> secrets) {
        KindRef kind = KindRef.of(lookup.selection());
        var names = new TreeSet<>(lookup.names().apply(request));
        if (names.size() > MAX_NAMES) {
            throw new FailedException("the object refers to " + names.size() + " " + kind.plural()
                    + ", and the webhook reads at most " + MAX_NAMES);
        }
        var found = new ArrayList<KubernetesObject>();
        for (String name : names) {
            var key = new ResourceKey(kind.namespaced() ? request.key().namespace() : "", name);
            try {
                find(kind, key).ifPresent(json -> {
                    if (kind.group().isEmpty() && kind.kind().equals("Secret")) {
                        secrets.add(json);
                    }
                    found.add(ObjectCodec.decode(Codec.SHARED, lookup.selection(), json));
                });
            } catch (ApiException | KubeApi.NoReplyException | CodecException e) {
                LOG.warn("an admission webhook could not read an object kind={} object={}", kind, key, e);
                throw new FailedException("the webhook could not read the " + kind.kind() + " " + key
                        + ": try again, or see the log of the operator");
            }
        }
        return found;
    }

    private Optional<JsonObject> find(KindRef kind, ResourceKey key) {
        if (!key.name().matches("(?!\\.\\.?$)[^/\\\\%?#\\s]{1,253}")) {
            return Optional.empty(); // a typo in a spec names no object, and must not lead to another path
        }
        try {
            return Optional.of(client.send(
                    ApiRequest.of(ApiRequest.Method.GET, kind.path(key)).within(TIMEOUT)));
        } catch (ApiException e) {
            if (e.code() == 404 && !e.kindNotServed()) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
