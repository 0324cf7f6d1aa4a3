package io.operatorlib;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of an external system as it was last polled: known, or unknown with a reason. Unknown never means absent: a
 * system that does not answer may have any state.
 *
 * <pre>{@code
 * if (seen.externalState(DnsRecord.class) instanceof ExternalState.Unknown<DnsRecord> unknown) {
 *     return plan.condition(Condition.unknown(Condition.READY, "DnsUnknown", unknown.reason()));
 * }
 * }</pre>
 *
 * @param <E> the type that describes the state
 */
public sealed interface ExternalState<E> {

    /** The state is known. */
    record Known<E>(E value) implements ExternalState<E> {}

    /**
     * The state is unknown.
     *
     * @param reason for people, in a few words. Programs decide by {@link Observed#whyUnknown}
     * @param pending whether the first poll since the start, the last external action or the last change of the spec has not
     *     ended yet. Its result triggers a reconcile, so there is nothing to report until then
     */
    record Unknown<E>(String reason, boolean pending) implements ExternalState<E> {}

    /**
     * Why a state is unknown, for programs.
     *
     * <pre>{@code
     * boolean refused = seen.whyUnknown(Tenant.class)
     *         .flatMap(cause -> cause.thrown(LoginException.class))
     *         .isPresent();
     * }</pre>
     *
     * @param exception what the source has thrown; null if it has not
     */
    record Cause(Type type, @Nullable Throwable exception) {
        /** Exceptions can be each other's causes. */
        private static final int LONGEST_CHAIN = 16;

        /** The kinds of causes. Later releases may add others. */
        public enum Type {
            /** Pending: the first poll has not ended. */
            NOT_POLLED,
            /** Pending: no poll has ended since the last external action. */
            ACTION_RAN,
            /** Pending: no poll has ended since the spec has changed. */
            SPEC_CHANGED,
            /** The poll has exceeded its deadline. */
            TIMEOUT,
            /** The source has thrown an exception, or has returned null. */
            SOURCE_FAILED,
            /** The source of {@link Controller#reads} has thrown because the last object that it asked for does not exist. */
            NOT_FOUND,
            /** The operator may not get an object for {@link Controller#reads}. */
            FORBIDDEN,
            /** A request for {@link Controller#reads} has failed in another way. */
            REQUEST_FAILED,
            /** The source was not called, because something is missing that it needs: see {@link Controller#pollsOnlyWhen}. */
            NOT_DUE
        }

        /** A cause without an exception. */
        public static Cause of(Type type) {
            return new Cause(type, null);
        }

        /** The cause for a source that has thrown this. */
        public static Cause of(Throwable exception) {
            return new Cause(Type.SOURCE_FAILED, exception);
        }

        /** The exception, or the first of its causes, that has this class. */
        public <X extends Throwable> Optional<X> thrown(Class<X> wanted) {
            return Stream.iterate(exception, Objects::nonNull, Throwable::getCause)
                    .limit(LONGEST_CHAIN)
                    .filter(wanted::isInstance)
                    .map(wanted::cast)
                    .findFirst();
        }
    }

    /** A known state. */
    static <E> ExternalState<E> known(E value) {
        return new Known<>(value);
    }

    /** An unknown state, because a poll has failed. */
    static <E> ExternalState<E> unknown(String reason) {
        return new Unknown<>(reason, false);
    }

    /** A state that is not known yet. */
    static <E> ExternalState<E> pending(String reason) {
        return new Unknown<>(reason, true);
    }

    /** The state, if it is known. */
    default Optional<E> known() {
        return this instanceof Known<E> known ? Optional.of(known.value()) : Optional.empty();
    }
}
