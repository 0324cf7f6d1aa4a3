package repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/** Cases behind a system property that nothing sets run in no tier, and no report shows them as skipped. */
class TestSwitchesTest {
    private static final Pattern SWITCH = Pattern.compile("Boolean\\.getBoolean\\(\\s*([^)]+)\\)");

    /** Switches with these endings rewrite a recorded file or print more. They add no case. */
    private static final Pattern ADDS_NO_CASE = Pattern.compile(".*\\.(write|record|trace)");

    @Test
    void theNightlyTierTurnsOnEverySwitchOfATest() throws IOException {
        String tier = Files.readString(Checkout.file("pom.xml")) + Files.readString(Checkout.file("tools/nightly"));
        List<String> switches = Sources.checkedInJavaFiles(Checkout.ROOT)
                .filter(file -> Sources.name(file).contains("/src/test/"))
                .flatMap(file -> findSwitches(String.join("\n", Sources.lines(file))))
                .filter(ADDS_NO_CASE.asMatchPredicate().negate())
                .toList();

        assertThat(switches).isNotEmpty();
        assertThat(switches)
                .filteredOn(name -> !tier.contains("<" + name + ">true<") && !tier.contains("-D" + name + "=true"))
                .as("switches that no tier turns on: set them in the profile nightly, or in tools/nightly")
                .isEmpty();
    }

    /** The names of the properties. A constant of the same file is replaced with its value. */
    private static Stream<String> findSwitches(String source) {
        return SWITCH.matcher(source).results().map(call -> {
            var constant = Pattern.compile("String " + Pattern.quote(call.group(1)) + " = \"(.*?)\"")
                    .matcher(source);
            return constant.find() ? constant.group(1) : call.group(1).replace("\"", "");
        });
    }
}
