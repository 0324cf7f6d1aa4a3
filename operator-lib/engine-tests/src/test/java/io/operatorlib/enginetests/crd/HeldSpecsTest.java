package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A resource is held only if a declared value is in danger, and the advice in its condition ends the hold. */
class HeldSpecsTest {
    private static final String GROUP = "held.operatorlib.io";
    private static final String CRD = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/shops." + GROUP;
    private static final String SHOPS = "/apis/" + GROUP + "/v1/namespaces/default/shops";
    private static final String SHOP = SHOPS + "/a";

    record OldDisk(String name) {}

    record Disk(String name, @Nullable Boolean kept, List<String> tags) {}

    record Backup(@Nullable String schedule) {}

    record Old(
            int size,
            @Nullable OldDisk root,
            List<OldDisk> disks,
            @ListMapKeys("name") List<OldDisk> keyed,
            Map<String, OldDisk> zones) {}

    record New(
            int size,
            @Nullable Disk root,
            List<Disk> disks,
            @ListMapKeys("name") List<Disk> keyed,
            Map<String, Disk> zones,
            @Nullable Backup backup,
            List<String> hosts,
            Map<String, String> labels,
            @Default("[80]") List<Integer> ports) {}

    record Plain(int size, @Nullable Duration pause) {}

    record Archived(int size, @Nullable Duration pause, boolean archive, List<String> hosts) {}

    record Thirty(int size, @Default("30") int timeout) {}

    record Sixty(int size, @Default("60") int timeout) {}

    record NoDefault(int size, @Nullable Integer timeout) {}

    record Status(int ready) {}

    private final World world = new World();
    private final List<Object> reconciled = new ArrayList<>();

    @AfterEach
    void close() {
        world.close();
    }

    private static <S> Kind<S, Status> kind(String version, Class<S> spec) {
        return Kind.of(GROUP, version, "Shop", spec, Status.class);
    }

    private static Crd crd(Class<?> spec, int revision) {
        return Crd.hub(kind("v1", spec)).revision(revision);
    }

    private <S, T> Controller<S, T> controller(Kind<S, T> kind) {
        return Controller.of(kind).reconcile(seen -> {
            reconciled.add(seen.spec());
            return Plan.<T>withoutStatus().condition(Condition.ready(true, "Open", "the shop is open"));
        });
    }

    private Operator operator(Crd crd) {
        return Operator.named("shops").crd(crd).controller(controller(crd.kind()));
    }

    /** The API server uses this conversion from now on. */
    private Operator operator(Conversion<?, ?> conversion, int revision) {
        var reviews = ConversionReviews.of(List.of(conversion));
        world.server.webhooks((_, review) -> reviews.answer(review));
        Crd crd = Crd.hub(conversion.hub()).revision(revision);
        for (Kind<?, ?> spoke : conversion.spokes()) {
            crd = crd.spoke(CrdVersion.of(spoke));
        }
        return operator(crd)
                .webhookServer(ConversionServer.behindService("shops")
                        .namespace("default")
                        .converting(conversion));
    }

    private void stop() throws InterruptedException {
        for (var running : world.running) {
            running.stop(World.SOON);
        }
        world.running.clear();
        reconciled.clear();
    }

    private void run(Operator operator) throws InterruptedException {
        stop();
        world.start(operator);
        world.sim.pass(World.SOON);
        assertThat(world.running.get(0).problems()).isEmpty();
    }

    private void install(Crd crd) {
        world.patch(CRD, crd.json());
        world.sim.pass(World.SOON);
    }

    private void create(String spec) {
        world.post(
                SHOPS,
                Json.parse("{apiVersion: '" + GROUP + "/v1', kind: Shop, metadata: {name: a}, spec: {" + spec + "}}")
                        .toString());
        assertThat(condition()).startsWith("Reconciled");
    }

    private void edit(String spec) {
        world.patch(SHOP, Json.parse("{spec: {" + spec + "}}").toString());
    }

    private String condition() {
        world.sim.pass(World.SOON);
        return Json.objects(world.find(SHOP).orElseThrow(), "status", "conditions").stream()
                .filter(each -> Json.text(each, "type").equals("Reconciled"))
                .map(each -> Json.text(each, "reason") + " " + Json.text(each, "message"))
                .findFirst()
                .orElseThrow();
    }

