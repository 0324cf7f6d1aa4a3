package compatibility.releases;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the jars of today's build and of the releases. */
final class Jars {
    private static final Pattern PRODUCT =
            Pattern.compile("operator-lib(?!-engine-tests).*|crash-test|etcd-operator|postgres-operator-sketch");

    private Jars() {}

    /** What the examples of a release run on. They lack the module for fabric8, which changes how classes are read. */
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

    /** Whether the promise of compatibility covers the jar. Examples and the support of tests are not the product. */
    static boolean isProduct(Path file) {
        return isJar(file) && PRODUCT.matcher(artifactId(file)).matches();
    }

    static boolean isJar(Path file) {
        return file.toString().endsWith(".jar");
    }

    static String artifactId(Path jar) {
        return jar.getFileName().toString().replaceFirst("-v?\\d.*|\\.jar$", "");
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
        try (Stream<Path> files = Files.find(folder, depth, (_, attributes) -> attributes.isRegularFile())) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
