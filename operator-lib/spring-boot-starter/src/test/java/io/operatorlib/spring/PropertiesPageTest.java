package io.operatorlib.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

class PropertiesPageTest {
    private static final Path PAGE = Checkout.file("docs/writing-operators/embed.md");
    private static final String METADATA = "/META-INF/spring-configuration-metadata.json";

    @Test
    void thePageListsEachProperty() throws Exception {
        var declared = new TreeSet<String>();
        try (var file = new InputStreamReader(
                Objects.requireNonNull(OperatorProperties.class.getResourceAsStream(METADATA)),
                StandardCharsets.UTF_8)) {
            for (JsonElement property :
                    JsonParser.parseReader(file).getAsJsonObject().getAsJsonArray("properties")) {
                declared.add(property.getAsJsonObject().get("name").getAsString());
            }
        }
        assertThat(Pattern.compile("(?m)^\\| `(operatorlib\\.[a-z-]+)`")
                        .matcher(Files.readString(PAGE))
                        .results()
                        .map((MatchResult row) -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(declared);
    }
}
