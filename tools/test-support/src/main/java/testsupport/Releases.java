package testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The last release of {@code tools/compatibility/releases.txt}. Tests run no earlier one: they have fixtures of its data. */
public final class Releases {
    /** One release. */
    public record Release(String commit, String name) {
        /**
         * The built checkout, which tests must not change. The first call on a machine builds it. It starts a script, so
         * a class named {@code *Test} cannot call it. Without git history, it ends the test as {@link Prerequisites} does.
         */
        public Path checkout() {
            return Programs.find("the release " + name, "compatibility/build-release")
                    .getFirst();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private Releases() {}

    /** The newest release. */
    public static Release last() {
        try {
            String[] columns = Files.readAllLines(Checkout.file("tools/compatibility/releases.txt"))
                    .getLast()
                    .split(" ");
            return new Release(columns[0], columns[1]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
