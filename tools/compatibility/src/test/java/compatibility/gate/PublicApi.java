package compatibility.gate;

import compatibility.gate.Supertypes.Level;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What users' programs can rely on: one line for each public type, supertype and member.
 *
 * <p>Each line is a promise of its own, so that a compatible change only adds lines: a class that implements one more
 * interface gets one more line, and its other lines stay.
 */
final class PublicApi {
    /** The lines to record. What a public supertype promises already is not repeated. */
    final SortedSet<String> lines = new TreeSet<>();

    /** All lines that hold: those above, what is inherited, and what follows. A class that can be extended can be used like a final one. */
    final Set<String> holding = new HashSet<>();

    /** Lines that ask something of users' classes, each with the lines of its type while users could extend or use it. */
    final Map<String, List<String>> demands = new HashMap<>();

    private final TypeNames names = new TypeNames();
    private final Supertypes supertypes = new Supertypes(names);

    static PublicApi of(Collection<Class<?>> types) {
        PublicApi api = new PublicApi();
        types.stream().filter(Supertypes::isPublic).forEach(api::add);
        return api;
    }

    private void add(Class<?> type) {
        List<Level> levels = supertypes.of(type);
        addType(type);
        addSupertypes(type, levels);
        addConstructors(type);
        addFields(type, levels);
        if (type.isAnnotation()) {
            addElements(type);
        } else {
            new Methods(names, type, levels).addTo(this);
        }
    }

    void add(String line, String... following) {
        lines.add(line);
        holding.add(line);
        holding.addAll(List.of(following));
    }

    private void addType(Class<?> type) {
        String name = names.of(type) + " ";
        String variables = names.variables(type.getTypeParameters(), Map.of());
        String generic = variables.isEmpty() ? "" : " " + variables;
        String closed = name + "final class" + generic;
        String sealed = name + "sealed class" + generic;
        if (type.isAnnotation()) {
            add(name + "annotation");
        } else if (type.isEnum()) {
            add(name + "enum", closed);
        } else if (type.isRecord()) {
            add(name + "record" + generic + components(type.getRecordComponents()), closed);
        } else if (type.isInterface()) {
            List<String> forms = interfaceForms(type, name, generic);
            add(forms.get(0), forms.toArray(String[]::new));
        } else if (!Supertypes.isOpen(type)) {
            add(type.isSealed() ? sealed : closed, sealed, closed);
        } else {
            List<String> forms = classForms(name, generic);
            add(forms.get(Modifier.isAbstract(type.getModifiers()) ? 1 : 0), forms.toArray(String[]::new));
            holding.add(closed);
            holding.add(sealed);
        }
    }

    /** The strongest first: an interface for lambdas, one to implement, one to call. */
    private List<String> interfaceForms(Class<?> type, String name, String generic) {
        List<String> forms = List.of(
                name + "functional interface" + generic,
                name + "interface" + generic,
                name + "sealed interface" + generic);
        if (type.isSealed()) {
            return forms.subList(2, 3);
        }
        return forms.subList(Methods.isFunctional(names, type, supertypes.of(type)) ? 0 : 1, 3);
    }

    private static List<String> classForms(String name, String generic) {
        return List.of(name + "class" + generic, name + "abstract class" + generic);
    }

    /** The lines by which a type was recorded while users could extend it. */
    List<String> openForms(Class<?> type) {
        String name = names.of(type) + " ";
        String variables = names.variables(type.getTypeParameters(), Map.of());
        String generic = variables.isEmpty() ? "" : " " + variables;
        return type.isInterface()
                ? List.of(name + "functional interface" + generic, name + "interface" + generic)
                : classForms(name, generic);
    }

    private String components(RecordComponent[] components) {
        return Arrays.stream(components)
                .map(each -> names.of(each.getGenericType(), Map.of()) + " " + each.getName())
                .collect(Collectors.joining(", ", " (", ")"));
    }

