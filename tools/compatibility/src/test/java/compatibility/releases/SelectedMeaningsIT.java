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
    void theVariableChangesEachProgramOfTheLastRelease() throws IOException {
        assertThat(findChangedPrograms(Releases.last(), "0.2.0")).containsExactly(PROGRAMS.split("; "));
    }

    @Test
    @Slow
    void byDefaultEachProgramDiffers() throws IOException {
        assertThat(findChangedPrograms(Releases.named("0.2.0"), "")).containsExactly(PROGRAMS.split("; "));
    }

    @Test
    @Slow
    void withTheVariableNoProgramDiffers() throws IOException {
        assertThat(findChangedPrograms(Releases.named("0.2.0"), "0.2.0")).isEmpty();
    }

    private List<String> findChangedPrograms(Releases.Release release, String compatibility) throws IOException {
        var comparison =
                new Comparison(release, Map.of(Comparison.OPTIONS + "replay", PROGRAMS), compatibility, folder, folder);
        return comparison.findDifferences().stream()
                .flatMap(List::stream)
                .filter(difference ->
                        !difference.text().contains("maxUnavailable")) // a default of the newer API server
                .map(Difference::program)
                .distinct()
                .toList();
    }
}
