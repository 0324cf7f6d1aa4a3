package io.operatorlib.internal.json;

import com.google.common.reflect.TypeToken;
import com.google.gson.annotations.SerializedName;
import io.operatorlib.crd.PreserveUnknown;
import io.operatorlib.internal.log.Loggers;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Finds those of Jackson's annotations that would change the JSON form of a type, and that the codec does not honour. In a
 * bean that gets a schema they are refused, because Jackson has written its stored objects.
 * Elsewhere they cause a warning.
 */
public final class JacksonCheck {
    private static final Logger LOG = Loggers.get(JacksonCheck.class);

    /** A type is checked for each kind and each schema. The annotations of the program limit the size of this set. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    /** They are honoured everywhere, or do not change what an API server stores. */
    private static final Set<String> ANYWHERE = Set.of(
            "JsonPropertyDescription",
            "JsonClassDescription",
            "JsonPropertyOrder",
            "JsonInclude",
            "JsonIgnoreProperties",
            "JsonAutoDetect",
            "JsonPOJOBuilder",
            "JsonSerialize",
            "JsonDeserialize");

    private static final Set<String> NAMING = Set.of("JsonProperty", "JsonAlias", "JsonIgnore");

    /** Of an annotation that is accepted, only these attributes may be set. */
    private static final Map<String, Set<String>> ATTRIBUTES = Map.of(
            "JsonSerialize", Set.of("as"),
            "JsonDeserialize", Set.of("as", "builder"),
            "JsonInclude", Set.of("value", "content"),
            "JsonIgnoreProperties", Set.of("value", "ignoreUnknown"),
            "JsonProperty", Set.of("value", "required", "isRequired", "index", "defaultValue"));

    private static final Map<String, String> ADVICE = Map.of(
            "JsonNaming", "name each component with @JsonProperty",
            "JsonUnwrapped", "declare the components of the inner record in the outer one",
            "JsonAnyGetter", "use a component of type Map<String, Object>",
            "JsonAnySetter", "use a component of type Map<String, Object>",
            "JsonTypeInfo", "use a sealed interface of records without it",
            "JsonSubTypes", "use a sealed interface of records without it",
            "JsonFormat", "use a String with a @Pattern",
            "JsonProperty",
                    "use it only to name a record's component or an enum's constant, and otherwise Gson's @SerializedName");

    private final Set<Type> seen = new HashSet<>();

    private final Consumer<String> problems;

    /** False for a schema, which checks each bean when it reaches it. */
    private final boolean entersBeans;

    private JacksonCheck(Consumer<String> problems, boolean entersBeans) {
        this.entersBeans = entersBeans;
        this.problems = problems;
    }

    /** Checks a type and the types of its members. A warning names the annotation, its place and what to do. */
    public static void check(Type type) {
        new JacksonCheck(JacksonCheck::warnOnce, true).visit(type);
    }

    /** Logs that an annotation does not have its full effect, once for each text. */
    public static void warnOnce(String problem) {
        if (WARNED.add(problem)) {
            LOG.warn("an annotation is ignored problem=\"{}\"", problem);
        }
    }

    /**
     * Checks a bean before it gets a schema, and the types of its properties that are no beans.
     *
     * @throws IllegalArgumentException if Jackson would give it another form than its fields have
     */
    public static void checkBean(Class<?> bean) {
        var found = new LinkedHashSet<String>();
        new JacksonCheck(found::add, false).visitBean(bean);
        if (!found.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", found));
        }
    }

    private void visitBean(Class<?> bean) {
        List<BeanProperty> properties = BeanProperty.all(bean);
        BeanProperty.hierarchy(bean)
                .forEach(type -> allow(JacksonAnnotations.on(type), Set.of(), type.getSimpleName()));
        var names = new HashSet<String>();
        for (BeanProperty property : properties) {
            // fabric8's deserializer of an untyped field only chooses a Java class for the same JSON
            if (property.ignored()
                    || (BeanProperty.isFabric8Model(bean) && property.field().getType() == Object.class)) {
                continue;
            }
            allow(
                    JacksonAnnotations.on(property),
                    NAMING,
                    place(bean, property.field().getName()));
            if (!names.add(property.name())) {
                problems.accept("two fields of " + bean.getSimpleName() + " are read from \"" + property.name()
                        + "\": remove one, or rename it with @JsonProperty");
            }
            if (!property.isAnnotationPresent(PreserveUnknown.class)) {
                visit(property.field().getGenericType());
            }
        }
        // each of fabric8's models collects unknown members, which the API server prunes
        if (!BeanProperty.isFabric8Model(bean)) {
            Arrays.stream(bean.getMethods())
                    .filter(method -> !BeanProperty.isFabric8Model(method.getDeclaringClass()))
                    .forEach(method -> method(method, properties));
        }
    }

