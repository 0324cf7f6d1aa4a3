package io.operatorlib.crashtest.internal.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.scenario.ScenarioBuilder;
import io.operatorlib.internal.json.Json;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
    private static final String VALUE = "made up/\"7Rw2&LxZ9";

    private final Secrets secrets = new Secrets();

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static JsonObject secret(String field, String value) {
        JsonObject secret = Json.parse("{kind: Secret, metadata: {name: 'shop-login'}, %s: {}}".formatted(field));
        secret.getAsJsonObject(field).addProperty("key", value);
        return secret;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            is made up/"7Rw2&LxZ9.           | is *.
            {"a":"made up/\\"7Rw2&LxZ9"}     | {"a":"*"}
            ?a=made+up%2F%227Rw2%26LxZ9&b    | ?a=*&b
            /made%20up%2F%227Rw2%26LxZ9/     | /*/
            Basic bWFkZSB1cC8iN1J3MiZMeFo5   | Basic *
            is made up/"7R...                | is *...
            is made up/"7R…                  | is *…
            ...7Rw2&LxZ9 was refused         | ...* was refused
            made up stories                  | made up stories
            """)
    void eachFormIsConcealedWhereverTheValueComesFrom(String text, String expected) {
        var encoded = new Secrets();
        encoded.addObjects(List.of(secret("data", base64(VALUE))));
        var plain = new Secrets();
        plain.addObjects(List.of(secret("stringData", VALUE)));
        secrets.addVariables(Map.of("TOKEN", VALUE));

        assertThat(List.of(encoded.conceal(text), plain.conceal(text))).containsOnly(expected.replace("*", "<secret>"));
        assertThat(secrets.conceal(text)).isEqualTo(expected.replace("*", "<value of TOKEN>"));
        assertThat(secrets.toPattern(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"a:", "ab:", "abc:"})
    void aValueIsFoundInTheBase64OfALongerText(String user) {
        secrets.addVariables(Map.of("TOKEN", VALUE));

        assertThat(secrets.toPattern(base64(user + VALUE + "!"))).matches(".{1,6}\\*.{1,5}");
    }

    @ParameterizedTest
    @CsvSource({"user=app password=7Rw2LxZ9 ssl=on", "app:7Rw2LxZ9@tcp(db:3306)/shop"})
    void thePasswordOfAConnectionStringIsConcealedOnItsOwn(String value) {
        secrets.addObjects(List.of(secret("stringData", value)));

        assertThat(secrets.conceal("refused 7Rw2LxZ9.")).isEqualTo("refused <secret>.");
    }

    @Test
    void linesAndThePasswordOfAUrlAreConcealedOnTheirOwn() {
        secrets.addVariables(Map.of(
                "FILE", "first line\r\nsecond line\n",
                "URL", "postgres://shop:hunter2/x@db.test/shop",
                "OPTIONS", "-Dport={port} -Dpin=123"));

        assertThat(secrets.toPattern("  first line\n  second line\nhunter2/x -Dport=80 -Dpin=123"))
                .isEqualTo("  *\n  *\n* -Dport=80 *");
    }

    @Test
    void anArgumentThatComesFromAVariableIsConcealed() {
        String java = ProcessHandle.current().info().command().orElseThrow();
        var scenario = new ScenarioBuilder(List.of(java, "--token=hunter2", "hunter3", "--verbose"));
        scenario.step("deleteChild", "Pod/a");
        secrets.addScenario(scenario.build(), Map.of("A", "hunter2", "B", "hunter3", "C", "verbose"));

        assertThat(secrets.conceal("hunter2 hunter3 verbose")).isEqualTo("<value of A> <value of B> verbose");
    }

    @Test
    void namesPathsAndShortValuesStayReadable(@TempDir Path folder) {
        secrets.addVariables(Map.of("A", "shop-login", "B", folder.toString(), "C", "false", "D", "outage"));
        secrets.addObjects(List.of(secret("data", "")));
        String text = "outage create secrets shop-login: false in " + folder;

        assertThat(secrets.conceal(text)).isEqualTo(text);
    }

    @Test
    void hashesBecomeNumbers() {
        assertThat(secrets.conceal("<secret with hash 1f> <secret with hash 2e> <secret with hash 1f>"))
                .isEqualTo("<secret 1> <secret 2> <secret 1>");
    }
}
