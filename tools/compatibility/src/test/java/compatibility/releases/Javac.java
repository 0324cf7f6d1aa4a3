package compatibility.releases;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The compiler, inside this JVM. */
final class Javac {
    private Javac() {}

    /** Compiles these Java files, and those below these folders. It fails with the compiler's messages. */
    static void compile(List<Path> sources, List<Path> classPath, Path classes) {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-parameters", "-encoding", "UTF-8"));
        arguments.addAll(List.of("--release", "25", "-cp", Jars.join(classPath), "-d", classes.toString()));
        sources.stream()
                .flatMap(source ->
                        Files.isDirectory(source) ? Jars.files(source, Integer.MAX_VALUE).stream() : Stream.of(source))
                .map(Path::toString)
                // main code and tests may both describe a package
                .filter(file -> file.endsWith(".java") && !file.endsWith("package-info.java"))
                .forEach(arguments::add);
        var messages = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments.toArray(String[]::new)) != 0) {
            throw new AssertionError(sources + " does not compile:\n" + messages.toString(Charset.defaultCharset()));
        }
    }
}
