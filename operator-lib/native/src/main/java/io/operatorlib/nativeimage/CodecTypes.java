package io.operatorlib.nativeimage;

import com.google.gson.annotations.JsonAdapter;
import io.kubernetes.client.common.KubernetesObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.graalvm.nativeimage.AnnotationAccess;
import org.jspecify.annotations.Nullable;

/**
 * Finds the classes that the codec may read or write. A class is <em>reachable</em> if GraalVM's analysis has found a use of it.
 *
 * <ol>
 *   <li>Each reachable class of {@link OperatorJars} counts.
 *   <li>Of other jars, the reachable records, enums, annotations, Kubernetes models and classes with a {@link JsonAdapter} count.
 *   <li>With a class count its supertypes, its variants, its adapters, and the types of its fields.
 * </ol>
 *
 * <p>It initializes no class, so none of the operator's code runs during the build. Thread-safe.
 */
final class CodecTypes {
    private final Set<Class<?>> met = ConcurrentHashMap.newKeySet();
    private final OperatorJars own;
    private final ClassLoader application;
    private final Consumer<Class<?>> found;

    /** @param found gets each class once */
    CodecTypes(OperatorJars own, ClassLoader application, Consumer<Class<?>> found) {
        this.own = own;
        this.application = application;
        this.found = found;
    }

    static boolean isModel(Class<?> type) {
        return type.getName().startsWith("io.kubernetes.client.openapi.models.");
    }

    void addReachable(Class<?> type) {
        if (isOnClassPath(type)
                && (own.contains(type)
                        || type.isRecord()
                        || type.isEnum()
                        || type.isAnnotation()
                        || isModel(type)
                        || KubernetesObject.class.isAssignableFrom(type)
                        || AnnotationAccess.isAnnotationPresent(type, JsonAdapter.class))) {
            add(type);
        }
    }

    private boolean isOnClassPath(Class<?> type) {
        return application.equals(type.getClassLoader()) && !type.isHidden();
    }

    private void add(@Nullable Type type) {
        if (type instanceof ParameterizedType generic) {
            add(generic.getRawType());
            Stream.of(generic.getActualTypeArguments()).forEach(this::add);
        } else if (type instanceof WildcardType wildcard) {
            add(wildcard.getUpperBounds()[0]);
        } else if (type instanceof GenericArrayType array) {
            add(array.getGenericComponentType());
        } else if (type instanceof Class<?> plain && met.add(plain)) {
            try {
                addClass(plain);
            } catch (LinkageError | TypeNotPresentException _) {
                // The class names an optional dependency that is absent, so a JVM could not encode it either.
            }
        }
    }

    private void addClass(Class<?> type) {
        if (type.isArray()) {
            found.accept(type);
            add(type.getComponentType());
        } else if (isOnClassPath(type)) {
            found.accept(type);
            addRelatives(type);
            if (holdsData(type)) {
                Stream.of(type.getDeclaredFields()).forEach(this::addField);
            }
        } else if (type.isEnum() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            found.accept(type); // of the JDK's classes, the codec reflects only on these
        }
    }

    private void addRelatives(Class<?> type) {
        add(type.getGenericSuperclass());
        Stream.of(type.getInterfaces()).filter(Class::isSealed).forEach(this::add);
        if (type.isSealed()) {
            Stream.of(type.getPermittedSubclasses()).forEach(this::add);
        }
        addAdapter(type);
    }

    /** The fields of the library and of Gson lead to clients and engines, whose metadata would only enlarge the program. */
    private boolean holdsData(Class<?> type) {
        return !type.isEnum()
                && (own.contains(type)
                        || Stream.of("io.operatorlib.", "com.google.gson.").noneMatch(type.getName()::startsWith));
    }

    private void addField(Field field) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
            add(field.getGenericType());
            addAdapter(field);
        } else if (own.contains(field.getDeclaringClass())
                && field.getGenericType() instanceof ParameterizedType constant) {
            // a Kind<Spec, Status> may be the only place that names the beans of another jar
            Stream.of(constant.getActualTypeArguments()).forEach(this::add);
        }
    }

    /** Plain reflection would initialize the enums in all annotations of the element. */
    private void addAdapter(AnnotatedElement element) {
        JsonAdapter adapter = AnnotationAccess.getAnnotation(element, JsonAdapter.class);
        if (adapter != null) {
            add(adapter.value());
        }
    }
}
