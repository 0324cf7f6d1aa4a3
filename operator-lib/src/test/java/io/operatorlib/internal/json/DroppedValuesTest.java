package io.operatorlib.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Probe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class DroppedValuesTest {
    private final V1Probe probe = new V1Probe() {}.periodSeconds(1);
    private final V1Container container = new V1Container().name("a").livenessProbe(probe);

    private static List<Class<?>> listDropped(Runnable work) {
        var dropped = new ArrayList<Class<?>>();
        listen(work, value -> dropped.add(value.type()));
        return dropped;
    }

    private static void listen(Runnable work, Consumer<DroppedValues.Dropped> listener) {
        DroppedValues.Listening listening = DroppedValues.listen(listener);
        try {
            work.run();
        } finally {
            listening.close();
        }
    }

    @Test
    void theReportNamesTheField() {
        record Checks(List<V1Probe> probes) {}
        var fields = new ArrayList<String>();

        listen(
                () -> {
                    Codec.SHARED.encode(new V1PodSpec().addContainersItem(container));
                    Codec.SHARED.copyModel(V1Container.class, container);
                    Codec.SHARED.encode(new Checks(List.of(probe)));
                    Codec.SHARED.encodePatch(Map.of("spec", Map.of("probe", probe)));
                },
                value -> fields.add(value.field()));

        assertThat(fields)
                .containsExactly(
                        "V1Container.livenessProbe", "V1Container.livenessProbe", "Checks.probes", "spec.probe");
    }

    @Test
    void anAnonymousModelWithAnEmptyListIsRefusedWithAdvice() {
        assertThatThrownBy(() -> Codec.SHARED.encode(new V1PodSpec().addContainersItem(new V1Container() {})))
                .hasMessageContaining("use chained setters");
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
            listen(() -> Codec.SHARED.encode(container), value -> inner.add(value.type()));
            Codec.SHARED.encode(container);
        });

        assertThat(inner).hasSize(1);
        assertThat(outer).hasSize(2);
    }
}