    private void addSupertypes(Class<?> type, List<Level> levels) {
        Set<Class<?>> implicit = Set.of(Object.class, Record.class, Enum.class, java.lang.annotation.Annotation.class);
        for (Level level : levels.subList(1, levels.size())) {
            if (Supertypes.isPublic(level.type()) && !implicit.contains(level.type())) {
                boolean same = type.isInterface() == level.type().isInterface();
                String line = names.of(type) + (same ? " extends " : " implements ") + level.text();
                holding.add(line);
                if (isNearest(level, levels)) {
                    lines.add(line);
                }
            }
        }
    }

    /** Whether no other public supertype has this one. */
    private static boolean isNearest(Level level, List<Level> levels) {
        return levels.stream()
                .skip(1)
                .map(Level::type)
                .noneMatch(other ->
                        other != level.type() && level.type().isAssignableFrom(other) && Supertypes.isPublic(other));
    }

    private void addConstructors(Class<?> type) {
        boolean open = Supertypes.isOpen(type);
        for (Constructor<?> each : type.getDeclaredConstructors()) {
            boolean inherited = Modifier.isProtected(each.getModifiers()) || Modifier.isAbstract(type.getModifiers());
            boolean visible = Modifier.isPublic(each.getModifiers()) || Modifier.isProtected(each.getModifiers());
            if (!visible || (inherited && !open) || type.isEnum() || each.isSynthetic()) {
                continue;
            }
            String start = names.of(type) + ".new";
            String parameters = Methods.parameters(names, each, Map.of());
            String thrown = Methods.thrown(names, each, Map.of());
            String subclasses = start + parameters + ": for subclasses" + thrown;
            String line = inherited ? subclasses : start + parameters + thrown;
            if (type.isRecord() && isCanonical(type, each)) {
                holding.add(line); // promised by the record's components
            } else {
                add(line, subclasses);
            }
        }
    }

    private static boolean isCanonical(Class<?> type, Constructor<?> constructor) {
        return Arrays.equals(
                constructor.getParameterTypes(),
                Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray());
    }

    private void addFields(Class<?> type, List<Level> levels) {
        for (Level level : levels) {
            for (Field field : level.type().getDeclaredFields()) {
                boolean visible = Modifier.isPublic(field.getModifiers())
                        || (Modifier.isProtected(field.getModifiers()) && Supertypes.isOpen(type));
                if (!visible || field.isSynthetic()) {
                    continue;
                }
                String line = names.of(type) + "." + field.getName() + ": "
                        + (field.isEnumConstant() ? "enum constant" : described(field, level));
                holding.add(line);
                if (!level.given()) {
                    lines.add(line);
                }
            }
        }
    }

    private String described(Field field, Level level) {
        // a compiler copies a constant's value into the programs that use it
        String value = Constants.of(field).map(each -> " = " + each).orElse("");
        String modifiers =
                Modifier.toString(field.getModifiers() & (Modifier.PROTECTED | Modifier.STATIC | Modifier.FINAL));
        return modifiers
                + (modifiers.isEmpty() ? "" : " ")
                + names.of(field.getGenericType(), level.arguments())
                + value;
    }

    private void addElements(Class<?> type) {
        for (Method element : type.getDeclaredMethods()) {
            String needed = names.of(type) + "." + element.getName() + ": "
                    + names.of(element.getGenericReturnType(), Map.of());
            if (element.getDefaultValue() == null) {
                add(needed);
                demands.put(needed, List.of(names.of(type) + " annotation"));
            } else {
                add(needed + " default " + Constants.text(element.getDefaultValue()), needed);
            }
        }
        Target target = type.getAnnotation(Target.class);
        if (target == null) {
            add(names.of(type) + " for every declaration");
        }
        for (ElementType each : target == null ? ElementType.values() : target.value()) {
            String line = names.of(type) + " for " + each;
            holding.add(line);
            if (target != null) {
                lines.add(line);
            }
        }
        Retention retention = type.getAnnotation(Retention.class);
        add(names.of(type) + " kept in " + (retention == null ? RetentionPolicy.CLASS : retention.value()));
        Repeatable repeatable = type.getAnnotation(Repeatable.class);
        if (repeatable != null) {
            add(names.of(type) + " repeatable in " + names.of(repeatable.value()));
        }
    }
}
