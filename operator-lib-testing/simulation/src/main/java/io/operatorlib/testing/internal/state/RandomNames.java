package io.operatorlib.testing.internal.state;

import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names that fault-free runs show to be random. A name is random only if another run has a different one in its
 * place. An object that is merely missing from a run keeps its name.
 */
final class RandomNames {
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]+");

    private final Set<ObjectId> stable = new HashSet<>();
    private final Set<ObjectId> patterns = new HashSet<>();

    RandomNames(List<Snapshot> faultFree) {
        var byKind = new HashMap<ObjectId, List<Set<String>>>();
        for (int run = 0; run < faultFree.size(); run++) {
            for (JsonObject object : faultFree.get(run).objects()) {
                ObjectId id = ObjectId.patternOf(object);
                stable.add(id);
                byKind.computeIfAbsent(id.with("", 1), _ -> emptySets(faultFree.size()))
                        .get(run)
                        .add(id.name());
            }
        }
        byKind.forEach(this::learn);
    }

    static List<Set<String>> emptySets(int count) {
        return Stream.<Set<String>>generate(HashSet::new).limit(count).toList();
    }

    private void learn(ObjectId kind, List<Set<String>> runs) {
        Set<String> random = among(runs);
        List<Set<String>> possible = runs.stream()
                .map(names -> names.stream()
                        .filter(random::contains)
                        .flatMap(RandomNames::patternsOf)
                        .collect(Collectors.toSet()))
                .filter(found -> !found.isEmpty())
                .toList();
        for (String name : random) {
            stable.remove(kind.with(name, 1));
            patternsOf(name)
                    .filter(pattern -> possible.stream().allMatch(run -> run.contains(pattern)))
                    .findFirst()
                    .ifPresent(pattern -> patterns.add(kind.with(pattern, 1)));
        }
    }

    /** The random ones among the names, or keys, that each run has in one place. */
    static Set<String> among(List<Set<String>> runs) {
        var counts = new HashMap<String, Integer>();
        runs.forEach(names -> names.forEach(name -> counts.merge(name, 1, Integer::sum)));
        counts.values().removeIf(count -> count == runs.size());
        Predicate<String> unique = name -> counts.getOrDefault(name, 0) == 1;
        boolean severalUnique =
                runs.stream().filter(names -> names.stream().anyMatch(unique)).count() > 1;
        // two runs can agree on a name that is made from the time
        List<Set<String>> shapes = runs.stream()
                .map(names -> names.stream()
                        .filter(counts::containsKey)
                        .map(RandomNames::shape)
                        .collect(Collectors.toSet()))
                .toList();
        return counts.keySet().stream()
                .filter(name -> (severalUnique && unique.test(name))
                        || shapes.stream().allMatch(run -> run.contains(shape(name))))
                .collect(Collectors.toSet());
    }

    private static String shape(String name) {
        return WORD.matcher(name).replaceAll(word -> Texts.hasDigit(word.group()) ? "*" : word.group());
    }

    /** For {@code db-key-7f} these are {@code db-key-*}, {@code db-*} and {@code *}. Digits can be part of a time. */
    private static Stream<String> patternsOf(String name) {
        return IntStream.iterate(name.length(), end -> end >= 0, end -> end - 1)
                .filter(end -> end == 0 || name.charAt(end - 1) == '-')
                .mapToObj(end -> name.substring(0, end) + "*")
                .filter(pattern -> !Texts.hasDigit(pattern));
    }

    /** The ID with {@code *} for the random part of its name, if it has one. */
    ObjectId pattern(ObjectId id) {
        if (patterns.isEmpty() || stable.contains(id.with(id.name(), 1))) {
            return id;
        }
        return patternsOf(id.name())
                .map(pattern -> id.with(pattern, 1))
                .filter(patterns::contains)
                .findFirst()
                .orElse(id);
    }
}
