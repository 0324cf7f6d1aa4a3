package io.operatorlib.testing.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the maps of an object whose keys are random: those in which runs without faults have different keys. Their keys
 * cannot be compared.
 */
public final class RandomKeys {
    private static final Pattern SEPARATOR = Pattern.compile("(?=[.\\[])");

    private final List<Set<String>> known = new ArrayList<>();
    private final Set<String> random = new TreeSet<>();

    /** @param runs the paths of the same object in several runs */
    public RandomKeys(List<Set<String>> runs) {
        for (var paths : runs) {
            var prefixes = new TreeSet<String>();
            paths.forEach(path -> prefixes.addAll(prefixes(path)));
            known.add(prefixes);
        }
        runs.forEach(paths -> paths.forEach(path -> random.add(parentOfUnknown(path))));
        random.remove(IN_ALL_RUNS);
    }

    /** The result for a path that exists in all runs. */
    private static final String IN_ALL_RUNS = "\n";

    /** Whether a path has a random key, so that another run could have had it. */
    public boolean isRandom(String path) {
        return random.contains(parentOfUnknown(path));
    }

    /** The longest prefix of a path that all runs have, if not all of them have the whole path. */
    private String parentOfUnknown(String path) {
        var parent = "";
        for (var prefix : prefixes(path)) {
            if (!known.stream().allMatch(run -> run.contains(prefix))) {
                return parent;
            }
            parent = prefix;
        }
        return IN_ALL_RUNS;
    }

    private static List<String> prefixes(String path) {
        var prefixes = new ArrayList<String>();
        var text = new StringBuilder();
        for (var part : SEPARATOR.split(path)) {
            prefixes.add(text.append(part).toString());
        }
        return prefixes;
    }
}
