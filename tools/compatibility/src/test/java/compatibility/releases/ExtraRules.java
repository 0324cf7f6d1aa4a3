package compatibility.releases;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/** The breaking changes that japicmp does not report. {@link BreakingChangesTest} has a case for each. */
final class ExtraRules {
    private static final int VISIBLE = Modifier.PUBLIC | Modifier.PROTECTED;

    private ExtraRules() {}

    /** Compares two versions of a public type. */
    static List<String> findBreaks(Class<?> before, Class<?> after) {
        Set<String> lost = listPromises(before);
        lost.removeAll(listPromises(after));
        List<String> breaks = new ArrayList<>();
        lost.forEach(promise -> breaks.add(": no longer " + promise));
        if (isExtensible(before)) {
            Set<String> required = listRequiredMethods(after);
            required.removeAll(listRequiredMethods(before));
            required.forEach(method -> breaks.add(": users must now provide " + method));
        }
        return breaks;
    }

    /** Compares generic signatures, and the constants that a compiler copies into users' classes. */
    static List<String> findChangedDeclarations(ClassNode before, ClassNode after) {
        Map<String, String> today = listDeclarations(after);
        return listDeclarations(before).entrySet().stream()
                .filter(old -> !today.getOrDefault(old.getKey(), old.getValue()).equals(old.getValue()))
                .map(old -> "." + old.getKey() + ": was " + old.getValue() + ", is " + today.get(old.getKey()))
                .toList();
    }

    private static Map<String, String> listDeclarations(ClassNode type) {
        Map<String, String> declarations = new TreeMap<>();
        type.fields.stream()
                .filter(field -> (field.access & VISIBLE) != 0)
                .forEach(field -> declarations.put(field.name, Objects.toString(field.value, "no constant")));
        type.methods.stream()
                .filter(method -> (method.access & VISIBLE) != 0 && method.signature != null)
                .forEach(method -> declarations.put(method.name + method.desc, method.signature));
        return declarations;
    }

    private static Set<String> listPromises(Class<?> type) {
        Set<String> promises = new TreeSet<>();
        promises.add("has the type variables " + Arrays.toString(type.getTypeParameters()));
        if (isExtensible(type)) {
            promises.add("can be extended");
            if (type.isInterface()
                    && !type.isAnnotation()
                    && listRequiredMethods(type).size() == 1) {
                promises.add("can be a lambda");
            }
        }
        for (var supertype : listSupertypes(type)) {
            if (supertype instanceof ParameterizedType generic && isPublic((Class<?>) generic.getRawType())) {
                promises.add("is a " + generic.getTypeName());
            }
        }
        if (type.isRecord() && Stream.of(type.getRecordComponents()).allMatch(each -> isPublic(each.getType()))) {
            promises.add("has the components " + Arrays.toString(type.getRecordComponents()));
        }
        for (Method method : type.getMethods()) {
            if (isPublic(method.getReturnType())
                    && Stream.of(method.getParameterTypes()).allMatch(ExtraRules::isPublic)) {
                promises.add("has " + describe(method));
            }
            if (method.getDefaultValue() != null) {
                promises.add("defaults " + method.getName() + " to "
                        + Arrays.deepToString(new Object[] {method.getDefaultValue()}));
            }
        }
        if (type.isAnnotation()) {
            Target target = type.getAnnotation(Target.class);
            Stream.of(target == null ? ElementType.values() : target.value())
                    .forEach(each -> promises.add("fits " + each));
            Stream.of(type.getAnnotations())
                    .filter(each -> each instanceof Retention || each instanceof Repeatable)
                    .forEach(each -> promises.add("has " + each));
        }
        return promises;
    }

    private static List<java.lang.reflect.Type> listSupertypes(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .toList();
    }

    /** What a subclass must implement, or the use of an annotation must set. */
    private static Set<String> listRequiredMethods(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null)
                .map(ExtraRules::describe)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String describe(Method method) {
        return method.getName() + Type.getMethodDescriptor(method);
    }

    private static boolean isExtensible(Class<?> type) {
        return !type.isSealed()
                && !Modifier.isFinal(type.getModifiers())
                && (type.isInterface()
                        || Stream.of(type.getDeclaredConstructors())
                                .anyMatch(each -> (each.getModifiers() & VISIBLE) != 0));
    }

    private static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) && !type.getName().contains(".internal.");
    }
}
