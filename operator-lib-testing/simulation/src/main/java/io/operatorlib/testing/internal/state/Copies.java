package io.operatorlib.testing.internal.state;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The random values that stand in several fields in all fault-free runs, such as a password in a Secret and in a
 * connection string. Fields are paired through an index of their words, so the work grows with their total length.
 */
final class Copies {
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]{4,}");

    /** Two texts do not share a word of this length by chance. */
    private static final int DISTINCTIVE = 8;

    /** A field is paired with this many of the fields that have one of its words: the shortest. */
    private static final int SOURCES_PER_WORD = 3;

    /** How much of one field's random content another one has, from least to most. */
    private enum Overlap {
        NONE,
        SOME_WORDS,
        ALL_WORDS,
        WHOLE
    }

    private record Pair(Field source, Field copy) {}

    /** A text in its encodings, and those of its words that are not the same in several runs. */
    private record Content(List<String> forms, Set<String> words, boolean encoded) {
        Overlap in(Content copy) {
            if (forms.stream()
                    .flatMap(form -> Stream.of(form, URLEncoder.encode(form, StandardCharsets.UTF_8)))
                    .anyMatch(form -> !form.isEmpty() && copy.forms.stream().anyMatch(text -> text.contains(form)))) {
                return Overlap.WHOLE;
            }
            if (!words.isEmpty() && copy.words.containsAll(words)) {
                return Overlap.ALL_WORDS;
            }
            // certificates share parts if they were made in the same second
            return !encoded
                            && words.stream()
                                    .anyMatch(word -> word.length() >= DISTINCTIVE && copy.words.contains(word))
                    ? Overlap.SOME_WORDS
                    : Overlap.NONE;
        }
    }

    private final Set<String> constantWords = new HashSet<>();
    private final Map<Pair, Overlap> required = new HashMap<>();

    Copies(List<State> runs, Set<Field> random) {
        var seen = new HashSet<String>();
        for (State run : runs) {
            var words = new HashSet<String>();
            random.forEach(field -> words.addAll(content(run.original(field)).words));
            words.stream().filter(seen::contains).forEach(constantWords::add);
            seen.addAll(words);
        }
        List<Function<Field, Content>> contents =
                runs.stream().map(this::contents).toList();
        List<Field> fields = random.stream()
                .sorted(Comparator.comparingInt((Field field) ->
                                Texts.decoded(runs.get(0).original(field)).length())
                        .thenComparing(field -> !field.isSecret())
                        .thenComparing(Field::toString))
                .toList();
        contents.stream()
                .flatMap(run -> candidates(fields, run).stream())
                .distinct()
                .forEach(pair -> {
                    Overlap least = Collections.min(
                            contents.stream().map(run -> overlap(pair, run)).toList());
                    if (least != Overlap.NONE) {
                        required.put(pair, least);
                    }
                });
    }

    private static Set<Pair> candidates(List<Field> fields, Function<Field, Content> run) {
        var pairs = new HashSet<Pair>();
        var index = new HashMap<String, List<Field>>();
        for (Field field : fields) {
            var parts = new HashSet<>(run.apply(field).words);
            parts.addAll(run.apply(field).forms);
            for (String part : parts) {
                List<Field> sources = index.computeIfAbsent(part, _ -> new ArrayList<>());
                sources.forEach(source -> pairs.add(new Pair(source, field)));
                if (sources.size() < SOURCES_PER_WORD) {
                    sources.add(field);
                }
            }
        }
        return pairs;
    }

    private static Overlap overlap(Pair pair, Function<Field, Content> run) {
        return run.apply(pair.source).in(run.apply(pair.copy));
    }

    private Function<Field, Content> contents(State state) {
        var known = new HashMap<String, Content>();
        return field -> known.computeIfAbsent(state.original(field), this::content);
    }

    private Content content(String original) {
        String plain = Texts.withoutTimes(Texts.decoded(original)).strip();
        String inner = plain.contains("-----BEGIN") ? plain : Texts.partsDecoded(plain);
        return new Content(
                Stream.of(original, plain, inner).distinct().toList(),
                Texts.all(WORD, inner)
                        .filter(word -> !constantWords.contains(word) && !Texts.isNumericTime(word))
                        .collect(Collectors.toSet()),
                inner.contains("-----BEGIN") || inner.startsWith("MII"));
    }

    /** The fields that lack the value which they share with another one in all fault-free runs. */
    List<Difference> differences(State actual) {
        Function<Field, Content> run = contents(actual);
        var found = new ArrayList<Difference>();
        required.forEach((pair, least) -> {
            if (actual.has(pair.source)
                    && actual.has(pair.copy)
                    && overlap(pair, run).compareTo(least) < 0) {
                found.add(new Difference(pair.copy, pair.source.toString(), Difference.UNRELATED));
            }
        });
        found.sort(Comparator.comparing(Difference::expected));
        return found;
    }

    /** The objects that share a value with one of some fields. */
    Set<ObjectId> sharingWith(Predicate<Field> fields) {
        return required.keySet().stream()
                .filter(pair -> fields.test(pair.source) || fields.test(pair.copy))
                .flatMap(pair -> Stream.of(pair.source.object(), pair.copy.object()))
                .collect(Collectors.toSet());
    }
}
