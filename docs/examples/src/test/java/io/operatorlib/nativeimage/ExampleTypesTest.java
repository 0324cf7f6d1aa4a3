package io.operatorlib.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.ShareOperator;
import com.google.common.reflect.ClassPath;
import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Codec;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Whether operator-lib-native finds the types of the manual's examples. That module cannot depend on them, because users build it. */
class ExampleTypesTest {
    private static final ClassLoader LOADER = ExampleTypesTest.class.getClassLoader();

    private final Set<Class<?>> found = new HashSet<>();

    /** The codec is the oracle: its Gson remembers each type for which it has needed an adapter. */
    @Test
    void eachTypeThatTheExamplesEncodeIsFound() throws Exception {
        var own = new OperatorJars(List.of(locate(ShareOperator.class)));
        var types = new CodecTypes(own, LOADER, found::add);
        var gson = (Gson) read(Codec.class.getDeclaredField("gson"), new Codec());
        for (Class<?> example : loadExamples()) {
            types.addReachable(example);
            for (Field field : example.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) && field.getType() == Kind.class) {
                    var kind = (Kind<?, ?>) read(field, example);
                    List.of(kind.spec(), kind.status())
                            .forEach(type -> assertThat(gson.getAdapter(TypeToken.get(type)))
                                    .isNotNull());
                }
            }
        }
        types.addReachable(V1Deployment.class);
        assertThat(gson.getAdapter(V1Deployment.class)).isNotNull();

        var adapters = (Map<?, ?>) read(Gson.class.getDeclaredField("typeTokenCache"), gson);
        assertThat(adapters.keySet().stream()
                        .<Class<?>>map(token -> ((TypeToken<?>) token).getRawType())
                        .filter(type ->
                                LOADER.equals(type.getClassLoader()) && (own.contains(type) || !type.isInterface())))
                .anyMatch(type -> type.getSimpleName().equals("CacheSpec"))
                .hasSizeGreaterThan(100)
                .isSubsetOf(found);
        assertThat(found).as("a model that nothing uses").doesNotContain(V1CronJob.class);
    }

    private static List<Class<?>> loadExamples() throws IOException, URISyntaxException {
        try (var examples = new URLClassLoader(
                new URL[] {locate(ShareOperator.class).toUri().toURL()}, null)) {
            return ClassPath.from(examples).getAllClasses().stream()
                    .<Class<?>>map(file -> Class.forName(LOADER.getUnnamedModule(), file.getName()))
                    .toList();
        }
    }

    private static Object read(Field field, Object owner) throws IllegalAccessException {
        field.setAccessible(true);
        return field.get(owner);
    }

    private static Path locate(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
