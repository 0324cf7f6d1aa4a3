package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import io.kubernetes.client.custom.IntOrString;
import java.io.IOException;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * Reads numbers and booleans exactly, or refuses them with their path. Gson would read 5000000000 as the {@code int} 705032704, 1.9 as 1, and
 * {@code "yes"} as false. Another notation of the same value is accepted, such as {@code 1.0}, {@code 1e3} or {@code "true"}.
 */
final class ExactScalars implements TypeAdapterFactory {
    /** Parsing takes quadratic time, and no API server writes a longer number. */
    private static final int LONGEST_NUMBER = 400;

    @FunctionalInterface
    private interface Reading {
        Object read(JsonReader in) throws IOException;
    }

    @Override
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        Reading reading = findReading(type.getRawType());
        if (reading == null) {
            return null;
        }
        TypeAdapter<T> delegate = gson.getDelegateAdapter(this, type);
        return new TypeAdapter<>() {
            @Override
            @SuppressWarnings("unchecked") // the reading was chosen by that type
            public T read(JsonReader in) throws IOException {
                JsonToken token = in.peek();
                return token == JsonToken.NUMBER || token == JsonToken.STRING
                        ? (T) reading.read(in)
                        : delegate.read(in);
            }

            @Override
            public void write(JsonWriter out, T value) throws IOException {
                delegate.write(out, value);
            }
        };
    }

    private static @Nullable Reading findReading(Class<?> type) {
        if (type == IntOrString.class) {
            return in ->
                    in.peek() == JsonToken.STRING ? new IntOrString(in.nextString()) : new IntOrString(readInt(in));
        }
        return switch (type.getName()) {
            case "int", "java.lang.Integer" -> ExactScalars::readInt;
            case "long", "java.lang.Long" -> in -> readWhole(in, Long.MAX_VALUE, "a long");
            case "short", "java.lang.Short" -> in -> (short) readWhole(in, Short.MAX_VALUE, "a short");
            case "byte", "java.lang.Byte" -> in -> (byte) readWhole(in, Byte.MAX_VALUE, "a byte");
            case "float", "java.lang.Float" -> ExactScalars::readFloat;
            case "boolean", "java.lang.Boolean" -> ExactScalars::readBoolean;
            default -> null;
        };
    }

    static int readInt(JsonReader in) throws IOException {
        return (int) readWhole(in, Integer.MAX_VALUE, "an int");
    }

    private static long readWhole(JsonReader in, long largest, String type) throws IOException {
        String text = in.nextString();
        long value;
        try {
            value = parseWhole(text);
        } catch (ArithmeticException fractionOrOverflow) {
            throw new CodecException(in.getPreviousPath(), text + " does not fit into " + type, fractionOrOverflow);
        } catch (NumberFormatException e) {
            throw new CodecException(in.getPreviousPath(), "must be a whole number, is \"" + text + "\"", e);
        }
        if (value > largest || value < -largest - 1) {
            throw new CodecException(in.getPreviousPath(), text + " does not fit into " + type);
        }
        return value;
    }

    private static long parseWhole(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException otherNotation) {
            if (text.length() > LONGEST_NUMBER) {
                throw otherNotation;
            }
            return new BigDecimal(text).longValueExact();
        }
    }

    private static float readFloat(JsonReader in) throws IOException {
        double value = in.nextDouble();
        if (Float.isInfinite((float) value)) {
            throw new CodecException(in.getPreviousPath(), value + " does not fit into a float");
        }
        return (float) value;
    }

    private static boolean readBoolean(JsonReader in) throws IOException {
        String text = in.nextString();
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw new CodecException(in.getPreviousPath(), "must be true or false, is \"" + text + "\"");
        }
        return Boolean.parseBoolean(text);
    }
}
