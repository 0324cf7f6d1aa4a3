package testsupport;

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

    /** One of the two sizes, unless the system property sets another. */
    public static int size(String property, int small, int large) {
        return Integer.getInteger(property, size(small, large));
    }
}
