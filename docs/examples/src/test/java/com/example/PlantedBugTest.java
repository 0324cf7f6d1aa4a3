package com.example;

import static com.example.WebsiteOperator.KIND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.example.WebsiteOperator.WebsiteSpec;
import com.example.WebsiteOperator.WebsiteStatus;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosFailure;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;

/** The bug that the chaos test tutorial adds, and the report on it. */
@LargeOnly
class PlantedBugTest {
    private static final Path PAGE = Path.of("../getting-started/first-chaos-test.md");

    // region planted
    /** Skips all writes if the ConfigMap is correct. */
    static Plan<WebsiteStatus> reconcileInHaste(Observed<WebsiteSpec, WebsiteStatus> seen) {
        boolean right = seen.owned(V1ConfigMap.class).stream()
                .anyMatch(page -> page.getData().toString().contains(seen.spec().title()));
        return right ? Plan.withoutStatus() : WebsiteOperator.reconcile(seen);
    }
    // endregion

    private static ChaosScenario<SimCluster> scenario() {
        return ChaosScenario.ofOperator(
                        "website",
                        () -> Operator.named("website-operator")
                                .crd(Crd.hub(WebsiteOperator.KIND))
                                .controller(Controller.of(WebsiteOperator.KIND)
                                        .owns(V1ConfigMap.class)
                                        .owns(V1Deployment.class)
                                        .owns(V1Service.class)
                                        .reconcile(PlantedBugTest::reconcileInHaste)))
                .given(KIND, "hello", new WebsiteSpec("Hello", "It works."))
                .edit("another title", KIND, "hello", spec -> new WebsiteSpec("Good morning", spec.page()))
                .edit("the old title", KIND, "hello", spec -> new WebsiteSpec("Hello", spec.page()))
                .eventually("the page has the title, and somebody serves it", WebsiteFaultsTest::isServed);
    }

    @Test
    void itsReportsAreThoseOfThePage(@TempDir Path folder) throws IOException {
        var crash = catchThrowable(() -> run("crashPoints", folder));
        assertOnThePage(crash, 4);
        var failure = catchThrowable(() -> run("randomFaults", folder));
        assertThat(failure).isInstanceOf(ChaosFailure.class);
        assertOnThePage(failure, 5);
    }

    private static void run(String check, Path folder) throws Throwable {
        Checks.tests(
                        scenario().fault(WebsiteFaultsTest.serviceIsDeleted()),
                        Chaos.of(5).into(folder))
                .filter(test -> test.getDisplayName().equals(check))
                .findFirst()
                .orElseThrow()
                .getExecutable()
                .execute();
    }

    private static void assertOnThePage(Throwable failure, int lines) throws IOException {
        String report = Objects.requireNonNull(failure.getMessage())
                .lines()
                .limit(lines)
                .collect(Collectors.joining("\n"));
        System.out.println(report);
        assertThat(masked(Files.readString(PAGE))).contains(masked(report));
    }

    /** Without what depends on the machine, the test's name and the random numbers of the schedule. */
    private static String masked(String text) {
        return text.replaceAll("=/\\S+/", "=/")
                .replaceAll(": /\\S+/", ": /")
                .replaceAll("-Dtest=\\w+", "-Dtest=")
                .replaceAll("(?m)^ +[0-9.]+ [0-9.]+ \\d+ ", "");
    }
}
