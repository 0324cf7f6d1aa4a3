package io.operatorlib.enginetests.engine.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.operatorlib.Shard;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.apiserver.Caller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The selectors of a shard mean what they mean to the API server. */
class SelectorsTest {
    @Test
    void randomSelectorsSelectWhatTheApiServerLists() {
        try (var world = new World()) {
            Selectors.compare(new KubeClient(world.server.as(Caller.ADMIN)), 200);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "a,",
                "a in ()",
                "a in (b",
                "a in b",
                "a IN (b)",
                "a=b c",
                "a=*",
                "a>1",
                "!a=b",
                "=b",
                "a/b/c"
            })
    void whatIsNoLabelSelectorIsRefusedAtOnce(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Shard.named("a").withLabels(text))
                .withMessageContaining(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "spec.a", "region=eu", ".spec.a=b", "spec.a in (b)", "spec.a=b,", "spec.a=b=c"})
    void whatIsNoFieldSelectorIsRefusedAtOnce(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Shard.named("a").withFields(text))
                .withMessageContaining("is no field selector");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=b c", "a in (b c)", "a=b)", "a>b"})
    void theApiServerRefusesAMalformedSelector(String text) {
        try (var world = new World()) {
            var request =
                    ApiRequest.of(ApiRequest.Method.GET, "/api/v1/configmaps").with("labelSelector", text);
            assertThat(world.server.as(Caller.ADMIN).send(request).status()).isEqualTo(400);
        }
    }
}
