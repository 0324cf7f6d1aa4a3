package io.operatorlib.testing;

import io.operatorlib.testing.internal.CrashPair;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A crash of the operator right before or after one of its effects, or the loss of the reply to it. An effect is a write to
 * the API server or a call that changes an external system.
 *
 * @param effect the number of the effect in this run, from 1
 * @param moment what happens at the effect
 * @param restart how long the operator is down after the crash
 */
public record CrashPoint(int effect, Moment moment, Duration restart) implements InjectionPoint {
    /** What happens at the effect. */
    public enum Moment {
        /** The operator crashes before the effect, which does not take place. */
        BEFORE,
        /** The effect takes place, and the operator crashes before it gets the reply. */
        AFTER,
        /** The effect takes place, and the operator gets no reply. It does not crash. */
        REPLY_LOST
    }

    /** A crash point whose operator restarts immediately. */
    public static CrashPoint of(int effect, Moment moment) {
        return new CrashPoint(effect, moment, Duration.ZERO);
    }

    /** The crash points of a run with at most one injection point. */
    static List<CrashPoint> in(Optional<InjectionPoint> point) {
        if (point.orElse(null) instanceof CrashPair pair) {
            return List.of(pair.first(), pair.second());
        }
        return point.filter(CrashPoint.class::isInstance).map(CrashPoint.class::cast).stream()
                .toList();
    }

    @Override
    public int number() {
        return effect;
    }

    @Override
    public String description() {
        var down = restart.isZero() ? "" : " and restarted after " + restart.toSeconds() + " s";
        return switch (moment) {
            case BEFORE -> "the operator crashed before effect " + effect + down;
            case AFTER -> "the operator crashed after effect " + effect + down;
            case REPLY_LOST -> "the operator got no reply to effect " + effect;
        };
    }

    @Override
    public String toString() {
        return effect + ":" + moment + (restart.isZero() ? "" : ":" + restart);
    }
}
