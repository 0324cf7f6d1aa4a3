package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.ToNumberPolicy;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ManagedFieldsEntry;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Resource;
import java.io.IOException;
import java.lang.reflect.Type;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Converts between JSON trees and Java values: the model classes of client-java, records, sealed interfaces of records,
 * beans, and Immutables values, whose Gson factories are found as services. {@link ForeignClasses} go to fabric8.
 *
 * <p>Reading ignores unknown fields at every level. The adapters of client-java do not, so none of them is used.
 * Writing omits null fields. It omits an empty collection only where an absent one means the same: see {@link RecordAdapters}
 * and {@link ModelAdapters}. A value that cannot be read or written exactly causes a {@link CodecException} with its path: see
 * {@link ExactScalars} and {@link ExactWriting}. Thread-safe.
 */
public final class Codec {
    /** A codec inspects each type once, by reflection. Sharing it saves that work for each further engine and schema. */
    public static final Codec SHARED = new Codec();

    private volatile Gson gson;
    private volatile Function<Purpose, Gson> others;

    private enum Purpose {
        OBJECT,
        WITH_NULLS,
        WITH_EMPTY_COMPONENTS,
        PATCH
    }

    public Codec() {
        this.gson = gson(Purpose.OBJECT, JavaNames.DEFAULT);
        this.others = createOnDemand(JavaNames.DEFAULT);
    }

    private Codec(Gson gson, Function<Purpose, Gson> others) {
        this.gson = gson;
        this.others = others;
    }

    /** A codec that knows the types which this one has inspected, and that can {@link #use} other names. */
    public Codec copy() {
        return new Codec(gson, others);
    }

    /** Makes a {@link #copy} write these names from now on. An engine learns them from the cluster, before its first write. */
    public void use(JavaNames names) {
        if (!names.equals(JavaNames.DEFAULT)) {
            gson = gson(Purpose.OBJECT, names);
            others = createOnDemand(names);
        }
    }

    private Function<Purpose, Gson> createOnDemand(JavaNames names) {
        var created = new ConcurrentHashMap<Purpose, Gson>();
        return purpose -> created.computeIfAbsent(purpose, missing -> gson(missing, names));
    }

    private Gson gson(Purpose purpose, JavaNames names) {
        var exact = new ExactWriting(purpose == Purpose.WITH_NULLS);
        var builder = new GsonBuilder()
                .disableHtmlEscaping()
                .setFieldNamingStrategy(new BeanNaming())
                .setExclusionStrategies(new BeanNaming())
                .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
                .registerTypeAdapter(byte[].class, Adapters.base64())
                .registerTypeAdapter(OffsetDateTime.class, Adapters.text(OffsetDateTime::parse, Adapters::micros))
                .registerTypeAdapter(
                        Instant.class,
                        Adapters.<Instant>text(
                                text -> OffsetDateTime.parse(text).toInstant(),
                                time -> Adapters.micros(time.atOffset(ZoneOffset.UTC))))
                .registerTypeAdapter(LocalDate.class, Adapters.text(LocalDate::parse, LocalDate::toString))
                .registerTypeAdapter(Duration.class, Adapters.text(Durations::parse, Durations::format))
                .registerTypeAdapter(Quantity.class, Adapters.text(Quantities::parse, Quantities::format))
                .registerTypeAdapter(UUID.class, Adapters.text(Adapters::uuid, UUID::toString))
                .registerTypeAdapter(URI.class, Adapters.text(URI::create, URI::toASCIIString))
                .registerTypeAdapterFactory(new ModelAdapters(purpose == Purpose.PATCH))
                .registerTypeAdapterFactory(new ExactScalars())
                .registerTypeAdapterFactory(new Fabric8Models())
                .registerTypeAdapterFactory(new ContainerAdapters(exact))
                .registerTypeAdapterFactory(Adapters.enums(names))
                .registerTypeAdapterFactory(new UnionAdapters())
                .registerTypeAdapterFactory(new RecordAdapters(
                        purpose == Purpose.PATCH || purpose == Purpose.WITH_EMPTY_COMPONENTS, names, exact))
                .registerTypeAdapter(
                        TypeToken.getParameterized(List.class, V1ManagedFieldsEntry.class)
                                .getType(),
                        Adapters.passedOver())
                .registerTypeAdapterFactory(new ForeignClasses(exact));
        ServiceLoader.load(TypeAdapterFactory.class, Codec.class.getClassLoader())
                .forEach(builder::registerTypeAdapterFactory);
        return builder.registerTypeAdapterFactory(new TreeFields()).create();
    }

