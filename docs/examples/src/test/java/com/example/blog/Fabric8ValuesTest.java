package com.example.blog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import io.fabric8.kubernetes.api.model.AnyType;
import io.fabric8.kubernetes.api.model.Duration;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.runtime.RawExtension;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Codec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The classes of fabric8 that have serializers of their own get the JSON form that Kubernetes expects. */
class Fabric8ValuesTest {
    record Values(List<Duration> durations, List<MicroTime> times, List<AnyType> any, List<RawExtension> raw) {}

    private static void assertRoundTrip(Class<?> type, String json) {
        assertThat(Codec.SHARED.encode(Serialization.unmarshal(json, type))).isEqualTo(JsonParser.parseString(json));
        assertThat(Codec.SHARED.encode(Codec.SHARED.decode(type, json))).isEqualTo(JsonParser.parseString(json));
    }

    private static String rewrite(String json) {
        Values read = Codec.SHARED.decode(Values.class, json.replace('\'', '"'));
        return Codec.SHARED.encode(read).toString().replace('"', '\'');
    }

    @Test
    void aWrapperIsWrittenAsItsValue() {
        assertRoundTrip(Values.class, """
                {"durations": ["24h", "1h30m"], "times": ["2030-01-02T03:04:05.000006Z"],
                 "any": [1, "a", true, [2], {"value": 3}], "raw": [{"a": {"b": []}}]}""");
    }

    @Test
    void anAlternativeInASchemaIsWrittenAsTheSideThatIsSet() {
        assertRoundTrip(JSONSchemaProps.class, """
                {"items": {"type": "string"}, "additionalProperties": false, "dependencies": {"a": ["b"]},
                 "not": {"items": [{"type": "string"}], "additionalProperties": {"type": "string"}}}""");
    }

    @Test
    void aDurationIsReadAsGoAndFabric8WriteIt() {
        assertThat(rewrite("{'durations':['2160h0m0s','1.5h','-1h30m','1000000000ns','2 days']}"))
                .isEqualTo("{'durations':['2160h','1h30m','-1h30m','1s','48h']}");
        assertThatThrownBy(() -> rewrite("{'durations':['soon']}")).hasMessageContainingAll("durations", "soon");
    }

    @Test
    void theFieldsThatEarlierReleasesStoredAreRead() {
        assertThat(rewrite("{'durations':[{'javaDuration':'24h'}],'times':[{'time':'2030-01-02T03:04:05Z'}]}"))
                .isEqualTo("{'durations':['24h'],'times':['2030-01-02T03:04:05Z']}");
    }

    @Test
    void aWrapperHasTheSchemaOfItsValue() {
        String crd = Crd.hub(Kind.of("example.com", "v1", "Thing", Values.class, Void.class))
                .json();

        assertThat(crd.replace('"', '\''))
                .contains("'durations':{'type':'array','items':{'type':'string'}")
                .contains("'raw':{'type':'array','items':{'x-kubernetes-preserve-unknown-fields':true}");
    }
}
