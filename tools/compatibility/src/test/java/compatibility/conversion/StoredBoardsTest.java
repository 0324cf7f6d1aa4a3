package compatibility.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Today's conversion reads the annotation of 0.2.0, which has whole bodies, and no record of lists or round trips. */
class StoredBoardsTest {
    /** Each line has an object as 0.2.0 has stored it, and what that release showed of it in v1 and in v2. */
    private static final Path BOARDS = Path.of("src/test/resources/compatibility/conversion/boards-of-0.2.0.jsonl");

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void clientsSeeWhatTheySawBeforeTheUpgrade(String version) throws IOException {
        List<String> lines = Files.readAllLines(BOARDS);

        assertThat(lines).isNotEmpty().allSatisfy(line -> {
            JsonObject recorded = parse(line);
            JsonObject read = parse(new Boards().apply(recorded.get("stored").toString(), version));
            read.remove("metadata");
            assertThat(read).isEqualTo(recorded.get(version));
        });
    }

    private static JsonObject parse(String json) {
        return JsonParser.parseString(json).getAsJsonObject();
    }
}
