package testsupport;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reduces a generated input that fails a test to the parts that the failure needs. */
public final class Shrinker {
    private Shrinker() {}

    /**
     * Returns an input that fails, and has no smaller variant that fails.
     *
     * @param smaller lists the variants of an input that lack one part
     */
    public static <T> T shrink(T failing, Function<T, List<T>> smaller, Predicate<T> fails) {
        T least = failing;
        List<T> candidates = smaller.apply(least);
        int next = 0;
        for (int inVain = 0; inVain < candidates.size(); ) {
            next %= candidates.size();
            if (fails.test(candidates.get(next))) {
                // goes on at the same position, because the earlier parts were just found to be needed
                least = candidates.get(next);
                candidates = smaller.apply(least);
                inVain = 0;
            } else {
                next++;
                inVain++;
            }
        }
        return least;
    }
}
