package io.operatorlib.enginetests.http;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Programs;

/** A cluster of three real nodes, on which the {@link PageOperator} is installed from its generated manifest. */
final class PagesOnNodes implements AutoCloseable {
    private static final String IMAGE = "localhost/pages:1";

    private final Path scripts = Checkout.file(System.getProperty("operatorlib.cluster.scripts", "tools/cluster"));
    private final Path folder;

    PagesOnNodes(Path folder) {
        this.folder = folder;
    }

    /** @param classPath the operator's folders and jars */
    void start(List<String> classPath) throws IOException {
        Path image = buildImage(classPath);
        Path manifest = folder.resolve("install.yaml");
        Command.of(Command.JAVA, "-cp", String.join(File.pathSeparator, classPath), PageOperator.class.getName())
                .with("manifest", "--image", IMAGE, "--output", manifest)
                .run()
                .successful();
        cluster("up", "--nodes", "3");
        cluster("load", image.toString());
        kubectl("apply", "--server-side", "-f", manifest.toString());
    }

    private Path buildImage(List<String> classPath) throws IOException {
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        Command.of(
                        Checkout.file("etcd-operator/src/image/runtime"),
                        System.getProperty("java.home"),
                        folder,
                        architecture)
                .run()
                .successful();
        var files = new ArrayList<String>();
        try (Stream<Path> runtime = Files.list(folder.resolve("root"))) {
            runtime.forEach(part -> files.add("/" + part.getFileName() + "=" + part));
        }
        var inImage = new ArrayList<String>();
        for (String entry : classPath) {
            String place = "/app/" + inImage.size() + "-" + Path.of(entry).getFileName();
            inImage.add(place);
            files.add(place + "=" + entry);
        }
        String java = "/opt/java/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MaxRAMPercentage=50 -cp "
                + String.join(":", inImage) + " " + PageOperator.class.getName();
        Path image = folder.resolve("image.tar");
        Command.of(scripts.resolve("image"), IMAGE, image, files.toArray(String[]::new))
                .with("--user", "65532", "--entrypoint", java)
                .run()
                .successful();
        return image;
    }

    Path kubeconfig() {
        return folder.resolve("cluster/kubeconfig");
    }

    /** Runs kubectl in the operator's namespace, and returns its output. */
    String kubectl(String... arguments) {
        return Command.of(Programs.kubectl(), "--kubeconfig", kubeconfig(), "--namespace", PageOperator.NAME, arguments)
                .run()
                .successful()
                .strip();
    }

    private void cluster(String verb, String... arguments) {
        Command.of(scripts.resolve("cluster"), verb, folder.resolve("cluster"), arguments)
                .run()
                .successful();
    }

    @Override
    public void close() {
        cluster("down");
    }
}
