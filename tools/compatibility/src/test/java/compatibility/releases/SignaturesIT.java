package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Releases;
import testsupport.Releases.Release;
import testsupport.Slow;

/** Programs that were written against a release compile and link with today's jars. */
class SignaturesIT {
    @Test
    void noPublicSignatureOfTheLastReleaseHasChanged() throws Exception {
        noPublicSignatureHasChanged(Releases.last());
    }

    @ParameterizedTest
    @MethodSource("testsupport.Releases#earlier")
    @Slow
    void noPublicSignatureHasChanged(Release release) throws Exception {
        List<Path> released = Jars.product(release);
        Map<Boolean, List<Path>> isProduct =
                Jars.todayWithAllModules().stream().collect(Collectors.partitioningBy(Jars::isProduct));
        List<Path> libraries = Jars.concat(isProduct.get(false), Jars.libraries(release));

        assertThat(released)
                .extracting(Jars::artifactId)
                .contains("operator-lib", "operator-lib-testing", "etcd-operator");
        assertThat(ApiComparison.findBreaks(released, isProduct.get(true), libraries))
                .as("changes that break programs of %s: tools/compatibility/README.md says what to do instead", release)
                .isEmpty();
    }
}
