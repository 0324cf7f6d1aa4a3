package compatibility.gate;

import compatibility.gate.TypeNames.Argument;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A type and all that it extends, nearest first, each with the type arguments that it has there. */
final class Supertypes {
    /**
     * @param given whether users can name this type, or one between: they know its members from there
     */
    record Level(Class<?> type, Map<TypeVariable<?>, Argument> arguments, boolean given, String text) {}

    private final TypeNames names;

    Supertypes(TypeNames names) {
        this.names = names;
    }

    List<Level> of(Class<?> type) {
        List<Level> levels = new ArrayList<>();
        levels.add(new Level(type, Map.of(), false, names.of(type)));
        for (int next = 0; next < levels.size(); next++) {
            Level level = levels.get(next);
            Type superclass = level.type().getGenericSuperclass();
            if (superclass != null) {
                levels.add(above(level, superclass));
            }
            Arrays.stream(level.type().getGenericInterfaces())
                    .map(each -> above(level, each))
                    .forEach(levels::add);
        }
        if (type.isInterface()) {
            levels.add(new Level(Object.class, Map.of(), true, names.of(Object.class)));
        }
        return levels;
    }

    private Level above(Level level, Type supertype) {
        String text = names.of(supertype, level.arguments());
        if (!(supertype instanceof ParameterizedType generic)) {
            Class<?> type = (Class<?>) supertype;
            return new Level(type, Map.of(), level.given() || isPublic(type), text);
        }
        Class<?> type = (Class<?>) generic.getRawType();
        Map<TypeVariable<?>, Argument> arguments = new HashMap<>();
        for (int i = 0; i < type.getTypeParameters().length; i++) {
            Type argument = generic.getActualTypeArguments()[i];
            arguments.put(
                    type.getTypeParameters()[i],
                    new Argument(names.of(argument, level.arguments()), names.erasure(argument, level.arguments())));
        }
        return new Level(type, arguments, level.given() || isPublic(type), text);
    }

    /** Whether users can name the type. Packages named {@code internal} are not for them. */
    static boolean isPublic(Class<?> type) {
        if (type.isAnonymousClass() || type.isLocalClass() || type.isSynthetic()) {
            return false;
        }
        Class<?> outer = type.getEnclosingClass();
        boolean visible = Modifier.isPublic(type.getModifiers())
                || (outer != null && Modifier.isProtected(type.getModifiers()) && isOpen(outer));
        return visible
                && !("." + type.getPackageName() + ".").contains(".internal.")
                && (outer == null || isPublic(outer));
    }

    /** Whether users can extend or implement the type. */
    static boolean isOpen(Class<?> type) {
        if (type.isSealed() || type.isAnnotation() || Modifier.isFinal(type.getModifiers()) || type.isEnum()) {
            return false;
        }
        return type.isInterface()
                || Arrays.stream(type.getDeclaredConstructors())
                        .anyMatch(each -> (each.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0);
    }
}
