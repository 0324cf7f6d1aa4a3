package io.operatorlib.internal.engine.crds.migration;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.internal.engine.crds.InstalledCrds;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.kube.PacedRequests;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.AcceptedNarrowing;
import io.operatorlib.internal.schema.SchemaObjections;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/**
 * Warns of the stored resources that an accepted narrowing has made invalid. Their users would otherwise learn of that only when they
 * edit the value, or restore the resource.
 *
 * <p><b>Flow.</b> List the watched resources, and compare each with the installed schema. Only the API server can evaluate rules, so under
 * a schema with rules each other resource gets an empty patch as a dry run. kube-apiserver answers a broken rule with a warning, and
 * with a refusal if the rule is on the whole object. Before Kubernetes 1.33 it also refuses the status of such a resource, so a second dry run
 * asks for that.
 */
record InvalidResources(KubeApi api, Scheduler scheduler, MigrationScope scope, InstalledCrds installed) {
    /** Only its form tells the warning of a broken rule from that of a deprecation or of an admission policy. */
    private static final Pattern FIELD_ERROR =
            Pattern.compile("299 - \"(\\S+: (?:Invalid value|Forbidden|Required value|Duplicate value).*)\"");

    /** The time that several API servers may need until each validates by the rules of a changed CRD. */
    private static final Duration PROPAGATION_DELAY = Duration.ofSeconds(5);

    private static final Logger LOG = Loggers.get(InvalidResources.class);

    /** Returns false if the narrower CRD is not installed yet. */
    boolean report(Crd crd) throws InterruptedException {
        KindRef hub = KindRef.of(crd.kind());
        long accepted = new CrdInternals(crd).acceptedNarrowing();
        Optional<JsonObject> schema = installed
                .current(hub)
                .find()
                .filter(live -> AcceptedNarrowing.in(live) >= accepted)
                .map(live -> live.schema(hub.version()));
        if (schema.isEmpty()) {
            return false;
        }
        scheduler.sleep(PROPAGATION_DELAY);
        var client = new KubeClient(api);
        var requests = new PacedRequests(scheduler);
        boolean hasRules = schema.get().toString().contains("\"x-kubernetes-validations\"");
        var undecided = new ArrayList<ResourceKey>();
        for (ListQuery query : scope.resources(hub, scope.findNamespaces(client))) {
            try {
                client.list(query, resource -> {
                    List<String> problems = SchemaObjections.toStored(resource, schema.get());
                    if (!problems.isEmpty()) {
                        warn(crd, Json.key(resource), problems.get(0));
                    } else if (hasRules) {
                        undecided.add(Json.key(resource));
                    }
                });
            } catch (ApiException e) {
                if (e.code() != 403) { // the caches report a forbidden namespace
                    throw e;
                }
            }
        }
        for (ResourceKey key : undecided) {
            long began = scheduler.nanoTime();
            requests.send(() -> askServer(hub, key)).ifPresent(problem -> warn(crd, key, problem));
            requests.pauseAfter(began);
        }
        return true;
    }

    private Optional<String> askServer(KindRef kind, ResourceKey key) {
        Answer answer = tryPatch(kind.path(key));
        if (answer.refusal().isPresent()) {
            return Optional.of(answer.refusal().get()
                    + ". Until that is corrected, Kubernetes refuses its status and its finalizers too");
        }
        return answer.warning()
                .map(
                        problem -> tryPatch(kind.path(key, "status")).refusal().isEmpty()
                                ? problem
                                : problem
                                        + ". Until that is corrected, Kubernetes before 1.33 refuses its status, which may still say Ready");
    }

    private record Answer(Optional<String> refusal, Optional<String> warning) {}

    private Answer tryPatch(String path) {
        var request = ApiRequest.of(ApiRequest.Method.PATCH, path)
                .with("dryRun", "All")
                .withBody("application/merge-patch+json", "{}");
        try (ApiResponse response = api.send(request)) {
            if (response.status() == 429 || response.status() >= 500) {
                throw ApiException.of(request, response);
            }
            return new Answer(
                    response.status() == 422
                            ? Optional.of(ApiException.of(request, response).status())
                            : Optional.empty(),
                    Optional.ofNullable(response.headers().get("warning"))
                            .map(FIELD_ERROR::matcher)
                            .filter(Matcher::matches)
                            .map(error -> error.group(1)));
        }
    }

    private static void warn(Crd crd, ResourceKey key, String problem) {
        LOG.warn("a stored resource is no longer valid: correct it crd={} object={} problem=\"{}\"", crd, key, problem);
    }
}
