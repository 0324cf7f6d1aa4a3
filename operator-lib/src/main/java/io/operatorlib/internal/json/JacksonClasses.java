package io.operatorlib.internal.json;

import com.google.common.reflect.TypeToken;
import com.google.gson.annotations.JsonAdapter;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out by reflection for which JSON library a class was written. */
final class JacksonClasses {
    private JacksonClasses() {}

    /** Tells whether a class is one of Jackson's own, such as {@code ObjectNode}. */
    static boolean isTree(Class<?> type) {
        return type.getName().startsWith("com.fasterxml.jackson.")
                || type.getName().startsWith("tools.jackson.");
    }

    /** Tells whether a class is one of client-java's or Gson's, which Jackson would read wrongly. */
    static boolean needsGson(Class<?> type) {
        return type.getName().startsWith("io.kubernetes.client.")
                || type.getName().startsWith("com.google.gson.");
    }

    private static boolean isOpaque(Class<?> type) {
        return type.getName().startsWith("java.")
                || type.isPrimitive()
                || type.isEnum()
                || isTree(type)
                || needsGson(type);
    }

    /** Tells whether the codec's own adapters would read a class field by field. */
    static boolean isReadByFields(Class<?> type) {
        return !isOpaque(type)
                && !Modifier.isAbstract(type.getModifiers())
                && !type.isAnnotationPresent(JsonAdapter.class)
                && !Fabric8Models.hasAdapter(type);
    }

    /** Jackson's annotations on a class, on its supertypes, and on their members. */
    static List<Annotation> findAnnotations(Class<?> type) {
        return TypeToken.of(type).getTypes().rawTypes().stream()
                .filter(each -> !isOpaque(each))
                .flatMap(each -> Stream.<AnnotatedElement[]>of(
                        new AnnotatedElement[] {each},
                        each.getDeclaredFields(),
                        each.getDeclaredMethods(),
                        each.getDeclaredConstructors()))
                .flatMap(Stream::of)
                .flatMap(element -> JacksonAnnotations.on(element).all().stream())
                .toList();
    }

    /** The classes of a type, of its fields, and of theirs. */
    static Set<Class<?>> findReachable(Type type) {
        var found = new HashSet<Class<?>>();
        collect(type, found);
        return found;
    }

    private static void collect(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> collect(argument, found));
        }
        Class<?> raw = TypeToken.of(type).getRawType();
        if (raw.isArray()) {
            collect(raw.getComponentType(), found);
        } else if (found.add(raw) && !isOpaque(raw)) {
            BeanProperty.fields(raw).forEach(field -> collect(field.getGenericType(), found));
        }
    }
}
