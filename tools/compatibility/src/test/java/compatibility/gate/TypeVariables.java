package compatibility.gate;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Numbers the type variables in signatures: their names are free, since no program of a user contains them. */
final class TypeVariables {
    /** {@code Controller record <S, T> (...)}, {@code Kind.builtIn(String): static <S, T> Kind<S, T>}. */
    private static final Pattern DECLARED = Pattern.compile("(\\S+ |.*: )[a-z ]*<(.*)");

    private final Map<String, List<String>> ofTypes = new HashMap<>();

    /** @param lines with those of all types that have variables */
    TypeVariables(Collection<String> lines) {
        for (String line : lines) {
            if (!line.contains(": ")) {
                ofTypes.put(line.split(" ", 2)[0], declared(line));
            }
        }
        ofTypes.values().removeIf(List::isEmpty);
    }

    Set<String> numbered(Collection<String> lines) {
        return lines.stream().map(this::numbered).collect(Collectors.toSet());
    }

    String numbered(String line) {
        String numbered = line.contains(": ") ? numbered(line, declared(line), "method") : line;
        String type = line.split("[ (:]", 2)[0];
        while (!ofTypes.containsKey(type) && type.contains(".")) {
            type = type.substring(0, type.lastIndexOf('.'));
        }
        return numbered(numbered, ofTypes.getOrDefault(type, List.of()), "type");
    }

    private static String numbered(String line, List<String> variables, String owner) {
        String numbered = line;
        for (int i = 0; i < variables.size(); i++) {
            numbered = numbered.replaceAll("\\b" + variables.get(i) + "\\b", owner + "#" + i);
        }
        return numbered;
    }

    /** The names in {@code <S, T extends Comparable<T>>}. */
    private static List<String> declared(String line) {
        List<String> names = new ArrayList<>();
        Matcher matcher = DECLARED.matcher(line);
        int depth = matcher.matches() ? 1 : 0;
        for (int i = depth == 0 ? 0 : matcher.start(2), start = i; depth > 0; i++) {
            char next = line.charAt(i);
            if (depth == 1 && (next == ',' || next == '>')) {
                names.add(line.substring(start, i).strip().split(" ", 2)[0]);
                start = i + 1;
            }
            depth += next == '<' ? 1 : next == '>' ? -1 : 0;
        }
        return names;
    }
}
