package compatibility.gate;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes types as in Java source, without the packages that the reader of a signature knows anyway. */
final class TypeNames {
    /** The library's own packages are shortened, not left out: {@code crd.Crd}. */
    private static final String OWN = "io.operatorlib.";

    private static final List<String> KNOWN = List.of(
            "java.lang",
            "java.util",
            "java.util.function",
            "java.time",
            "io.kubernetes.client.common",
            "io.kubernetes.client.openapi.models");

    private final Map<String, String> full = new HashMap<>();

    /** What stands for a type variable where a generic type is extended: its source text, and its class after erasure. */
    record Argument(String text, String erasure) {}

    String of(Class<?> type) {
        if (type.isArray()) {
            return of(type.getComponentType()) + "[]";
        }
        if (type.isPrimitive()) {
            return type.getName();
        }
        if (type.getName().startsWith(OWN) && !Supertypes.isPublic(type)) {
            return "internal"; // users cannot name it, so its name is free
        }
        String name = type.getName().replace('$', '.');
        String text = shortened(type.getPackageName(), name);
        String other = full.putIfAbsent(text, name);
        if (other != null && !other.equals(name)) {
            throw new IllegalStateException(
                    "The recorded signatures cannot tell " + name + " from " + other + ": rename the newer one.");
        }
        return text;
    }

    private static String shortened(String itsPackage, String name) {
        if (name.startsWith(OWN)) {
            return name.substring(OWN.length());
        }
        return KNOWN.contains(itsPackage) ? name.substring(itsPackage.length() + 1) : name;
    }

    String of(Type type, Map<TypeVariable<?>, Argument> arguments) {
        if (type instanceof Class<?> plain) {
            return of(plain);
        } else if (type instanceof TypeVariable<?> variable) {
            Argument argument = arguments.get(variable);
            return argument == null ? variable.getName() : argument.text();
        } else if (type instanceof GenericArrayType array) {
            return of(array.getGenericComponentType(), arguments) + "[]";
        } else if (type instanceof ParameterizedType generic) {
            return of((Class<?>) generic.getRawType()) + list(generic.getActualTypeArguments(), arguments, "<", ">");
        }
        WildcardType wildcard = (WildcardType) type;
        if (wildcard.getLowerBounds().length > 0) {
            return "? super " + of(wildcard.getLowerBounds()[0], arguments);
        }
        Type upper = wildcard.getUpperBounds()[0];
        return upper == Object.class ? "?" : "? extends " + of(upper, arguments);
    }

    String list(Type[] types, Map<TypeVariable<?>, Argument> arguments, String open, String close) {
        return Arrays.stream(types).map(type -> of(type, arguments)).collect(Collectors.joining(", ", open, close));
    }

    /** {@code <S, T extends Comparable<T>>}, or nothing. */
    String variables(TypeVariable<?>[] variables, Map<TypeVariable<?>, Argument> arguments) {
        return variables.length == 0
                ? ""
                : Arrays.stream(variables)
                        .map(variable -> variable.getName() + bounds(variable, arguments))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    private String bounds(TypeVariable<?> variable, Map<TypeVariable<?>, Argument> arguments) {
        Type[] bounds = variable.getBounds();
        return bounds.length == 1 && bounds[0] == Object.class
                ? ""
                : Arrays.stream(bounds)
                        .map(bound -> of(bound, arguments))
                        .collect(Collectors.joining(" & ", " extends ", ""));
    }

    /** The class by which compiled programs know the type. */
    String erasure(Type type, Map<TypeVariable<?>, Argument> arguments) {
        if (type instanceof Class<?> plain) {
            return of(plain);
        } else if (type instanceof ParameterizedType generic) {
            return of((Class<?>) generic.getRawType());
        } else if (type instanceof GenericArrayType array) {
            return erasure(array.getGenericComponentType(), arguments) + "[]";
        }
        TypeVariable<?> variable = (TypeVariable<?>) type;
        Argument argument = arguments.get(variable);
        return argument == null ? erasure(variable.getBounds()[0], arguments) : argument.erasure();
    }
}
