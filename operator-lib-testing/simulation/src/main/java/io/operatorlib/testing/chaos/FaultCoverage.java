package io.operatorlib.testing.chaos;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Counts which kinds of writes an operator attempted during which faults and edits. For one thread. */
final class FaultCoverage {
    private static final Map<String, String> VERBS =
            Map.of("POST", "create", "PUT", "replace", "PATCH", "patch", "DELETE", "delete");

    private final Map<String, Map<String, Integer>> counts = new TreeMap<>();
    private final Map<String, Integer> total = new TreeMap<>();
    private final Map<String, Integer> planned = new TreeMap<>();
    private final Map<String, Integer> injected = new TreeMap<>();

    /** Counts a fault of a schedule, and whether it found something to affect. */
    void planned(String fault, boolean wasInjected) {
        planned.merge(fault, 1, Integer::sum);
        injected.merge(fault, wasInjected ? 1 : 0, Integer::sum);
    }

    private static int sum(Map<String, Integer> counts) {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Counts the writes during a fault or an edit; for one that does not last, those of the time that is drawn for it. */
    void count(String during, List<String> effects) {
        var kinds = counts.computeIfAbsent(during, _ -> new TreeMap<>());
        effects.forEach(effect -> kinds.merge(kind(effect), 1, Integer::sum));
    }

    /** Counts all writes of a run. */
    void countAll(List<String> effects) {
        effects.forEach(effect -> total.merge(kind(effect), 1, Integer::sum));
    }

    /** The kind of a write: the verb of a request, or the first two words of an external action. */
    static String kind(String effect) {
        var words = effect.split("[ ?]");
        var verb = VERBS.get(words[0]);
        if (verb == null) {
            return words[0] + (words.length > 1 ? " " + words[1] : "");
        }
        return words[1].endsWith("/status") ? "status" : verb;
    }

    /** Adds the counts of another run. */
    void add(FaultCoverage other) {
        other.counts.forEach((during, kinds) -> {
            var own = counts.computeIfAbsent(during, _ -> new TreeMap<>());
            kinds.forEach((kind, count) -> own.merge(kind, count, Integer::sum));
        });
        other.planned.forEach((fault, count) -> planned.merge(fault, count, Integer::sum));
        other.injected.forEach((fault, count) -> injected.merge(fault, count, Integer::sum));
        other.total.forEach((kind, count) -> total.merge(kind, count, Integer::sum));
    }

    /**
     * A table with a row for each fault and each edit, and a column for each kind of write. A combination that did not occur
     * has a letter for the reason why it cannot, or a dash if it can. The first line and the last column compare the
     * planned faults with those that found something to affect.
     *
     * @param faults the scenario's faults
     */
    <W> String table(List<Fault<W>> faults) {
        var text = new StringBuilder(sum(planned) + " faults planned, " + sum(injected) + " injected\n");
        row(text, "during", "injected", List.copyOf(kinds()));
        row(text, "the whole run", "", kinds().stream().map(this::total).toList());
        var letters = new LinkedHashMap<String, String>();
        var byName = new TreeMap<String, Fault<W>>();
        faults.forEach(fault -> byName.put(fault.name(), fault));
        byName.forEach((name, fault) -> row(
                text,
                name,
                injected.getOrDefault(name, 0) + " of " + planned.getOrDefault(name, 0),
                kinds().stream().map(kind -> cell(fault, kind, letters)).toList()));
        counts.keySet().stream()
                .filter(during -> !byName.containsKey(during))
                .forEach(edit -> row(
                        text,
                        edit,
                        "",
                        kinds().stream().map(kind -> number(count(edit, kind))).toList()));
        letters.forEach(
                (why, letter) -> text.append(letter).append(": ").append(why).append('\n'));
        return text + "-: did not occur with these seeds";
    }

    private static void row(StringBuilder text, String name, String injected, List<String> cells) {
        text.append(String.format("%-42s", name));
        cells.forEach(cell -> text.append(String.format(" %12s", cell)));
        text.append(String.format(" %12s", injected).stripTrailing()).append('\n');
    }

    private <W> String cell(Fault<W> fault, String kind, Map<String, String> letters) {
        int count = count(fault.name(), kind);
        var why = whyNot(fault, kind);
        return count > 0 || why.isEmpty()
                ? number(count)
                : letters.computeIfAbsent(why.get(), _ -> String.valueOf((char) ('a' + letters.size())));
    }

    private static String number(int count) {
        return count == 0 ? "-" : String.valueOf(count);
    }

    /** The combinations of a fault and a kind of write that are possible and did not occur. */
    <W> List<String> missing(List<Fault<W>> faults) {
        var missing = new ArrayList<String>();
        for (var fault : faults) {
            kinds().stream()
                    .filter(kind -> count(fault.name(), kind) == 0
                            && whyNot(fault, kind).isEmpty())
                    .forEach(kind -> missing.add(fault.name() + " × " + kind));
        }
        return missing;
    }

    private Set<String> kinds() {
        var kinds = counts.values().stream()
                .flatMap(row -> row.keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        kinds.addAll(total.keySet());
        return kinds;
    }

    private String total(String kind) {
        return number(total.getOrDefault(kind, 0));
    }

    private int count(String during, String kind) {
        return counts.getOrDefault(during, Map.of()).getOrDefault(kind, 0);
    }

    private static <W> Optional<String> whyNot(Fault<W> fault, String kind) {
        return fault.whyNot(kind, kind.equals("status") || VERBS.containsValue(kind));
    }
}
