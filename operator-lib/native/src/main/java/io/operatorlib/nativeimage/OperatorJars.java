package io.operatorlib.nativeimage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of the operator's own jars. A jar or a folder of the class path is the operator's own if one of its classes refers to
 * operator-lib, or to Immutables, whose values can be specs.
 */
final class OperatorJars {
    private static final String LIBRARY = "io/operatorlib/";
    private static final String IMMUTABLES = "org/immutables/";
    private static final String MODELS = "io/kubernetes/client/openapi/models/";
    private static final Pattern READ_BY_GRAALVM = Pattern.compile("META-INF/(MANIFEST.MF|(native-image|services)/.*)");

    private final Set<String> files = new TreeSet<>();
    private final Set<String> models = new TreeSet<>();

    OperatorJars(List<Path> classPath) {
        for (Path entry : classPath) {
            try {
                if (Files.isDirectory(entry)) {
                    scan(entry);
                } else if (entry.toString().endsWith(".jar") && Files.exists(entry)) {
                    try (FileSystem jar = FileSystems.newFileSystem(entry)) {
                        scan(jar.getPath("/"));
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + entry + " of the class path", e);
            }
        }
    }

    boolean contains(Class<?> type) {
        return files.contains(type.getName().replace('.', '/') + ".class");
    }

    /** The files that are neither classes nor among those of {@code META-INF} that GraalVM reads itself. */
    List<String> listResources() {
        return files.stream()
                .filter(name -> !name.endsWith(".class")
                        && !READ_BY_GRAALVM.matcher(name).matches())
                .toList();
    }

    /** The names of client-java's model classes, in the version that the operator has chosen. */
    List<String> listModels() {
        return List.copyOf(models);
    }

    private void scan(Path root) throws IOException {
        List<String> names;
        try (Stream<Path> all = Files.walk(root)) {
            names = all.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString().replace('\\', '/'))
                    .toList();
        }
        names.stream()
                .filter(name -> name.startsWith(MODELS) && name.endsWith(".class") && !name.contains("$"))
                .forEach(name -> models.add(name.replace(".class", "").replace('/', '.')));
        for (String name : names) {
            if (name.endsWith(".class") && !name.startsWith(LIBRARY) && !name.startsWith(IMMUTABLES)) {
                // a class file has the names of the classes that it refers to as plain text
                String content = Files.readString(root.resolve(name), ISO_8859_1);
                if (content.contains(LIBRARY) || content.contains(IMMUTABLES)) {
                    files.addAll(names);
                    return;
                }
            }
        }
    }
}
