package io.operatorlib.internal.engine.concealment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.secrets.SecretValues;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeenSecretsTest {
    private static final KindRef SECRETS = new KindRef("", "v1", "Secret", "secrets", /* namespaced= */ true);

    private final List<SecretValues> parsed = new ArrayList<>();
    private final SeenSecrets secrets = new SeenSecrets(new ResourceKey("shop", "a"), values -> {
        parsed.add(values);
        return values;
    });

    private static JsonObject secret(String password) {
        return Json.parse("{metadata: {name: login}, stringData: {password: " + password + "}}");
    }

    @Test
    void aCachedSecretIsParsedOnlyForTheFirstMessage() {
        secrets.add(SECRETS, StoredObject.of(secret("hunter2")));
        secrets.add(SECRETS, StoredObject.of(secret("hunter2")));
        assertThat(secrets.conceal("")).isEmpty();
        assertThat(parsed).isEmpty();

        assertThat(secrets.conceal("hunter2 is wrong")).isEqualTo("*** is wrong");
        secrets.add(SECRETS, StoredObject.of(secret("hunter2")));
        assertThat(secrets.conceal("hunter2")).isEqualTo("***");
        assertThat(parsed).hasSize(1);
    }

    @Test
    void aFormerValueIsConcealedAlthoughNoMessageCameInItsTime() {
        secrets.add(SECRETS, StoredObject.of(secret("hunter2")));
        secrets.add(SECRETS, StoredObject.of(secret("hunter3")));

        assertThat(secrets.conceal("hunter2, hunter3")).isEqualTo("***, ***");
    }

    @Test
    void aValueIsConcealedAlthoughItsObjectIsChangedAfterwards() {
        JsonObject planned = secret("hunter2");
        secrets.add(SECRETS, new ResourceKey("shop", "login"), planned);
        planned.remove("stringData");

        assertThat(secrets.conceal("hunter2")).isEqualTo("***");
    }

    private static JsonObject configuration(String name, int revision) {
        return Json.parse("{metadata: {name: '%s'}, stringData: {file: '%s'}}".formatted(name, render(revision)));
    }

    private static String render(int revision) {
        return "password: hunter%03d\n".formatted(revision) + "port: 80\n".repeat(2_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ofFormerSecretsOnlyTheLatestPasswordsAreKept(boolean renames) {
        for (int revision = 0; revision < 100; revision++) {
            secrets.beginReconcile();
            secrets.add(SECRETS, StoredObject.of(configuration(renames ? "file-" + revision : "file", revision)));
        }

        assertThat(secrets.conceal(render(99))).isEqualTo("***\n");
        assertThat(secrets.conceal(render(94))).startsWith("password: ***\nport: 80");
        assertThat(secrets.conceal("hunter001")).isEqualTo("hunter001");

        secrets.add(SECRETS, StoredObject.of(configuration(renames ? "file-94" : "file", 94)));
        assertThat(secrets.conceal(render(94))).isEqualTo("***\n");
    }

    @Test
    void whatAPollHasReadStaysUntilThatPollDoesWithout() {
        secrets.beginRound("poll");
        secrets.add("poll", SECRETS, new ResourceKey("shop", "file"), configuration("file", 1));
        for (int i = 0; i < 10; i++) {
            secrets.beginReconcile();
        }
        assertThat(secrets.conceal(render(1))).isEqualTo("***\n");

        for (int i = 0; i < 3; i++) {
            secrets.beginRound("poll");
        }
        assertThat(secrets.conceal(render(1))).startsWith("password: ***\nport: 80");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres       | a-postgres-0 refuses postgres | a-postgres-0 refuses ***
            cache          | data-a-cache-1 is full        | data-a-cache-1 is full
            login          | no Secret login               | no Secret login
            shop           | shop/a                        | shop/a
            a-postgres-pw1 | with a-postgres-pw1           | with ***
            my-shop        | with my-shop                  | with ***
            """)
    void aValueStaysVisibleOnlyWithinAPublicName(String password, String message, String shown) {
        secrets.add(SECRETS, StoredObject.of(secret(password)));
        secrets.spareOwned(List.of("a-postgres"));
        secrets.sparePlanned(() -> List.of("a-cache"));

        assertThat(secrets.conceal(message)).isEqualTo(shown);
    }
}
