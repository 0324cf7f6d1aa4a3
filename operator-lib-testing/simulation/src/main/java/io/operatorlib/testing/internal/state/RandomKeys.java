package io.operatorlib.testing.internal.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The maps and lists of one object in which fault-free runs have different keys. */
final class RandomKeys {
    /** A part of a path that not all runs have, and the path before it. */
    private record Key(String parent, String name) {}

    private final Set<String> inAllRuns = new HashSet<>();
    private final Set<String> varyingParents = new HashSet<>();
    private final Set<String> randomParents = new HashSet<>();
    private final Set<Key> optional = new HashSet<>();

    /** @param runs the paths of the same object in several runs */
    RandomKeys(List<Set<String>> runs) {
        inAllRuns.addAll(prefixes(runs.get(0)));
        runs.stream().skip(1).forEach(paths -> inAllRuns.retainAll(prefixes(paths)));
        var byParent = new HashMap<String, List<Set<String>>>();
        for (int run = 0; run < runs.size(); run++) {
            for (Key key : keys(runs.get(run))) {
                optional.add(key);
                varyingParents.add(key.parent);
                byParent.computeIfAbsent(key.parent, _ -> RandomNames.emptySets(runs.size()))
                        .get(run)
                        .add(key.name);
            }
        }
        byParent.forEach((parent, names) -> RandomNames.among(names).forEach(name -> {
            randomParents.add(parent);
            optional.remove(new Key(parent, name));
        }));
    }

    /** Whether a path has a key in a place where the runs differ in their keys, for whatever reason. */
    boolean varies(String path) {
        return key(path).filter(key -> varyingParents.contains(key.parent)).isPresent();
    }

    /** Whether a path has a key in a place where each run has its own. */
    boolean isRandom(String path) {
        return key(path).filter(this::isRandom).isPresent();
    }

    private boolean isRandom(Key key) {
        return randomParents.contains(key.parent) && !optional.contains(key);
    }

    /** The number of random keys in each place that can have some. */
    Map<String, Integer> count(Set<String> paths) {
        var counts = new HashMap<String, Integer>();
        randomParents.forEach(parent -> counts.put(parent, 0));
        keys(paths).stream().filter(this::isRandom).forEach(key -> counts.merge(key.parent, 1, Integer::sum));
        return counts;
    }

    private Set<Key> keys(Set<String> paths) {
        return paths.stream().flatMap(path -> key(path).stream()).collect(Collectors.toSet());
    }

    private Optional<Key> key(String path) {
        String parent = "";
        for (String prefix : prefixesOf(path)) {
            if (!inAllRuns.contains(prefix)) {
                return Optional.of(new Key(parent, prefix.substring(parent.length())));
            }
            parent = prefix;
        }
        return Optional.empty();
    }

    private static Set<String> prefixes(Set<String> paths) {
        return paths.stream().flatMap(path -> prefixesOf(path).stream()).collect(Collectors.toSet());
    }

    private static List<String> prefixesOf(String path) {
        return IntStream.rangeClosed(1, path.length())
                .filter(end -> end == path.length() || path.charAt(end) == '.' || path.charAt(end) == '[')
                .mapToObj(end -> path.substring(0, end))
                .toList();
    }
}
