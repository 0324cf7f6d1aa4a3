package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CachedResultsTest {
    @Test
    void resultsAreRestoredOnlyForTheSameBuildAndTheSamePrograms(@TempDir Path folder) throws IOException {
        Path checkout = folder.resolve("checkout-1");
        List<Path> sources = List.of(Files.writeString(folder.resolve("Parts.java"), "one part"));
        Path restored = folder.resolve("restored.txt");
        CachedResults.of(checkout, sources, Map.of())
                .store(Files.writeString(folder.resolve("before.txt"), "apply\t{}"));

        assertThat(CachedResults.of(checkout, sources, Map.of()).restore(restored))
                .isTrue();
        assertThat(restored).hasContent("apply\t{}");
        assertThat(CachedResults.of(folder.resolve("checkout-2"), sources, Map.of())
                        .restore(restored))
                .isFalse();
        assertThat(CachedResults.of(checkout, sources, Map.of("every", "2")).restore(restored))
                .isFalse();

        Files.writeString(sources.get(0), "two parts");
        assertThat(CachedResults.of(checkout, sources, Map.of()).restore(restored))
                .isFalse();
    }
}
