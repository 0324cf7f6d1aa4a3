package io.operatorlib.etcd.e2e.nodes;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.quickstart.OnCluster;
import io.operatorlib.testing.internal.story.Teller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** The demo and node failures on a real Kubernetes cluster of three nodes; {@code tools/real-cluster} runs this. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealClusterNightly {
    /** A regular expression for the names of the tests to run, to repeat one of them. */
    private static final Pattern ONLY = Pattern.compile(System.getProperty("operatorlib.cluster.only", ""));

    /** The test that installs the operator. */
    private static final String DEMO = "the demo runs";

    private final Path folder;
    private @Nullable RealCluster cluster;

    /** Uses a directory on disk, because it holds the disks of nodes. */
    RealClusterNightly(
            @TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder) {
        this.folder = folder;
    }

    @TestFactory
    Stream<DynamicTest> onARealCluster() throws Exception {
        var scenario = scenario(RealCluster.scripts());
        return tests(scenario)
                .filter(test -> ONLY.matcher(test.getDisplayName()).find());
    }

    private Stream<DynamicTest> tests(RealClusterScenario scenario) {
        return Stream.of(
                dynamicTest(DEMO, scenario::theDemoRuns),
                dynamicTest("the image is small and restricted", scenario::theImageIsSmallAndRestricted),
                dynamicTest(
                        "members are on three nodes and come back with their data",
                        scenario::membersAreOnThreeNodesAndComeBackWithTheirData),
                dynamicTest(
                        "kubectl prints the same as on a local cluster",
                        () -> scenario.kubectlPrintsTheSameAsOnALocalCluster(
                                Files.createDirectory(folder.resolve("home")))),
                dynamicTest("a node dies in the middle of an upgrade", scenario::aNodeDiesInTheMiddleOfAnUpgrade),
                dynamicTest("a running cluster changes to TLS", scenario::aRunningClusterChangesToTls),
                dynamicTest(
                        "a schedule goes on without the operator",
                        () -> scenario.aScheduleGoesOnWithoutTheOperator(folder.resolve("s3"))),
                dynamicTest("the webhook recovers", scenario::theWebhookRecovers),
                dynamicTest("the operator's own node dies", scenario::theOperatorsOwnNodeDies),
                dynamicTest(
                        "a member on a lost node is replaced after the configured time and not before",
                        scenario::aMemberOnALostNodeIsReplacedAfterTheConfiguredTimeAndNotBefore),
                dynamicTest(
                        "nothing was refused under the shipped roles",
                        scenario::nothingWasRefusedUnderTheShippedRoles));
    }

    @AfterAll
    void stop() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
    }

    private RealClusterScenario scenario(Path scripts) throws Exception {
        Path operator = BuildOutput.file("etcd-operator");
        String version = OnCluster.version(operator);
        cluster = RealCluster.start(
                scripts,
                Files.createDirectory(folder.resolve("cluster")),
                operator.resolve(RealCluster.IMAGE),
                RealCluster.etcdImage(scripts, folder, version),
                RealCluster.etcdImage(scripts, folder, RealClusterScenario.NEWER),
                RealCluster.busyboxImage(scripts, folder));
        if (!ONLY.matcher(DEMO).find()) {
            cluster.install(operator);
        }
        return new RealClusterScenario(cluster, operator, version, new Teller(System.out, false));
    }
}
