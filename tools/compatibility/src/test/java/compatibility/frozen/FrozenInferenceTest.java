package compatibility.frozen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Only an operator without the latest defaults depends on the frozen package that infers the meaning of a plan. */
class FrozenInferenceTest {
    private static final String INFERENCE = "io.operatorlib.internal.engine.inference.";

    @Test
    void anOperatorInTheNewFormLoadsNoClassOfTheInference() throws ReflectiveOperationException {
        var loader = new RecordingLoader();
        Class<?> program = loader.loadClass(ShopLifecycle.class.getName());

        program.getMethod("playWithDefaults").invoke(null);
        assertThat(loader.loaded).filteredOn(name -> name.startsWith(INFERENCE)).isEmpty();

        program.getMethod("playWithoutDefaults").invoke(null);
        assertThat(loader.loaded).as("the loader would have noticed").anyMatch(name -> name.startsWith(INFERENCE));
    }

    /** Loads the library and the program anew, because other tests in this JVM have used the inference. */
    private static final class RecordingLoader extends ClassLoader {
        final Set<String> loaded = ConcurrentHashMap.newKeySet();

        RecordingLoader() {
            super(FrozenInferenceTest.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("io.operatorlib.") && !name.startsWith(ShopLifecycle.class.getName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> known = findLoadedClass(name);
            return known != null ? known : findClass(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code = file.readAllBytes();
                loaded.add(name);
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
