package io.operatorlib.internal.schema;

import com.google.common.collect.Lists;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.EmbeddedResource;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.crd.PreserveUnknown;
import io.operatorlib.internal.json.BeanProperty;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Durations;
import io.operatorlib.internal.json.Fabric8Models;
import io.operatorlib.internal.json.JacksonAnnotations;
import io.operatorlib.internal.json.JacksonCheck;
import io.operatorlib.internal.json.JavaNames;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.UnionShape;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kotlin.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Generates structural schemas from Java types. A recursive type has no schema: it is refused, and the message names
 * the types in the cycle.
 */
public final class TypeSchemas {
    /** A keyword of this library, which never reaches an API server. */
    public static final String OTHER_NAMES = "otherNames";

    private static final String BYTE = "{'type':'integer','format':'int32','minimum':-128,'maximum':127}";
    private static final String SHORT = "{'type':'integer','format':'int32','minimum':-32768,'maximum':32767}";

    private static final Map<Class<?>, String> SIMPLE = Map.ofEntries(
            Map.entry(String.class, "{'type':'string'}"),
            Map.entry(int.class, "{'type':'integer','format':'int32'}"),
            Map.entry(Integer.class, "{'type':'integer','format':'int32'}"),
            Map.entry(long.class, "{'type':'integer','format':'int64'}"),
            Map.entry(Long.class, "{'type':'integer','format':'int64'}"),
            Map.entry(double.class, "{'type':'number','format':'double'}"),
            Map.entry(Double.class, "{'type':'number','format':'double'}"),
            Map.entry(float.class, "{'type':'number','format':'float'}"),
            Map.entry(Float.class, "{'type':'number','format':'float'}"),
            Map.entry(BigDecimal.class, "{'type':'number'}"),
            Map.entry(BigInteger.class, "{'type':'integer'}"),
            Map.entry(short.class, SHORT),
            Map.entry(Short.class, SHORT),
            Map.entry(byte.class, BYTE),
            Map.entry(Byte.class, BYTE),
            Map.entry(char.class, "{'type':'string','minLength':1,'maxLength':1}"),
            Map.entry(Character.class, "{'type':'string','minLength':1,'maxLength':1}"),
            Map.entry(URI.class, "{'type':'string'}"),
            Map.entry(URL.class, "{'type':'string'}"),
            Map.entry(UUID.class, "{'type':'string','format':'uuid'}"),
            Map.entry(boolean.class, "{'type':'boolean'}"),
            Map.entry(Boolean.class, "{'type':'boolean'}"),
            Map.entry(byte[].class, "{'type':'string','format':'byte'}"),
            Map.entry(Instant.class, "{'type':'string','format':'date-time'}"),
            Map.entry(OffsetDateTime.class, "{'type':'string','format':'date-time'}"),
            Map.entry(LocalDate.class, "{'type':'string','format':'date'}"),
            Map.entry(
                    IntOrString.class,
                    "{'anyOf':[{'type':'integer'},{'type':'string'}],'x-kubernetes-int-or-string':true}"),
            // the schema of a pod has thousands of lines, and would require what a partial one leaves out
            Map.entry(PartialPodTemplate.class, "{'type':'object','x-kubernetes-preserve-unknown-fields':true}"),
            // the fields of the metadata that are meaningful in an embedded object
            Map.entry(
                    V1ObjectMeta.class,
                    "{'type':'object','properties':{'name':{'type':'string'},'namespace':{'type':'string'},"
                            + "'labels':{'type':'object','additionalProperties':{'type':'string'}},"
                            + "'annotations':{'type':'object','additionalProperties':{'type':'string'}},"
                            + "'finalizers':{'type':'array','items':{'type':'string'}},"
                            // kubectl writes it into every template, as null
                            + "'creationTimestamp':{'type':'string','format':'date-time','nullable':true}}}"));

    /** What to use instead of a type of the JDK. */
    private static final Map<Class<?>, String> ADVICE = Map.ofEntries(
            Map.entry(Optional.class, "the plain type; a field that may be absent is @Nullable"),
            Map.entry(OptionalInt.class, "Integer; a field that may be absent is @Nullable"),
            Map.entry(OptionalLong.class, "Long; a field that may be absent is @Nullable"),
            Map.entry(OptionalDouble.class, "Double; a field that may be absent is @Nullable"),
            Map.entry(Date.class, "Instant"),
            Map.entry(ZonedDateTime.class, "OffsetDateTime"),
            Map.entry(LocalDateTime.class, "OffsetDateTime"),
            Map.entry(LocalTime.class, "String with a @Pattern"),
            Map.entry(Period.class, "Duration"),
            Map.entry(Path.class, "String"),
            Map.entry(CharSequence.class, "String"),
            Map.entry(ZoneId.class, "String"));

