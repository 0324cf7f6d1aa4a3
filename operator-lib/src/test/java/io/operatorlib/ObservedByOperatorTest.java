package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A unit test gets the default values from its operator. */
class ObservedByOperatorTest {
    record Port(String name, @Default("80") @Nullable Integer number) {}

    record Spec(@Default("nginx:1") @Nullable String image, List<Port> ports, Map<String, Port> probes) {}

    record Status() {}

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    private static final Operator WITHOUT_CRD = Operator.named("apps");
    private static final Operator OPERATOR = WITHOUT_CRD.crd(Crd.hub(APP));
    private static final Spec PARTIAL = new Spec(
            null, List.of(new Port("http", null), new Port("admin", 81)), Map.of("ready", new Port("http", null)));

    private static Observed<Spec, Status> observe(Operator operator) {
        return Observed.by(operator, APP, "default", "a", PARTIAL).build();
    }

    @Test
    void missingFieldsGetTheirDefaultValuesAtEveryDepth() {
        assertThat(observe(OPERATOR).spec())
                .isEqualTo(new Spec(
                        "nginx:1",
                        List.of(new Port("http", 80), new Port("admin", 81)),
                        Map.of("ready", new Port("http", 80))));
    }

    @Test
    @SuppressWarnings("NullAway") // null stands for a field that the user has left out
    void aMissingListIsEmptyAsInAClusterAlsoIfNoDefaultValueApplies() {
        var seen = Observed.by(OPERATOR, APP, "default", "a", new Spec("nginx:2", null, Map.of()));

        assertThat(seen.build().spec().ports()).isEmpty();
    }

    @Test
    void theSpecStaysWithoutACrdAndWithoutAnOperator() {
        var alone = Observed.of(APP, "default", "a", PARTIAL);

        assertThat(observe(WITHOUT_CRD).spec()).isEqualTo(PARTIAL);
        assertThat(alone.build().spec()).isSameAs(PARTIAL);
    }
}
