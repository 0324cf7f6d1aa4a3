package io.operatorlib.quickstart;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import testsupport.Checkout;

/** Finds the results of the build and the programs that {@code ./quickstart} uses. */
public final class BuildOutput {

    private BuildOutput() {}

    /** etcd and the operator, as {@code ./quickstart} finds them. */
    public static LocalPrograms programs() {
        try {
            var finder = new ProcessBuilder(Checkout.file("tools/etcd-binaries").toString(), "--pair")
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            var folders = new String(finder.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(Path::of)
                    .toList();
            if (folders.isEmpty()) {
                throw new IllegalStateException("no etcd: see the output of tools/etcd-binaries");
            }
            return new LocalPrograms(
                    folders.get(0), Checkout.file("etcd-operator"), folders.subList(1, folders.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The operator's installation manifest, with another number of replicas. */
    public static String manifest(int replicas) throws IOException {
        return Files.readString(file("etcd-operator/deploy/install.yaml"))
                .replace("replicas: 2", "replicas: " + replicas);
    }

    /** The class path of {@code ./quickstart}. */
    static String classPath() {
        Path target = Checkout.file("etcd-operator/demo/target");
        return target.resolve("classes") + ":" + target.resolve("lib") + "/*";
    }

    static Path file(String name) {
        return Checkout.ROOT.resolve(name);
    }
}
