package io.operatorlib.internal.json;

import com.google.gson.annotations.JsonAdapter;
import com.google.gson.annotations.SerializedName;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One field of a bean, with the annotations of the field, its type, its getter and its setter. A bean is a class with a
 * constructor without parameters. Its JSON form has a member for each field that is neither static nor transient.
 */
public final class BeanProperty implements AnnotatedElement {
    private final Field field;
    private final List<Method> accessors;
    private final List<Annotation> annotations;

    BeanProperty(Field field) {
        this.field = field;
        this.accessors = Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
                .filter(method -> accesses(method, field.getName()))
                .sorted(Comparator.comparing(Method::toString))
                .toList();
        this.annotations = Stream.concat(Stream.of(field, field.getAnnotatedType()), accessors.stream())
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .distinct()
                .toList();
    }

    /** Tells whether a method is the getter or the setter of a property with this name. */
    static boolean accesses(Method method, String name) {
        String called = method.getName();
        return switch (method.getParameterCount()) {
            case 0 -> called.equalsIgnoreCase("get" + name) || called.equalsIgnoreCase("is" + name);
            case 1 -> called.equalsIgnoreCase("set" + name);
            default -> false;
        };
    }

    /** Tells whether a class is a bean with properties, or one of fabric8's model classes, which may have none. */
    public static boolean isBean(Class<?> type) {
        return !type.isRecord()
                && !Modifier.isAbstract(type.getModifiers())
                && hierarchy(type).stream().noneMatch(BeanProperty::hasOwnForm)
                && Arrays.stream(type.getDeclaredConstructors()).anyMatch(made -> made.getParameterCount() == 0)
                && (fields(type).findAny().isPresent() || isFabric8Model(type));
    }

    private static boolean hasOwnForm(Class<?> type) {
        return type.isAnnotationPresent(JsonAdapter.class)
                || Stream.of("java.", "com.google.gson.", "com.fasterxml.", "io.kubernetes.client.")
                        .anyMatch(type.getName()::startsWith);
    }

    /** The properties of a class, the inherited ones first, without those that Jackson's annotations exclude. */
    public static List<BeanProperty> of(Class<?> type) {
        return all(type).stream().filter(property -> !property.ignored()).toList();
    }

    /** The properties of a class, with those that are excluded. */
    public static List<BeanProperty> all(Class<?> type) {
        return fields(type).map(BeanProperty::new).toList();
    }

    static Stream<Field> fields(Class<?> type) {
        return hierarchy(type).stream()
                .flatMap(declaring -> Arrays.stream(declaring.getDeclaredFields()))
                .filter(field ->
                        !field.isSynthetic() && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0);
    }

    /** A class and its superclasses below {@code Object}, from the top. */
    public static List<Class<?>> hierarchy(Class<?> type) {
        var classes = new ArrayList<Class<?>>();
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            classes.add(0, at);
        }
        return classes;
    }

    public Field field() {
        return field;
    }

    List<Method> accessors() {
        return accessors;
    }

    /** The name of the member in JSON. */
    public String name() {
        SerializedName named = field.getAnnotation(SerializedName.class);
        return named != null
                ? named.value()
                : JacksonAnnotations.on(this).text("JsonProperty").orElse(field.getName());
    }

    /** As in Jackson, a field that is named explicitly stays if only one of its accessors is ignored. */
    public boolean ignored() {
        var own = JacksonAnnotations.on(field);
        boolean explicit = own.value("JsonProperty", "value").isPresent();
        return !field.isAnnotationPresent(SerializedName.class)
                && ((explicit ? own : JacksonAnnotations.on(this)).flag("JsonIgnore")
                        || JacksonAnnotations.on(field.getDeclaringClass())
                                .texts("JsonIgnoreProperties")
                                .contains(name()));
    }

    @Override
    public <A extends Annotation> @Nullable A getAnnotation(Class<A> type) {
        return annotations.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElse(null);
    }

    @Override
    public Annotation[] getAnnotations() {
        return annotations.toArray(Annotation[]::new);
    }

    @Override
    public Annotation[] getDeclaredAnnotations() {
        return getAnnotations();
    }

    public static boolean isFabric8Model(Class<?> type) {
        return type.getName().startsWith("io.fabric8.");
    }
}
