package io.operatorlib.testing.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Releases of an operator. Its pod template has a checksum of three Secrets, a hash of a UID, and a resource version. */
enum ShopRelease {
    FIRST,
    /** Adds a child, a label outside the pod template, a generated key elsewhere, and a printer column. */
    HARMLESS,
    /** Successors of {@link #HARMLESS}, whose token no pod names. */
    RENAMED_SECRET,
    RENAMED_KEY,
    /** Has the new name only for new shops. */
    KEPT_SECRET,
    POD_LABEL,
    OTHER_CHECKSUM,
    RENAMED_CHILD,
    RECREATED_CHILD,
    JOB_IMAGE,
    NEW_PASSWORD,
    OTHER_URL,
    DROPPED_FIELD,
    LOWER_REVISION,
    OTHER_SELECTOR,
    OTHER_NAMESPACE;

    record ShopSpec(String image, @Nullable String theme) {}

    record NarrowSpec(String image) {}

    record ShopStatus(int secrets) {}

    static final String URL = "default/a-url/url";

    ChaosScenario<SimCluster> scenario() {
        return scenario("hunter2");
    }

    ChaosScenario<SimCluster> scenario(String licence) {
        return ChaosScenario.ofOperator(
                        "shop", () -> this == DROPPED_FIELD ? operator(NarrowSpec.class) : operator(ShopSpec.class))
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given("""
                        apiVersion: v1
                        kind: Secret
                        metadata:
                          name: licence
                          annotations: {kubectl.kubernetes.io/last-applied-configuration: "%1$s"}
                        stringData: {key: "%1$s"}
                        ---
                        apiVersion: example.com/v1
                        kind: Shop
                        metadata: {name: a}
                        spec: {image: "shop:1", theme: midnight}
                        """.formatted(licence))
                .quietFor(Duration.ofSeconds(30));
    }

    private <S> Operator operator(Class<S> spec) {
        var kind = Kind.of("example.com", "v1", "Shop", spec, ShopStatus.class);
        Crd crd = Crd.hub(kind).revision(this == FIRST ? 2 : this == LOWER_REVISION ? 1 : 3);
        return Operator.named("shop")
                .crd(hasMetrics() || this == LOWER_REVISION ? crd.printerColumn("Image", ".spec.image") : crd)
                .namespaces(this == OTHER_NAMESPACE ? List.of("other") : List.of())
                .leaderElection(LeaderElection.lease("shop"))
                .controller(Controller.of(kind)
                        .owns(V1Secret.class)
                        .owns(V1ConfigMap.class)
                        .owns(V1Deployment.class)
                        .owns(V1Job.class)
                        .referencesLocal(V1Secret.class, _ -> Set.of("licence"))
                        .reconcile("shop", this::reconcile));
    }

    private Plan<ShopStatus> reconcile(Observed<?, ShopStatus> seen) {
        var plan = Plan.of(new ShopStatus(seen.owned(V1Secret.class).size()));
        var login = seen.owned(V1Secret.class).stream()
                .filter(secret -> "a-login".equals(secret.getMetadata().getName()))
                .findFirst();
        if (seen.remembered("migrated").isEmpty() && login.isPresent() && this == NEW_PASSWORD) {
            return plan.remember("migrated", "yes").delete(login.get());
        }
        if (seen.remembered("migrated").isEmpty()
                && !seen.owned(V1ConfigMap.class).isEmpty()
                && this == RECREATED_CHILD) {
            return plan.remember("migrated", "yes")
                    .delete(seen.owned(V1ConfigMap.class).get(0));
        }
        plan = plan.generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                .password("password"));
        var licence = seen.watched(V1Secret.class).stream().findFirst();
        return login.isEmpty() || licence.isEmpty()
                ? plan
                : plan.and(children(seen, login.get(), licence.get())).prune();
    }

    private Plan<ShopStatus> children(Observed<?, ShopStatus> seen, V1Secret login, V1Secret licence) {
        String password = new String(requireNonNull(login.getData()).get("password"), UTF_8);
        var url = new V1Secret()
                .metadata(seen.childMeta("url"))
                .putDataItem("url", ("db://shop:" + password + (this == OTHER_URL ? "@db2" : "@db")).getBytes(UTF_8));
        var selector = Map.of("app", this == OTHER_SELECTOR ? "store" : "shop");
        var meta = new V1ObjectMeta()
                .labels(new TreeMap<>(selector))
                .putAnnotationsItem(
                        "checksum",
                        Resources.contentHash(
                                this == OTHER_CHECKSUM ? List.of(url, licence, login) : List.of(login, licence, url)))
                .putAnnotationsItem("owner", String.valueOf(seen.meta().uid().hashCode()))
                .putAnnotationsItem("login", login.getMetadata().getResourceVersion());
        if (this == POD_LABEL) {
            meta.putLabelsItem("version", "2");
        }
        var web = Resources.deployment(
                seen.childMeta("web"), selector, 2, pods("shop:1", "Always").metadata(meta));
        String tool = this == JOB_IMAGE ? "tool:2" : "tool:1";
        var job = new V1Job().metadata(seen.childMeta("import")).spec(new V1JobSpec().template(pods(tool, "Never")));
        var plan = Plan.<ShopStatus>withoutStatus();
        if (hasMetrics()) {
            boolean isNew = seen.owned(V1Secret.class).stream()
                    .noneMatch(secret -> "a-metrics".equals(secret.getMetadata().getName()));
            boolean renamed = this == RENAMED_SECRET || (this == KEPT_SECRET && isNew);
            web.getMetadata().putLabelsItem("version", "2");
            plan = plan.apply(new V1ConfigMap().metadata(seen.childMeta("dashboard")))
                    .generate(
                            GeneratedSecret.of(new V1Secret().metadata(seen.childMeta(renamed ? "scrape" : "metrics")))
                                    .password(this == RENAMED_KEY ? "bearer" : "token"));
        }
        return plan.apply(url)
                .apply(web)
                .apply(new V1ConfigMap().metadata(seen.childMeta(this == RENAMED_CHILD ? "config" : "settings")))
                .apply(Rollout.of(seen, job).oncePer(tool));
    }

    private static V1PodTemplateSpec pods(String image, String restart) {
        return new V1PodTemplateSpec()
                .spec(new V1PodSpec()
                        .restartPolicy(restart)
                        .addContainersItem(new V1Container().name("main").image(image)));
    }

    private boolean hasMetrics() {
        return Set.of(HARMLESS, RENAMED_SECRET, RENAMED_KEY, KEPT_SECRET).contains(this);
    }
}
