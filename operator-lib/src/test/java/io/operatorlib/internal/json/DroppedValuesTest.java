package io.operatorlib.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Probe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DroppedValuesTest {
    private final V1Probe probe = new V1Probe() {}.periodSeconds(1);
    private final V1Container container = new V1Container().name("a").livenessProbe(probe);

    private static List<Class<?>> listDropped(Runnable work) {
        var dropped = new ArrayList<Class<?>>();
        DroppedValues.reportDuring(work, dropped::add);
        return dropped;
    }

    @Test
    void anAnonymousSubclassIsReportedInAnObjectACopyAndAPatch() {
        assertThat(listDropped(() -> Codec.SHARED.encode(container))).containsExactly(probe.getClass());
        assertThat(listDropped(() -> Codec.SHARED.copyModel(V1Container.class, container)))
                .containsExactly(probe.getClass());
        assertThat(listDropped(() -> Codec.SHARED.encodePatch(Map.of("probe", probe))))
                .containsExactly(probe.getClass());
    }

    @Test
    void aLocalSubclassInAListIsReported() {
        class Variable extends V1EnvVar {}

        assertThat(listDropped(() -> Codec.SHARED.encode(new V1Container().addEnvItem(new Variable()))))
                .containsExactly(Variable.class);
    }

    @Test
    void aReportedValueIsStillLeftOut() {
        assertThat(listDropped(() -> assertThat(Codec.SHARED.encode(container)).hasToString("{\"name\":\"a\"}")))
                .isNotEmpty();
    }

    @Test
    void anAnonymousMapAndALocalRecordAreWrittenWithoutAReport() {
        record Limits(Map<String, Object> values) {}
        var values = new HashMap<String, Object>(Map.of("a", 1)) {};

        assertThat(listDropped(() ->
                        assertThat(Codec.SHARED.encode(new Limits(values))).hasToString("{\"values\":{\"a\":1}}")))
                .isEmpty();
    }

    @Test
    void aListenerGetsWhatIsDroppedDuringItsWorkAlsoBelowAnotherListener() {
        var inner = new ArrayList<Class<?>>();

        List<Class<?>> outer = listDropped(() -> {
            DroppedValues.reportDuring(() -> Codec.SHARED.encode(container), inner::add);
            Codec.SHARED.encode(container);
        });

        assertThat(inner).hasSize(1);
        assertThat(outer).hasSize(2);
    }
}
