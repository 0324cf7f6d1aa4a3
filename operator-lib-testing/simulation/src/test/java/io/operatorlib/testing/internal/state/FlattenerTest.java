package io.operatorlib.testing.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import org.junit.jupiter.api.Test;

/** Which fields of an object are compared. */
class FlattenerTest {
    @Test
    void theValuesThatWereNewWhileAJobRanAreLeftOut() {
        var job = Json.parse("""
                {"apiVersion":"batch/v1","kind":"Job",
                 "metadata":{"name":"a","annotations":{"operatorlib.io/recorded-by":"k","other":"v"}}}""");

        assertThat(Flattener.simulated(ObjectId.of(job), job))
                .containsKey("metadata.annotations.other")
                .doesNotContainKey("metadata.annotations.operatorlib.io/recorded-by");
    }

    @Test
    void theMarkByWhichJosdkRecognizesItsOwnWriteIsHistory() {
        var map = Json.parse("""
                {"apiVersion":"v1","kind":"ConfigMap",
                 "metadata":{"name":"a","annotations":{"javaoperatorsdk.io/previous":"id,34","other":"v"}}}""");

        assertThat(Flattener.real(ObjectId.of(map), map, text -> text))
                .containsKey("metadata.annotations.other")
                .doesNotContainKey("metadata.annotations.javaoperatorsdk.io/previous");
    }
}