    private final List<String> computed = new ArrayList<>();
    private final Deque<Type> within = new ArrayDeque<>();
    private final Codec codec = Codec.SHARED;
    private final List<Member> written = new ArrayList<>();
    private final Map<String, Class<?>> enums = new LinkedHashMap<>();
    private final Map<String, Class<?>> beans = new LinkedHashMap<>();
    private final Map<String, List<String>> listKeys = new HashMap<>();
    private final boolean forServer;
    private final JavaNames names;

    /** Null if the first problem is thrown. */
    private @Nullable SchemaProblems problems;

    /** A property of the object at a path. */
    record Member(String parent, SchemaProperty property) {
        String path() {
            return parent + "." + property.name();
        }
    }

    /** Generates the schemas of CRDs. */
    public TypeSchemas() {
        this(JavaNames.DEFAULT);
    }

    TypeSchemas(JavaNames names) {
        this(true, names);
    }

    private TypeSchemas(boolean forServer, JavaNames names) {
        this.names = names;
        this.forServer = forServer;
    }

    /**
     * Generates schemas of what the codec writes, for code that makes up values. They lack ignored components, and the
     * names that are only read: a property lists those under {@link #OTHER_NAMES}.
     */
    public static TypeSchemas ofWrittenValues() {
        return new TypeSchemas(false, JavaNames.DEFAULT);
    }

    /** Goes on after each problem. Its schemas are incomplete. */
    static TypeSchemas collecting(JavaNames names, SchemaProblems problems) {
        var schemas = new TypeSchemas(names);
        schemas.problems = problems;
        return schemas;
    }

    private void attempt(Runnable step) {
        if (problems == null) {
            step.run();
        } else {
            problems.collect(step);
        }
    }

    /**
     * The schema of a type.
     *
     * @param path the path of the field, for example {@code spec}
     * @throws IllegalArgumentException if the type or an annotation has no schema that the API server accepts
     */
    public JsonObject of(Type type, String path) {
        JacksonCheck.check(type);
        JsonObject schema = schema(type, path);
        ListTypes.complete(schema, path);
        return schema;
    }

    /**
     * The paths of computed accessors of Immutables values, and of ignored components of a status, which have no
     * property. Earlier releases of this library gave them one.
     */
    public List<String> computed() {
        return List.copyOf(computed);
    }

    /** The properties met so far that the codec writes, except those of Kubernetes' models, which vary with its version. */
    List<Member> members() {
        return written;
    }

    /** The enums met so far, by their paths. */
    Map<String, Class<?>> enums() {
        return enums;
    }

    /** The beans met so far, by their paths. */
    Map<String, Class<?>> beans() {
        return beans;
    }

    JsonObject schema(Type type, String path) {
        Class<?> raw = TypeToken.of(type).getRawType();
        String simple = SIMPLE.get(raw);
        if (simple != null) {
            JsonObject schema = Json.parse(simple.replace('\'', '"'));
            if (!ofStatus(path)) {
                TypeLimits.add(schema, raw);
            }
            return schema;
        }
        if (raw == Quantity.class) {
            JsonObject schema = schema(IntOrString.class, path);
            List.of("minimum", "maximum").forEach(schema::remove);
            schema.addProperty("pattern", QuantitySchemas.PATTERN);
            return schema;
        }
        if (Fabric8Models.isScalar(raw)) {
            JsonObject schema = schema(IntOrString.class, path);
            List.of("minimum", "maximum").forEach(schema::remove);
            return schema;
        }
        if (Fabric8Models.isText(raw)) {
            return schema(String.class, path);
        }
        if (raw == Duration.class) {
            JsonObject schema = schema(String.class, path);
            schema.addProperty("pattern", Durations.PATTERN);
            return schema;
        }
        if (raw.isEnum()) {
            enums.put(path, raw);
            JsonObject schema = schema(String.class, path);
            schema.add("enum", Json.array(forServer ? Codec.allWords(raw, names) : Codec.words(raw, names)));
            return schema;
        }
        if (raw == Object.class || JsonElement.class.isAssignableFrom(raw) || Fabric8Models.isAny(raw)) {
            return Json.parse("{\"x-kubernetes-preserve-unknown-fields\":true}");
        }
        return withCycleCheck(type, path, () -> composeSchema(type, raw, path));
    }

