package io.operatorlib.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.foreign.Beans;
import com.example.nativeimage.Examples;
import com.google.gson.Gson;
import io.operatorlib.Kind;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the feature finds, without GraalVM. {@code NativeImageNightly} tests the built programs. */
class CodecTypesTest {
    private static final ClassLoader LOADER = CodecTypesTest.class.getClassLoader();

    static class Declarations {
        static final Kind<Beans.NoteSpec, Void> NOTE =
                Kind.of("example.com", "v1", "Note", Beans.NoteSpec.class, Void.class);
    }

    static class Child extends Beans.Listed {}

    record Nested(Map<DayOfWeek, List<? extends Child[]>> children) {}

    private final Set<Class<?>> found = new HashSet<>();

    @Test
    void theBeansOfAnotherJarAreFoundThroughFieldsAndKinds(@TempDir Path folder) throws Exception {
        var own = new OperatorJars(List.of(copy(folder, Examples.class, Declarations.class, Nested.class)));
        var types = new CodecTypes(own, LOADER, found::add);

        List.of(Declarations.class, Nested.class, Beans.Unlisted.class).forEach(types::addReachable);

        assertThat(found)
                .contains(Beans.NoteSpec.class, Child.class, Child[].class, Beans.Listed.class, DayOfWeek.class)
                .doesNotContain(Beans.Unlisted.class);
    }

    @Test
    void onlyAJarThatRefersToTheLibraryIsTheOperatorsOwn(@TempDir Path operator, @TempDir Path other) throws Exception {
        Files.writeString(copy(operator, Examples.class, Beans.Listed.class).resolve("crds.yaml"), "");
        for (String name : List.of("META-INF/fabric8/crd.yml", "META-INF/services/a.Service")) {
            Files.createDirectories(operator.resolve(name).getParent());
            Files.writeString(operator.resolve(name), "");
        }
        Files.writeString(copy(other, Beans.Unlisted.class).resolve("other.yaml"), "");

        var own = new OperatorJars(List.of(operator, other, locate(Kind.class), locate(Gson.class)));

        assertThat(List.<Class<?>>of(Beans.Listed.class, Beans.Unlisted.class, Kind.class, Gson.class))
                .filteredOn(own::contains)
                .containsExactly(Beans.Listed.class);
        assertThat(own.listResources()).containsExactly("META-INF/fabric8/crd.yml", "crds.yaml");
    }

    private static Path locate(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static Path copy(Path folder, Class<?>... types) throws IOException {
        for (Class<?> type : types) {
            String name = type.getName().replace('.', '/') + ".class";
            Files.createDirectories(folder.resolve(name).getParent());
            try (var content = LOADER.getResourceAsStream(name)) {
                Files.copy(content, folder.resolve(name));
            }
        }
        return folder;
    }
}
