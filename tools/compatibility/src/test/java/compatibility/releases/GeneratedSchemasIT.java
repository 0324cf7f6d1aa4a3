package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import compatibility.schemas.Specs;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;
import testsupport.Releases;
import testsupport.Releases.Release;

/**
 * An upgrade of the library alone changes no generated schema. Its author would not know that the CRD has changed, and the
 * former build of the operator could refuse the new CRD after a rollback.
 */
class GeneratedSchemasIT {
    /** The manual's example of an Immutables value. */
    private static final String IMMUTABLES = "com.example.cache.CacheSpec";

    @Test
    void theSameTypesGiveTheSchemasOfTheLastRelease() throws Exception {
        Release release = Releases.last();
        Path checkout = release.checkout();
        List<Path> program = List.of(
                Checkout.file("tools/compatibility/target/test-classes"), checkout.resolve("docs/target/classes"));
        List<Path> released = Jars.files(checkout.resolve("etcd-operator/target/lib"), 1);

        Map<String, String> before = generate(Jars.concat(program, released));
        Map<String, String> today = generate(Jars.concat(program, Jars.today()));

        assertThat(before.keySet()).anyMatch(path -> path.contains("openAPIV3Schema"));
        Set<String> paths = new TreeSet<>(before.keySet());
        paths.addAll(today.keySet());
        assertThat(paths.stream()
                        .filter(path -> !Objects.equals(before.get(path), today.get(path)))
                        .map(path -> path + ": was " + before.get(path) + ", is " + today.get(path)))
                .as("differences from the schemas of %s: another schema needs a new annotation or option", release)
                .isEmpty();
    }

    /** Each value in the specs of the CRDs, by its path. */
    private static Map<String, String> generate(List<Path> classPath) throws Exception {
        List<String> types = new ArrayList<>(List.of(IMMUTABLES));
        Stream.of(Specs.class.getClasses()).map(Class::getName).forEach(types::add);
        Map<String, String> values = new TreeMap<>();
        try (URLClassLoader loader = Jars.open(classPath)) {
            Method generate = loader.loadClass(Specs.class.getName()).getMethod("generate", Class.class);
            for (String type : types) {
                String crd = (String) generate.invoke(null, loader.loadClass(type));
                flatten(type, JsonParser.parseString(crd).getAsJsonObject().get("spec"), values);
            }
        }
        return values;
    }

    private static void flatten(String path, JsonElement json, Map<String, String> values) {
        if (json instanceof JsonObject object && !object.isEmpty()) {
            object.asMap().forEach((key, value) -> flatten(path + "." + key, value, values));
        } else if (json instanceof JsonArray array && !array.isEmpty()) {
            for (int i = 0; i < array.size(); i++) {
                flatten(path + "[" + i + "]", array.get(i), values);
            }
        } else {
            values.put(path, json.toString());
        }
    }
}
