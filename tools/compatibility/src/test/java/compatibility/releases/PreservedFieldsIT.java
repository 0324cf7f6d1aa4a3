package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import compatibility.conversion.BoardHistory;
import compatibility.conversion.Boards;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;
import testsupport.Releases;
import testsupport.Slow;

/** Today's conversion and that of the last release read each other's annotations, as after an upgrade and after a rollback. */
@Slow
class PreservedFieldsIT {
    @Test
    @SuppressWarnings("unchecked") // Boards is one
    void clientsSeeTheSameWhicheverReleaseAnswersEachRequest() throws Exception {
        List<Path> jars = Jars.files(Releases.last().checkout().resolve("etcd-operator/target/lib"), 1);
        Path program = Checkout.file("tools/compatibility/target/test-classes");
        try (URLClassLoader loader = Jars.open(Jars.concat(List.of(program), jars))) {
            var released = (BinaryOperator<String>)
                    loader.loadClass(Boards.class.getName()).getConstructor().newInstance();
            var today = new Boards();
            for (long seed = 0; seed < Long.getLong("operatorlib.boards", 60); seed++) {
                var random = new Random(seed);
                BinaryOperator<String> either =
                        (object, version) -> (random.nextBoolean() ? today : released).apply(object, version);

                // beside another large annotation, only a part of a body is preserved
                assertThat(new BoardHistory(seed, 1000, true).play(either, 128 * 1024))
                        .as("seed %d", seed)
                        .containsExactlyElementsOf(new BoardHistory(seed, 1000, true).play(released, 0));
            }
        }
    }
}
