package io.operatorlib.internal.json;

import com.google.common.reflect.TypeToken;
import com.google.gson.annotations.SerializedName;
import io.operatorlib.crd.Default;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The JSON form of a record: one member for each component.
 *
 * @param components in the order of their declaration
 */
public record RecordShape(Class<?> type, List<Component> components) {

    private static final Set<Class<?>> OPTIONALS =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    /** The value of a component whose member is absent or null. */
    public enum Absence {
        /** There is none: the member is required. */
        REFUSED,
        /** The component is an empty list, set or map. */
        EMPTY,
        /** The component is null. */
        NULL,
        /** The component has the default value of its Kotlin parameter. */
        DEFAULT
    }

    /**
     * One component.
     *
     * @param name the name of the member: that of the component, of its {@code @SerializedName} or of its
     *     {@code @JsonProperty}
     * @param otherNames names that are read, too: the other of its Java name and that of {@code @JsonProperty},
     *     and those of {@code @JsonAlias}
     * @param ignored whether Jackson's annotations exclude it: it is never required
     * @param written false if it is ignored, and not among the {@link JavaNames}
     * @param inclusion the constant of {@code @JsonInclude} that applies to it; empty if there is none
     * @param description that of {@code @JsonPropertyDescription}; empty if there is none
     * @param type the type of the component, with type variables resolved
     * @param accessor the accessor, which has the annotations of the component
     */
    public record Component(
            String name,
            Type type,
            Method accessor,
            Absence absence,
            List<String> otherNames,
            boolean ignored,
            boolean written,
            String inclusion,
            String description) {
        /** What the member can be annotated on. */
        public AnnotatedElement annotations() {
            return accessor;
        }

        /** Tells whether an absent member means the same as this value. */
        boolean omits(Object value) {
            if (!(Adapters.emptyCollection(value) || value.equals("")) || accessor.isAnnotationPresent(Default.class)) {
                return false;
            }
            return absence == Absence.EMPTY
                    ? !inclusion.equals("ALWAYS")
                    : absence == Absence.NULL && inclusion.matches("NON_(EMPTY|DEFAULT)");
        }

        private Component withoutOtherNames() {
            return new Component(name, type, accessor, absence, List.of(), ignored, written, inclusion, description);
        }

        public Class<?> raw() {
            return TypeToken.of(type).getRawType();
        }
    }

    /**
     * The shape of a record type.
     *
     * @throws IllegalArgumentException if the type of a component cannot be represented in JSON
     */
    public static RecordShape of(Type type, JavaNames names) {
        TypeToken<?> token = TypeToken.of(type);
        List<Component> components = components(token, names);
        Optional<String> ambiguous = findAmbiguousName(components);
        if (ambiguous.isPresent()) {
            String problem = "two components of record " + token + " are read from \"" + ambiguous.get()
                    + "\": give each its name with Gson's @SerializedName";
            components = components(token, JavaNames.ALL).stream()
                    .map(Component::withoutOtherNames)
                    .toList();
            if (findAmbiguousName(components).isPresent()) {
                throw new IllegalArgumentException(problem);
            }
            JacksonCheck.warnOnce(problem);
        }
        return new RecordShape(token.getRawType(), components);
    }

    private static Optional<String> findAmbiguousName(List<Component> components) {
        var names = new HashSet<String>();
        return components.stream()
                .flatMap(component -> Stream.concat(Stream.of(component.name()), component.otherNames().stream()))
                .filter(name -> !names.add(name))
                .findFirst();
    }

    private static List<Component> components(TypeToken<?> token, JavaNames names) {
        Map<String, Absence> kotlin = KotlinRecords.optional(token.getRawType());
        return Arrays.stream(token.getRawType().getRecordComponents())
                .map(component -> component(token, component, kotlin, names.include(component.getAccessor())))
                .toList();
    }

    private static Component component(
            TypeToken<?> token, RecordComponent component, Map<String, Absence> kotlin, boolean javaName) {
        Type type = token.resolveType(component.getGenericType()).getType();
        Class<?> raw = TypeToken.of(type).getRawType();
        if (OPTIONALS.contains(raw)) {
            throw new IllegalArgumentException(
                    "component " + component.getName() + " of record " + token + " is an " + raw.getSimpleName()
                            + ", which has no form in JSON: give it the plain type and mark it @Nullable");
        }
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        var named = accessor.getAnnotation(SerializedName.class);
        var jackson = JacksonAnnotations.on(component);
        var ofRecord = JacksonAnnotations.on(component.getDeclaringRecord());
        String own = named == null ? component.getName() : named.value();
        String annotated = named == null ? jackson.text("JsonProperty").orElse(own) : own;
        String name = javaName ? own : annotated;
        boolean ignored = jackson.flag("JsonIgnore")
                || ofRecord.texts("JsonIgnoreProperties").contains(annotated);
        return new Component(
                name,
                type,
                accessor,
                kotlin.getOrDefault(component.getName(), absence(component, raw)),
                Stream.concat(Stream.of(own, annotated), jackson.texts("JsonAlias").stream())
                        .filter(other -> !other.equals(name))
                        .distinct()
                        .toList(),
                ignored,
                javaName || !ignored,
                jackson.text("JsonInclude")
                        .or(() -> ofRecord.text("JsonInclude"))
                        .filter(_ -> !javaName)
                        .orElse(""),
                jackson.text("JsonPropertyDescription").orElse(""));
    }

    private static Absence absence(RecordComponent component, Class<?> raw) {
        if (nullable(component)) {
            return Absence.NULL;
        }
        boolean collection = Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw);
        return collection ? Absence.EMPTY : Absence.REFUSED;
    }

    // by its simple name, so that the annotation of every library works
    private static boolean nullable(RecordComponent component) {
        return Stream.of(
                        component.getAnnotations(),
                        component.getAnnotatedType().getAnnotations(),
                        component.getAccessor().getAnnotations())
                .flatMap(Arrays::stream)
                .map(Annotation::annotationType)
                .anyMatch(type -> type.getSimpleName().equals("Nullable"));
    }
}
