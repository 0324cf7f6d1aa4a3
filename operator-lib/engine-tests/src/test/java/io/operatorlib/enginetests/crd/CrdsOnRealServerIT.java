package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.crd.Crd;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Programs;
import testsupport.Slow;

/** The checks of the other classes of this package, on one real kube-apiserver. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
class CrdsOnRealServerIT {
    private static final int RACES = 20;

    private final Scheduler scheduler = new RealScheduler();
    private KubeApiServerProcess server;

    @BeforeAll
    void start() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
    }

    @AfterAll
    void stop() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void aCrdWithoutAWebhookIsAppliedOverOneWithACaBundle() throws Exception {
        new ManifestsOfTwoReleases(server.api()).dropTheWebhook(scheduler);
    }

    @Test
    void aDeploymentWithoutLeaderElectionIsAppliedOverOneWithIt() {
        new ManifestsOfTwoReleases(server.api()).dropLeaderElection();
    }

    @Test
    @Slow
    void noChangeThatIsCalledSafeBreaksAnObject() {
        CrdChangesTest.judge("kube-apiserver", server.api(), scheduler);
    }

    @Test
    @Slow
    void everyRandomSchemaIsAcceptedAndValidatesItsValues(@TempDir Path folder) throws Exception {
        SchemaShapesTest.judge("kube-apiserver", server.api(), scheduler, folder);
    }

    @Test
    void aSecondNameBypassesNoTransitionRule() throws Exception {
        SecondNamesTest.check(server.api(), scheduler);
    }

    @Test
    void everyJavaTypeIsStoredAsItWasWritten() throws Exception {
        JavaTypesOnServerTest.check(server.api(), scheduler);
    }

    @Test
    void anUpgradeKeepsStoredObjectsAndRefusesWhatCannotBeRead() throws Exception {
        SchemaUpgradeTest.check(server.api(), scheduler);
    }

    @Test
    @Slow
    void aMigrationThatIsKilledTenTimesWritesEveryObjectInTheNewVersion() throws Exception {
        StorageMigrationTest.migrate("kube-apiserver", server.api(), scheduler);
    }

    @Test
    void objectsThatAMigrationCannotWriteAreNamedAndTheirVersionStays() throws Exception {
        StorageMigrationTest.refused(server.api(), scheduler);
    }

    @Test
    @Slow
    void theNewerDefinitionStaysWhenTwoReleasesRace() throws Exception {
        for (int race = 0; race < RACES; race++) {
            Crd old = TwoReleasesTest.old("Thing" + race);
            Crd recent = TwoReleasesTest.recent("Thing" + race);
            var problems = new ArrayList<String>();
            var tasks = new ArrayList<Scheduler.Task>();
            for (Crd crd : List.of(old, recent, old, recent)) {
                tasks.add(scheduler.fork("replica", () -> register(server.api(), scheduler, crd, problems)));
            }
            for (Scheduler.Task task : tasks) {
                assertThat(task.join(Duration.ofMinutes(1))).isTrue();
            }
            assertThat(problems).isEmpty();
            TwoReleasesTest.assertThatTheNewerStands(server.api(), recent);
        }
    }

    private static void register(KubeApi api, Scheduler scheduler, Crd crd, List<String> problems) {
        try {
            new CrdRegistrar(api, scheduler, "racer").register(crd);
        } catch (InterruptedException | RuntimeException e) {
            synchronized (problems) {
                problems.add(String.valueOf(e));
            }
        }
    }
}