    private JsonObject composeSchema(Type type, Class<?> raw, String path) {
        if (Collection.class.isAssignableFrom(raw)) {
            JsonObject schema = Json.parse("{\"type\":\"array\"}");
            schema.add("items", schema(argument(type, Collection.class, 0), path + "[]"));
            creatable(type, raw, new JsonArray(), path);
            if (Set.class.isAssignableFrom(raw)) {
                schema.addProperty("x-kubernetes-list-type", "set");
            }
            return schema;
        }
        if (Map.class.isAssignableFrom(raw)) {
            keys(argument(type, Map.class, 0), path);
            JsonObject schema = Json.parse("{\"type\":\"object\"}");
            JsonObject values = schema(argument(type, Map.class, 1), path + "{}");
            if (!values.has("type") && Json.flag(values, TypeLimits.PRESERVING)) {
                values.addProperty(
                        "nullable", true); // or the API server drops a user's null, which it keeps further down
            }
            schema.add("additionalProperties", values);
            creatable(type, raw, new JsonObject(), path);
            // in a list or a map, the estimated cost of a rule would exceed the API server's limit
            if (!ofStatus(path) && !path.contains("[]") && !path.contains("{}")) {
                TypeLimits.addForKeys(
                        schema, TypeToken.of(argument(type, Map.class, 0)).getRawType());
            }
            return schema;
        }
        if (raw.isRecord()) {
            // users and webhooks write a spec, so it has both names in the same form whatever is installed
            var members = SchemaProperty.ofRecord(type, ofStatus(path) || names.all() ? names : JavaNames.DEFAULT);
            return object(raw, OtherNames.removeFromKeys(members, listKeys.getOrDefault(path, List.of())), path);
        }
        if (isModel(raw)) {
            return object(raw, SchemaProperty.ofModel(type), path);
        }
        if (Attributes.mayHave(raw) && !raw.getName().startsWith("java.")) {
            return codec.isUnion(type) ? union(type, raw, path) : attributes(type, raw, path);
        }
        // the fields of a Kotlin class do not show which of them may be null
        if (BeanProperty.isBean(raw) && !raw.isAnnotationPresent(Metadata.class)) {
            beans.put(path, raw);
            attempt(() -> JacksonCheck.checkBean(raw));
            JsonObject schema = object(raw, SchemaProperty.ofBean(type), path);
            BeanProperty.hierarchy(raw).forEach(declaring -> Fabric8Annotations.add(schema, declaring, path));
            return schema;
        }
        throw new IllegalArgumentException(path + " is of type " + raw.getTypeName() + ", which has no schema: "
                + findMissingMetadata(raw).orElseGet(() -> advice(raw)));
    }

    /** Only in a native program can a class lack all constructors. The codec's refusal then says which metadata to add. */
    private Optional<String> findMissingMetadata(Class<?> raw) {
        try {
            if (!raw.isArray()
                    && !raw.isPrimitive()
                    && !raw.isInterface()
                    && raw.getDeclaredConstructors().length == 0) {
                codec.decode(raw, new JsonObject());
            }
            return Optional.empty();
        } catch (CodecException e) {
            return Optional.ofNullable(e.getCause()).map(Throwable::getMessage);
        }
    }

    // the operator writes the status, and one that it cannot read counts as none
    private static boolean ofStatus(String path) {
        return path.startsWith("status");
    }

    private static String advice(Class<?> raw) {
        if (ADVICE.containsKey(raw) || raw.isArray()) {
            return "use " + ADVICE.getOrDefault(raw, "List");
        }
        if (raw.isAnnotationPresent(Metadata.class)) {
            return "use a Kotlin data class with @JvmRecord";
        }
        // Lombok leaves no trace in a class at run time
        return "use a record, a bean with fields and a constructor without parameters, an Immutables value, a"
                + " client-java model class or a plain type, or mark it @PreserveUnknown. Instead of Lombok's"
                + " @Value, use a record with @Builder or @With";
    }

    private static Type argument(Type type, Class<?> of, int index) {
        return TypeToken.of(type).resolveType(of.getTypeParameters()[index]).getType();
    }

