package io.operatorlib.etcd.sim.mistakes.cases;

import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A cluster in a state, a wrong edit, and its repair.
 *
 * @param reverts whether the user restores the earlier spec, or writes what was meant
 */
public record Case(Phase phase, int size, boolean volumes, WrongEdit edit, boolean reverts) {
    /** The release of etcd with which each cluster starts. */
    public static final String VERSION = "3.6.18";

    /** The system property that selects cases by their names, and the beginning of the other properties. */
    public static final String PROPERTY = "operatorlib.mistakes";

    /** The cases in whose names a regular expression is found, shuffled so that every n-th is a fair sample. */
    public static List<Case> matching(String regex) {
        var pattern = Pattern.compile(regex);
        return all().filter(one -> pattern.matcher(one.toString()).find())
                .sorted(Comparator.comparing(
                        one -> UUID.nameUUIDFromBytes(one.toString().getBytes(StandardCharsets.UTF_8))))
                .toList();
    }

    public static Case named(String name) {
        return all().filter(one -> one.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no case " + name));
    }

    private static Stream<Case> all() {
        var cases = new ArrayList<Case>();
        for (var phase : Phase.values()) {
            for (var edit : WrongEdits.STORED) {
                for (int size : List.of(1, 3)) {
                    for (boolean volumes : List.of(true, false)) {
                        cases.add(new Case(phase, size, volumes, edit, true));
                        cases.add(new Case(phase, size, volumes, edit, false));
                    }
                }
            }
        }
        return cases.stream().filter(Case::isPossible);
    }

    private boolean isPossible() {
        var wrong = edit.wrong().json();
        boolean emptyDir = Json.at(wrong, "storage", "emptyDir") != null;
        return Json.number(0, wrong, "size") != size
                && (volumes || !edit.given().has("storage"))
                && switch (phase) {
                    case HIBERNATED, HIBERNATING -> volumes && !emptyDir;
                    // these edits are wrong only for data that exists
                    case BOOTSTRAPPING -> !edit.dependsOnData() && !wrong.has("upgradeBackup");
                    default -> true;
                };
    }

    /** Tells whether the state has a fault that only the user ends, and behind which a rollout may wait. */
    boolean hasLastingFault() {
        return phase == Phase.FULL || phase == Phase.NO_QUORUM || (phase == Phase.CORRUPT && size == 1);
    }

    /** Tells whether an operator can keep the cluster readable in spite of the mistake. */
    boolean canServe() {
        // the pod of an only member has to go before the next one can try its volume
        boolean losesOnlyPod = size == 1
                && volumes
                && edit.fate().breaksPod()
                && !edit.wrong().json().has("storage");
        return !losesOnlyPod
                && switch (phase) {
                    case BOOTSTRAPPING, HIBERNATED, NO_QUORUM -> false;
                    case CORRUPT -> size > 1;
                    // restored members admit no client before declared authentication is on
                    case RESTORING -> !edit.wrong().json().has("authentication");
                    case ROLLING -> size > 1 || edit.fate() != Fate.PAUSED;
                    default -> true;
                };
    }

    /** The name, for example {@code no-quorum/3/volumes/flag-typo/revert}. */
    @Override
    public String toString() {
        return String.join(
                "/",
                phase.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                String.valueOf(size),
                volumes ? "volumes" : "emptydir",
                edit.name(),
                reverts ? "revert" : "correct");
    }
}
