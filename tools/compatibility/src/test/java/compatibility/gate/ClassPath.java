package compatibility.gate;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** Finds classes by their package, in whatever folders and jars bring them. */
final class ClassPath {
    private final ClassLoader loader;

    ClassPath(ClassLoader loader) {
        this.loader = loader;
    }

    List<String> namesBelow(String root) {
        String folder = root.replace('.', '/');
        List<String> files = new ArrayList<>();
        try {
            for (URL place : Collections.list(loader.getResources(folder))) {
                if (place.openConnection() instanceof JarURLConnection jar) {
                    jar.getJarFile().stream().map(ZipEntry::getName).forEach(files::add);
                } else {
                    files.addAll(files(Path.of(URI.create(place.toString())), folder));
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot list the classes below " + root, unreadable);
        }
        return files.stream()
                .filter(file ->
                        file.startsWith(folder + "/") && file.endsWith(".class") && !file.endsWith("-info.class"))
                .map(file ->
                        file.substring(0, file.length() - ".class".length()).replace('/', '.'))
                .toList();
    }

    private static List<String> files(Path place, String folder) throws IOException {
        try (Stream<Path> files = Files.walk(place)) {
            return files.map(file ->
                            folder + "/" + place.relativize(file).toString().replace('\\', '/'))
                    .toList();
        }
    }

    List<ClassNode> compiled(List<String> names) {
        return names.stream().map(this::read).toList();
    }

    private ClassNode read(String name) {
        ClassNode node = new ClassNode();
        try (InputStream file = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
            new ClassReader(file).accept(node, ClassReader.SKIP_FRAMES);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read the class file of " + name, unreadable);
        }
        return node;
    }
}
