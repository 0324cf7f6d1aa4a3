package compatibility.generated;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the programs, and writes a line for each: its name, a tab, and the JSON of what it left behind. The arguments are the output
 * file and the names of the {@code Since_} classes. The module's README lists the system properties.
 */
public final class GeneratedMain {
    /** Stands for the state of a program that threw. */
    public static final String THREW = "threw ";

    /** The generator in the release's own tests, which adds restores, upgrades and several controllers. */
    private static final String HISTORIES = "io.operatorlib.enginetests.programs.";

    private static final String HISTORY = "history ";

    /** A rotation on request has three parts, so no pair has it, and few seeds do. */
    private static final String ROTATION = "delete generate remember rollout @supplied-secret";

    /** A history takes about as long as this many other programs. */
    private static final int SEEDS_PER_HISTORY = 8;

    private GeneratedMain() {}

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        var words = new Vocabulary();
        Parts.addTo(words);
        Circumstances.addTo(words);
        Declarations.addTo(words);
        // a class with a suffix, such as _Versions, uses the words of all releases
        var names = Stream.of(arguments)
                .skip(1)
                .sorted(Comparator.comparing((String name) -> name.matches(".*\\p{Alpha}"))
                        .thenComparing(name -> name));
        for (String name : names.toList()) {
            @SuppressWarnings("unchecked")
            var newer = (Consumer<Vocabulary>) Class.forName(GeneratedMain.class.getPackageName() + "." + name)
                    .asSubclass(Consumer.class)
                    .getDeclaredConstructor()
                    .newInstance();
            newer.accept(words);
        }
        try (var out = new PrintWriter(Files.newBufferedWriter(Path.of(arguments[0])))) {
            for (String program : select(words)) {
                out.println(program + "\t" + play(words, program));
            }
        }
    }

    private static List<String> select(Vocabulary words) {
        String replay = System.getProperty("compatibility.programs.replay");
        if (replay != null) {
            return List.of(replay.strip().split(" *; *"));
        }
        Long first = Long.getLong("compatibility.programs.first");
        List<String> programs = new ArrayList<>(first == null ? words.listPairs() : List.of());
        boolean hasHistories = ClassLoader.getSystemResource(HISTORIES.replace('.', '/') + "Trial.class") != null;
        List<String> histories = new ArrayList<>();
        for (int i = 0; i < Integer.getInteger("compatibility.programs.seeds", 100); i++) {
            long seed = (first == null ? 1 : first) + i;
            programs.add(words.draw(seed));
            if (hasHistories && i % SEEDS_PER_HISTORY == 0) {
                words.histories.keySet().forEach(history -> histories.add(history + seed));
            }
        }
        histories.sort(Comparator.naturalOrder()); // otherwise a regular sample could have only one set of rules
        List<String> all = new ArrayList<>();
        programs.forEach(program -> all.addAll(words.listVariants(program)));
        all.addAll(histories);
        int every = Math.max(1, Integer.getInteger("compatibility.programs.every", 1));
        List<String> selected = new ArrayList<>(Installations.NAMES);
        selected.addAll(words.sequences.keySet());
        selected.addAll(words.listVariants(ROTATION));
        words.listDeclarations().forEach(program -> selected.addAll(words.listVariants(program)));
        for (int i = 0; i < all.size(); i += every) {
            selected.add(all.get(i));
        }
        return selected;
    }

    private static JsonElement play(Vocabulary words, String program) throws ReflectiveOperationException {
        try {
            if (Installations.NAMES.contains(program)) {
                return Installations.describe(program);
            }
            if (words.sequences.containsKey(program)) {
                return Vocabulary.lookUp(words.sequences, program).get();
            }
            return program.startsWith(HISTORY) ? playHistory(words, program) : ProgramRun.play(words, program);
        } catch (InvocationTargetException e) {
            return new JsonPrimitive(THREW + e.getCause());
        } catch (IOException | RuntimeException | AssertionError | LinkageError e) {
            return new JsonPrimitive(THREW + e);
        }
    }

    private static JsonElement playHistory(Vocabulary words, String history) throws ReflectiveOperationException {
        int seedAt = history.lastIndexOf(' ') + 1;
        long seed = Long.parseLong(history.substring(seedAt));
        Class<?> program = Class.forName(HISTORIES + "Program");
        Method draw =
                program.getDeclaredMethod(Vocabulary.lookUp(words.histories, history.substring(0, seedAt)), long.class);
        Method simulate = Class.forName(HISTORIES + "Trial").getDeclaredMethod("simulateEndState", program);
        draw.setAccessible(true);
        simulate.setAccessible(true);
        var objects = new TreeMap<String, String>();
        for (Object line : (List<?>) simulate.invoke(null, draw.invoke(null, seed))) {
            String[] pathAndState = line.toString().split(" ", 2);
            objects.put(pathAndState[0], pathAndState[1]);
        }
        return new Gson().toJsonTree(objects);
    }
}
