package com.example.stream;

import static com.example.stream.StreamOperator.STREAM;

import com.example.stream.StreamOperator.StreamSpec;
import com.example.stream.StreamOperator.StreamStatus;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/** A sample of each check's runs; {@code -Doperatorlib.sim.every=1} runs all. */
@Slow
class StreamChaosTest {

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        var scenario = ChaosScenario.ofOperator("stream", () -> StreamOperator.operator(StreamOperator.CHECKED))
                .given("""
                        apiVersion: v1
                        kind: ConfigMap
                        metadata: {name: orders}
                        """)
                .given(STREAM, "orders", new StreamSpec("orders", 2))
                .edit("pause", STREAM, "orders", spec -> new StreamSpec(spec.source(), 0))
                .eventually(
                        "all shards run",
                        cluster -> cluster.get(STREAM, "orders")
                                .filter(stream -> new StreamStatus(stream.spec().shards()).equals(stream.status()))
                                .isPresent());
        return Checks.tests(
                scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }
}
