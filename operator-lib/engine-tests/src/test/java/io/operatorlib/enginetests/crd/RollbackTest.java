package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.PreserveUnknown;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An older operator under a newer CRD, and a newer operator under an older one. */
class RollbackTest {
    private static final String GROUP = "rollback.operatorlib.io";
    private static final String CRD = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/shops." + GROUP;
    private static final String SHOPS = "/apis/" + GROUP + "/v1/namespaces/default/shops";
    private static final String SHOP = SHOPS + "/a";

    static final Crd OLD = Crd.hub(Kind.of(GROUP, "v1", "Shop", OldSpec.class, Status.class));
    static final Crd NEW = Crd.hub(Kind.of(GROUP, "v1", "Shop", NewSpec.class, Status.class));

    record OldDisk(String name) {}

    record NewDisk(String name, @Nullable Boolean kept) {}

    record OldSpec(
            int size,
            List<OldDisk> disks,
            Map<String, String> labels,
            @PreserveUnknown @Nullable OldDisk free) {}

    record NewSpec(
            int size,
            List<NewDisk> disks,
            Map<String, String> labels,
            @PreserveUnknown @Nullable OldDisk free,
            @Nullable Boolean guarded,
            @Default("3") int copies) {}

    record Status(int ready) {}

    private final List<Object> reconciled = new ArrayList<>();

    private <S, T> Controller<S, T> controller(Kind<S, T> kind) {
        Reconciler<S, T> plans = seen -> {
            reconciled.add(seen.spec());
            return Plan.<T>withoutStatus().condition(Condition.ready(true, "Open", "the shop is open"));
        };
        return Controller.of(kind).reconcile(plans).cleanup("example.com/shop", plans);
    }

    private void replaceOperator(World world, Crd crd) throws InterruptedException {
        for (var running : world.running) {
            running.stop(World.SOON);
        }
        world.running.clear();
        reconciled.clear();
        world.start(Operator.named("shops").crd(crd).controller(controller(crd.kind())));
        world.sim.pass(World.SOON);
        assertThat(world.running.get(0).ready()).isTrue();
    }

    private static void create(World world, String fields) {
        world.post(
                SHOPS,
                "{'apiVersion':'" + GROUP
                        + "/v1','kind':'Shop','metadata':{'name':'a','finalizers':['a.b/c']},'spec':{'size':1," + fields
                        + "}}");
        world.sim.pass(World.SOON);
    }

    private static String condition(World world) {
        world.sim.pass(World.SOON);
        JsonObject condition = Json.objects(world.find(SHOP).orElseThrow(), "status", "conditions").stream()
                .filter(each -> Json.text(each, "type").equals("Reconciled"))
                .findFirst()
                .orElseThrow();
        return Json.text(condition, "status") + " " + Json.text(condition, "reason") + " "
                + Json.text(condition, "message");
    }

    private static Crd mark(Crd crd, int revision, String release) {
        return crd.revision(revision).release(release);
    }

    @ParameterizedTest
    @CsvSource({"9, 1.0.0, 10, 1.0.0", "1, 1.0.0-rc.1, 2, 1.0.0-SNAPSHOT", "1, 1.0.0, 1, 1.1.0"})
    void theNewerCrdStaysAndTheOlderOperatorIsReady(int oldRevision, String oldRelease, int revision, String release)
            throws Exception {

        try (var world = new World()) {
            replaceOperator(world, mark(OLD, oldRevision, oldRelease));
            replaceOperator(world, mark(NEW, revision, release));
            replaceOperator(world, mark(OLD, oldRevision, oldRelease));

            assertThat(world.find(CRD).orElseThrow().toString()).contains("guarded");
        }
    }

    @Test
    void aFirstRevisionProtectsAnUnchangedCrdFromPruning() throws Exception {
        try (var world = new World()) {
            replaceOperator(world, OLD);
            replaceOperator(world, OLD.revision(1));

            assertThat(Json.object(world.find(CRD).orElseThrow(), "metadata", "annotations")
                            .toString())
                    .contains("schema-revision\":\"1", "Prune=false", "prune\":\"disabled", "resource-policy\":\"keep");
        }
    }

    @Test
    void anOlderOperatorLeavesAResourceAloneWhileItSetsNewerFields() throws Exception {
        try (var world = new World()) {
            replaceOperator(world, NEW.revision(2));
            create(
                    world,
                    "'guarded':true,'copies':5,'disks':[{'name':'d','kept':true}],'labels':{'a':'b'},'free':{'name':'f','any':[{'x':1}]}");
            replaceOperator(world, OLD.revision(1));

            assertThat(condition(world))
                    .contains("False UnknownFields", "spec.guarded", "spec.copies", "spec.disks[0].kept");
            assertThat(reconciled).isEmpty();

            world.patch(SHOP, "{'spec':{'guarded':null,'copies':null,'disks':[{'name':'d'}]}}");
            assertThat(condition(world)).startsWith("True");
        }
    }