    private String dryRun(Operator operator) throws InterruptedException {
        return operator.dryRun(
                OperatorEnvironment.of(world.server.as(Caller.ADMIN), world.sim.scheduler()), World.SOON);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backup: {}                          | backup: null             | spec.backup
            root: {name: a, kept: true}         | root: {kept: null}       | spec.root.kept
            disks: [{name: a, kept: true}]      | disks: [{name: a}]       | spec.disks[0].kept
            zones: {z: {name: a, tags: [fast]}} | zones: {z: {tags: []}}   | spec.zones.z.tags
            """)
    void aRollbackToAnotherHubHoldsTheFieldsOfTheNewerHub(String declared, String removed, String path)
            throws Exception {
        run(operator(identity(New.class, "v1", "v1beta1"), 3));
        create("size: 1, " + declared);
        Operator older = operator(identity(Old.class, "v1beta1", "v1"), 2);
        run(older);

        assertThat(condition()).contains("UnknownFields", "lacks " + path + " in v1. ");
        assertThat(dryRun(older))
                .startsWith("HOLD Shop default/a: UnknownFields")
                .hasLineCount(1);
        assertThat(reconciled).isEmpty();

        edit(removed);
        assertThat(condition()).startsWith("Reconciled");
    }

    private static <S> Conversion<S, Status> identity(Class<S> type, String hub, String spoke) {
        return Conversion.hub(kind(hub, type))
                .spoke(kind("v1alpha1", type), spec -> spec, spec -> spec)
                .spoke(kind(spoke, type), spec -> spec, spec -> spec);
    }

    private static Plain toPlain(Archived spec) {
        return new Plain(spec.size(), spec.pause());
    }

    private static Archived toArchived(Plain spec) {
        return new Archived(spec.size(), spec.pause(), false, List.of());
    }

    private Operator withArchiveInASpoke(int revision) {
        return operator(
                Conversion.hub(kind("v1beta1", Plain.class))
                        .spoke(kind("v1", Archived.class), HeldSpecsTest::toPlain, HeldSpecsTest::toArchived),
                revision);
    }

    @Test
    void aRollbackHoldsTheFieldsThatTheOlderReleaseHasOnlyInASpoke() throws Exception {
        run(operator(
                Conversion.hub(kind("v1", Archived.class))
                        .spoke(kind("v1beta1", Plain.class), HeldSpecsTest::toArchived, HeldSpecsTest::toPlain),
                3));
        create("size: 1, pause: 3600s, archive: true, hosts: [a]");
        run(withArchiveInASpoke(2));

        assertThat(condition())
                .contains("UnknownFields", "spec.archive (unless it is false) in v1", "spec.hosts in v1");
        assertThat(reconciled).isEmpty();

        edit("archive: false, hosts: null");
        assertThat(condition()).startsWith("Reconciled");
    }

    @Test
    void aReleaseThatLacksTheStoredVersionHoldsAResourceWithPreservedFields() throws Exception {
        Operator newer = operator(
                Conversion.hub(kind("v1", Archived.class))
                        .spoke(kind("v1beta1", Plain.class), HeldSpecsTest::toArchived, HeldSpecsTest::toPlain),
                3);
        run(newer);
        create("size: 1, archive: true");
        run(operator(Crd.hub(kind("v1beta1", Plain.class)).revision(1))); // the newer webhook still answers

        assertThat(condition()).contains("UnknownFields", "lacks the stored version v1");
        assertThat(reconciled).isEmpty();

        run(newer);
        assertThat(condition()).startsWith("Reconciled");
    }

    @Test
    void aFieldOfAVersionThatWasNeverTheHubHoldsNothing() throws Exception {
        run(withArchiveInASpoke(3));
        create("size: 1, archive: true");
        run(withArchiveInASpoke(2));

        assertThat(condition()).startsWith("Reconciled");
    }

    private void editUnderOlderCrd(String declared, String edited) throws InterruptedException {
        run(operator(crd(New.class, 2)));
        run(operator(crd(New.class, 2)).crdPolicy(CrdPolicy.CHECK));
        create("size: 1, " + declared);
        reconciled.clear();
        install(crd(Old.class, 1));
        edit(edited);
        install(crd(New.class, 2));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backup: {}                                | size: 2                       | spec.backup
            ports: [443]                              | size: 2                       | spec.ports
            root: {name: a, kept: true}               | root: {name: b}               | spec.root.kept
            disks: [{name: a}, {name: b, kept: true}] | disks: [{name: b}]            | spec.disks[0].kept
            disks: [{name: a}, {name: b, kept: true}] | disks: [{name: c}]            | spec.disks[0].kept
            keyed: [{name: a, kept: true}]            | keyed: [{name: b}, {name: a}] | spec.keyed[1].kept
            zones: {z: {name: a, kept: true}}         | zones: {y: {name: b}}         | spec.zones.z.kept
            """)
    void anEditUnderAnOlderCrdIsHeldUntilTheManifestIsApplied(String declared, String edited, String path)
            throws Exception {
        editUnderOlderCrd(declared, edited);

        assertThat(condition()).startsWith("SpecPruned Observe: " + path + " disappeared");
        assertThat(reconciled).isEmpty();

        edit(declared);
        assertThat(condition()).startsWith("Reconciled");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts: [], labels: {}                     | size: 2
            root: {name: a, kept: true}               | root: null
            disks: [{name: a, kept: true}, {name: b}] | disks: [{name: b}]
            keyed: [{name: a, kept: true}]            | keyed: [{name: b}]
            zones: {z: {name: a, kept: true}}         | zones: {z: null}
            """)
    void whatAUserRemovesUnderAnOlderCrdIsNoLoss(String declared, String edited) throws Exception {
        editUnderOlderCrd(declared, edited);

        assertThat(condition()).startsWith("Reconciled");
        assertThat(reconciled).isNotEmpty();
    }

    @Test
    void onlyAnEditUnderTheCompleteCrdAcceptsALoss() throws Exception {
        editUnderOlderCrd("backup: {}", "size: 2");
        install(crd(Old.class, 1));
        edit("size: 3");
        install(crd(New.class, 2));
        assertThat(condition()).startsWith("SpecPruned");

        edit("size: 4");
        assertThat(condition()).startsWith("Reconciled");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEditRightAfterAnOlderCrdIsHeld(boolean rolledBack) throws Exception {
        run(operator(crd(New.class, 2)));
        create("size: 1, backup: {}");
        if (rolledBack) {
            run(operator(crd(Old.class, 1)));
        }
        reconciled.clear();
        world.patch(CRD, crd(Old.class, 1).json());
        edit("size: 2");

        assertThat(condition()).contains("SpecPruned", "spec.backup");
        assertThat(reconciled).isEmpty();

        edit("size: 3");
        assertThat(condition()).startsWith("Reconciled");
    }

    @ParameterizedTest
    @ValueSource(classes = {Sixty.class, NoDefault.class})
    void aChangedDefaultIsNoLoss(Class<?> spec) throws Exception {
        run(operator(crd(Plain.class, 1)));
        create("size: 1");
        stop();
        install(crd(Thirty.class, 2));
        run(operator(crd(spec, 3)).crdPolicy(CrdPolicy.CHECK));
        install(crd(spec, 3));
        world.sim.pass(Duration.ofMinutes(15)); // an open watch keeps the former defaults
        world.patch(SHOP, "{'metadata':{'labels':{'team':'web'}}}");

        assertThat(condition()).startsWith("Reconciled");
        assertThat(reconciled.stream().distinct())
                .as("the specs seen of %s", world.find(SHOP))
                .hasSize(2);
    }

    record Labelled(int size, Map<String, String> labels) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x-kubernetes-preserve-unknown-fields: true",
                "x-kubernetes-preserve-unknown-fields: true, properties: {spec: {type: object, properties:"
                        + " {size: {type: integer}, labels: {type: object, additionalProperties: true}}}}"
            })
    void aUserCanRemoveWhatAHandwrittenCrdKeepsWithoutDescribingIt(String schema) throws Exception {
        var manifest = Json.parse(crd(Labelled.class, 1).json());
        Json.objects(manifest, "spec", "versions")
                .get(0)
                .add("schema", Json.parse("{openAPIV3Schema: {type: object, " + schema + "}}"));
        run(operator(crd(Labelled.class, 1)));
        stop();
        world.patch(CRD, manifest.toString());
        run(operator(crd(Labelled.class, 1)).crdPolicy(CrdPolicy.CHECK));
        create("size: 1, labels: {team: web, tier: gold}");

        edit("labels: {tier: null}");

        assertThat(condition()).startsWith("Reconciled");
        assertThat(reconciled).contains(new Labelled(1, Map.of("team", "web")));
    }

    @Test
    void aFieldThatANewerCrdDropsOnPurposeIsNoLoss() throws Exception {
        run(operator(crd(NoDefault.class, 1)));
        create("size: 1, timeout: 5");
        install(crd(Plain.class, 2).dropping(".spec.timeout"));
        edit("size: 2");

        assertThat(condition()).startsWith("Reconciled");
        assertThat(reconciled).contains(new NoDefault(2, null));
    }

    @Test
    void afterARollbackAnEmptyCollectionCountsOnlyIfItReplacesADefault() throws Exception {
        run(operator(crd(New.class, 2)));
        create("size: 1, hosts: [], labels: {}, disks: [{name: a, tags: []}]");
        run(operator(crd(Old.class, 1)));
        assertThat(condition()).startsWith("Reconciled");

        edit("ports: []");
        assertThat(condition()).contains("UnknownFields", "lacks spec.ports. ");
    }

    @Test
    void aDryRunShowsTheHoldInsteadOfAPlan() throws Exception {
        run(operator(crd(New.class, 2)));
        create("size: 1, backup: {}");
        stop();

        assertThat(dryRun(operator(crd(Old.class, 1)))).contains("UnknownFields", "spec.backup");
        assertThat(reconciled).isEmpty();
    }
}
