package io.operatorlib.enginetests.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.UntypedKind;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionReviews;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that exceeds the nesting limit makes only its own object undecodable, and is never lost. */
class DeepValuesTest {
    record Spec(int size, @Nullable Object settings) {}

    record Old(int count, @Nullable Object options) {}

    record Status(int size, @Nullable Object details) {}

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    private static final Kind<Old, Status> OLD = Kind.of("example.com", "v1alpha1", "App", Old.class, Status.class);
    private static final Kind<Spec, Status> PART = Kind.of("example.com", "v1", "Part", Spec.class, Status.class);
    private static final String APPS = "/apis/example.com/v1/namespaces/default/apps";
    private static final String PARTS = "/apis/example.com/v1/namespaces/default/parts";
    private static final String DEEP = nest(300);
    private static final String CORRECTION = "{\"spec\":{\"settings\":null}}";

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private final KubeClient client = new KubeClient(cluster.server().as(Caller.ADMIN));
    private final List<String> cleaned = new ArrayList<>();

    @AfterEach
    void close() {
        sim.close();
    }

    private static String nest(int levels) {
        return "{\"a\":".repeat(levels) + "1" + "}".repeat(levels);
    }

    private static String object(String kind, String name, String settings) {
        return "{\"apiVersion\":\"example.com/v1\",\"kind\":\"%s\",\"metadata\":{\"name\":\"%s\"},"
                        .formatted(kind, name)
                + "\"spec\":{\"size\":1,\"settings\":" + settings + "}}";
    }

    private void start(Controller<Spec, Status> controller) {
        cluster.create(Json.parse(Crd.hub(APP).json()));
        cluster.create(Json.parse(Crd.hub(PART).json()));
        settle();
        cluster.create(APPS, object("App", "a", "{}"));
        cluster.create(APPS, object("App", "other", "{}"));
        cluster.operator(ports -> Operator.named("apps").controller(controller).start(ports.environment()));
        settle();
    }

    private Controller<Spec, Status> reporting(Controller<Spec, Status> declared) {
        return declared.owns(V1ConfigMap.class)
                .cleanup("example.com/cleanup", seen -> {
                    cleaned.add(seen.meta().name());
                    return Plan.withoutStatus();
                })
                .reconcile(seen -> Plan.of(new Status(seen.spec().size(), null))
                        .apply(new V1ConfigMap().metadata(seen.childMeta("map"))));
    }

    private void settle() {
        sim.changed();
        sim.pass(Duration.ofSeconds(20));
    }

    private void patch(String path, String patch) {
        cluster.patch(path, patch);
        settle();
    }

    private String statusOf(String name) {
        return Json.object(cluster.get(APPS + "/" + name).orElseThrow(), "status")
                .toString();
    }

    private void assertOthersGoOn() {
        patch(APPS + "/other", "{\"spec\":{\"size\":2}}");
        assertThat(statusOf("other")).contains("\"size\":2").doesNotContain("False");
    }

    @ParameterizedTest
    @ValueSource(ints = {239, 300, 900})
    void aDeepResourceWaitsWithItsFinalizerUntilItIsCorrected(int levels) {
        start(reporting(Controller.of(APP)));
        patch(APPS + "/a", "{\"spec\":{\"settings\":" + nest(levels) + "}}");

        assertOthersGoOn();
        assertThat(statusOf("a")).contains("Undecodable", "spec.settings.a.a", "more than 240 levels");

        cluster.delete(APPS + "/a");
        settle();
        assertThat(cluster.get(APPS + "/a").orElseThrow().toString()).contains(nest(levels));
        assertThat(cleaned).isEmpty();

        patch(APPS + "/a", CORRECTION);
        assertThat(cleaned).contains("a");
        assertThat(cluster.get(APPS + "/a")).isEmpty();
    }

    @Test
    void theDeepestAllowedValueIsReconciled() {
        start(reporting(Controller.of(APP)));
        patch(APPS + "/a", "{\"spec\":{\"size\":3,\"settings\":" + nest(238) + "}}");

        assertThat(statusOf("a")).contains("\"size\":3").doesNotContain("False");
    }

    @Test
    void anOperatorStartsBesideADeepResource() {
        cluster.create(Json.parse(Crd.hub(APP).json()));
        settle();
        cluster.create(APPS, object("App", "a", DEEP));
        cluster.create(APPS, object("App", "other", "{}"));
        cluster.operator(ports ->
                Operator.named("apps").controller(reporting(Controller.of(APP))).start(ports.environment()));

        assertOthersGoOn();
        assertThat(statusOf("a")).contains("Undecodable");
        assertThat(listNames(APP)).containsExactly("a", "other");
    }

    private List<String> listNames(Kind<?, ?> kind) {
        var names = new ArrayList<String>();
        client.list(
                ListQuery.all(KindRef.of(kind)),
                item -> names.add(Json.key(item).name()));
        return names;
    }

    @Test
    void anotherWritersDeepStatusIsKeptAndTheResourceIsStillReconciled() {
        start(reporting(Controller.of(APP)));
        patch(APPS + "/a/status", "{\"status\":{\"details\":" + DEEP + "}}");
        patch(APPS + "/a", "{\"spec\":{\"size\":5}}");

        assertThat(statusOf("a")).contains(DEEP);
        assertThat(cluster.list("/apis/events.k8s.io/v1/namespaces/default/events")
                        .toString())
                .contains("StatusRefused", "status.details.a.a");
        assertOthersGoOn();

        patch(APPS + "/a/status", "{\"status\":{\"details\":null}}");
        sim.pass(Duration.ofMinutes(20));
        assertThat(statusOf("a")).contains("\"size\":5");
    }

