package compatibility.gate;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Small sources, each in a package of its own, compiled together: a compiler takes longer to start than to work. */
final class Samples implements AutoCloseable {
    private final URLClassLoader loader;

    /** @param sources the types of each package, without the line that names it */
    Samples(Path folder, Map<String, String> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<JavaFileObject> files = new TreeMap<>(sources)
                .entrySet().stream()
                        .<JavaFileObject>map(each -> new Source(each.getKey(), each.getValue()))
                        .toList();
        Files.createDirectories(folder);
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
            List<String> options = List.of("-d", folder.toString(), "--release", "17", "-proc:none", "-nowarn");
            if (!compiler.getTask(null, manager, null, options, null, files).call()) {
                throw new IllegalArgumentException("A sample does not compile: see the messages above.");
            }
        }
        loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null);
    }

    PublicApi api(String itsPackage) {
        ClassPath classPath = new ClassPath(loader);
        return PublicApi.of(classPath.classes(classPath.namesBelow(itsPackage)));
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        private Source(String itsPackage, String types) {
            super(URI.create("string:///" + itsPackage + "/Api.java"), Kind.SOURCE);
            text = "package " + itsPackage + "; import java.util.*; import java.io.*; import java.lang.annotation.*; "
                    + types;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreErrors) {
            return text;
        }
    }
}