    /**
     * Reads a value.
     *
     * @throws CodecException naming the field that does not fit
     */
    public <T> T decode(Class<T> type, JsonElement json) {
        return type.cast(decode(type, json, ""));
    }

    /**
     * Reads a value from the text of a JSON object.
     *
     * @throws CodecException naming the field that does not fit
     */
    public <T> T decode(Class<T> type, String json) {
        return ForeignClasses.findDeclared(type).isPresent()
                        || Nesting.isTooDeep(json)
                        || LargeSpecs.mayBeTooLarge(json)
                ? decode(type, LargeSpecs.parseObject(json))
                : readRequired(() -> gson.getAdapter(type).fromJson(json), "");
    }

    /**
     * Reads a value at a path.
     *
     * @throws CodecException naming the field that does not fit or {@linkplain Nesting nests too deeply}, starting with the path
     */
    public Object decode(Type type, JsonElement json, String root) {
        Nesting.check(json, root);
        return decodeUncut(type, json, root);
    }

    /** Like {@link #decode(Type, JsonElement, String)}, for a value from {@link DeepValues}, which may have moved below the limit. */
    public Object decodeUncut(Type type, JsonElement json, String root) {
        Object value = read(type, json, root);
        NarrowedNumbers.check(type, json, root, () -> encodeWithNulls(value, type));
        return value;
    }

    private Object read(Type type, JsonElement json, String root) {
        // not an adapter: Gson keeps those, and a type may be declared after its first use
        var foreign = ForeignClasses.findDeclared(type);
        return readRequired(
                () -> foreign.isPresent()
                        ? foreign.get().read(type, json)
                        : gson.getAdapter(TypeToken.get(type)).fromJsonTree(json),
                root);
    }

    @FunctionalInterface
    private interface Reading<T> {
        @Nullable
        T read() throws IOException;
    }

