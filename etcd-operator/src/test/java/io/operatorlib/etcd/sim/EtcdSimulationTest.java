package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.internal.injection.CrashPoints;
import io.operatorlib.testing.internal.injection.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import testsupport.Slow;

/** The operator with its shipped role on the model of etcd, crashed before and after its writes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class EtcdSimulationTest {
    /** Seeds for each scenario: {@code -Doperatorlib.sim.seeds=20} for a longer run. */
    private static final int SEEDS = Integer.getInteger("operatorlib.sim.seeds", 1);

    private static final CrashSample CRASHES = new CrashSample(13, 3);
    private static final CrashSample CRASHES_IN_LONG = new CrashSample(37, 9);

    private static final Set<String> LONG = Set.of("upgrade on volumes", "another option, without volumes");

    /** Gets all three faults at each sampled write, because only some of them make the operator read a claim. */
    private static final String IN_ALL_WAYS = "create 3 on volumes, delete";

    /**
     * Grants that these scenarios do not need. A repeated Event is patched, which needs a lasting problem. The admission plugin
     * OwnerReferencesPermissionEnforcement of a real server requires the rights to update finalizers and to delete what is adopted. Leader election and
     * the disruption budget have simulations of their own.
     */
    private static final Set<String> USED_ELSEWHERE = Set.of(
            "create leases.coordination.k8s.io",
            "delete poddisruptionbudgets.policy",
            "delete services",
            "get leases.coordination.k8s.io etcd-operator",
            // the Service of the conversion webhook, which these scenarios do not serve
            "get services etcd-operator-webhook",
            "patch services etcd-operator-webhook",
            "patch events",
            // for a rollback: earlier releases write Events only there
            "create events.events.k8s.io",
            "patch events.events.k8s.io",
            "update etcdclusters/finalizers.etcd.database.coreos.com",
            "update leases.coordination.k8s.io etcd-operator",
            "watch leases.coordination.k8s.io etcd-operator");

    /** Grants for old versions, their webhook, backups and nodes, which other tests cover. */
    private static final Predicate<String> FOR_OLD_VERSIONS = Pattern.compile(
                    "etcdbackups|etcdrestores|secrets|endpointslices|jobs[.]batch|deployments|serviceaccounts|nodes"
                            + "|(create|patch) etcdclusters[.]|customresourcedefinitions/status|get endpoints")
            .asPredicate();

    private final InstallManifestRbac role = TestCluster.shippedRole();
    private final Set<String> unused = new ConcurrentSkipListSet<>();
    private final List<FaultReport> tables = new ArrayList<>();

    /** The scenarios by their names. Each run gets a new simulation. */
    static Map<String, Consumer<TestCluster>> scenarios() {
        var scenarios = new LinkedHashMap<String, Consumer<TestCluster>>();
        scenarios.put("create 3", cluster -> {
            cluster.create(3);
            cluster.converges(3);
        });
        scenarios.put("grow 3 to 5", cluster -> {
            running(cluster, 3);
            cluster.resize(5);
            cluster.converges(5);
        });
        scenarios.put("shrink 5 to 3", cluster -> {
            running(cluster, 5);
            cluster.resize(3);
            cluster.converges(3);
        });
        scenarios.put("replace", cluster -> {
            running(cluster, 3);
            cluster.faults().losePod(false);
            cluster.converges(3);
            cluster.faults().losePod(true);
            cluster.converges(3);
        });
        scenarios.put("process death", cluster -> {
            running(cluster, 3);
            cluster.faults().killProcess(true);
            cluster.converges(3);
            cluster.faults().killProcess(false);
            cluster.converges(3);
        });
        scenarios.put("create 3 on volumes, delete", cluster -> {
            cluster.withStorage().createOnVolumes(3);
            cluster.converges(3);
            cluster.delete();
            cluster.isGone();
        });
        scenarios.put("replace on volumes", cluster -> {
            runningOnVolumes(cluster);
            cluster.faults().deletePod(true);
            cluster.converges(3);
            cluster.faults().loseVolume(false);
            cluster.converges(3);
        });
        scenarios.put("shrink and grow on volumes", cluster -> {
            runningOnVolumes(cluster);
            cluster.resize(2);
            cluster.converges(2);
            cluster.resize(3);
            cluster.converges(3);
        });
        scenarios.put("shrink, the volume is retained", cluster -> {
            cluster.withStorage().createOnRetainedVolumes(3);
            cluster.converges(3);
            cluster.injectFaultsFromHere();
            cluster.resize(2);
            cluster.converges(2);
        });
        scenarios.put("a seed is lost before they form", cluster -> {
            cluster.create(3);
            cluster.hasPods(3);
            cluster.injectFaultsFromHere();
            cluster.loseSeed();
            cluster.converges(3);
        });
        scenarios.put("an image that is not there, corrected", cluster -> {
            cluster.createWithoutImage(3);
            cluster.injectFaultsFromHere();
            cluster.correctImage();
            cluster.converges(3);
        });
        scenarios.put("hibernate and resume", cluster -> {
            runningOnVolumes(cluster);
            cluster.resize(0);
            cluster.isHibernated(3);
            cluster.resize(3);
            cluster.converges(3);
        });
        scenarios.put("upgrade on volumes", cluster -> {
            runningOnVolumes(cluster);
            cluster.version("3.7.5");
            cluster.converges(3);
        });
        scenarios.put("upgrade in the pods", cluster -> {
            running(cluster, 3);
            cluster.version("3.7.5");
            cluster.converges(3);
        });
        scenarios.put("another option, without volumes", cluster -> {
            running(cluster, 3);
            cluster.editSpec("options", "{\"maxTxnOps\": 256}");
            cluster.isChanged("--max-txn-ops=256");
        });
        scenarios.put("delete while it grows", cluster -> {
            cluster.withStorage();
            running(cluster, 3);
            cluster.resize(5);
            cluster.hasPods(4);
            cluster.delete();
            cluster.isGone();
        });
        return scenarios;
    }

    private static void running(TestCluster cluster, int size) {
        cluster.create(size);
        cluster.converges(size);
        cluster.injectFaultsFromHere();
    }

    private static void runningOnVolumes(TestCluster cluster) {
        cluster.withStorage().createOnVolumes(3);
        cluster.converges(3);
        cluster.injectFaultsFromHere();
    }

    private void play(Sim sim, Consumer<TestCluster> scenario) {
        var cluster = new TestCluster(sim, role);
        scenario.accept(cluster);
        cluster.isStable();
        unused.retainAll(cluster.unusedGrants());
    }

    @TestFactory
    List<DynamicTest> theClusterConvergesAfterACrashAtEachWrite() {
        unused.addAll(grants());
        var tests = new ArrayList<DynamicTest>();
        scenarios()
                .forEach((name, scenario) ->
                        tests.add(DynamicTest.dynamicTest(name, () -> crashAtEachWrite(name, scenario))));
        tests.add(DynamicTest.dynamicTest(
                "the shipped role grants nothing that is not used",
                () -> assertThat(unused)
                        .filteredOn(grant -> !grant.startsWith("list ")) // needed if a server cannot stream lists
                        .filteredOn(grant -> !grant.equals("get services")) // needed after few of the crashes
                        .filteredOn(FOR_OLD_VERSIONS.negate())
                        .containsExactlyInAnyOrderElementsOf(USED_ELSEWHERE)));
        return tests;
    }

    private Set<String> grants() {
        try (var sim = Sim.seeded(1)) {
            return new TestCluster(sim, role).unusedGrants();
        }
    }

    private void crashAtEachWrite(String name, Consumer<TestCluster> scenario) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Scenario run = sim -> play(sim, scenario);
            FaultReport runs = name.equals(IN_ALL_WAYS)
                    ? CrashPoints.of(name, seed, CRASHES.large(), run)
                    : (LONG.contains(name) ? CRASHES_IN_LONG : CRASHES).run(name, seed, run);
            tables.add(runs);
            assertThat(runs.orThrow().failures()).isEmpty();
        }
    }

    @AfterAll
    void print() {
        System.out.println(FaultReport.summary(tables));
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        assertThat(hash(5)).isEqualTo(hash(5)).isNotEqualTo(hash(6));
    }

    private long hash(long seed) {
        try (var sim = Sim.seeded(seed)) {
            play(sim, Objects.requireNonNull(scenarios().get("create 3")));
            return sim.hash();
        }
    }
}
