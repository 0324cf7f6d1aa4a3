package com.example.site;

import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Resources;
import io.operatorlib.Selection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/** Other ways to watch the files of a Site. */
final class WatchExamples {
    private WatchExamples() {}

    // region mapping
    /** A ConfigMap names its Site by a label. */
    static Controller<SiteSpec, SiteStatus> byLabel(Controller<SiteSpec, SiteStatus> controller) {
        return controller.watches(V1ConfigMap.class, map -> {
            V1ObjectMeta meta = map.getMetadata();
            Map<String, String> labels = meta.getLabels() == null ? Map.of() : meta.getLabels();
            String site = labels.get("example.com/site");
            return site == null ? Set.of() : Set.of(new ResourceKey(meta.getNamespace(), site));
        });
    }
    // endregion

    // region predicate
    /** A Site shows all ConfigMaps beside it whose names begin with its own. */
    static Controller<SiteSpec, SiteStatus> byPrefix(Controller<SiteSpec, SiteStatus> controller) {
        return controller.watches(V1ConfigMap.class, (site, map) -> {
            V1ObjectMeta meta = map.getMetadata();
            return site.meta().namespace().equals(meta.getNamespace())
                    && meta.getName().startsWith(site.meta().name() + "-");
        });
    }
    // endregion

    // region transform
    /** What the reconciler needs of a ConfigMap. */
    record SiteFiles(String namespace, String name, String hash) {
        static SiteFiles of(V1ConfigMap map) {
            V1ObjectMeta meta = map.getMetadata();
            return new SiteFiles(meta.getNamespace(), meta.getName(), Resources.contentHash(map));
        }
    }

    /** Only labelled ConfigMaps are sent to the operator, and it keeps three fields of each. */
    static Controller<SiteSpec, SiteStatus> small(Controller<SiteSpec, SiteStatus> controller) {
        var files = Selection.of(V1ConfigMap.class)
                .withLabel("example.com/serve", "true")
                .transform(SiteFiles.class, SiteFiles::of);
        return controller.referencesLocal(files, site -> Set.of(site.spec().files()));
    }
    // endregion

    // region references
    /** The credentials for the DNS server, from the Secret {@code dns} beside the Site. */
    record DnsToken(String token) {
        static DnsToken of(V1Secret secret) {
            return new DnsToken(new String(secret.getData().get("token"), StandardCharsets.UTF_8));
        }
    }

    static Controller<SiteSpec, SiteStatus> withToken(Controller<SiteSpec, SiteStatus> controller) {
        return controller.reads(
                V1Secret.class,
                DnsToken.class,
                (_, secrets) -> secrets.apply("dns")
                        .map(DnsToken::of)
                        .orElseThrow(() -> new IllegalStateException("create the Secret dns with the key token")));
    }
    // endregion

    // region cleanup-needs
    static Controller<SiteSpec, SiteStatus> keepingToken(Controller<SiteSpec, SiteStatus> controller) {
        return controller
                .cleanup("example.com/dns-record", WatchExamples::unregisterIfPossible)
                .cleanupNeedsSecrets("example.com/dns-record", _ -> Set.of("dns"));
    }
    // endregion

    static Plan<SiteStatus> unregisterIfPossible(Observed<SiteSpec, SiteStatus> seen) {
        boolean tokenIsGone = seen.whyUnknown(DnsToken.class)
                .filter(cause -> cause.type() == ExternalState.Cause.Type.NOT_FOUND)
                .isPresent();
        if (tokenIsGone) {
            String message = "the Secret dns is gone: remove " + seen.spec().host() + " by hand";
            return Plan.<SiteStatus>withoutStatus().warningEvent("RecordLeft", message);
        }
        return SiteOperator.unregister(seen);
    }
}
