package io.operatorlib.enginetests.crd.generated;

import io.operatorlib.crd.Default;
import io.operatorlib.crd.Rule;
import io.operatorlib.enginetests.crd.generated.Field.Form;
import io.operatorlib.enginetests.crd.generated.Release.Version;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Compiles a record for the spec of each version, because the library derives its schemas from Java types. */
final class SpecTypes {
    /** The title that passes every rule, and that no constructor accepts. */
    static final String UNDECODABLE = "valueWithTypo";

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
    private final Map<List<?>, Class<?>> compiled = new HashMap<>();
    private final Path folder;
    private final ClassLoader loader;

    /** @param folder gets the sources and the classes */
    SpecTypes(Path folder) throws IOException, URISyntaxException {
        this.folder = folder;
        this.loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, SpecTypes.class.getClassLoader());
        files.setLocationFromPaths(StandardLocation.CLASS_PATH, List.of(locate(Default.class), locate(Nullable.class)));
    }

    private static Path locate(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    /** A record with a required {@code title}, and then the fields of the version. */
    @SuppressWarnings("unchecked") // callers reach the components by reflection
    synchronized Class<Object> of(Version version) {
        return (Class<Object>) compiled.computeIfAbsent(
                List.of(version.fields(), version.rules()), _ -> compile(version.fields(), version.rules()));
    }

    private Class<?> compile(Map<Field, Form> fields, int rules) {
        String name = "Spec" + compiled.size();
        String rule = "@%s(value = \"self.startsWith('value') && self != 'value-%d'\", message = \"no\") "
                .formatted(Rule.class.getName(), rules);
        var source = new StringBuilder("public record " + name + "(" + (rules == 0 ? "" : rule) + "String title");
        fields.forEach((field, form) -> source.append(", ").append(declare(field, form)));
        source.append(") { public %s { if (title.equals(\"%s\")) throw new IllegalArgumentException(); } }"
                .formatted(name, UNDECODABLE));
        try {
            Path file = Files.writeString(folder.resolve(name + ".java"), source);
            if (!compiler.getTask(null, files, null, List.of("-proc:none"), null, files.getJavaFileObjects(file))
                    .call()) {
                throw new IllegalStateException(file + " does not compile");
            }
            return loader.loadClass(name);
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String declare(Field field, Form form) {
        if (field == Field.ZONES) {
            return "java.util.List<String> " + form.name();
        }
        String preset = form.preset().isEmpty() ? "" : "@" + Default.class.getName() + "(\"" + form.preset() + "\") ";
        return preset + "@" + Nullable.class.getName() + " String " + form.name();
    }

    /** The value of a component; null if the name is empty. */
    static @Nullable Object read(Object spec, String name) {
        try {
            return name.isEmpty() ? null : spec.getClass().getMethod(name).invoke(spec);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The conversion that a team would write: it copies each field that both versions have. */
    Function<Object, Object> convert(Version from, Version to) {
        var constructor = of(to).getConstructors()[0];
        return spec -> {
            var values = new ArrayList<@Nullable Object>();
            values.add(read(spec, "title"));
            for (Field field : to.fields().keySet()) {
                values.add(field == Field.ZONES && !from.has(field) ? List.of() : read(spec, from.nameOf(field)));
            }
            try {
                return constructor.newInstance(values.toArray());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        };
    }
}
