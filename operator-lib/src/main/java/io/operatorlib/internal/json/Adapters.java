package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.annotations.SerializedName;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.Field;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The adapters of single types that the codec uses. */
final class Adapters {
    // always six digits: Go reads a MicroTime only with exactly six, and a Time with any number
    private static final DateTimeFormatter MICROS = new DateTimeFormatterBuilder()
            .appendPattern("yyyy-MM-dd'T'HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 6, 6, true)
            .appendLiteral('Z')
            .toFormatter(Locale.ROOT);

    private Adapters() {}

    /** An adapter for a type that is a string in JSON. */
    static <T> TypeAdapter<T> text(Function<String, T> read, Function<T, String> write) {
        return new TypeAdapter<T>() {
            @Override
            public T read(JsonReader in) throws IOException {
                return read.apply(in.nextString());
            }

            @Override
            public void write(JsonWriter out, T value) throws IOException {
                out.value(write.apply(value));
            }
        }.nullSafe();
    }

    /** An adapter for bytes that skips line breaks, as the API server does. Java's MIME decoder would skip every illegal character. */
    static TypeAdapter<byte[]> base64() {
        return new TypeAdapter<byte[]>() {
            @Override
            public byte[] read(JsonReader in) throws IOException {
                String text = in.nextString();
                try {
                    return Base64.getDecoder().decode(text.replace("\r", "").replace("\n", ""));
                } catch (IllegalArgumentException e) {
                    throw new CodecException(in.getPreviousPath(), String.valueOf(e.getMessage()), e);
                }
            }

            @Override
            public void write(JsonWriter out, byte[] value) throws IOException {
                out.value(Base64.getEncoder().encodeToString(value));
            }
        }.nullSafe();
    }

    /** An adapter that skips a value which no reconciler uses, and which is often half of an object. */
    static TypeAdapter<@Nullable Object> passedOver() {
        return new TypeAdapter<>() {
            @Override
            public @Nullable Object read(JsonReader in) throws IOException {
                in.skipValue();
                return null;
            }

            @Override
            public void write(JsonWriter out, @Nullable Object value) throws IOException {
                out.nullValue();
            }
        };
    }

    static boolean emptyCollection(Object value) {
        return value instanceof Collection<?> collection
                ? collection.isEmpty()
                : value instanceof Map<?, ?> map && map.isEmpty();
    }

    /** Tells whether an adapter is the one by which Gson reads and writes the fields of any class. */
    static boolean reflective(TypeAdapter<?> adapter) {
        return adapter.getClass().getName().contains(".ReflectiveTypeAdapterFactory");
    }

    static String micros(OffsetDateTime time) {
        return time.withOffsetSameInstant(ZoneOffset.UTC).format(MICROS);
    }

    /** Enums by their {@link #words}. Any other string is refused, not read as null. */
    static TypeAdapterFactory enums(JavaNames names) {
        return new TypeAdapterFactory() {
            @Override
            public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
                if (!type.getRawType().isEnum()) {
                    return null;
                }
                return new EnumAdapter<T>(type.getRawType(), names).nullSafe();
            }
        };
    }

    /** The strings that are read as a constant. The first one is written. */
    static List<String> words(Enum<?> constant, JavaNames names) {
        Field field = JavaNames.fieldOf(constant);
        var named = field.getAnnotation(SerializedName.class);
        var jackson = JacksonAnnotations.on(field);
        // earlier releases of this library ignored Jackson's annotations, and stored the constant's own name
        String own = named == null ? constant.name() : named.value();
        String word = named != null
                ? own
                : JacksonAnnotations.jsonValue(constant)
                        .map(String::valueOf)
                        .or(() -> jackson.text("JsonProperty"))
                        .orElse(own);
        boolean javaName =
                names.include(field) || !(JacksonAnnotations.jsonValue(constant).orElse("") instanceof String);
        return Stream.concat(Stream.of(javaName ? own : word, own, word), jackson.texts("JsonAlias").stream())
                .distinct()
                .toList();
    }

    /** The constants of an enum by all strings that are read, the written ones first. */
    static Map<String, Object> constants(Class<?> type, JavaNames names) {
        var constants = new LinkedHashMap<String, Object>();
        for (Object constant : type.getEnumConstants()) {
            constants.put(words((Enum<?>) constant, names).get(0), constant);
        }
        for (Object constant : type.getEnumConstants()) {
            words((Enum<?>) constant, names).forEach(word -> constants.putIfAbsent(word, constant));
        }
        return constants;
    }

    /** A UUID with or without its hyphens, as the format {@code uuid} allows. */
    static UUID uuid(String text) {
        return UUID.fromString(
                text.replaceFirst("^(\\w{8})-?(\\w{4})-?(\\w{4})-?(\\w{4})-?(\\w{12})$", "$1-$2-$3-$4-$5"));
    }

    private static final class EnumAdapter<T> extends TypeAdapter<T> {
        private final Map<String, T> words = new HashMap<>();
        private final Map<T, String> written = new LinkedHashMap<>();

        @SuppressWarnings("unchecked") // the constants of an enum are of its type
        EnumAdapter(Class<? super T> type, JavaNames names) {
            constants(type, names).forEach((word, constant) -> {
                words.put(word, (T) constant);
                written.putIfAbsent((T) constant, word);
            });
        }

        @Override
        public T read(JsonReader in) throws IOException {
            String path = in.getPath();
            String word = in.peek() == JsonToken.STRING ? in.nextString() : "";
            T constant = words.get(word);
            if (constant == null) {
                throw new CodecException(path, "must be one of " + written.values() + ", is \"" + word + "\"");
            }
            return constant;
        }

        @Override
        public void write(JsonWriter out, T value) throws IOException {
            out.value(written.get(value));
        }
    }
}