    @Test
    void aCleanupThatReadsTheStatusDoesNotEndWhileThatCannotBeRead() {
        start(Controller.of(APP)
                .cleanup("example.com/cleanup", seen -> {
                    seen.status().ifPresent(status -> cleaned.add("size " + status.size()));
                    return Plan.withoutStatus();
                })
                .reconcile(_ -> Plan.of(new Status(7, null))));
        patch(APPS + "/a/status", "{\"status\":{\"details\":" + DEEP + "}}");
        cluster.delete(APPS + "/a");
        settle();

        assertThat(cluster.get(APPS + "/a")).isPresent();
        assertThat(cluster.list("/apis/events.k8s.io/v1/namespaces/default/events")
                        .toString())
                .contains("the finalizer stays, because the status", "remove the finalizer example.com/cleanup");

        patch(APPS + "/a/status", "{\"status\":{\"details\":null}}");
        sim.pass(Duration.ofMinutes(20)); // the retry of the refused status
        assertThat(cluster.get(APPS + "/a")).isEmpty();
        assertThat(cleaned).contains("size 7");
    }

    @Test
    void aDeepChildStopsOnlyItsOwner() {
        start(reporting(Controller.of(APP).owns(PART)));
        String uid = Json.uid(cluster.get(APPS + "/a").orElseThrow());
        String owner = "\"ownerReferences\":[{\"apiVersion\":\"example.com/v1\",\"kind\":\"App\",\"name\":\"a\","
                + "\"controller\":true,\"uid\":\"" + uid + "\"}],";
        cluster.create(PARTS, object("Part", "p", DEEP).replace("\"metadata\":{", "\"metadata\":{" + owner));

        assertOthersGoOn();
        assertThat(statusOf("a")).contains("Part default/p cannot be decoded: spec.settings");

        patch(PARTS + "/p", CORRECTION);
        assertThat(statusOf("a")).doesNotContain("False");
    }

    @Test
    void aDeepObjectWithoutAClassStopsOnlyTheResourceThatNamesIt() {
        start(reporting(Controller.of(APP)
                .<DynamicKubernetesObject>referencesLocal(
                        UntypedKind.of("example.com/v1", "Part"),
                        resource -> Set.of(resource.meta().name()))));
        cluster.create(PARTS, object("Part", "a", DEEP));

        assertOthersGoOn();
        assertThat(statusOf("a")).contains("Part default/a cannot be decoded: spec.settings");
    }

    @Test
    void anObjectThatWasCutIsNotWrittenBack() {
        cluster.create(Json.parse(Crd.hub(APP).json()));
        settle();
        cluster.create(APPS, object("App", "a", DEEP));
        var key = new ResourceKey("default", "a");
        JsonObject read = client.get(KindRef.of(APP), key);

        assertThatThrownBy(() -> client.replace(KindRef.of(APP), key, read, "test"))
                .hasMessageContaining("does not write this object: spec.settings");
        assertThat(cluster.get(APPS + "/a").orElseThrow().toString()).contains(DEEP);
    }

    @Test
    void aResourceInAnotherStoredVersionIsListedWholeAndCanBeCorrected() {
        var reviews = ConversionReviews.of(List.of(Conversion.hub(OLD)
                .spoke(
                        APP,
                        spec -> new Old(spec.size(), spec.settings()),
                        old -> new Spec(old.count(), old.options()))));
        cluster.server().webhooks((_, review) -> reviews.answer(review));
        cluster.create(Json.parse(Crd.hub(OLD)
                .spoke(CrdVersion.of(APP))
                .convertedBy(ConversionWebhook.url("https://apps.invalid"))
                .json()));
        settle();
        cluster.create(APPS, object("App", "a", DEEP));
        cluster.create(APPS, object("App", "other", "{}"));

        assertThat(listNames(APP)).containsExactly("a", "other");
        assertThat(cluster.get(APPS + "/a").orElseThrow().toString()).contains("\"settings\":" + DEEP);
        assertThat(cluster.patch(APPS + "/a", CORRECTION).get("spec")).hasToString("{\"size\":1}");
    }

    private static JsonObject admit(AdmissionPhase phase, String operation, String object, String old) {
        var reviews = new AdmissionReviews(List.of(AdmissionWebhook.of(APP)
                .labels(_ -> Map.of())
                .validates(_ -> Verdict.allow())
                .validatesDeletion(_ -> Verdict.allow())));
        String review = """
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "1", "operation": "%s",
                 "kind": {"group": "example.com", "version": "v1", "kind": "App"}, "object": %s, "oldObject": %s}}
                """.formatted(operation, object, old);
        return Json.object(Json.parse(reviews.answer(phase, review)), "response");
    }

    @ParameterizedTest
    @EnumSource(AdmissionPhase.class)
    void aDeepSpecIsNotAdmittedButItsCorrectionIs(AdmissionPhase phase) {
        String deep = object("App", "a", DEEP);
        String denied = "spec.settings.a.a.a.a.a...: nests more than 240 levels";

        assertThat(admit(phase, "CREATE", deep, "null").toString()).contains(denied);
        assertThat(admit(phase, "UPDATE", deep.replace(":1}", ":2}"), deep).toString())
                .as("an edit below the cut")
                .contains(denied);
        assertThat(Json.flag(admit(phase, "UPDATE", object("App", "a", nest(238)), deep), "allowed"))
                .isTrue();
        assertThat(Json.flag(admit(phase, "UPDATE", deep, deep), "allowed"))
                .as("a write that leaves the spec alone")
                .isTrue();
    }

    @Test
    void aDeletionThatIsValidatedNeedsTheCorrectionFirst() {
        assertThat(admit(AdmissionPhase.VALIDATE, "DELETE", "null", object("App", "a", DEEP))
                        .toString())
                .contains("240 levels", "Correct the spec, and then delete the object");
    }
}
