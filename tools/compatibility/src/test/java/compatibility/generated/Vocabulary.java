package compatibility.generated;

import com.google.gson.JsonObject;
import compatibility.generated.App.Part;
import compatibility.generated.App.Spec;
import compatibility.generated.App.Status;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words of which programs consist. A program is a line such as {@code generate waiting:job prune @restarted}: the parts of its
 * plan, each with an optional join, and then its circumstances. A word such as {@code +polls} is a declaration of the controller.
 */
final class Vocabulary {
    /** How a part is added to the plan so far. */
    interface Join {
        Plan<Status> add(Plan<Status> plan, Plan<Status> part, Observed<Spec, Status> seen);
    }

    final Map<String, Part> parts = new LinkedHashMap<>();
    final Map<String, Join> joins = new LinkedHashMap<>();
    final Map<String, Consumer<ProgramRun>> circumstances = new LinkedHashMap<>();

    /** What the controller has to declare for a part. Several parts may share one. */
    final Map<String, Consumer<ProgramRun>> prerequisites = new LinkedHashMap<>();

    /** The calls of {@code Controller}, each with the steps that show its effect. They are paired only with each other. */
    final Map<String, Consumer<ProgramRun>> declarations = new LinkedHashMap<>();

    /** The words that the rules of 0.2 refuse. */
    final Set<String> needDefaults = new HashSet<>();

    /** Each program runs without defaults, and with each of these. */
    final Map<String, Consumer<ProgramRun>> defaults = new LinkedHashMap<>();

    /** For the words before a seed, the method of the release's own generator that draws the history. */
    final Map<String, String> histories = new LinkedHashMap<>(Map.of("history ", "seeded"));

    /** The programs that are sequences of releases, by name. Each returns the state after each release. */
    final Map<String, Supplier<JsonObject>> sequences = new LinkedHashMap<>();

    /** A program with each set of rules. The order varies, so that a regular sample has each word with all rules. */
    List<String> listVariants(String program) {
        List<String> variants = new ArrayList<>();
        if (Stream.of(program.split("[ :]")).noneMatch(needDefaults::contains)) {
            variants.add(program);
        }
        defaults.keySet().forEach(word -> variants.add(program + " " + word));
        Collections.rotate(variants, new SplittableRandom(program.hashCode()).nextInt(variants.size()));
        return variants;
    }

    /** Each declaration alone, all of them together, and all that the rules of 0.2 allow. */
    List<String> listDeclarations() {
        List<String> programs = new ArrayList<>(declarations.keySet());
        programs.add(String.join(" ", declarations.keySet()));
        programs.add(declarations.keySet().stream()
                .filter(word -> !needDefaults.contains(word))
                .collect(Collectors.joining(" ")));
        return programs;
    }

    /**
     * Each part in each circumstance, each pair of parts with each join of the first or a wait of the second, and each pair of
     * declarations.
     */
    List<String> listPairs() {
        List<String> programs = new ArrayList<>();
        for (String first : parts.keySet()) {
            for (String circumstance : circumstances.keySet()) {
                programs.add(first + " " + circumstance);
                // many parts and circumstances do nothing without a Secret
                programs.add("generate " + first + " " + circumstance);
            }
            for (String second : parts.keySet()) {
                joins.keySet().forEach(join -> programs.add(join + first + " " + second));
                programs.add(first + " waiting:" + second);
            }
        }
        for (String first : declarations.keySet()) {
            declarations.keySet().stream()
                    .filter(second -> !second.equals(first))
                    .forEach(second -> programs.add(first + " " + second));
        }
        return programs;
    }

    /** A program of three to five parts, in one or two circumstances. */
    String draw(long seed) {
        var random = new SplittableRandom(seed);
        List<String> words = new ArrayList<>();
        for (int left = random.nextInt(3, 6); left > 0; left--) {
            words.add((random.nextBoolean() ? "" : pick(random, joins)) + pick(random, parts));
        }
        words.add(pick(random, circumstances));
        words.add(pick(random, circumstances));
        return String.join(" ", words.stream().distinct().toList());
    }

    private static String pick(SplittableRandom random, Map<String, ?> words) {
        return List.copyOf(words.keySet()).get(random.nextInt(words.size()));
    }

    static <V> V lookUp(Map<String, V> words, String word) {
        if (!words.containsKey(word)) {
            throw new IllegalArgumentException("'" + word + "' is none of " + words.keySet());
        }
        return words.get(word);
    }
}