    /** Refuses a container class that Gson cannot fill, such as Guava's immutable ones. */
    private void creatable(Type type, Class<?> raw, JsonElement empty, String path) {
        if (!canCreate(type, raw, empty)) {
            throw new IllegalArgumentException(path + " is of type " + raw.getSimpleName()
                    + ", which cannot be created from JSON: use List, Set or Map");
        }
    }

    private boolean canCreate(Type type, Class<?> raw, JsonElement empty) {
        try {
            // Gson creates a list for any collection that it does not know
            return List.of(List.class, Set.class, Map.class, Collection.class).contains(raw)
                    || raw.isInstance(codec.decode(type, empty, ""));
        } catch (CodecException _) {
            return false;
        }
    }

    private void keys(Type type, String path) {
        JsonObject key = schema(type, path + "{}");
        String form = Json.text(key, "type");
        if (form.equals("object") || form.equals("array")) {
            throw new IllegalArgumentException(path + " has keys of type "
                    + TypeToken.of(type).getRawType().getSimpleName()
                    + ", but the keys of a JSON object are strings: use a String, a number, an enum or a time as the"
                    + " key, or a List with @ListMapKeys");
        }
    }

    /** One property for each variant, of which exactly one is set. */
    private JsonObject union(Type type, Class<?> raw, String path) {
        JsonObject schema = describeClass(raw);
        var properties = new JsonObject();
        UnionShape.of(type)
                .variants()
                .forEach((name, variant) -> properties.add(name, schema(variant, path + "." + name)));
        schema.add("properties", properties);
        schema.addProperty("minProperties", 1);
        schema.addProperty("maxProperties", 1);
        SchemaRule.add(schema, SchemaRule.on(raw));
        return schema;
    }

    private JsonObject attributes(Type type, Class<?> raw, String path) {
        boolean status = ofStatus(path);
        Optional<Predicate<String>> reads = codec.membersRead(type);
        if (reads.isEmpty() && UnionShape.fits(raw)) {
            return union(type, raw, path); // throws with the reason why the type has no JSON form
        }
        if (reads.isEmpty() && !status) {
            throw new IllegalArgumentException(path + " is of type " + raw.getName() + ", which cannot be read from"
                    + " JSON: use a record, annotate an Immutables value with @Gson.TypeAdapters, or mark the field"
                    + " @PreserveUnknown and register a TypeAdapterFactory");
        }
        // The operator writes the status, including derived attributes. The engine does not need to read it back.
        Predicate<String> shows = status ? codec.membersWritten(type) : _ -> false;
        var attributes = Attributes.of(type, codec, reads.orElse(_ -> true), shows);
        attributes.computed().forEach(name -> computed.add(path + "." + name));
        return object(raw, attributes.properties(), path);
    }

    private static JsonObject describeClass(Class<?> raw) {
        JsonObject schema = Json.parse("{\"type\":\"object\"}");
        Optional.ofNullable(raw.getAnnotation(Description.class))
                .map(Description::value)
                .or(() -> JacksonAnnotations.on(raw).text("JsonClassDescription"))
                .ifPresent(description -> schema.addProperty("description", description));
        return schema;
    }

    private JsonObject object(Class<?> raw, List<SchemaProperty> members, String path) {
        JsonObject schema = describeClass(raw);
        var properties = new JsonObject();
        for (SchemaProperty member : members) {
            String at = path + "." + member.name();
            if (member.ignored()) {
                ignored(member, at).ifPresent(property -> properties.add(member.name(), property));
            } else {
                attempt(() -> addProperty(member, at, properties));
            }
            if (isWritten(member)
                    && properties.has(member.name())
                    && !isModel(raw)
                    && !BeanProperty.isFabric8Model(raw)) {
                written.add(new Member(path, member));
            }
        }
        schema.add("properties", properties);
        var required = members.stream()
                .filter(member ->
                        member.required() && (!forServer || member.otherNames().isEmpty()))
                .map(SchemaProperty::name)
                .toList();
        if (!required.isEmpty()) {
            schema.add("required", Json.array(required));
        }
        for (SchemaProperty member : members) {
            if (forServer && member.required() && !member.otherNames().isEmpty() && !path.equals("status")) {
                TypeLimits.requireOneOf(
                        schema, Lists.asList(member.name(), member.otherNames().toArray(String[]::new)));
            }
        }
        SchemaRule.add(schema, SchemaRule.on(raw));
        return schema;
    }

