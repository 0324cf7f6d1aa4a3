package compatibility.gate;

import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A public sealed type keeps its permitted subclasses: with one more, a user's switch over all of them does not compile. */
class SealedTypesTest {
    @Test
    void the_permitted_subclasses_are_the_recorded_ones() {
        Recorded.in(Path.of("api", "sealed-types.txt"))
                .check(Stream.of(Artifact.values())
                        .flatMap(artifact -> artifact.classes().stream())
                        .filter(type -> type.isSealed() && !type.isEnum() && isPublic(type))
                        .map(SealedTypesTest::describe)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) && (!type.isMemberClass() || isPublic(type.getDeclaringClass()));
    }

    /** One line for all subclasses, so that an addition changes a recorded line. */
    private static String describe(Class<?> type) {
        return Stream.of(type.getPermittedSubclasses())
                .map(subclass ->
                        subclass.getName().substring(subclass.getPackageName().length() + 1))
                .sorted()
                .collect(Collectors.joining(", ", type.getName() + " permits ", ""));
    }
}
