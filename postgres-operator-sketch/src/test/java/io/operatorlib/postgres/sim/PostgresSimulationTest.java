package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.internal.injection.CrashPoints;
import io.operatorlib.testing.internal.injection.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/**
 * The real operator and the real instances on the model of PostgreSQL, under their shipped roles, killed at each of
 * their effects.
 */
@LargeOnly
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Sampled
class PostgresSimulationTest {
    /** Seeds for each story: {@code -Doperatorlib.sim.seeds=20} for a longer night. */
    private static final int SEEDS = Integer.getInteger("operatorlib.sim.seeds", 1);

    /**
     * One write in so many gets a fault, of each of the three kinds in turn. {@code -Doperatorlib.sim.every=1} injects all
     * faults at all writes.
     */
    private static final int EVERY = Samples.size(64, 24);

    /** Of the stories those are told whose name has this in it: {@code -Doperatorlib.sim.story=switch}, for example. */
    private static final String ONLY = System.getProperty("operatorlib.sim.story", "");

    private final InstallManifestRbac role = TestCluster.shippedRole();
    private final List<FaultReport> tables = new ArrayList<>();

    /** What is told, each time in a world of its own; by its name. */
    static Map<String, Consumer<TestCluster>> stories() {
        var stories = new LinkedHashMap<String, Consumer<TestCluster>>();
        stories.put("create 3", cluster -> {
            cluster.create(3);
            cluster.converges();
        });
        stories.put("the primary's process dies", begun(false, TestCluster::killPrimary));
        stories.put("the primary's data is lost", begun(false, TestCluster::losePrimary));
        stories.put("the primary's data is lost, synchronous", begun(true, TestCluster::losePrimary));
        stories.put("the primary stands still", begun(false, TestCluster::stopPrimaryPastItsLease));
        stories.put("the primary stands still, synchronous", begun(true, TestCluster::stopPrimaryPastItsLease));
        stories.put(
                "a primary that nobody follows stands still, synchronous",
                begun(true, TestCluster::stopAPrimaryThatNobodyFollows));
        stories.put(
                "the primary is lost while the only other copy restarts, synchronous",
                begun(true, TestCluster::losePrimaryWhileTheOnlyOtherCopyRestarts));
        stories.put("the primary is cut off", begun(false, TestCluster::cutPrimaryOff));
        stories.put("no data can be rewound", begun(false, cluster -> {
            cluster.world().forbidRewinding();
            cluster.stopPrimaryPastItsLease();
        }));
        stories.put("switch-over", begun(false, TestCluster::switchOver));
        stories.put("switch-over, synchronous", begun(true, TestCluster::switchOver));
        stories.put("resize 3 to 5 to 2", begun(false, cluster -> {
            cluster.resize(5);
            cluster.converges();
            cluster.resize(2);
        }));
        stories.put("resize 3 to 2, synchronous", begun(true, cluster -> cluster.resize(2)));
        stories.put(
                "a parameter that needs a restart",
                begun(false, cluster -> cluster.setParameter(ModelServer.NEEDS_RESTART, "64MB")));
        stories.put("another image, synchronous", begun(true, cluster -> cluster.changeImage("postgres:15.9")));
        stories.put("an image that cannot be pulled", begun(false, TestCluster::mistakeTheImage));
        stories.put("other resources of a single instance", cluster -> {
            cluster.create(1);
            cluster.converges();
            cluster.nowThen();
            cluster.changePods("2Gi");
            cluster.converges();
        });
        stories.put("a parameter with which PostgreSQL does not start", begun(false, TestCluster::mistakeAParameter));
        stories.put("other resources, on volumes", cluster -> {
            cluster.createOnVolumes(3);
            cluster.converges();
            cluster.nowThen();
            cluster.changePods("2Gi");
            cluster.converges();
        });
        stories.put("other resources of a single instance whose claim was deleted", cluster -> {
            cluster.createOnVolumes(1);
            cluster.converges();
            cluster.nowThen();
            cluster.deleteAllClaims();
            cluster.awaitCondition("ClaimsIntact", "False");
            cluster.changePods("2Gi");
            cluster.converges();
        });
        stories.keySet().removeIf(name -> !name.contains(ONLY));
        return stories;
    }

    private static Consumer<TestCluster> begun(boolean synchronous, Consumer<TestCluster> what) {
        return cluster -> {
            cluster.create(3, synchronous);
            cluster.converges();
            cluster.nowThen();
            what.accept(cluster);
            cluster.converges();
        };
    }

    void tell(Sim sim, Consumer<TestCluster> story) {
        var cluster = new TestCluster(sim, role);
        story.accept(cluster);
        cluster.isAtRest();
    }

    @Slow
    @TestFactory
    List<DynamicTest> itConvergesFromACrashAtEachOfItsEffects() {
        var tests = new ArrayList<DynamicTest>();
        stories().forEach((name, story) -> tests.add(DynamicTest.dynamicTest(name, () -> withFault(name, story))));
        return Samples.everyNth(7, tests);
    }

    private void withFault(String name, Consumer<TestCluster> story) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Scenario run = sim -> tell(sim, story);
            FaultReport runs = CrashPoints.sample(name, seed, EVERY, run);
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
            tell(sim, begun(false, TestCluster::losePrimary));
            return sim.hash();
        }
    }
}
