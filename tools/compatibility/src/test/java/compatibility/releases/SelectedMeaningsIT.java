package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Releases;
import testsupport.Slow;

/** The programs whose meaning has changed since 0.2.0, with that release as the oracle. */
class SelectedMeaningsIT {
    private static final String PROGRAMS =
            "unregister waiting:job; remember report; independent:invalid remember; waiting:apply prune; rotate rollout";

    @TempDir
    Path folder;

    @Test
    void onlyWithTheVariableAStepThatWaitsBesideTheCleanupKeepsTheResource() throws IOException {
        var options = Map.of(Comparison.OPTIONS + "replay", "unregister waiting:job");
        var comparison = new Comparison(Releases.last(), options, "0.2.0", folder, folder);

        assertThat(comparison.findDifferences().get(0))
                .map(Difference::text)
                .contains("deleted apps/default/a: was absent, is present");
    }

    @Test
    @Slow
    void byDefaultEachProgramDiffers() throws IOException {
        assertThat(findChangedPrograms("")).containsExactly(PROGRAMS.split("; "));
    }

    @Test
    @Slow
    void withTheVariableNoProgramDiffers() throws IOException {
        assertThat(findChangedPrograms("0.2.0")).isEmpty();
    }

    private List<String> findChangedPrograms(String compatibility) throws IOException {
        var comparison = new Comparison(
                Releases.named("0.2.0"),
                Map.of(Comparison.OPTIONS + "replay", PROGRAMS),
                compatibility,
                folder,
                folder);
        return comparison.findDifferences().stream()
                .flatMap(List::stream)
                .filter(difference ->
                        !difference.text().contains("maxUnavailable")) // a default of the newer API server
                .map(Difference::program)
                .distinct()
                .toList();
    }
}
