package testsupport;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The earlier releases, as {@code tools/compatibility/releases.txt} lists them. */
public final class Releases {
    /** One release. */
    public record Release(String commit, String name) {
        /**
         * The built checkout, which tests must not change. The first call on a machine builds it. It starts a script, so
         * a class named {@code *Test} cannot call it. Without git history, it ends the test as {@link Prerequisites} does.
         */
        public Path checkout() {
            return Programs.find("the release " + name, "compatibility/build-release", commit)
                    .get(0);
        }

        /** The value of {@code java -cp} for this release's {@code io.operatorlib.etcd.EtcdOperator}. */
        public String etcdOperatorClassPath() {
            Path target = checkout().resolve("etcd-operator/target");
            return target + "/*" + File.pathSeparator + target + "/lib/*";
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private Releases() {}

    /** All releases, oldest first. */
    public static List<Release> all() {
        try {
            return Files.readAllLines(Checkout.file("tools/compatibility/releases.txt")).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.strip().split("\\s+"))
                    .map(columns -> new Release(columns[0], columns[1]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The newest release. */
    public static Release last() {
        List<Release> all = all();
        return all.get(all.size() - 1);
    }

    /** The releases before the last. Only {@link Slow} tests may use their checkouts, so that the gate need not build them. */
    public static List<Release> earlier() {
        List<Release> all = all();
        return all.subList(0, all.size() - 1);
    }

    /** The release with this short name. */
    public static Release named(String name) {
        return all().stream()
                .filter(release -> release.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " is none of the releases " + all()));
    }
}