    @Test
    void anOlderCrdDoesNotLiftTheHoldOfNewerFields() throws Exception {
        try (var world = new World()) {
            replaceOperator(world, NEW.revision(2));
            create(world, "'guarded':true");
            replaceOperator(world, OLD.revision(1));

            world.patch(CRD, OLD.revision(1).json());
            world.patch(SHOP, "{'metadata':{'labels':{'team':'storage'}}}");

            assertThat(condition(world)).contains("False SpecPruned", "spec.guarded");
            assertThat(reconciled).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"APPLY, 11", "CHECK, 1"})
    void noOperatorWorksUnderACrdThatLacksItsFieldsWhateverTheRevision(CrdPolicy policy, int installed)
            throws Exception {
        try (var world = new World()) {
            replaceOperator(world, NEW.revision(2));
            create(world, "'guarded':true");
            if (policy == CrdPolicy.CHECK) {
                world.running.remove(0).stop(World.SOON);
            }
            reconciled.clear();

            world.patch(CRD, OLD.revision(installed).json());
            var second = Operator.named("shops")
                    .crd(NEW.revision(2))
                    .crdPolicy(policy)
                    .controller(controller(NEW.kind()));
            world.sim.process(
                    "second",
                    () -> world.server.as(Caller.ADMIN),
                    ports -> world.running.add(second.start(ports.environment())));
            world.sim.pass(World.SOON);

            assertThat(world.running)
                    .isNotEmpty()
                    .allMatch(
                            each -> !each.ready() && each.problems().toString().contains("spec.guarded"));
            assertThat(reconciled).isEmpty();

            world.patch(CRD, NEW.revision(2).json());
            world.sim.pass(Duration.ofMinutes(2));
            assertThat(world.running).allMatch(RunningOperator::ready);
            assertThat(Json.flag(world.find(SHOP).orElseThrow(), "spec", "guarded"))
                    .isTrue();
        }
    }

    @Test
    void aReleaseWithoutAWebhookStopsServingTheVersionThatItsSuccessorHasAdded() throws Exception {
        try (var world = new World()) {
            var spoke = CrdVersion.of(Kind.of(GROUP, "v2", "Shop", OldSpec.class, Status.class));
            replaceOperator(
                    world,
                    OLD.revision(2)
                            .spoke(spoke)
                            .convertedBy(ConversionWebhook.service("default", "shops", 443, "/convert")));
            replaceOperator(world, OLD.revision(1));

            assertThat(Json.objects(world.find(CRD).orElseThrow(), "spec", "versions"))
                    .map(version -> Json.flag(version, "served"))
                    .containsExactly(true, false);
        }
    }

    @Test
    void anOperatorWithoutARevisionIgnoresNewerFields() throws Exception {
        try (var world = new World()) {
            replaceOperator(world, NEW.release("2"));
            create(world, "'guarded':true");
            replaceOperator(world, OLD.release("1"));

            assertThat(reconciled).isNotEmpty();
        }
    }

    @Test
    void aPrunedSpecIsNotCarriedOutAfterARestartOrADeletionUntilItIsEdited() throws Exception {
        try (var world = new World()) {
            replaceOperator(world, NEW.revision(2));
            create(world, "'guarded':true,'copies':5,'disks':[{'name':'d','kept':true}]");
            reconciled.clear();
            world.patch(CRD, OLD.revision(1).json());
            world.patch(SHOP, "{'metadata':{'labels':{'team':'storage'}}}");

            String report = condition(world);
            assertThat(report).contains("False SpecPruned", "spec.guarded", "spec.copies", "spec.disks[0].kept");
            world.delete(SHOP);
            assertThat(condition(world)).isEqualTo(report);
            assertThat(reconciled).isEmpty();
            replaceOperator(world, NEW.revision(2));
            assertThat(condition(world)).isEqualTo(report);
            world.sim.quiet(Duration.ofMinutes(30));
            assertThat(reconciled).isEmpty();

            world.patch(SHOP, "{'spec':{'guarded':true}}");
            assertThat(condition(world)).startsWith("True");
        }
    }

    @Test
    void neitherAnOlderCrdWithoutAWriteNorTheRemovalOfAFieldIsALoss() throws Exception {
        try (var world = new World()) {
            replaceOperator(world, NEW.revision(2));
            create(world, "'guarded':true");
            world.patch(CRD, OLD.revision(1).json());
            assertThat(condition(world)).startsWith("True");

            world.patch(SHOP, "{'spec':{'guarded':null}}");
            world.delete(SHOP);
            assertThat(condition(world)).startsWith("True");
        }
    }
}
