package io.operatorlib.internal.webhook;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.http.WebhookClient;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The webhooks of all pods behind the Service, of any release. Each is asked which versions it converts with a
 * ConversionReview like that of the API server, so that older releases can answer, too. An answer is asked for only
 * once.
 */
final class WebhookReplicas {
    private static final KindRef SLICES =
            new KindRef("discovery.k8s.io", "v1", "EndpointSlice", "endpointslices", true);

    /**
     * A webhook that does not convert one object in this time counts as silent, and is not asked again until
     * {@link #look}.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final KubeClient client;
    private final ConversionServer settings;
    private final WebhookClient webhooks = new WebhookClient(TIMEOUT);

    /** The answers, by pod and question. */
    private final Map<Pod, Map<String, Boolean>> answers = new HashMap<>();

    private List<Pod> pods = List.of();
    private final Set<Pod> silent = new HashSet<>();

    WebhookReplicas(KubeApi kube, ConversionServer settings) {
        this.client = new KubeClient(kube);
        this.settings = settings;
    }

    /** The combined answer of all webhooks. */
    enum Answer {
        /** All webhooks convert the version. */
        ALL,
        /** At least one webhook does not convert it. */
        NOT_ALL,
        /** All webhooks that answer convert it, but at least one does not answer. */
        SOME_SILENT
    }

    private record Pod(String uid, String address) {}

    /** Reads which pods are behind the Service now. A webhook with a URL has no other replicas. */
    void look() {
        if (settings.service().isEmpty()) {
            return;
        }
        var found = new ArrayList<Pod>();
        for (JsonObject slice : listSlices(client, new ResourceKey(settings.namespace(), settings.service()))) {
            for (JsonObject endpoint : Json.objects(slice, "endpoints")) {
                Json.list(endpoint, "addresses")
                        .forEach(address -> Json.objects(slice, "ports")
                                .forEach(port -> found.add(new Pod(
                                        Json.text(endpoint, "targetRef", "uid"),
                                        host(address.getAsString()) + ":" + Json.number(443, port, "port")))));
            }
        }
        pods = List.copyOf(found);
        answers.keySet().retainAll(new HashSet<>(pods));
        silent.clear();
    }

    /** The EndpointSlices of a Service. */
    static List<JsonObject> listSlices(KubeClient client, ResourceKey service) {
        var slices = new ArrayList<JsonObject>();
        client.list(
                ListQuery.all(SLICES).in(service.namespace()).labelled("kubernetes.io/service-name=" + service.name()),
                slices::add);
        return slices;
    }

    /** The address as it is written in a URL. */
    private static String host(String address) {
        return address.indexOf(':') < 0 ? address : "[" + address + "]";
    }

    /**
     * Asks all webhooks whether they convert the objects of a kind.
     *
     * @param kind the kind at the version of the objects
     * @param apiVersion the version to convert to
     * @param authorities the CA bundle of the webhooks, in PEM
     */
    Answer convert(KindRef kind, String apiVersion, String authorities) {
        Answer all = Answer.ALL;
        for (Pod pod : pods) {
            Optional<Boolean> can = ask(pod, kind, apiVersion, authorities);
            if (can.isEmpty()) {
                all = all == Answer.ALL ? Answer.SOME_SILENT : all;
            } else if (!can.get()) {
                all = Answer.NOT_ALL;
            }
        }
        return all;
    }

    private Optional<Boolean> ask(Pod pod, KindRef kind, String apiVersion, String authorities) {
        Map<String, Boolean> known = answers.computeIfAbsent(pod, _ -> new HashMap<>());
        String question = kind + " " + apiVersion;
        if (!known.containsKey(question)) {
            if (silent.contains(pod)) {
                return Optional.empty();
            }
            try {
                String answer = webhooks.post(
                        "https://" + pod.address() + ConversionServer.PATH,
                        settings.service() + "." + settings.namespace() + ".svc",
                        authorities,
                        review(kind, apiVersion));
                String status = Json.text(Json.parse(answer), "response", "result", "status");
                known.put(question, status.equals("Success"));
            } catch (IOException | CodecException _) {
                silent.add(pod);
                return Optional.empty();
            }
        }
        return Optional.ofNullable(known.get(question));
    }

    private static String review(KindRef kind, String apiVersion) {
        return Json.parse("""
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "ConversionReview", "request": {
                  "uid": "conversion-probe", "desiredAPIVersion": "%s", "objects": [
                    {"apiVersion": "%s", "kind": "%s", "metadata": {"name": "conversion-probe"}}]}}
                """.formatted(apiVersion, kind.apiVersion(), kind.kind()))
                .toString();
    }
}
