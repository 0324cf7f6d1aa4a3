package compatibility.program;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.testing.BlindSpot;
import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.HarmPoint;
import io.operatorlib.testing.HarmTable;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosReport;
import io.operatorlib.testing.chaos.ChaosTest;
import io.operatorlib.testing.chaos.Fault;
import io.operatorlib.testing.chaos.Workload;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Injects faults into the operator in a simulated cluster. */
class CacheChaosTest {
    static final String SHOP = "/apis/example.com/v1/namespaces/default/caches/shop";
    private static final String SHOP_BEFORE = "/apis/example.com/v1beta1/namespaces/default/caches/shop";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    static Workload<CacheWorld> alone() {
        return edited(Workload.in("cache", CacheWorld::alone, CacheWorld::cluster));
    }

    static Workload<CacheWorld> replicated() {
        return edited(Workload.in("replicated-cache", CacheWorld::replicated, CacheWorld::cluster)
                .elected(CacheWorld.LEASE));
    }

    private static Workload<CacheWorld> edited(Workload<CacheWorld> workload) {
        return workload.begins((sim, world, choice) -> world.cluster().create(MAPS, """
                        {"apiVersion": "v1", "kind": "ConfigMap", "data": {"time-to-live": "300"},
                         "metadata": {"name": "cache-defaults", "labels": {"example.com/cache-defaults": "true"}}}"""))
                .creates("""
                        {"apiVersion": "example.com/v1", "kind": "Cache", "metadata": {"name": "shop",
                         "namespace": "default"}, "spec": {"replicas": 2, "hosts": ["shop.example.com"]}}""")
                .patch("rename the host", SHOP, "{\"spec\": {\"hosts\": [\"store.example.com\"]}}")
                .patch("name two hosts", SHOP_BEFORE, """
                        {"spec": {"names": ["shop.example.com", "www.example.com"]}}""")
                .edit(
                        "change the defaults",
                        world -> world.cluster()
                                .patch(MAPS + "/cache-defaults", "{\"data\": {\"time-to-live\": \"540\"}}"))
                .fault(Fault.deletion(CacheWorld::cluster, MAPS))
                .fault(Fault.corruption(CacheWorld::cluster, MAPS))
                .fault(recordIsLost())
                .fault(hostIsTaken())
                .always(
                        "every host name has a target",
                        world -> !world.records().containsValue(""))
                .desired("the host names resolve to the cache", CacheChaosTest::isPublished);
    }

    static Fault<CacheWorld> recordIsLost() {
        Fault.Act<CacheWorld> loss = (sim, world, choice) -> world.records().clear();
        return Fault.once("the DNS loses its records", Fault.Kind.CONFIGURATION, loss);
    }

    static Fault<CacheWorld> hostIsTaken() {
        Fault.Harm<CacheWorld> taking = (sim, world, choice) -> {
            world.records().putIfAbsent("www.example.com", "elsewhere");
            return () -> world.records().remove("www.example.com", "elsewhere");
        };
        return Fault.lasting("a host is taken", Fault.Kind.CONFIGURATION, taking)
                .never("withdraw host", "the test takes free hosts only");
    }

    private static boolean isPublished(CacheWorld world) {
        var wanted = new TreeSet<String>();
        world.cluster()
                .get(SHOP)
                .map(CacheChaosTest::spec)
                .ifPresent(spec -> spec.getAsJsonArray("hosts").forEach(host -> wanted.add(host.getAsString())));
        return !wanted.isEmpty()
                && wanted.equals(world.hostsOf("shop.default"))
                && world.cluster().get(MAPS + "/shop-settings").isPresent();
    }

    private static JsonObject spec(JsonObject object) {
        return object.getAsJsonObject("spec");
    }

    @ChaosTest(seeds = 3, faults = 4, edits = 2, minutes = 10)
    void theHostNamesResolveToTheCacheAfterAnyFaults(Chaos chaos) {
        ChaosReport report = chaos.play(replicated());
        assertThat(report.seeds()).isPositive();
        assertThat(report.line()).contains("cache");
        assertThat(report.table()).contains("publish host");
        assertThat(report.simulated()).isGreaterThan(Duration.ofMinutes(10));
    }

    @Test
    void itSurvivesACrashAtAWriteAndAMissedEvent() {
        var chaos = Chaos.of(1).every(20);
        HarmTable crashes = chaos.crashPoints(alone()).orThrow();
        assertThat(crashes.moments()).anyMatch(effect -> effect.contains("publish host"));
        assertThat(crashes.runs()).isGreaterThan(3);
        assertThat(chaos.blindSpots(alone()).orThrow().runs()).isPositive();
    }

    @Test
    void aRuleThatACrashBreaksIsReportedWithItsCrashPoint() {
        var uninterrupted =
                alone().always("the operator runs on", world -> world.sim().incarnations() == 1);
        HarmTable table = Chaos.of(1).every(20).crashPoints(uninterrupted);
        assertThat(table.failures()).isNotEmpty();
        HarmTable.Failure failure = table.failures().get(0);
        HarmPoint point = failure.point();
        assertThat(point).isInstanceOfAny(CrashPoint.class, BlindSpot.class);
        assertThat(point.number()).isPositive();
        assertThat(failure.message()).contains("the operator runs on");
        assertThat(HarmTable.report(List.of(table))).contains("cache");
    }
}
