package compatibility.releases;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import testsupport.Releases.Release;

/** Finds and reads the jars of today's build and of the releases. */
final class Jars {
    private static final Pattern PRODUCT =
            Pattern.compile("operator-lib(?!-engine-tests).*|crash-test|etcd-operator|postgres-operator-sketch");

    private Jars() {}

    /** What programs of the releases run on. They lack the module for fabric8, which changes how classes are read. */
    static List<Path> today() {
        return todayWithAllModules().stream()
                .filter(jar -> !artifactId(jar).equals("operator-lib-fabric8"))
                .toList();
    }

    /** Today's product with its dependencies. It needs Failsafe: Surefire may have folders instead of jars. */
    static List<Path> todayWithAllModules() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry ->
                        isJar(entry) && (isProduct(entry) || !entry.getParent().endsWith("target")))
                .toList();
    }

    /** The product's jars in a release. */
    static List<Path> product(Release release) {
        return modules(release).stream()
                .flatMap(module -> files(module.resolve("target"), 1).stream())
                .filter(Jars::isProduct)
                .toList();
    }

    /** Every jar that a module of the release depends on, without the product. */
    static List<Path> libraries(Release release) {
        return files(release.checkout().resolve("libraries"), 1).stream()
                .filter(file -> isJar(file) && !isProduct(file))
                .toList();
    }

    /** The folders of a release's built modules. */
    static List<Path> modules(Release release) {
        return files(release.checkout(), 4).stream()
                .filter(file -> file.endsWith("target/test-class-path"))
                .map(file -> file.getParent().getParent())
                .toList();
    }

    /** Whether the promise of compatibility covers the jar. Examples and the support of tests are not the product. */
    static boolean isProduct(Path file) {
        return isJar(file) && PRODUCT.matcher(artifactId(file)).matches();
    }

    static boolean isJar(Path file) {
        return file.toString().endsWith(".jar");
    }

    static String artifactId(Path jar) {
        return jar.getFileName().toString().replaceFirst("-v?\\d.*", "");
    }

    static List<Path> concat(List<Path> first, List<Path> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    static String join(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** A class loader that sees only these entries and the JDK. */
    static URLClassLoader open(List<Path> jars) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** The files below a folder, sorted; none if it does not exist. */
    static List<Path> files(Path folder, int depth) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.find(folder, depth, (file, attributes) -> attributes.isRegularFile())) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The classes of jars and folders, by their internal names. The flags are those of {@link ClassReader}. */
    static Map<String, ClassNode> read(List<Path> classPath, int flags) throws IOException {
        Map<String, ClassNode> classes = new TreeMap<>();
        for (Path entry : classPath) {
            try (FileSystem jar = isJar(entry) ? FileSystems.newFileSystem(entry) : null) {
                for (Path file : files(jar == null ? entry : jar.getPath("/"), Integer.MAX_VALUE)) {
                    if (file.toString().endsWith(".class") && !file.toString().endsWith("-info.class")) {
                        var type = new ClassNode();
                        new ClassReader(Files.readAllBytes(file)).accept(type, flags | ClassReader.SKIP_FRAMES);
                        classes.putIfAbsent(type.name, type);
                    }
                }
            }
        }
        return classes;
    }

    /** Whether users can name the type: it and the types around it are public, and its package is not internal. */
    static boolean isPublic(String name, Map<String, ClassNode> classes) {
        ClassNode type = classes.get(name);
        return type != null
                && Modifier.isPublic(type.access)
                && !name.contains("/internal/")
                && (type.nestHostClass == null || isPublic(name.substring(0, name.lastIndexOf('$')), classes));
    }
}
