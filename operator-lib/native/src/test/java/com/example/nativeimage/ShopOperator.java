package com.example.nativeimage;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Minimum;
import io.operatorlib.leader.LeaderElection;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An operator that uses more of the library: certificates, admission, conversion, election, a poll, an action and a finalizer. */
final class ShopOperator {
    enum Tier {
        SMALL,
        LARGE;

        @JsonValue
        String word() {
            return "size-" + name().toLowerCase(Locale.ROOT);
        }
    }

    record Limits(Quantity memory, Duration timeout) {}

    sealed interface Storage {}

    record Disk(@Minimum(1) @Default("5") int size) implements Storage {}

    record Bucket(String name) implements Storage {}

    static class Owner {
        @JsonProperty("group")
        String team = "";

        @Nullable
        DayOfWeek onCall;

        TreeMap<String, Integer> phones = new TreeMap<>();
    }

    record ShopSpec(
            Tier tier,
            @Nullable Limits limits,
            List<V1EnvVar> env,
            @Nullable Storage storage,
            @Nullable Owner owner) {}

    record OldSpec(boolean large) {}

    record ShopStatus(String address) {}

    record Address(List<String> hosts) {}

    record Register(String host) implements ExternalAction {}

    static final Kind<ShopSpec, ShopStatus> SHOP =
            Kind.of("example.com", "v1", "Shop", ShopSpec.class, ShopStatus.class);
    static final Kind<OldSpec, ShopStatus> OLD =
            Kind.of("example.com", "v1alpha1", "Shop", OldSpec.class, ShopStatus.class);

    private ShopOperator() {}

    static Plan<ShopStatus> reconcile(Observed<ShopSpec, ShopStatus> seen) {
        Map<String, String> labels = Map.of("shop", seen.meta().name());
        var settings = new V1ConfigMap().data(Map.of("a", "1", "b", "2", "c", "3"));
        var container = new V1Container()
                .name("web")
                .image("localhost/tools:1")
                .command(List.of("sh", "-c", "sleep 3600"))
                .env(new ArrayList<>(seen.spec().env()));
        Optional.ofNullable(seen.spec().limits())
                .ifPresent(limits ->
                        container.resources(new V1ResourceRequirements().limits(Map.of("memory", limits.memory()))));
        container.args(List.of(
                "" + seen.spec().storage(),
                Optional.ofNullable(seen.spec().owner())
                        .map(owner -> owner.team + " " + owner.onCall + " " + owner.phones)
                        .orElse("")));
        // a hash that differs between the two forms would restart the pods
        container.addEnvItem(new V1EnvVar().name("HASH").value(Resources.contentHash(settings)));
        var pod = new V1PodTemplateSpec().spec(new V1PodSpec().addContainersItem(container));
        var web = Rollout.of(
                seen,
                Resources.deployment(seen.childMeta("web"), labels, seen.spec().tier() == Tier.LARGE ? 2 : 1, pod));
        return Plan.of(new ShopStatus(seen.externalState(Address.class)
                        .known()
                        .map(Address::toString)
                        .orElse("")))
                .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                        .password("password"))
                .runOnce("registered", "1", new Register(seen.meta().name()))
                .apply(Resources.service(seen.childMeta("web"), labels, Map.of("http", 8080)))
                .apply(web)
                .prune()
                .event("Planned", "the shop is planned")
                .condition(web.readyCondition());
    }

    static Operator operator() {
        var conversion = Conversion.hub(SHOP)
                .spoke(
                        OLD,
                        old -> new ShopSpec(old.large() ? Tier.LARGE : Tier.SMALL, null, List.of(), null, null),
                        hub -> new OldSpec(hub.tier() == Tier.LARGE));
        return Operator.named("shop-operator")
                .crd(Crd.hub(SHOP).spoke(CrdVersion.of(OLD)))
                .leaderElection(LeaderElection.lease("shop"))
                .webhookServer(ConversionServer.behindService("shop-operator").converting(conversion))
                .admission(AdmissionWebhook.of(SHOP)
                        .validates(request ->
                                Verdict.allow().denyIf(request.spec().env().size() > 2, "spec.env", "too many")))
                .controller(Controller.of(SHOP)
                        .owns(V1Deployment.class)
                        .owns(V1Service.class)
                        .owns(V1Secret.class)
                        .polls(Address.class, Duration.ofMinutes(1), _ -> new Address(List.of("a")))
                        .handles(Register.class, (action, _, _) -> System.out.println("registered " + action))
                        .cleanup("example.com/shop", _ -> Plan.withoutStatus())
                        .reconcile(ShopOperator::reconcile));
    }
}
