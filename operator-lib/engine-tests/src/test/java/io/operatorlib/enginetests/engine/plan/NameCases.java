package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Types with Jackson's annotations, under a CRD that was generated while these had no effect. */
interface NameCases {
    Workshop shop();

    enum PlainPhase {
        RUNNING
    }

    record PlainPeer(String hostName) {}

    record PlainStatus(String publicUrl, @Nullable String databaseId, PlainPhase phase, List<PlainPeer> allPeers) {}

    enum Phase {
        @JsonProperty("running")
        RUNNING
    }

    record Peer(@JsonProperty("host_name") String hostName) {}

    record AnnotatedStatus(
            @JsonProperty("public_url") String publicUrl,
            @JsonIgnore @Nullable String databaseId,
            Phase phase,
            @JsonProperty("all_peers") List<Peer> allPeers) {}

    static JsonObject statusWithJavaNames(String url) {
        return json("{'publicUrl':'%s','databaseId':'db-17','phase':'RUNNING','allPeers':[{'hostName':'h'}]}"
                .formatted(url));
    }

    static <T> Kind<Spec, T> kind(String name, Class<T> status) {
        return Kind.of("names.example.com", "v1", name, Spec.class, status);
    }

    /** An operator without CRDs that reports a URL, and keeps the stored ID. */
    static Operator reporting(Kind<Spec, AnnotatedStatus> kind, String url) {
        return Operator.named("apps").controller(Controller.of(kind).reconcile(seen -> {
            String id = seen.status().map(AnnotatedStatus::databaseId).orElse("a-new-one");
            return Plan.of(new AnnotatedStatus(url, id, Phase.RUNNING, List.of(new Peer("h"))));
        }));
    }

    /** Installs a CRD and a resource as a release that ignores the annotations has left them. */
    default Kind<Spec, AnnotatedStatus> storeWithJavaNames(String name) {
        var plain = kind(name, PlainStatus.class);
        var status = new PlainStatus("url-0", "db-17", PlainPhase.RUNNING, List.of(new PlainPeer("h")));
        shop().start(Operator.named("apps")
                .crd(Crd.hub(plain))
                .controller(Controller.of(plain).reconcile(_ -> Plan.of(status))));
        shop().create(KindRef.of(plain), "{'metadata':{'name':'a'},'spec':{}}");
        assertThat(awaitStatus(plain, "url-0")).isEqualTo(statusWithJavaNames("url-0"));
        shop().stop();
        return kind(name, AnnotatedStatus.class);
    }

    /** The fields of the status, once it has this URL. */
    default JsonObject awaitStatus(Kind<?, ?> kind, String url) {
        shop().await(
                        "the status has " + url,
                        () -> shop().get(KindRef.of(kind), "a").toString().contains(url));
        JsonObject status = Json.object(shop().get(KindRef.of(kind), "a"), "status");
        status.keySet().removeAll(Set.of("conditions", "observedGeneration"));
        return status;
    }

    @ParameterizedTest
    @CsvSource({"Applied, APPLY", "Checked, CHECK", "Undeclared,"})
    default void theNamesOfTheInstalledCrdAreKeptAlsoAfterARestart(String name, @Nullable CrdPolicy policy) {
        var kind = storeWithJavaNames(name);
        for (String url : List.of("url-1", "url-2")) {
            Operator operator = reporting(kind, url);
            shop().start(policy == null ? operator : operator.crd(Crd.hub(kind)).crdPolicy(policy));

            assertThat(awaitStatus(kind, url)).isEqualTo(statusWithJavaNames(url));
            shop().stop();
        }
    }

    @Test
    default void underANewCrdTheAnnotationsCountAlsoAfterARestart() {
        var kind = kind("Fresh", AnnotatedStatus.class);
        shop().start(reporting(kind, "url-1").crd(Crd.hub(kind)));
        shop().create(KindRef.of(kind), "{'metadata':{'name':'a'},'spec':{}}");
        shop().stop();
        shop().start(reporting(kind, "url-2").crd(Crd.hub(kind)));

        assertThat(awaitStatus(kind, "url-2"))
                .isEqualTo(json("{'public_url':'url-2','phase':'running','all_peers':[{'host_name':'h'}]}"));
    }

