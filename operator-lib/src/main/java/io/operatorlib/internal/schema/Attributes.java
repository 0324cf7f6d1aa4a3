package io.operatorlib.internal.schema;

import com.google.common.reflect.TypeToken;
import com.google.gson.JsonElement;
import com.google.gson.annotations.SerializedName;
import io.operatorlib.crd.Default;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.log.Loggers;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The attributes of an Immutables value, from its interface or abstract class. An attribute is an accessor that the
 * generated adapter reads from JSON. Derived and lazy attributes and helper methods are computed, so a user cannot set
 * them.
 *
 * @param properties the attributes, ordered by name
 * @param computed the names of the other accessors
 */
record Attributes(List<SchemaProperty> properties, List<String> computed) {
    private static final Logger LOG = Loggers.get(Attributes.class);
    private static final Map<Class<?>, Class<?>> PLAIN = Map.of(
            OptionalInt.class, Integer.class, OptionalLong.class, Long.class, OptionalDouble.class, Double.class);

    /** Tells whether a type may be an Immutables value. */
    static boolean mayHave(Class<?> type) {
        return !type.isPrimitive() && !type.isArray() && Modifier.isAbstract(type.getModifiers());
    }

    /**
     * The attributes of a type.
     *
     * @param reads tells which members are read from JSON
     * @param shows tells which other members are in the schema, too
     * @throws IllegalArgumentException if a required attribute cannot be read
     */
    static Attributes of(Type type, Codec codec, Predicate<String> reads, Predicate<String> shows) {
        Class<?> raw = TypeToken.of(type).getRawType();
        var attributes = new LinkedHashMap<Method, String>();
        var shown = new ArrayList<SchemaProperty>();
        var computed = new ArrayList<String>();
        for (Method accessor : accessors(raw)) {
            Optional<String> name = names(accessor).stream().filter(reads).findFirst();
            if (name.isPresent()) {
                attributes.put(accessor, name.get());
            } else if (Modifier.isAbstract(accessor.getModifiers()) && !mayBeAbsent(accessor)) {
                throw new IllegalArgumentException("the attribute " + accessor.getName() + " of " + raw.getSimpleName()
                        + " is not read from JSON under this name: give it another one with Gson's @SerializedName,"
                        + " not with @Gson.Named");
            } else if (shows.test(accessor.getName())) {
                Type value = plain(TypeToken.of(type)
                        .resolveType(accessor.getGenericReturnType())
                        .getType());
                shown.add(new SchemaProperty(accessor.getName(), value, accessor, false, Optional.empty()));
            } else {
                computed.add(accessor.getName());
            }
        }
        var properties = new ArrayList<>(shown);
        attributes.forEach((accessor, name) -> properties.add(property(type, accessor, name, attributes, codec)));
        properties.sort(Comparator.comparing(SchemaProperty::name));
        return new Attributes(properties, computed);
    }

    // reflection returns methods in no order, and the same method once for each interface that declares it
    private static Collection<Method> accessors(Class<?> type) {
        var accessors = new TreeMap<String, Method>();
        Stream<Method> all = type.isInterface() ? Arrays.stream(type.getMethods()) : inherited(type);
        all.filter(method -> method.getParameterCount() == 0
                        && method.getReturnType() != void.class
                        && !method.isSynthetic()
                        && !List.of("toString", "hashCode").contains(method.getName())
                        && !Modifier.isStatic(method.getModifiers())
                        && !Modifier.isPrivate(method.getModifiers()))
                .forEach(method -> accessors.merge(method.getName(), method, Attributes::moreSpecific));
        return accessors.values();
    }

