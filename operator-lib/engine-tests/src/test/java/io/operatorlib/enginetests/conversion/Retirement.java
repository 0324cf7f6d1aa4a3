package io.operatorlib.enginetests.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The releases of an operator that replaces v1 of {@link Websites} by v2, and what its users do meanwhile. */
record Retirement(KubeClient client, String webhookUrl) {
    static final KindRef V1 = KindRef.of(Websites.V1);
    static final KindRef V2 = KindRef.of(Websites.V2);
    static final KindRef MAPS = KindRef.assumed("v1", "ConfigMap");
    static final KindRef SECRETS = KindRef.assumed("v1", "Secret");
    static final KindRef CRDS = KindRef.assumed("apiextensions.k8s.io/v1", "CustomResourceDefinition");
    static final ResourceKey CRD = new ResourceKey("", Websites.CRD.name());

    private static final CrdVersion DEPRECATED = CrdVersion.of(Websites.V1).deprecated("use v2");

    Operator first() {
        return operator(Websites.V1, Crd.hub(Websites.V1).release("1.0.0"));
    }

    Operator deprecating() {
        return converting(Crd.hub(Websites.V2).revision(1).release("2.0.0").spoke(DEPRECATED));
    }

    Operator unserving() {
        return converting(Crd.hub(Websites.V2).release("3.0.0").spoke(DEPRECATED.unserved()));
    }

    Operator removing() {
        return operator(Websites.V2, Crd.hub(Websites.V2).release("4.0.0"));
    }

    private Operator converting(Crd crd) {
        return operator(Websites.V2, crd)
                .webhookServer(ConversionServer.at(webhookUrl, "certificates")
                        .namespace("default")
                        .converting(Websites.CONVERSION));
    }

    /** Each resource has a child that is applied, one that is created once, and a generated one that is not watched. */
    private static <S> Operator operator(Kind<S, Websites.Status> kind, Crd crd) {
        return Operator.named("websites")
                .crd(crd)
                .namespaces(List.of("default"))
                .options(ControllerOptions.of(kind).plansMay(V1Secret.class, "get", "create", "patch"))
                .controller(Controller.of(kind).owns(V1ConfigMap.class).reconcile(seen -> {
                    var plan = Plan.of(new Websites.Status(1));
                    if (seen.owned(V1ConfigMap.class).isEmpty()) {
                        plan = plan.create(new V1ConfigMap().metadata(seen.childMeta("created")));
                    }
                    return plan.apply(new V1ConfigMap()
                                    .metadata(seen.childMeta("applied"))
                                    .data(Map.of("spec", String.valueOf(seen.spec()))))
                            .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                                    .password("password"));
                }));
    }

    static ResourceKey key(String name) {
        return new ResourceKey("default", name);
    }

    JsonObject apply(KindRef version, String manager, String spec) {
        return client.apply(
                version, key("a"), Json.parse("{metadata: {name: a}, spec: {" + spec + "}}"), manager, false);
    }

    boolean storageIsMigrated() {
        return Json.list(client.get(CRDS, CRD), "status", "storedVersions")
                .equals(Json.array(List.of("v2")).asList());
    }

    /** Two managers share a list item, and a third one updates in both versions. */
    void writeInTheOldVersion() {
        apply(V1, "gitops", "size: 2, pages: [{name: 'q&a'}, {name: news, text: none}]");
        client.mergePatch(V1, key("a"), Json.parse("{metadata: {labels: {old: x}}}"), "script");
        client.mergePatch(V2, key("a"), Json.parse("{metadata: {labels: {new: x}}}"), "script");
        client.jsonPatch(
                V2,
                key("a"),
                "",
                Json.parse("{all: [{op: add, path: '/spec/pages/0/text', value: hello}]}")
                        .getAsJsonArray("all"),
                "editor");
    }

    void checkThatEveryManagerHasItsFields() {
        assertThat(fieldsOf("script"))
                .containsExactly(Json.parse("{'f:metadata': {'f:labels': {'.': {}, 'f:old': {}, 'f:new': {}}}}"));
        assertThat(fieldsOf("gitops")).containsExactly(Json.parse("""
                {'f:spec': {'f:replicas': {}, 'f:pages': {
                  'k:{"name":"q&a"}': {'.': {}, 'f:name': {}},
                  'k:{"name":"news"}': {'.': {}, 'f:name': {}, 'f:text': {}}}}}
                """));
        assertThatThrownBy(() -> apply(V2, "other", "replicas: 9")).hasMessageContaining("conflict with \"gitops\"");
        assertThat(apply(V2, "gitops", "pages: [{name: 'q&a'}]").get("spec"))
                .isEqualTo(Json.parse("{pages: [{name: 'q&a', text: hello}]}"));
    }

    private List<JsonObject> fieldsOf(String manager) {
        return Json.objects(client.get(V2, key("a")), "metadata", "managedFields").stream()
                .filter(entry -> Json.text(entry, "manager").equals(manager))
                .map(entry ->
                        Json.parse(Json.object(entry, "fieldsV1").toString().replace("\\\\u0026", "&")))
                .toList();
    }

    List<JsonObject> children() {
        var all = new ArrayList<JsonObject>();
        List.of(MAPS, SECRETS).forEach(kind -> client.list(ListQuery.all(kind), all::add));
        all.removeIf(object -> Json.list(object, "metadata", "ownerReferences").isEmpty());
        return all;
    }

    /** The resources and children in which v1 occurs. */
    List<String> namingTheOldVersion() {
        var all = new ArrayList<>(children());
        client.list(ListQuery.all(V2), all::add);
        return all.stream()
                .filter(object -> object.toString().contains('"' + V1.apiVersion() + '"'))
                .map(object -> Json.key(object).name())
                .toList();
    }

    /** Removes v1 from the CRD while no operator runs. */
    void removeByHand() {
        JsonObject crd = client.get(CRDS, CRD);
        crd.add("spec", Json.parse(Crd.hub(Websites.V2).json()).get("spec"));
        client.replace(CRDS, CRD, crd, "administrator");
    }

    /** Returns the managers after an update: Kubernetes 1.34 drops them all, and 1.37 leaves them as they were. */
    List<JsonObject> checkThatTheManagersAreUnusable() {
        assertThatThrownBy(
                        () -> client.dryRun().apply(V2, key("a"), Json.parse("{metadata: {name: a}}"), "other", false))
                .hasMessageContaining("500")
                .hasMessageContaining("request to convert CR to an invalid group/version: " + V1.apiVersion());
        JsonObject updated = client.dryRun().mergePatch(V2, key("a"), Json.parse("{spec: {theme: light}}"), "other");
        List<JsonObject> managers = Json.objects(updated, "metadata", "managedFields");
        assertThat(managers).noneMatch(entry -> Json.text(entry, "manager").equals("other"));
        return managers;
    }

    /** The page is removed only if its manager has kept it. */
    void checkThatApplyWorks() {
        assertThat(apply(V2, "gitops", "replicas: 3, pages: [{name: 'q&a'}]").get("spec"))
                .isEqualTo(Json.parse("{replicas: 3, pages: [{name: 'q&a', text: hello}]}"));
    }
}
