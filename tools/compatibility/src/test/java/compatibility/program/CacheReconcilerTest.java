package compatibility.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Act;
import io.operatorlib.ActRefused;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Fact;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Permission;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.Step;
import io.operatorlib.agent.Notice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the reconciler as a function, without a cluster. */
class CacheReconcilerTest {
    private static final String HOST = "shop.example.com";
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static Observed.Builder<Cache.Spec, Cache.Status> shop(Instant deleted, String... published) {
        var meta = new Meta(
                "default", "shop", "u-1", "7", 3, Map.of(), Map.of(), List.of(), List.of(), Instant.EPOCH, deleted);
        var spec = new Cache.Spec(1, List.of(HOST), null, "1Gi");
        return Observed.of(Cache.KIND, new Resource<>(meta, spec, new Cache.Status(0, null)))
                .fact(Dns.Published.class, Fact.known(new Dns.Published(new TreeSet<>(List.of(published)))))
                .fact(CacheAgent.Members.class, Fact.unknown("nobody answers"))
                .watched(CacheReconciler.Defaults.class, List.of(new CacheReconciler.Defaults(300)))
                .now(NOW)
                .nonce(1);
    }

    private static Plan<Cache.Status> plan(Observed<Cache.Spec, Cache.Status> seen) {
        return new CacheReconciler().reconcile(seen);
    }

    private static List<Act> acts(Plan<?> plan) {
        return plan.steps().stream()
                .filter(Step.Perform.class::isInstance)
                .map(step -> ((Step.Perform) step).act())
                .toList();
    }

    @Test
    void anUnpublishedHostIsPublished() {
        Plan<Cache.Status> plan = plan(shop(null).build());
        assertThat(acts(plan)).containsExactly(new Dns.Publish(HOST, "shop.default"));
        assertThat(plan.notes()).containsExactly(new Plan.Note(false, "HostsChange", "[] become [" + HOST + "]"));
        assertThat(plan.conditions())
                .containsExactly(new Condition(
                        Condition.READY, Condition.Status.FALSE, "Publishing", "the hosts are being changed"));
        assertThat(plan.finalizers()).containsExactly(CacheReconciler.FINALIZER);
        assertThat(plan.status()).isEqualTo(new Cache.Status(0, null));
    }

    @Test
    void itsObjectsAreRendered() {
        var objects = plan(shop(null, HOST).build()).steps().stream()
                .filter(Step.Apply.class::isInstance)
                .map(step -> ((Step.Apply) step).object())
                .toList();
        assertThat(objects).hasSize(6);
        assertThat(objects)
                .filteredOn(V1Service.class::isInstance)
                .map(service -> ((V1Service) service).getSpec().getClusterIP())
                .containsExactly("None", null);
        assertThat(objects)
                .filteredOn(V1PersistentVolumeClaim.class::isInstance)
                .hasSize(1);
        assertThat(objects)
                .filteredOn(V1ConfigMap.class::isInstance)
                .anySatisfy(map -> assertThat(Notice.read((V1ConfigMap) map, CacheAgent.Settings.class))
                        .isEqualTo(new CacheAgent.Settings(3, "shop-0")))
                .anySatisfy(map -> assertThat(((V1ConfigMap) map).getData()).containsEntry("time-to-live", "300"));
    }

    @Test
    void hostsAreWithdrawnBeforeTheFinalizerIsRemoved() {
        Plan<Cache.Status> first = plan(shop(NOW, HOST).build());
        assertThat(acts(first)).containsExactly(new Dns.Withdraw(HOST, "shop.default"));
        assertThat(first.finalizers()).isNotEmpty();
        assertThat(plan(shop(NOW).build()).finalizers()).isEmpty();
    }

    @Test
    void aRefusedActIsReportedInAnEvent() {
        var refused = new Outcome.Failed("publish", "HostTaken", "it resolves to elsewhere", NOW, 1);
        Plan<Cache.Status> plan = plan(shop(null).lastOutcome(refused).build());
        assertThat(plan.notes()).contains(new Plan.Note(true, "HostTaken", "it resolves to elsewhere"));
        assertThat(plan.requeueAfter()).contains(Duration.ofMinutes(1));
    }

    @Test
    void theActOfAHostThatIsTakenIsRefused(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve(HOST), "elsewhere");
        var performer = new Dns.Changes(new HostsFolder(folder));
        Permission permission = () -> Duration.ofSeconds(1);
        assertThat(permission.within(Duration.ofSeconds(9))).hasSeconds(1);
        var seen = shop(null).build();
        assertThatThrownBy(() -> performer.perform(new Dns.Publish(HOST, "shop.default"), seen, permission))
                .isInstanceOfSatisfying(
                        ActRefused.class,
                        refused -> assertThat(refused.reason()).isEqualTo("HostTaken"));
        performer.perform(new Dns.Withdraw(HOST, "elsewhere"), seen, permission);
        performer.perform(new Dns.Publish(HOST, "shop.default"), seen, permission);
        assertThat(new HostsFolder(folder).hosts("shop.default")).containsExactly(HOST);
    }

    @Test
    void theControllerListsWhatItWasGiven(@TempDir Path folder) {
        Controller<Cache.Spec, Cache.Status> controller =
                CacheOperator.controller(new HostsFolder(folder), seen -> new CacheAgent.Members(new TreeMap<>()));
        assertThat(controller.observations())
                .extracting(observation -> observation.type().getSimpleName())
                .containsExactly("Published", "Members");
        assertThat(controller.performers())
                .extracting(performance -> performance.family().getSimpleName())
                .containsExactly("Change");
        assertThat(controller.watched().get(0).selection().labels())
                .containsEntry(CacheOperator.DEFAULTS_LABEL, "true");
        assertThat(controller.gauges().apply(shop(null).build().resource()))
                .extracting(measure -> measure.name() + " " + measure.value() + " " + measure.tags())
                .containsExactly("cache.replicas 1.0 {storage=1Gi}", "cache.has.primary 0.0 {}");
    }
}
