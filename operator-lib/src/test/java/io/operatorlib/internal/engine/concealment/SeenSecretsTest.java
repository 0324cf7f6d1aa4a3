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
}
