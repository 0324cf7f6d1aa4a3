package io.operatorlib.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChildrenTest {
    private static final Kind<String, String> APP = Kind.of("example.com", "v1", "App", String.class, String.class);

    private final List<String> decoded = new ArrayList<>();
    private final Children<V1ConfigMap> children =
            new Children<>(KindRef.assumed("v1", "ConfigMap"), List.of(store("a", "{}"), store("b", "[]")), child -> {
                decoded.add(child.key().name());
                return Codec.SHARED.decode(V1ConfigMap.class, child.text());
            });
    private final Observed<String, String> seen = Observed.of(APP, "default", "app", "")
            .owned(V1ConfigMap.class, children)
            .build();

    private static StoredObject store(String name, String data) {
        return StoredObject.of(Json.parse("{metadata:{name:" + name + ",uid:" + name + "},data:" + data + "}"));
    }

    @Test
    void aChildIsDecodedOnceAtItsFirstRead() {
        assertThat(seen.owned(V1ConfigMap.class).size()).isEqualTo(2);
        assertThat(decoded).isEmpty();

        V1ConfigMap named = seen.owned(V1ConfigMap.class, "a").orElseThrow();
        assertThat(seen.owned(V1ConfigMap.class).get(0)).isSameAs(named);
        assertThat(decoded).containsExactly("a");
        assertThat(children.failure()).isEmpty();
    }

    @Test
    void aFailedReadIsRecorded() {
        assertThatThrownBy(() -> seen.owned(V1ConfigMap.class, "b")).isInstanceOf(CodecException.class);

        assertThat(children.failure()).isPresent();
    }
}