    private static Stream<Method> inherited(Class<?> type) {
        Stream<Method> methods = Arrays.stream(type.getMethods())
                .filter(method -> method.getDeclaringClass().isInterface());
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            methods = Stream.concat(methods, Arrays.stream(at.getDeclaredMethods()));
        }
        return methods;
    }

    private static Method moreSpecific(Method one, Method other) {
        return one.getDeclaringClass().isAssignableFrom(other.getDeclaringClass()) ? other : one;
    }

    /** The names that an accessor's member may have: its own, or the rest of a getter's. */
    private static List<String> names(Method accessor) {
        var named = accessor.getAnnotation(SerializedName.class);
        if (named != null) {
            return List.of(named.value());
        }
        String name = accessor.getName();
        var names = new ArrayList<>(List.of(name));
        for (String prefix : List.of("get", "is")) {
            if (name.startsWith(prefix) && name.length() > prefix.length()) {
                String rest = name.substring(prefix.length());
                names.add(rest.substring(0, 1).toLowerCase(Locale.ROOT) + rest.substring(1));
            }
        }
        return List.copyOf(names);
    }

    private static SchemaProperty property(
            Type type, Method accessor, String name, Map<Method, String> attributes, Codec codec) {
        Type declared =
                TypeToken.of(type).resolveType(accessor.getGenericReturnType()).getType();
        Type value = plain(declared);
        Supplier<Optional<JsonElement>> evaluation = () -> accessor.isDefault()
                ? valueOf(TypeToken.of(type).getRawType(), accessor, attributes)
                        .filter(it -> !empty(it))
                        .map(it -> codec.encode(it, value))
                : Optional.empty();
        var byDefault = evaluation.get();
        if (!byDefault.equals(evaluation.get())) {
            // It stays in the schema, so that the API server stores it. Otherwise each read would give another spec.
            LOG.warn(
                    "a default is not a constant, so the CRD changes at each start and new resources share one value:"
                            + " make the attribute Optional, and store a value with Plan.remember or Plan.generate"
                            + " attribute={}.{}",
                    accessor.getDeclaringClass().getSimpleName(),
                    accessor.getName());
        }
        boolean required = Modifier.isAbstract(accessor.getModifiers())
                && !mayBeAbsent(accessor)
                && !accessor.isAnnotationPresent(Default.class);
        return new SchemaProperty(name, value, accessor, required, byDefault);
    }

    // such an attribute is empty without a default in the schema, too
    private static boolean empty(Object value) {
        return value instanceof Collection<?> items ? items.isEmpty() : value instanceof Map<?, ?> map && map.isEmpty();
    }

    private static Type plain(Type declared) {
        Class<?> raw = TypeToken.of(declared).getRawType();
        return raw == Optional.class
                ? TypeToken.of(declared)
                        .resolveType(Optional.class.getTypeParameters()[0])
                        .getType()
                : PLAIN.containsKey(raw) ? PLAIN.get(raw) : declared;
    }

    private static boolean mayBeAbsent(Method accessor) {
        Class<?> type = accessor.getReturnType();
        return type == Optional.class
                || PLAIN.containsKey(type)
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || Stream.concat(
                                Arrays.stream(accessor.getAnnotations()),
                                Arrays.stream(accessor.getAnnotatedReturnType().getAnnotations()))
                        .anyMatch(annotation ->
                                annotation.annotationType().getSimpleName().equals("Nullable"));
    }

    /** What a default method returns; empty if it depends on another attribute, and so is not a constant. */
    private static Optional<Object> valueOf(Class<?> type, Method method, Map<Method, String> attributes) {
        InvocationHandler handler = (proxy, called, arguments) -> {
            boolean helper = called.isDefault() && !attributes.containsKey(called);
            if (!helper && !called.equals(method)) {
                throw new UnsupportedOperationException(called.getName());
            }
            // an interface that is not public is out of reach for InvocationHandler.invokeDefault
            Class<?> declaring = called.getDeclaringClass();
            return MethodHandles.privateLookupIn(declaring, MethodHandles.lookup())
                    .unreflectSpecial(called, declaring)
                    .bindTo(proxy)
                    .invokeWithArguments(arguments == null ? List.of() : List.of(arguments));
        };
        try {
            Object blank = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
            method.setAccessible(true);
            @Nullable Object value = method.invoke(blank);
            return value instanceof Optional<?> optional ? optional.map(it -> it) : Optional.ofNullable(value);
        } catch (ReflectiveOperationException | RuntimeException _) {
            return Optional.empty();
        }
    }
}
