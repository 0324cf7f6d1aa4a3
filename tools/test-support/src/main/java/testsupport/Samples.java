package testsupport;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The sizes of samples of seeds, crash points and generated inputs. The gate takes the small size, and the
 * profile {@code large} the large one. Mark each test that asks for a size with {@link Sampled}.
 */
public final class Samples {
    /** Whether the large samples run. */
    public static final boolean LARGE = Boolean.getBoolean("operatorlib.samples.large");

    /** A replay, or a search that a person has asked for, must not miss its case. */
    private static final boolean ALL_CASES = LARGE
            || Stream.of("sim.replay", "chaos.replay", "sim.every", "sim.story")
                    .anyMatch(name -> System.getProperty("operatorlib." + name) != null);

    private Samples() {}

    /** One of the two sizes. */
    public static int size(int small, int large) {
        return LARGE ? large : small;
    }

    /** All cases in the large sample and in a replay; in the small one, every n-th from the first. */
    public static <T> List<T> everyNth(int n, List<T> cases) {
        return IntStream.range(0, cases.size())
                .filter(i -> ALL_CASES || i % n == 0)
                .mapToObj(cases::get)
                .toList();
    }

    /** One of the two sizes, unless the system property sets another. */
    public static int size(String property, int small, int large) {
        return Integer.getInteger(property, size(small, large));
    }

    /** The seed with which a generator begins. {@code tools/nightly --minutes} sets a new one for each run. */
    public static long firstSeed(long usual) {
        return Long.getLong("operatorlib.seeds.first", usual);
    }

    /** Consecutive seeds, from the {@linkplain #firstSeed first} on. */
    public static LongStream seeds(long usualFirst, long count) {
        return LongStream.range(firstSeed(usualFirst), firstSeed(usualFirst) + count);
    }
}
