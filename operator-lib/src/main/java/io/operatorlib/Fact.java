package io.operatorlib;

import java.util.Optional;
import java.util.function.Function;

/**
 * The former name of {@link ExternalState}.
 *
 * @deprecated use {@link ExternalState}
 */
@Deprecated(since = "0.1.0")
public sealed interface Fact<F> {

    /**
     * The state is known.
     *
     * @hidden
     */
    record Known<F>(F value) implements Fact<F> {}

    /**
     * The state is unknown.
     *
     * @param why for people, in a few words
     * @param asking whether it is {@linkplain ExternalState.Unknown#pending pending}
     * @hidden
     */
    record Unknown<F>(String why, boolean asking) implements Fact<F> {}

    static <F> Fact<F> known(F value) {
        return new Known<>(value);
    }

    static <F> Fact<F> unknown(String why) {
        return new Unknown<>(why, false);
    }

    /** A state that is not known yet. */
    static <F> Fact<F> asking(String why) {
        return new Unknown<>(why, true);
    }

    default Optional<F> known() {
        return this instanceof Known<F> known ? Optional.of(known.value()) : Optional.empty();
    }

    /** The function's result if the state is known, else the other value. */
    default <R> R orElse(Function<F, R> whenKnown, R whenUnknown) {
        return known().map(whenKnown).orElse(whenUnknown);
    }
}
