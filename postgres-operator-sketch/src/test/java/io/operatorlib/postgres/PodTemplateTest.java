package io.operatorlib.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.postgres.PodTemplate.Change;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodTemplateTest {
    private static PodTemplate template(String memory, Map<String, String> labels) {
        return new PodTemplate(null, 15, Map.of("memory", memory), Map.of(), labels);
    }

    @Test
    void resourcesAreComparedByWhatTheyMean() {
        var had = template("1024Mi", Map.of());
        assertThat(had.changeTo(template("1Gi", Map.of()))).isEqualTo(Change.NONE);
        assertThat(had.changeTo(template("2Gi", Map.of()))).isEqualTo(Change.POD);
        assertThat(had.differences(template("2Gi", Map.of()))).contains("1024Mi", "2Gi");
    }

    @Test
    void labelsChangeInPlaceAndFormerOnesAreRemoved() {
        var had = template("1Gi", Map.of("team", "storage"));
        var desired = template("1Gi", Map.of("tier", "gold"));
        assertThat(had.changeTo(desired)).isEqualTo(Change.NONE);
        assertThat(had.metadata(desired).get("labels")).hasToString("{team=null, tier=gold}");
    }

    @Test
    void anOperatorWithAnotherDefaultImageChangesNothing() {
        var pod = new V1Pod()
                .metadata(new V1ObjectMeta().putAnnotationsItem(PodTemplate.ANNOTATION, "{\"leaseSeconds\":15}"));
        var desired = new PodTemplate(null, 15, Map.of(), Map.of(), Map.of());
        assertThat(PodTemplate.read(pod)).contains(desired);
    }
}
