package testsupport;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The sizes of samples of seeds, crash points and generated inputs. {@code mvn verify} takes the small size, and the
 * profile {@code large} the large one. Mark each test class that asks with {@link Sampled}.
 */
public final class Samples {
    /** Whether the large samples run. */
    public static final boolean LARGE = Boolean.getBoolean("operatorlib.samples.large");

    private Samples() {}

    /** One of the two sizes. */
    public static int size(int small, int large) {
        return LARGE ? large : small;
    }

    /** All cases in the large sample; in the small one, every n-th from the first. */
    public static <T> List<T> everyNth(int n, List<T> cases) {
        return IntStream.range(0, cases.size())
                .filter(i -> LARGE || i % n == 0)
                .mapToObj(cases::get)
                .toList();
    }

    /** One of the two sizes, unless the system property sets another. */
    public static int size(String property, int small, int large) {
        return Integer.getInteger(property, size(small, large));
    }
}
