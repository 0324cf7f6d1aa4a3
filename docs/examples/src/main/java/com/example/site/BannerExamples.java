package com.example.site;

import com.example.site.BannerAgent.Banner;
import com.example.site.BannerAgent.State;
import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Selection;
import io.operatorlib.agent.AgentConfig;
import io.operatorlib.agent.Agents;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The operator's side of {@link BannerAgent}. */
final class BannerExamples {
    private BannerExamples() {}

    // region agent-config
    /** Writes the configuration and the token of the agents. The revision grows with each change of the Site. */
    static Plan<SiteStatus> configure(Observed<SiteSpec, SiteStatus> seen, Plan<SiteStatus> plan) {
        var banner =
                new Banner(seen.meta().generation(), "Welcome to " + seen.spec().host());
        var secret = new V1Secret().metadata(seen.childMeta("agents"));
        return plan.apply(AgentConfig.write(new V1ConfigMap().metadata(seen.childMeta("banner")), banner))
                .generate(GeneratedSecret.of(secret).password("token"));
    }
    // endregion

    // region agents
    /** External state: the answers of a Site's agents, by the names of their pods. */
    record Banners(SortedMap<String, State> states) {}

    /** What the operator keeps of a pod. */
    record SitePod(String namespace, String name, String site, String address) {
        static SitePod of(V1Pod pod) {
            var meta = pod.getMetadata();
            var status = pod.getStatus();
            String address = status == null || status.getPodIP() == null ? "" : status.getPodIP();
            return new SitePod(
                    meta.getNamespace(), meta.getName(), meta.getLabels().getOrDefault("site", ""), address);
        }
    }

    static Controller<SiteSpec, SiteStatus> withAgents(Controller<SiteSpec, SiteStatus> controller, Agents agents) {
        var pods = Selection.of(V1Pod.class).withLabel("app", "site").transform(SitePod.class, SitePod::of);
        return controller
                .owns(V1Secret.class)
                .watches(
                        pods,
                        (site, pod) -> site.meta().namespace().equals(pod.namespace())
                                && site.meta().name().equals(pod.site()))
                .serverPerResource() // each Site polls its own pods
                .polls(Banners.class, Duration.ofSeconds(10), seen -> {
                    var addresses = new TreeMap<String, String>();
                    seen.watched(SitePod.class).stream()
                            .filter(pod -> !pod.address().isEmpty())
                            .forEach(pod -> addresses.put(pod.name(), pod.address()));
                    Optional<String> token = seen.owned(
                                    V1Secret.class,
                                    Objects.requireNonNull(
                                            seen.childMeta("agents").getName()))
                            .map(V1Secret::getData)
                            .map(data -> data.get("token"))
                            .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
                    if (token.isEmpty()) {
                        return new Banners(new TreeMap<>());
                    }
                    return new Banners(agents.ask(addresses, seen.meta().generation(), State.class, token.get()));
                });
    }
    // endregion
}
