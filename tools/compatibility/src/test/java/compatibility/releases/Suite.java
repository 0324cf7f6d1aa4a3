package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Releases;
import testsupport.Releases.Release;

/**
 * The compiled tests of one module of a release.
 *
 * @param module the module's folder, from the top level of the release
 * @param own the class path of the tests, their helpers and the examples
 * @param libraries the jars of other projects that the module was built with
 * @param tests the tests of the public API, as {@code package.Class#method}
 */
record Suite(Release release, String module, List<Path> own, List<Path> libraries, SortedSet<String> tests) {
    /** The suites of all modules that have a test of the public API. */
    static List<Suite> findAll(Release release) throws IOException {
        Path checkout = release.checkout();
        Map<String, ClassNode> product = Jars.read(Jars.product(release), ClassReader.SKIP_CODE);
        Set<Path> builtJars = Jars.modules(release).stream()
                .flatMap(module -> Jars.files(module.resolve("target"), 1).stream())
                .map(Path::getFileName)
                .collect(Collectors.toSet());
        List<Suite> suites = new ArrayList<>();
        for (Path module : Jars.modules(release)) {
            Path target = module.resolve("target");
            String pom = Files.readString(module.resolve("pom.xml"));
            List<Path> dependencies = Stream.of(
                            Files.readString(target.resolve("test-class-path")).split(File.pathSeparator))
                    .map(checkout::resolve)
                    .filter(jar -> !pom.contains(":" + Jars.artifactId(jar) + "</classpathDependencyExclude"))
                    .toList();
            Map<Boolean, List<Path>> isOwn = Jars.concat(Jars.files(target, 1), dependencies).stream()
                    .filter(file -> Jars.isJar(file) && !Jars.isProduct(file))
                    .collect(Collectors.partitioningBy(jar -> builtJars.contains(jar.getFileName())));
            List<Path> own = Jars.concat(List.of(target.resolve("test-classes")), isOwn.get(true));
            SortedSet<String> tests = select(product, own);
            if (!tests.isEmpty()) {
                suites.add(new Suite(release, checkout.relativize(module).toString(), own, isOwn.get(false), tests));
            }
        }
        return suites;
    }

    /** Compiles a program that the release's build leaves out, against the release's jars. */
    static Suite compile(Release release, String name, List<Path> sources, Path classes) throws IOException {
        List<Path> product = Jars.product(release);
        Javac.compile(sources, Jars.concat(product, Jars.libraries(release)), classes);
        List<Path> own = List.of(classes);
        return new Suite(release, name, own, List.of(), select(Jars.read(product, ClassReader.SKIP_CODE), own));
    }

    private static SortedSet<String> select(Map<String, ClassNode> product, List<Path> own) throws IOException {
        Map<String, ClassNode> classes = Jars.read(own, ClassReader.SKIP_DEBUG);
        assertThat(classes.keySet().stream().filter(product::containsKey))
                .as("classes of the released product in %s, which would hide today's", own)
                .isEmpty();
        return new PublicApiTests(product, classes).select();
    }

    /** Today's jars, and those of the module's libraries that they do not replace. */
    List<Path> upgradedLibraries() {
        List<Path> today = Jars.today();
        Set<String> replaced = today.stream().map(Jars::artifactId).collect(Collectors.toSet());
        return Jars.concat(
                today,
                libraries.stream()
                        .filter(jar -> !replaced.contains(Jars.artifactId(jar)))
                        .toList());
    }

    /** Copies this package, and a quiet log for a suite that configures none. Logback complains of a second file. */
    private Path copyRunner(Path copy) throws IOException {
        Path classes = Checkout.file("tools/compatibility/target/test-classes");
        Path folder = Files.createDirectories(copy.resolve("compatibility/releases"));
        for (Path file : Jars.files(classes.resolve("compatibility/releases"), 1)) {
            Files.copy(file, folder.resolve(file.getFileName()));
        }
        String logging = "logback-test.xml";
        if (own.stream().noneMatch(entry -> Files.exists(entry.resolve(logging)))) {
            Files.copy(classes.resolve(logging), copy.resolve(logging));
        }
        return copy;
    }

    /**
     * Runs tests against today's jars in a JVM of their own, and fails unless each passes.
     *
     * @param sources a copy of the release's sources, since tests read and write files in their module
     */
    void run(Collection<String> selected, Path sources) throws IOException, InterruptedException {
        Path reports = Files.createDirectories(Checkout.file("tools/compatibility/target/release-reports")
                .resolve(release.name())
                .resolve(module));
        Path failures = reports.resolve("failures.txt");
        Files.writeString(failures, "");
        Path folder = Files.createDirectories(sources.resolve(module).resolve("target"))
                .getParent();
        List<Path> classPath = new ArrayList<>(own);
        classPath.addAll(upgradedLibraries());
        classPath.add(copyRunner(folder.resolve("target/runner")));
        var jvm = Command.of(Command.JAVA, "-ea", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .with("-XX:ReservedCodeCacheSize=240m", "-Dsun.net.httpserver.nodelay=true")
                // on an overloaded machine, a simulated thread may wait long without being blocked
                .with("-Doperatorlib.sim.stuckSeconds=300", "-cp", Jars.join(classPath), SuiteMain.class.getName())
                .with(Files.write(reports.resolve("tests.txt"), selected), failures)
                .in(folder)
                .log(reports.resolve("output.txt"))
                .removeEnv(Releases.COMPATIBILITY)
                .env(release.environment())
                // without it, tests of the first two releases leave out kubectl and the real kube-apiserver
                .env("KUBEBUILDER_ASSETS", Programs.kubernetes())
                .run();
        assertThat(Files.readString(failures))
                .as(
                        "tests of %s that fail with today's jars: see %s and tools/compatibility/README.md",
                        release, reports)
                .isEmpty();
        assertThat(jvm.exitCode())
                .as("the exit code of the tests' JVM: see %s", reports)
                .isEqualTo(SuiteMain.COMPLETED);
    }
}
