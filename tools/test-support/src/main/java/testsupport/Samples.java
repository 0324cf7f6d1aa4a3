package testsupport;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The sizes of samples of seeds, crash points and generated inputs. {@code mvn verify} takes the small size, and the
 * profile {@code large} the large one. Mark each test class that asks with {@link Sampled}.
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
}
