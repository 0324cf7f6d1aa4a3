package compatibility.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Sampled;
import testsupport.Samples;

/** Clients see the same of a large object, of which only a part is preserved, as of a small one, which is preserved whole. */
@Sampled
class LargeObjectsTest {
    private static final Boards WEBHOOK = new Boards();

    /** Less than one text. */
    private static final int ROOM = 5000;

    static LongStream seeds() {
        return LongStream.range(0, Samples.size("operatorlib.boards", 4, 20));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noTextThatBothVersionsHaveNeedsRoomInTheAnnotations(long seed) {
        assertThat(new BoardHistory(seed, ROOM + 1, false).play(WEBHOOK, 256 * 1024 - ROOM))
                .containsExactlyElementsOf(new BoardHistory(seed, 0, false).play(WEBHOOK, 0));
    }
}
