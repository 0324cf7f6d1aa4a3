package io.operatorlib.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;
import testsupport.StaticCheck;

/** Compares the page of annotations and labels with the keys of the library. */
@StaticCheck
class KeysPageTest {
    private static final String PAGE = "docs/operations/annotations-and-labels.md";

    @Test
    void eachRecordedKeyHasOneRow() throws IOException {
        var recorded = find("(?m)^key (\\S+)", read("tools/compatibility/api/operator-lib.names.txt"));

        assertThat(find("(?m)^\\| `(operatorlib\\.io/[^`]+)` \\|", read(PAGE)))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(recorded);
    }

    /** The recorded names lack the keys that are put together at run time. */
    @Test
    void eachPrefixAndSuffixOfAKeyHasOneRow() throws IOException {
        String part = "([a-z-]+\\.operatorlib\\.io/|\\.operatorlib\\.io/[a-z-]+)";
        var inCode = Repository.read().java().entrySet().stream()
                .filter(source -> source.getKey().startsWith("operator-lib/src/main"))
                .flatMap(source -> find('"' + part + '"', source.getValue()).stream())
                .distinct()
                .toList();

        assertThat(find("(?m)^\\| `[A-Z]*" + part + "[A-Z-]*` \\|", read(PAGE)))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(inCode);
    }

    private static String read(String file) throws IOException {
        return Files.readString(Checkout.file(file));
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