    private void method(Method method, List<BeanProperty> properties) {
        var annotations = JacksonAnnotations.on(method);
        String place = place(method.getDeclaringClass(), method.getName());
        boolean backed = properties.stream()
                .anyMatch(property ->
                        property.accessors().contains(method) || BeanProperty.accesses(method, property.name()));
        boolean setter = method.getName().matches("set[A-Z].*")
                && method.getParameterCount() == 1
                && !Modifier.isStatic(method.getModifiers());
        allow(annotations, NAMING, place);
        boolean named = annotations.value("JsonProperty", "value").isPresent();
        if (!backed && (setter || named) && !annotations.flag("JsonIgnore")) {
            problems.accept(place + " belongs to no field, and only the fields of a bean are stored:"
                    + " give the field the name of the property, or mark the method @JsonIgnore");
        }
    }

    private void visit(Type type) {
        if (!seen.add(type) || (entersBeans && ForeignClasses.includes(type))) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::visit);
        }
        Class<?> raw = TypeToken.of(type).getRawType();
        if (entersBeans && BeanProperty.isBean(raw) && !Fabric8Models.hasAdapter(raw)) {
            visitBean(raw);
        }
        boolean value = Modifier.isAbstract(raw.getModifiers()) && !raw.isPrimitive() && !raw.isArray();
        if (raw.getName().startsWith("java.") || !(raw.isRecord() || raw.isEnum() || value)) {
            return;
        }
        allow(JacksonAnnotations.on(raw), Set.of(), raw.getSimpleName());
        if (raw.isEnum()) {
            constants(raw);
        } else if (raw.isRecord()) {
            components(raw);
        } else if (raw.isSealed()) {
            Arrays.stream(raw.getPermittedSubclasses()).forEach(this::visit);
        } else {
            Arrays.stream(raw.getMethods()).forEach(this::attribute);
        }
    }

    private void constants(Class<?> type) {
        for (var field : type.getDeclaredFields()) {
            allow(
                    JacksonAnnotations.on(field),
                    Set.of("JsonProperty", "JsonAlias", "JsonValue"),
                    place(type, field.getName()));
        }
        for (Object constant : type.getEnumConstants()) {
            if (!(JacksonAnnotations.jsonValue((Enum<?>) constant).orElse("") instanceof String)) {
                report("JsonValue", type.getSimpleName(), "let it return a String");
            }
        }
    }

    private void components(Class<?> record) {
        List<RecordComponent> components = List.of(record.getRecordComponents());
        for (RecordComponent component : components) {
            allow(JacksonAnnotations.on(component), NAMING, place(record, component.getName()));
            if (!component.getAccessor().isAnnotationPresent(PreserveUnknown.class)
                    && !JacksonAnnotations.on(component).flag("JsonIgnore")) {
                visit(component.getGenericType());
            }
        }
        for (Method method : record.getDeclaredMethods()) {
            if (!method.isSynthetic()
                    && components.stream()
                            .noneMatch(component -> component.getAccessor().equals(method))) {
                allow(JacksonAnnotations.on(method), Set.of("JsonIgnore"), place(record, method.getName()));
            }
        }
        List<Class<?>> canonical =
                components.stream().<Class<?>>map(RecordComponent::getType).toList();
        for (Constructor<?> constructor : record.getDeclaredConstructors()) {
            if (!constructor.isSynthetic()
                    && !List.of(constructor.getParameterTypes()).equals(canonical)) {
                allow(JacksonAnnotations.on(constructor), Set.of(), "a constructor of " + record.getSimpleName());
            }
        }
    }

    // Immutables generates the adapter, and does not look at Jackson's annotations for it
    private void attribute(Method accessor) {
        if (accessor.getParameterCount() > 0 || !Modifier.isAbstract(accessor.getModifiers())) {
            return;
        }
        var annotations = JacksonAnnotations.on(accessor);
        boolean renames = annotations
                .text("JsonProperty")
                .filter(name -> !accessor.getName().equals(name)
                        && !accessor.getName().matches("(?i)(get|is)\\Q" + name + "\\E"))
                .isPresent();
        allow(
                annotations,
                renames && !accessor.isAnnotationPresent(SerializedName.class) ? Set.of() : Set.of("JsonProperty"),
                place(accessor.getDeclaringClass(), accessor.getName()));
        if (!accessor.isAnnotationPresent(PreserveUnknown.class)) {
            visit(accessor.getGenericReturnType());
        }
    }

    private static String place(Class<?> type, String member) {
        return type.getSimpleName() + "." + member;
    }

    private void allow(JacksonAnnotations annotations, Set<String> here, String place) {
        for (Annotation annotation : annotations.all()) {
            String name = annotation.annotationType().getSimpleName();
            if (!(ANYWHERE.contains(name) || here.contains(name)) || setsMore(annotation)) {
                report(name, place, ADVICE.getOrDefault(name, "use a record that has the form of the JSON"));
            }
        }
    }

    static boolean setsMore(Annotation annotation) {
        Set<String> allowed = ATTRIBUTES.get(annotation.annotationType().getSimpleName());
        return allowed != null
                && Arrays.stream(annotation.annotationType().getDeclaredMethods())
                        .filter(attribute -> !allowed.contains(attribute.getName()))
                        .anyMatch(attribute -> !Objects.deepEquals(
                                attribute.getDefaultValue(),
                                JacksonAnnotations.value(annotation, attribute.getName())
                                        .orElse(null)));
    }

    private void report(String annotation, String place, String advice) {
        problems.accept("Jackson's @" + annotation + " on " + place + " is not supported in this form: " + advice);
    }
}
