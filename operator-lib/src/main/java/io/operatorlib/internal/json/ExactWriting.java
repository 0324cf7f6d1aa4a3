package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.TypeAdapter;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the values that Gson would leave out in silence: one of an anonymous or local class, and the fields that a subclass adds to the declared
 * type. They are not written instead, because that would change the children of running operators: a pod whose claim had
 * become an {@code emptyDir} would restart, and lose its data. {@link PathWriter} adds the path to a refusal.
 *
 * <p>A null in a map is written if the map is <em>free-form</em>, which means that its values are declared as {@code Object} or as JSON trees.
 * In a <em>typed</em> map it is refused, because the API server would drop it, and a selector without its label selects everything.
 *
 * @param keepsNulls whether a null in a typed map is written too: see {@link Codec#encodeWithNulls}
 */
record ExactWriting(boolean keepsNulls) {
    private static final TypeAdapter<JsonElement> TREES = new Gson().getAdapter(JsonElement.class);

    /** Whether Gson writes null for a class, because its fields may include captured variables. */
    static boolean isAnonymousOrLocal(Class<?> type) {
        return (type.isAnonymousClass() || type.isLocalClass()) && !Modifier.isStatic(type.getModifiers());
    }

    /** The adapter of an anonymous or local class. */
    static <T> TypeAdapter<T> refuseClass(Class<?> type, TypeAdapter<T> reading) {
        return new TypeAdapter<>() {
            @Override
            public T read(JsonReader in) throws IOException {
                return reading.read(in);
            }

            @Override
            public void write(JsonWriter out, T value) throws IOException {
                if (value != null) {
                    throw new CodecException(
                            "$",
                            "the " + (type.isAnonymousClass() ? "anonymous" : "local") + " class " + type.getName()
                                    + " cannot be written: use chained setters instead of double braces, or declare the class outside the method");
                }
                out.nullValue();
            }
        };
    }

    /** Throws if a value has set a field that its declared class lacks. */
    static void checkFields(Class<?> declared, Object value) {
        for (Class<?> type = value.getClass(); type != null && type != declared; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                        && !field.isSynthetic()
                        && !new BeanProperty(field).ignored()
                        && (!field.trySetAccessible() || ModelAdapters.valueOf(field, value) != null)) {
                    throw new CodecException(
                            "$",
                            "the field " + field.getName() + " of " + type.getName()
                                    + " would be lost, because the declared type is " + declared.getSimpleName()
                                    + ": declare the subclass or a sealed interface of records, or make the field transient");
                }
            }
        }
    }

    /** Tells whether a place of this type holds any JSON value. */
    static boolean isFreeForm(Type type) {
        Class<?> raw = TypeToken.get(type).getRawType();
        return raw == Object.class
                || JsonElement.class.isAssignableFrom(raw)
                || (Fabric8Models.isAny(raw) && !Fabric8Models.isScalar(raw));
    }

    /** Writes the value of a map's entry whose name has been written. */
    void writeEntry(JsonWriter out, TypeAdapter<Object> values, @Nullable Object value, boolean freeForm)
            throws IOException {
        if (value != null && !(value instanceof JsonNull)) {
            values.write(out, value);
        } else if (freeForm || keepsNulls) {
            writeTree(out, JsonNull.INSTANCE);
        } else {
            throw CodecException.ofNullInMap("$");
        }
    }

    /** The adapter for a place that is written by its declared type, such as a record's component. */
    @SuppressWarnings("unchecked") // the values of that place are of its type
    TypeAdapter<Object> adapter(Gson gson, Type type) {
        TypeToken<?> token = TypeToken.get(type);
        Class<?> raw = token.getRawType();
        var declared = (TypeAdapter<Object>) gson.getAdapter(token);
        boolean mayBeTree = raw == Object.class || JsonElement.class.isAssignableFrom(raw);
        if (!mayBeTree && (Modifier.isFinal(raw.getModifiers()) || raw.getName().startsWith("java."))) {
            return declared;
        }
        return new TypeAdapter<>() {
            @Override
            public Object read(JsonReader in) throws IOException {
                return declared.read(in);
            }

            @Override
            public void write(JsonWriter out, Object value) throws IOException {
                if (value instanceof JsonElement tree) {
                    writeTree(out, tree);
                    return;
                }
                // looked up again, because the adapter of a recursive type was only a placeholder
                if (value != null
                        && !mayBeTree
                        && value.getClass() != raw
                        && ModelAdapters.writesFields(gson.getAdapter(token))) {
                    checkSubtype(raw, value);
                }
                declared.write(out, value);
            }
        };
    }

    /** Throws if the adapter that writes the fields of the declared type would lose a part of the value. */
    static void checkSubtype(Class<?> declared, Object value) {
        if (declared.isInterface()) {
            throw new CodecException(
                    "$",
                    value.getClass().getName() + " cannot be written as the interface " + declared.getSimpleName()
                            + ": declare its class, or a sealed interface of records");
        }
        checkFields(declared, value);
    }

    /** Writes a tree with its nulls, which Gson's own adapter would leave out. */
    static void writeTree(JsonWriter out, JsonElement tree) throws IOException {
        boolean before = out.getSerializeNulls();
        out.setSerializeNulls(true);
        try {
            TREES.write(out, tree);
        } finally {
            out.setSerializeNulls(before);
        }
    }

    /** What an adapter writes, with the nulls of maps, and without those of fields. */
    static <T> JsonElement toTree(TypeAdapter<T> adapter, T value) {
        return new TypeAdapter<T>() {
            @Override
            public T read(JsonReader in) throws IOException {
                return adapter.read(in);
            }

            @Override
            public void write(JsonWriter out, T written) throws IOException {
                out.setSerializeNulls(false);
                adapter.write(out, written);
            }
        }.toJsonTree(value);
    }
}