    private void addProperty(SchemaProperty member, String path, JsonObject properties) {
        int known = problems == null ? 0 : problems.count();
        JsonObject schema = property(member, path);
        properties.add(member.name(), schema);
        addOtherNames(member, properties);
        // the keys of a list can be checked only if its elements have all their properties
        if (problems != null && problems.count() == known) {
            ListTypes.complete(schema, path);
        }
    }

    private static boolean isModel(Class<?> raw) {
        return raw.getName().startsWith("io.kubernetes.client.");
    }

    private boolean isWritten(SchemaProperty member) {
        return !member.ignored() || names.include(member.annotations());
    }

    private void addOtherNames(SchemaProperty member, JsonObject properties) {
        if (forServer) {
            OtherNames.add(member, properties);
        } else if (!member.otherNames().isEmpty()) {
            Json.object(properties, member.name()).add(OTHER_NAMES, Json.array(member.otherNames()));
        }
    }

    /** Earlier releases of this library stored an ignored component, if its type has a schema. A spec keeps it. */
    private Optional<JsonObject> ignored(SchemaProperty member, String path) {
        if (problems != null || (!isWritten(member) && (ofStatus(path) || !forServer))) {
            computed.add(path);
            return Optional.empty();
        }
        try {
            JsonObject schema = property(member, path);
            if (!isWritten(member)) {
                schema.addProperty("description", OtherNames.IGNORED);
            }
            return Optional.of(schema);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private JsonObject property(SchemaProperty property, String path) {
        boolean unknown = property.annotations().isAnnotationPresent(PreserveUnknown.class)
                || property.annotations().isAnnotationPresent(EmbeddedResource.class);
        Optional.ofNullable(property.annotations().getAnnotation(ListMapKeys.class))
                .ifPresent(keys -> listKeys.put(path + "[]", List.of(keys.value())));
        JsonObject schema = unknown ? schema(Object.class, path) : schema(property.type(), path);
        if (!property.description().isEmpty()) {
            schema.addProperty("description", property.description());
        }
        constrain(schema, property.annotations(), property.inBean(), path);
        entries(schema, property.annotated(), property.inBean(), path);
        SchemaDefaults.add(schema, property, path);
        return schema;
    }

    /** Adds the constraints on the entries of a list or a map, for example {@code List<@MaxLength(63) String>}. */
    private static void entries(JsonObject schema, AnnotatedType type, boolean bean, String path) {
        if (!(type instanceof AnnotatedParameterizedType generic)) {
            return;
        }
        AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
        AnnotatedType last = arguments[arguments.length - 1];
        Class<?> raw = TypeToken.of(type.getType()).getRawType();
        if (raw == Optional.class) {
            entries(schema, last, bean, path);
        } else if (Collection.class.isAssignableFrom(raw)) {
            // fabric8 ignores its annotations on the items of other collections, so stored ones may violate them
            entry(Json.object(schema, "items"), last, bean && raw == List.class, path + "[]");
        } else if (Map.class.isAssignableFrom(raw)) {
            entry(Json.object(schema, "additionalProperties"), last, bean, path + "{}");
        }
    }

    private static void entry(JsonObject schema, AnnotatedType type, boolean bean, String path) {
        constrain(schema, type, bean, path);
        entries(schema, type, bean, path);
    }

    private static void constrain(JsonObject schema, AnnotatedElement element, boolean bean, String path) {
        if (bean) {
            // in fabric8's schemas a Set is an atomic list, and users' applies would not own the items of a set
            schema.remove("x-kubernetes-list-type");
            Fabric8Annotations.add(schema, element, path);
        }
        Constraints.add(schema, element, path);
    }

    private interface Generator {
        JsonObject schema();
    }

    private JsonObject withCycleCheck(Type type, String path, Generator generator) {
        if (within.contains(type)) {
            String cycle = within.stream()
                    .map(outer -> TypeToken.of(outer).getRawType().getSimpleName())
                    .collect(Collectors.joining(" in "));
            throw new IllegalArgumentException(path + " is of type "
                    + TypeToken.of(type).getRawType().getSimpleName() + ", which contains itself (it is in " + cycle
                    + "): a schema cannot express that; mark the field @PreserveUnknown");
        }
        within.push(type);
        try {
            return generator.schema();
        } finally {
            within.pop();
        }
    }
}
