package compatibility.gate;

import compatibility.gate.Supertypes.Level;
import compatibility.gate.TypeNames.Argument;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The methods that a type has for its users, declared or inherited. */
final class Methods {
    private final TypeNames names;
    private final Class<?> type;
    private final boolean open;

    /** By name and parameters: a method and what it overrides. */
    private final Map<String, List<Found>> found = new LinkedHashMap<>();

    private record Found(Method method, Level level) {}

    Methods(TypeNames names, Class<?> type, List<Level> levels) {
        this.names = names;
        this.type = type;
        open = Supertypes.isOpen(type);
        for (Level level : levels) {
            for (Method method : level.type().getDeclaredMethods()) {
                if (isVisible(method, level)) {
                    String key = method.getName() + parameters(names, method, level.arguments());
                    found.computeIfAbsent(key, any -> new ArrayList<>()).add(new Found(method, level));
                }
            }
        }
    }

    private boolean isVisible(Method method, Level level) {
        boolean inherited = level.type() != type;
        return !method.isSynthetic()
                && (Modifier.isPublic(method.getModifiers()) || (open && Modifier.isProtected(method.getModifiers())))
                && !(inherited && level.type().isInterface() && Modifier.isStatic(method.getModifiers()));
    }

    static boolean isFunctional(TypeNames names, Class<?> type, List<Level> levels) {
        return new Methods(names, type, levels)
                        .found.values().stream()
                                .filter(each -> isAbstract(winner(each)))
                                .count()
                == 1;
    }

    void addTo(PublicApi api) {
        found.forEach((signature, candidates) -> {
            Found winner = winner(candidates);
            String line = line(signature, winner, isAbstract(winner));
            boolean known = candidates.stream()
                    .filter(each -> each.level().given())
                    .anyMatch(each -> line(signature, each, isAbstract(winner)).equals(line));
            if (open && isAbstract(winner)) {
                api.add(line);
                api.demands.put(line, api.openForms(type));
            } else if (!known && !isImplicit(winner.method())) {
                api.add(line);
            }
            for (Found each : candidates) {
                holding(api, line(signature, each, true));
                if (!open || !isAbstract(winner)) {
                    holding(api, line(signature, each, false));
                }
            }
        });
    }

    private static void holding(PublicApi api, String line) {
        api.holding.add(line);
        api.holding.add(line.replace("...): ", "[]): ")); // an array can be given, too
    }

    /** The one that runs: a class's method before an interface's, and the most special interface's. */
    private static Found winner(List<Found> candidates) {
        return candidates.stream()
                .filter(each -> !each.level().type().isInterface())
                .findFirst()
                .orElseGet(() -> candidates.stream()
                        .filter(each -> candidates.stream()
                                .map(other -> other.level().type())
                                .noneMatch(other -> other != each.level().type()
                                        && each.level().type().isAssignableFrom(other)))
                        .findFirst()
                        .orElseThrow());
    }

    private static boolean isAbstract(Found found) {
        return Modifier.isAbstract(found.method().getModifiers());
    }

    /** Whether every enum or record of this form has the method. */
    private boolean isImplicit(Method method) {
        if (type.isEnum()) {
            return Modifier.isStatic(method.getModifiers())
                    && ((method.getName().equals("values") && method.getParameterCount() == 0)
                            || (method.getName().equals("valueOf")
                                    && Arrays.equals(method.getParameterTypes(), new Class<?>[] {String.class})));
        }
        return type.isRecord()
                && method.getParameterCount() == 0
                && Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .anyMatch(method.getName()::equals);
    }

    private String line(String signature, Found found, boolean asAbstract) {
        Method method = found.method();
        Map<TypeVariable<?>, Argument> arguments = found.level().arguments();
        List<String> words = new ArrayList<>();
        int modifiers = method.getModifiers();
        if (Modifier.isProtected(modifiers)) {
            words.add("protected");
        }
        if (Modifier.isStatic(modifiers)) {
            words.add("static");
        } else if (open && Modifier.isFinal(modifiers)) {
            words.add("final");
        } else if (asAbstract) {
            words.add("abstract");
        }
        if (method.getTypeParameters().length > 0) {
            words.add(names.variables(method.getTypeParameters(), arguments));
        }
        words.add(names.of(method.getGenericReturnType(), arguments));
        return names.of(type) + "." + signature + ": " + String.join(" ", words) + thrown(names, method, arguments)
                + compiled(method, arguments);
    }

    /** How compiled programs name the method, where it differs from what they would find in a declaration of the type itself. */
    private String compiled(Method method, Map<TypeVariable<?>, Argument> arguments) {
        String here = erased(method.getGenericParameterTypes(), arguments)
                + names.erasure(method.getGenericReturnType(), arguments);
        String there = erased(method.getParameterTypes(), Map.of()) + names.of(method.getReturnType());
        return here.equals(there) ? "" : ", compiled as " + there;
    }

    private String erased(Type[] types, Map<TypeVariable<?>, Argument> arguments) {
        return Arrays.stream(types)
                .map(each -> names.erasure(each, arguments))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    static String parameters(TypeNames names, Executable executable, Map<TypeVariable<?>, Argument> arguments) {
        String text = names.list(executable.getGenericParameterTypes(), arguments, "(", ")");
        return executable.isVarArgs() ? text.substring(0, text.length() - 3) + "...)" : text;
    }

    /** Only checked exceptions: callers have to handle them, and cannot handle what is not thrown. */
    static String thrown(TypeNames names, Executable executable, Map<TypeVariable<?>, Argument> arguments) {
        String text = Arrays.stream(executable.getGenericExceptionTypes())
                .filter(each -> !(each instanceof Class<?> plain && isUnchecked(plain)))
                .map(each -> names.of(each, arguments))
                .sorted()
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "" : " throws " + text;
    }

    private static boolean isUnchecked(Class<?> exception) {
        return RuntimeException.class.isAssignableFrom(exception) || Error.class.isAssignableFrom(exception);
    }
}