    @Test
    default void anOperatorWaitsWhileItsConversionsWouldWriteNamesThatTheCrdLacks() {
        var kind = storeWithJavaNames("Converted");
        var old = Kind.of(kind.group(), "v1beta1", kind.kind(), Spec.class, PlainStatus.class);
        RunningOperator waiting = shop().launch(reporting(kind, "url-1")
                .crd(Crd.hub(kind).spoke(CrdVersion.of(old)))
                .crdPolicy(CrdPolicy.CHECK));

        shop().await(
                        "it says what to change",
                        () -> waiting.problems().toString().contains("@JsonAlias"));
        assertThat(waiting.ready()).isFalse();
    }

    @Test
    default void aCrdThatLosesAKeptFieldIsRestored() {
        var kind = storeWithJavaNames("Replaced");
        Crd crd = Crd.hub(kind);
        shop().start(reporting(kind, "url-1").crd(crd));
        awaitStatus(kind, "url-1");
        var crds = KindRef.assumed("apiextensions.k8s.io/v1", "CustomResourceDefinition");
        var name = new ResourceKey("", crd.name());

        shop().client.apply(crds, name, Json.parse(crd.json()), "gitops", true);

        shop().await(
                        "it has the field",
                        () -> shop().client.get(crds, name).toString().contains("databaseId"));
    }

    @Test
    default void aChildIsWrittenWithTheNamesOfItsCrd() {
        var plain = Kind.of("names.example.com", "v1", "Child", PlainPeer.class, Void.class);
        var child = Kind.of("names.example.com", "v1", "Child", Peer.class, Void.class);
        shop().start(Operator.named("administrator").crd(Crd.hub(plain)));
        shop().start(Controller.of(Workshop.APP)
                .owns(child)
                .reconcile(seen ->
                        Plan.of(Workshop.Status.of("")).apply(child.object(seen.ownedMeta("a"), new Peer("h")))));
        shop().declare("a", "");

        assertThat(shop().get(KindRef.of(child), "a").get("spec")).isEqualTo(json("{'hostName':'h'}"));

        RunningOperator defaulting = shop().launch(Operator.named("defaults")
                .admission(AdmissionWebhook.of(child).defaults(_ -> new Peer("h"))));
        shop().await(
                        "a webhook would write another name",
                        () -> defaulting.problems().toString().contains("[spec.hostName]"));
    }

    record PlainLogin(@Nullable String password) {}

    record Login(@JsonIgnore @Nullable String password) {}

    @Test
    default void anOperatorWaitsWhileItsConversionsWouldDropAnIgnoredComponentOfTheSpec() {
        var plain = Kind.of("names.example.com", "v1", "Login", PlainLogin.class, Void.class);
        var annotated = Kind.of(plain.group(), "v1", "Login", Login.class, Void.class);
        var old = CrdVersion.of(Kind.of(plain.group(), "v1beta1", "Login", PlainLogin.class, Void.class));
        shop().start(Operator.named("apps").crd(Crd.hub(plain).spoke(old)));
        shop().stop();

        RunningOperator waiting =
                shop().launch(Operator.named("apps").crd(Crd.hub(annotated).spoke(old)));

        shop().await("it names the field", () -> waiting.problems().toString().contains("[spec.password]"));
    }

    record LargerPeer(String hostName, @Nullable Integer port) {}

    record LargerStatus(String publicUrl, @Nullable String databaseId, PlainPhase phase, List<LargerPeer> allPeers) {}

    @Test
    default void anOperatorWorksWhileTheCrdLacksAFieldOfItsStatusAndWritesItLater() {
        var kind = kind(storeWithJavaNames("Outdated").kind(), LargerStatus.class);
        var status = new LargerStatus("url-1", null, PlainPhase.RUNNING, List.of(new LargerPeer("h", 7070)));
        shop().start(Operator.named("apps")
                .crd(Crd.hub(kind))
                .crdPolicy(CrdPolicy.CHECK)
                .controller(Controller.of(kind).reconcile(_ -> Plan.of(status))));

        assertThat(awaitStatus(kind, "url-1").toString()).doesNotContain("7070");

        shop().start(Operator.named("administrator").crd(Crd.hub(kind)));
        shop().await(
                        "the new field",
                        () -> awaitStatus(kind, "url-1").toString().contains("7070"));
    }
}
