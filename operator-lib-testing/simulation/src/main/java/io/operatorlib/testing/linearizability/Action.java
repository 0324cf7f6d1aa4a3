package io.operatorlib.testing.linearizability;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An operation on a register, together with its answer. A register, for example a key of etcd, has a text as its value, or
 * null if it was never written or was deleted.
 */
public sealed interface Action {

    /** Whether a register with this value could have given the answer. */
    boolean fits(@Nullable String held);

    /** The value of a register after the operation, if this was its value before. */
    @Nullable
    String after(@Nullable String held);

    /** A read, with the value that it returned. */
    record Read(@Nullable String found) implements Action {
        @Override
        public boolean fits(@Nullable String held) {
            return Objects.equals(held, found);
        }

        @Override
        public @Nullable String after(@Nullable String held) {
            return held;
        }
    }

    /** An unconditional write, or a deletion if the value is null. */
    record Write(@Nullable String value) implements Action {
        @Override
        public boolean fits(@Nullable String held) {
            return true;
        }

        @Override
        public @Nullable String after(@Nullable String held) {
            return value;
        }
    }

    /** A successful compare-and-swap: the register had the expected value, and has the new one now. */
    record Swapped(@Nullable String expected, @Nullable String value) implements Action {
        @Override
        public boolean fits(@Nullable String held) {
            return Objects.equals(held, expected);
        }

        @Override
        public @Nullable String after(@Nullable String held) {
            return value;
        }
    }

    /** A failed compare-and-swap: the register did not have the expected value. */
    record NotSwapped(@Nullable String expected) implements Action {
        @Override
        public boolean fits(@Nullable String held) {
            return !Objects.equals(held, expected);
        }

        @Override
        public @Nullable String after(@Nullable String held) {
            return held;
        }
    }
}
