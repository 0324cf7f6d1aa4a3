package io.operatorlib.internal.crd;

import com.google.gson.JsonObject;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Reads every resource in a new hub before the storage version changes. Afterwards, a resource that does not convert could be neither
 * corrected nor deleted, and would fail the operator's list of all resources.
 *
 * <p><b>Flow.</b> The new hub is usually not served yet, so the operator's own conversion is called directly. The webhook of another
 * program is asked through the API server, if the installed CRD has that webhook and serves the version.
 *
 * <p><b>Limits.</b> Nothing is checked if the operator may not list the resources of all namespaces.
 * A resource that is written during the check may be missed.
 */
record PromotionCheck(KubeClient client, Crd crd, CrdManifest live) {
    /** Enough to see what they have in common. */
    private static final int MAX_NAMED = 10;

    private static final Logger LOG = Loggers.get(PromotionCheck.class);

    /** @throws CrdException if a resource cannot be read in the new hub */
    void run() {
        String hub = crd.kind().version();
        if (!new CrdInternals(crd).isOperated() || live.storage().equals(hub)) {
            return;
        }
        try {
            List<String> failures =
                    new CrdInternals(crd).toHub().map(this::convertAll).orElseGet(this::listInHub);
            if (!failures.isEmpty()) {
                throw new CrdException("the CRD " + crd.name() + " keeps its storage version " + live.storage()
                        + ", because these resources cannot be read in " + hub + ":\n  " + String.join("\n  ", failures)
                        + "\nWhat to do: correct them in " + live.storage()
                        + ", or install a release that converts them");
            }
        } catch (ApiException e) {
            if (e.code() != 403) {
                throw e;
            }
            LOG.warn(
                    "the resources are not checked before the storage version changes crd={} problem=\"{}\"",
                    crd,
                    e.status());
        }
    }

    private List<String> convertAll(UnaryOperator<String> toHub) {
        var failures = new ArrayList<String>();
        if (live.serves(live.storage())) {
            list(live.storage(), resource -> {
                try {
                    var _ = toHub.apply(resource.toString());
                } catch (RuntimeException | StackOverflowError | AssertionError e) {
                    if (failures.size() <= MAX_NAMED) {
                        failures.add(
                                failures.size() == MAX_NAMED ? "and more" : Json.key(resource) + ": " + e.getMessage());
                    }
                }
            });
        }
        return failures;
    }

    private List<String> listInHub() {
        // the installed CRD also has a CA bundle, which another program may have added
        boolean sameWebhook = live.hasWebhook()
                && Stream.of("service", "url")
                        .allMatch(key -> Json.equal(
                                Json.at(live.conversion(), "webhook", "clientConfig", key),
                                Json.at(
                                        new CrdInternals(crd).manifest().conversion(),
                                        "webhook",
                                        "clientConfig",
                                        key)));
        try {
            if (sameWebhook && live.serves(crd.kind().version())) {
                list(crd.kind().version(), _ -> {});
            }
            return List.of();
        } catch (ApiException e) {
            if (e.code() != 500) {
                throw e;
            }
            return List.of(e.status());
        }
    }

    private void list(String version, Consumer<JsonObject> each) {
        new ResourcePages(client, crd, version).forEach(each);
    }
}
