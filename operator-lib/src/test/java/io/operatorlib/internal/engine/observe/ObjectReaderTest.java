package io.operatorlib.internal.engine.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.operatorlib.Kind;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ObjectReaderTest {
    record Plain(
            List<String> names,
            Map<String, Integer> sizes,
            @Nullable V1EnvVar absent) {}

    record Sized(Quantity size, IntOrString port) {}

    record Nested(Map<String, List<String>> groups) {}

    record WithModel(V1EnvVar variable) {}

    record Copying(List<String> names) {
        Copying {
            names = new ArrayList<>(names);
        }
    }

    private final ObjectReader reader = new ObjectReader(new Codec());
    private final StoredObject stored = StoredObject.of(Json.parse("""
            {"metadata": {"name": "a"}, "data": {"key": "value"},
             "spec": {"names": ["x"], "groups": {"g": ["y"]}, "variable": {"name": "z"}, "size": "1Gi", "port": 80}}"""));

    private <S> Resource<S, Void> read(Class<S> spec) {
        return reader.resource(Kind.of("example.com", "v1", "Thing", spec, Void.class), stored, stored::json);
    }

    @Test
    void aResourceOfRecordsAndScalarsCanBeShared() {
        assertThat(Immutability.isImmutable(read(Plain.class))).isTrue();
        assertThat(Immutability.isImmutable(read(Sized.class))).isTrue();
    }

    @Test
    void readersOfDifferentTypesGetTheirOwnType() {
        assertThat(read(Plain.class).spec().names()).containsExactly("x");
        assertThat(read(Nested.class).spec().groups()).containsOnlyKeys("g");
    }

    @Test
    void whatOneReaderChangesNoOtherOneSees() {
        read(Nested.class).spec().groups().values().forEach(List::clear);
        assertThat(read(Nested.class).spec().groups()).containsEntry("g", List.of("y"));

        read(WithModel.class).spec().variable().setName("changed");
        assertThat(read(WithModel.class).spec().variable().getName()).isEqualTo("z");

        read(Copying.class).spec().names().clear();
        assertThat(read(Copying.class).spec().names()).containsExactly("x");

        var maps = Selection.of(V1ConfigMap.class);
        reader.object(maps, stored).setData(Map.of());
        assertThat(reader.object(maps, stored).getData()).containsEntry("key", "value");
    }

    @Test
    void anObjectThatDoesNotFitIsReportedByItsFieldAndNotByAColumn() {
        var wrong = StoredObject.of(Json.parse("{\"metadata\": {\"name\": \"a\"}, \"data\": []}"));
        assertThatThrownBy(() -> reader.object(Selection.of(V1ConfigMap.class), wrong))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("data")
                .hasMessageNotContaining("column");
    }
}
