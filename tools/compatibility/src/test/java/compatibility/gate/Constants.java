package compatibility.gate;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Opcodes;

/** The values of constants, as in Java source. */
final class Constants {
    private Constants() {}

    /** Read from the class file: reflection shows a constant's value only after it has run the class's initializer. */
    static Optional<String> of(Field field) {
        boolean possible = Modifier.isStatic(field.getModifiers())
                && Modifier.isFinal(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class);
        return possible
                ? Optional.ofNullable(in(field.getDeclaringClass()).get(field.getName()))
                        .map(value -> text(typed(value, field.getType())))
                : Optional.empty();
    }

    private static Map<String, Object> in(Class<?> type) {
        Map<String, Object> values = new HashMap<>();
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            new ClassReader(file)
                    .accept(
                            new ClassVisitor(Opcodes.ASM9) {
                                @Override
                                public FieldVisitor visitField(
                                        int access, String name, String descriptor, String signature, Object value) {
                                    if (value != null) {
                                        values.put(name, value);
                                    }
                                    return null;
                                }
                            },
                            ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read the class file of " + type.getName(), unreadable);
        }
        return values;
    }

    /** A class file holds the small types as int. */
    private static Object typed(Object value, Class<?> type) {
        if (type == boolean.class) {
            return !value.equals(0);
        }
        return type == char.class ? (Object) (char) (int) value : value;
    }

    static String text(Object value) {
        if (value.getClass().isArray()) {
            return IntStream.range(0, java.lang.reflect.Array.getLength(value))
                    .mapToObj(i -> text(java.lang.reflect.Array.get(value, i)))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Class<?> type) {
            return type.getName() + ".class";
        }
        return value instanceof String || value instanceof Character ? quoted(value.toString()) : value.toString();
    }

    private static String quoted(String text) {
        return text.chars()
                .mapToObj(each -> switch (each) {
                    case '"' -> "\\\"";
                    case '\\' -> "\\\\";
                    case '\n' -> "\\n";
                    default -> each < ' ' || each > '~' ? String.format("\\u%04x", each) : String.valueOf((char) each);
                })
                .collect(Collectors.joining("", "\"", "\""));
    }
}
