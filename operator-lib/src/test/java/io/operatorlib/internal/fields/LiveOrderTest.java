package io.operatorlib.internal.fields;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which lists take the order of the live object. */
class LiveOrderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            env            | {name: A}                    | {name: B, value: '$(C)'}       | true
            env            | {name: A}                    | {name: B, value: '$(C):$(A)'}  | false
            ports          | {port: 53}                   | {port: 53, protocol: UDP}      | true
            volumeMounts   | {mountPath: '/data'}         | {mountPath: '/database'}       | true
            volumeMounts   | {mountPath: '/data/'}        | {mountPath: '/data/wal'}       | false
            hostAliases    | {ip: a, hostnames: [x]}      | {ip: b, hostnames: [y]}        | true
            hostAliases    | {ip: a, hostnames: [x]}      | {ip: b, hostnames: [y, x]}     | false
            initContainers | {name: a}                    | {name: b}                      | false
            volumes        | {name: twice, emptyDir: {}}  | {name: twice}                  | false
            """)
    void twoItemsKeepTheirLiveOrderUnlessItHasAMeaning(String list, String one, String other, boolean kept) {
        JsonObject forwards = Json.parse("{spec: {%s: [%s, %s]}}".formatted(list, one, other));
        JsonObject backwards = Json.parse("{spec: {%s: [%s, %s]}}".formatted(list, other, one));

        assertThat(reorder(forwards, backwards)).isEqualTo(kept ? backwards : forwards);
        assertThat(reorder(backwards, forwards)).isEqualTo(kept ? forwards : backwards);
    }

    private static JsonObject reorder(JsonObject desired, JsonObject live) {
        JsonObject copy = desired.deepCopy();
        LiveOrder.keep(copy, live);
        return copy;
    }
}