    private static <T> T readRequired(Reading<T> reading, String root) {
        try {
            T value = reading.read();
            if (value == null) {
                throw new CodecException("$", "is required");
            }
            return value;
        } catch (CodecException e) {
            throw e.below(root);
        } catch (IOException | RuntimeException e) {
            throw new CodecException(root, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Reads an object of a kind. An invalid status, which a user or an older version may have written, is left out, so
     * that it never prevents a reconcile. {@link #findStatusProblem} tells it from an absent one.
     *
     * @throws CodecException naming the field of the metadata or the spec that does not fit
     */
    @SuppressWarnings({"unchecked", "NullAway"}) // a kind has the types that it was created with, and a Void is null
    public <S, T> Resource<S, T> resource(Kind<S, T> kind, JsonObject object) {
        S spec = kind.spec() == Void.class
                ? null
                : (S)
                        (whole(kind.spec())
                                ? decode(kind.spec(), object, "")
                                : decode(kind.spec(), Json.object(object, "spec"), "spec"));
        return new Resource<>(meta(object), spec, (T) status(kind.status(), object));
    }

    // in a kind without a spec, such as ConfigMap, the whole object takes the place of the spec
    private static boolean whole(Type spec) {
        return spec instanceof Class<?> type
                && io.kubernetes.client.common.KubernetesObject.class.isAssignableFrom(type);
    }

    private @Nullable Object status(Type type, JsonObject object) {
        JsonElement status = Json.at(object, "status");
        if (status == null || type == Void.class || isDefaultStatus(status)) {
            return null;
        }
        try {
            return decode(type, status, "status");
        } catch (CodecException _) {
            return null;
        }
    }

    /** Why the status of an object cannot be read; empty if it can, or if no plan has reported its fields yet. */
    public Optional<String> findStatusProblem(Kind<?, ?> kind, JsonObject object) {
        JsonElement status = Json.at(object, "status");
        if (status == null || kind.status() == Void.class) {
            return Optional.empty();
        }
        Optional<String> problem = findProblem(kind.status(), status);
        // the library writes these two by itself, and then the required fields are missing
        boolean unreported = status instanceof JsonObject fields
                && List.of("conditions", "observedGeneration").containsAll(fields.keySet())
                && findProblem(kind.status(), new JsonObject()).isPresent();
        return unreported ? Optional.empty() : problem;
    }

    private Optional<String> findProblem(Type type, JsonElement status) {
        try {
            decode(type, status, "status");
            return Optional.empty();
        } catch (CodecException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** See {@code DefaultStatus}. No operator reports it, because generations start at 1. */
    public static boolean isDefaultStatus(@Nullable JsonElement status) {
        return status instanceof JsonObject fields
                && fields.size() == 1
                && Json.number(-1, fields, "observedGeneration") == 0;
    }

    /** Reads the part of an object's metadata that reconcilers use. */
    public Meta meta(JsonObject object) {
        JsonObject meta = Json.object(object, "metadata");
        var owners = new ArrayList<Meta.Owner>();
        for (JsonObject owner : Json.objects(meta, "ownerReferences")) {
            owners.add(new Meta.Owner(
                    Json.text(owner, "apiVersion"),
                    Json.text(owner, "kind"),
                    Json.text(owner, "name"),
                    Json.text(owner, "uid"),
                    Json.flag(owner, "controller")));
        }
        var finalizers = new ArrayList<String>();
        for (JsonElement name : Json.list(meta, "finalizers")) {
            finalizers.add(name.getAsString());
        }
        return new Meta(
                Json.text(meta, "namespace"),
                Json.text(meta, "name"),
                Json.text(meta, "uid"),
                Json.text(meta, "resourceVersion"),
                Json.number(0, meta, "generation"),
                texts(meta, "labels"),
                texts(meta, "annotations"),
                owners,
                finalizers,
                time(meta, "creationTimestamp"),
                time(meta, "deletionTimestamp"));
    }

    private static Map<String, String> texts(JsonObject meta, String name) {
        var texts = new LinkedHashMap<String, String>();
        for (var member : Json.object(meta, name).entrySet()) {
            if (member.getValue().isJsonPrimitive()) {
                texts.put(member.getKey(), member.getValue().getAsString());
            }
        }
        return texts;
    }

    private static @Nullable Instant time(JsonObject meta, String name) {
        String text = Json.text(meta, name);
        return text.isEmpty() ? null : OffsetDateTime.parse(text).toInstant();
    }

    /**
     * Writes a value as a tree.
     *
     * @throws CodecException naming the field that cannot be written exactly
     */
    public JsonElement encode(@Nullable Object value) {
        return value == null ? JsonNull.INSTANCE : encode(value, value.getClass());
    }

    private static JsonElement encode(Object value, Type type, Gson typed, boolean keepsNulls) {
        try {
            return write(value, type, typed, keepsNulls);
        } catch (CodecException e) {
            throw e.below("");
        }
    }

    private static JsonElement write(Object value, Type type, Gson typed, boolean keepsNulls) {
        var foreign = ForeignClasses.findDeclared(type);
        if (foreign.isPresent()) {
            return foreign.get().write(value, keepsNulls);
        }
        if (type instanceof Class<?> declared
                && declared != value.getClass()
                && declared.isInstance(value)
                && ModelAdapters.writesFields(typed.getAdapter(declared))) {
            ExactWriting.checkSubtype(declared, value);
        }
        return PathWriter.toTree(typed, value, type);
    }

    /**
     * Writes a value with the nulls in its typed maps too. That is for a value which is only passed on, as in a conversion, because an author's
     * CRD may allow a null there. An object that the operator sends must have none: the API server would drop a null label from a selector.
     */
    public JsonElement encodeWithNulls(Object value, Type type) {
        return encode(value, type, others.apply(Purpose.WITH_NULLS), /* keepsNulls= */ true);
    }

    /** Writes a value as its declared type: one of a sealed interface names its variant. */
    public JsonElement encode(Object value, Type type) {
        return encode(value, type, gson, /* keepsNulls= */ false);
    }

    /** Tells whether a type is a sealed interface in the form of {@link UnionShape}. */
    public boolean isUnion(Type type) {
        return gson.getAdapter(TypeToken.get(type)) instanceof UnionAdapters.UnionAdapter;
    }

    /** Tells which members are written of an interface's values; none of other types. */
    public Predicate<String> membersWritten(Type type) {
        return MemberProbe.written(
                gson.getAdapter(TypeToken.get(type)), TypeToken.get(type).getRawType())::contains;
    }

    /**
     * Tells which members of a type without components are read, such as an Immutables value.
     *
     * @return empty if values of the type cannot be read
     */
    public Optional<Predicate<String>> membersRead(Type type) {
        TypeAdapter<?> adapter = gson.getAdapter(TypeToken.get(type));
        // Gson's own adapter needs a class that it can instantiate
        if (Adapters.reflective(adapter)) {
            return Optional.empty();
        }
        return Optional.of(MemberProbe.answers(adapter) ? name -> MemberProbe.reads(adapter, name) : _ -> true);
    }

    /** Writes a value that is an object in JSON. */
    public JsonObject encodeObject(Object value) {
        return encode(value).getAsJsonObject();
    }

    /** A deep copy of one of client-java's models. It equals the result of writing the model and reading it again. */
    public <T> T copyModel(Class<T> type, T model) {
        return readRequired(() -> type.cast(ModelFields.copy(gson, type, model)), "");
    }

    /** Writes a merge patch. It keeps nulls, which remove a member, and empty collections, which clear one. */
    public JsonObject encodePatch(Map<String, ?> patch) {
        return encodeVerbatim(patch, others.apply(Purpose.PATCH)).getAsJsonObject();
    }

    /** Writes a value with all empty lists and maps of its records. */
    public JsonElement encodeWithEmptyComponents(Object value) {
        return encodeVerbatim(value, others.apply(Purpose.WITH_EMPTY_COMPONENTS));
    }

    /** Writes the fields of an object without a class, with their nulls and empty collections. */
    public JsonObject encodeUntyped(Map<String, ?> fields) {
        return encodeVerbatim(fields, gson).getAsJsonObject();
    }

    private static JsonElement encodeVerbatim(Object value, Gson typed) {
        try {
            return writeVerbatim(value, typed);
        } catch (CodecException e) {
            throw e.below("");
        }
    }

    private static JsonElement writeVerbatim(@Nullable Object value, Gson typed) {
        if (value == null) {
            return JsonNull.INSTANCE;
        }
        if (value instanceof Map<?, ?> map) {
            var object = new JsonObject();
            map.forEach((name, inner) -> {
                try {
                    object.add(String.valueOf(name), writeVerbatim(inner, typed));
                } catch (CodecException e) {
                    throw e.below("$." + name);
                }
            });
            return StableOrder.of(map, object);
        }
        if (value instanceof Collection<?> collection) {
            var array = new JsonArray();
            try {
                collection.forEach(inner -> array.add(writeVerbatim(inner, typed)));
            } catch (CodecException e) {
                throw e.below("$[" + array.size() + "]");
            }
            return StableOrder.of(collection, array);
        }
        return value instanceof JsonElement json
                ? json
                : write(value, value.getClass(), typed, /* keepsNulls= */ false);
    }

    /** The JSON strings of an enum's constants. */
    public static List<String> words(Class<?> enumType, JavaNames names) {
        return Arrays.stream(enumType.getEnumConstants())
                .map(constant -> Adapters.words((Enum<?>) constant, names).get(0))
                .toList();
    }

    /** The same, followed by the other strings that are read as one of the constants. */
    public static List<String> allWords(Class<?> enumType, JavaNames names) {
        return List.copyOf(Adapters.constants(enumType, names).keySet());
    }
}
