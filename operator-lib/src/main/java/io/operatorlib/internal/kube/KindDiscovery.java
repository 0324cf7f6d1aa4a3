package io.operatorlib.internal.kube;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Asks the API server where it serves the kinds that are not Kubernetes' own: their plurals and scopes.
 *
 * <p><b>Flow.</b> A kind is looked up when it is first used. What was found is used until a request is refused because the
 * kind is not served; then it is looked up again. Thread-safe.
 */
public final class KindDiscovery {
    private static final Logger LOG = Loggers.get(KindDiscovery.class);

    private final KubeApi api;
    private final Map<KindRef, KindRef> found = new ConcurrentHashMap<>();

    /**
     * Nothing is looked up yet.
     *
     * @param known kinds whose plural and scope are known, for example from the operator's own CRDs
     */
    public KindDiscovery(KubeApi api, Collection<KindRef> known) {
        this.api = api;
        known.forEach(kind -> found.put(kind, kind));
    }

    /** The kind with the plural and the scope at which it is served; as it was given where that cannot be learnt. */
    KindRef locate(KindRef assumed) {
        KindRef known = found.get(assumed);
        if (known != null) {
            return known;
        }
        Optional<KindRef> builtIn = BuiltInKinds.known(assumed);
        if (builtIn.isPresent()) {
            return builtIn.get();
        }
        Optional<KindRef> served = read(groupVersion(assumed)).flatMap(document -> in(document, assumed));
        served.ifPresent(kind -> {
            if (found.put(assumed, kind) == null && !kind.plural().equals(assumed.plural())) {
                LOG.warn(
                        "a kind has another plural than the one in the RBAC manifests: declare it with .plural(...)"
                                + " kind=\"{}\" plural={} declared={}",
                        kind.title(),
                        kind.plural(),
                        assumed.plural());
            }
        });
        return served.orElse(assumed);
    }

    void forget(KindRef kind) {
        found.remove(kind);
    }

    /**
     * Tells whether the API server certainly does not serve a kind: it says so in its list of resources. A server that
     * starts up, or a proxy, may answer 404 to everything.
     */
    boolean absent(KindRef kind) {
        Optional<JsonObject> resources = read(groupVersion(kind));
        if (resources.isPresent()) {
            return in(resources.get(), kind).isEmpty();
        }
        return read("/apis")
                .filter(groups -> Json.objects(groups, "groups").stream()
                        .flatMap(group -> Json.objects(group, "versions").stream())
                        .noneMatch(version -> Json.text(version, "groupVersion").equals(kind.apiVersion())))
                .isPresent();
    }

    private static String groupVersion(KindRef kind) {
        return (kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion();
    }

    private static Optional<KindRef> in(JsonObject resources, KindRef kind) {
        return Json.objects(resources, "resources").stream()
                .filter(resource -> Json.text(resource, "kind").equals(kind.kind())
                        && !Json.text(resource, "name").contains("/"))
                .map(resource -> new KindRef(
                        kind.group(),
                        kind.version(),
                        kind.kind(),
                        Json.text(resource, "name"),
                        Json.flag(resource, "namespaced")))
                .findFirst();
    }

    /** A document about the API; empty if there is none, or if this client may not read it. */
    private Optional<JsonObject> read(String path) {
        var request = ApiRequest.of(Method.GET, path);
        try (ApiResponse response = api.send(request)) {
            if (response.ok()) {
                return Optional.of(Json.parse(response.text()));
            }
            if (response.status() == 404 || response.status() == 403) {
                return Optional.empty();
            }
            throw ApiException.of(request, response);
        } catch (CodecException _) {
            return Optional.empty(); // a page of some proxy
        }
    }
}
