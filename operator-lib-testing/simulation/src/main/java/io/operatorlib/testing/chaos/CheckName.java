package io.operatorlib.testing.chaos;

import com.google.common.base.CaseFormat;
import io.operatorlib.testing.internal.BlindSpot;
import io.operatorlib.testing.internal.InjectionRuns;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All {@link Checks}, the cheap ones first. Users write their names, so these never change.
 *
 * <p>The list begins with the <em>rules</em>. A rule judges a single run by what Kubernetes would do with its objects, and a
 * scenario can {@linkplain ChaosScenario#exempt exempt} one object from it.
 */
enum CheckName {
    LINKS,
    START_ORDER,
    IGNORED_FIELDS,
    IMMUTABLE_FIELDS,
    ENDPOINTS,
    MOUNTED_FILES,
    LOST_STATUS,
    REGENERATED_SECRETS,
    BUSY_OBJECTS,
    REPEATED_EDITS,
    MISSING_REFERENCES,
    FAILED_JOBS,
    DELETED_JOBS,

    CONVERSIONS,
    WIRING,
    LATE_REFERENCES,
    DELETED_REFERENCES,
    RENAMES,
    LEFTOVERS,
    DRIFT,
    FRESH_STARTS,
    EDITED_REFERENCES,
    SPEC_EDITS,
    EARLY_DELETIONS,
    USER_ACTIONS,
    OUTAGES,
    NEIGHBOURS,
    CRASH_POINTS,
    MISSED_EVENTS,
    OVERTAKING_EDITS,
    RANDOM_FAULTS;

    boolean isRule() {
        return compareTo(DELETED_JOBS) <= 0;
    }

    /** The check whose failure has printed the replay option of this JVM; empty if there is none for the scenario. */
    static Optional<CheckName> findReplayed(String scenario) {
        String point = System.getProperty(InjectionRuns.REPLAY, "");
        if (point.startsWith(scenario + "/") && point.indexOf(':', scenario.length()) > 0) {
            return Optional.of(
                    Stream.of(BlindSpot.Way.values()).anyMatch(way -> point.endsWith(":" + way))
                            ? MISSED_EVENTS
                            : CRASH_POINTS);
        }
        return Stream.of(values())
                .filter(check -> check.replaySuffixes()
                        .anyMatch(
                                suffix -> Chaos.replayedSeed(scenario + suffix).isPresent()))
                .findFirst();
    }

    private Stream<String> replaySuffixes() {
        return switch (this) {
            case RANDOM_FAULTS -> Stream.of("");
            case FRESH_STARTS -> Stream.of(Chaos.FRESH_STARTS);
            case OVERTAKING_EDITS -> Stream.of(Chaos.OVERTAKING_EDITS);
            case NEIGHBOURS -> Stream.of(Neighbour.values()).map(kind -> "/" + kind);
            case USER_ACTIONS -> Stream.of(UserAction.values()).map(kind -> "/" + kind);
            default -> Stream.of("/" + this);
        };
    }

    @Override
    public String toString() {
        return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, name());
    }
}
