package io.operatorlib.internal.engine.attempt;

import io.operatorlib.Meta;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of one reconcile attempt.
 *
 * @param end how the attempt ended
 * @param observed the metadata of the resource as it was observed; empty where it was not observed
 * @param planned the steps of the plan with their states, as text
 * @param effects the steps that changed something, as text
 */
public record ReconcileResult(End end, Optional<Meta> observed, List<String> planned, List<String> effects) {

    /** How a reconcile attempt ended. */
    public sealed interface End {
        /**
         * The plan was carried out.
         *
         * @param requeueAfter when to reconcile again although nothing has changed, if the plan asks for that
         * @param repeatAfter when to try again what was left out of the plan, if anything was
         */
        record Done(Optional<Duration> requeueAfter, Optional<Duration> repeatAfter) implements End {
            /** The end of a plan that was carried out as a whole. */
            public Done(Optional<Duration> requeueAfter) {
                this(requeueAfter, Optional.empty());
            }
        }

        /** Something failed. */
        record Failed(Failure failure, Optional<Duration> requeueAfter) implements End {
            public Failed(Failure failure) {
                this(failure, Optional.empty());
            }
        }

        /** The plan was based on an observation that is out of date. Nothing has failed. */
        record Stale(String reason) implements End {}

        /** The caches do not show the last writes for this resource yet, so it was not observed. */
        record AwaitingWrites() implements End {}

        /**
         * Only our own writes have caused this attempt, and the ones before it did nothing but repeat theirs; or the CRD
         * is incomplete. The attempt comes later, and has observed nothing.
         */
        record Delayed(Duration time) implements End {}

        /** The resource does not exist. */
        record Gone() implements End {}

        /** The end in one word, for logs and traces. */
        default String word() {
            return switch (this) {
                case Done _ -> "done";
                case Stale _ -> "out_of_date";
                case AwaitingWrites _ -> "waiting_for_own_writes";
                case Delayed _ -> "delayed";
                case Gone _ -> "gone";
                case Failed _ -> "failed";
            };
        }
    }

    /** The result of an attempt that planned nothing and changed nothing. */
    public static ReconcileResult of(End end) {
        return new ReconcileResult(end, Optional.empty(), List.of(), List.of());
    }

    public ReconcileResult withEnd(End other) {
        return new ReconcileResult(other, observed, planned, effects);
    }

    /** This result with one more effect. */
    public ReconcileResult withEffect(String effect) {
        return new ReconcileResult(
                end,
                observed,
                planned,
                Stream.concat(effects.stream(), Stream.of(effect)).toList());
    }

    /**
     * This result where the status could not be written. A failure of the plan remains the result, but is retried after
     * the back-off however long it would have waited otherwise, because the user cannot see it yet.
     *
     * @param problem what became of the status write
     */
    public ReconcileResult withoutStatus(End problem) {
        return withEnd(
                end instanceof End.Failed failed
                        ? new End.Failed(failed.failure().soon())
                        : problem);
    }
}
