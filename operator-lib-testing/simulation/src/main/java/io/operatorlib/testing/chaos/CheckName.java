package io.operatorlib.testing.chaos;

import com.google.common.base.CaseFormat;
import io.operatorlib.testing.internal.BlindSpot;
import io.operatorlib.testing.internal.injection.InjectionRuns;
import java.util.List;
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
    SLOW_ROLLOUTS,
    SCALE_DOWNS,
    UNREADY_PODS,
    ACCEPTED_NAMES,
    SENT_SECRETS,
    LONG_OUTAGES,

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
        return compareTo(LONG_OUTAGES) <= 0;
    }

    boolean hasExemptions() {
        return isRule() || this == OUTAGES;
    }

    /** The system property with the names of the only checks to run, between commas. */
    static final String SELECTED = "operatorlib.chaos.checks";

    /** The part of a budget that this check gets, relative to others. A check with several kinds of runs finds several kinds of bugs. */
    int weight() {
        return switch (this) {
            case CRASH_POINTS, USER_ACTIONS, NEIGHBOURS -> 4;
            case OUTAGES, SPEC_EDITS -> 2;
            default -> 1;
        };
    }

    /** The checks in {@link #SELECTED}, in their usual order; none if the property is not set. */
    static List<CheckName> readSelected() {
        return Stream.of(System.getProperty(SELECTED, "").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(name -> find(name, "check", List.of(values())))
                .distinct()
                .sorted()
                .toList();
    }

    /** @param noun what all of these are, for the message of an unknown name */
    static CheckName find(String name, String noun, List<CheckName> all) {
        return all.stream()
                .filter(one -> one.toString().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no " + noun + " \"" + name + "\", only " + all));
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
