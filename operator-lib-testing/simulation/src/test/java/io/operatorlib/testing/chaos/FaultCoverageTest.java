package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.chaos.Fault.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultCoverageTest {
    private static final String ASLEEP = "a sleeping operator performs no actions";

    private final List<Fault<String>> faults = List.of(
            fault("watches silent"),
            fault("asleep")
                    .excludes("ring bell", ASLEEP)
                    .excludes(Fault.REQUESTS, "a sleeping operator sends no requests"),
            fault("drowsy").excludes("ring bell", ASLEEP));
    private final FaultCoverage coverage = new FaultCoverage();

    private static Fault<String> fault(String name) {
        return Fault.once(name, Kind.OPERATOR, (_, _, _) -> {});
    }

    @Test
    void aWriteHasTheKindOfItsRequestOrTheFirstTwoWordsOfAnExternalAction() {
        assertThat(List.of(
                        FaultCoverage.kind("POST /api/v1/namespaces/default/pods"),
                        FaultCoverage.kind(
                                "PATCH /apis/example.com/v1/namespaces/default/rooms/kitchen/status?force=true"),
                        FaultCoverage.kind("PATCH /api/v1/namespaces/default/pods/a?fieldManager=b"),
                        FaultCoverage.kind("PUT /api/v1/namespaces/default/pods/a"),
                        FaultCoverage.kind("DELETE /api/v1/namespaces/default/pods/a"),
                        FaultCoverage.kind("ring bell three times")))
                .containsExactly("create", "status", "patch", "replace", "delete", "ring bell");
    }

    @Test
    void aCellHasACountOrTheLetterOfAReasonOrADash() {
        coverage.count("watches silent", List.of("POST /a", "POST /b"));
        coverage.count("asleep", List.of("DELETE /a"));
        coverage.count("grow", List.of("ring bell once"));
        var other = new FaultCoverage();
        other.count("watches silent", List.of("POST /c"));
        other.countAll(List.of("POST /c", "PUT /c"));
        coverage.add(other);
        assertThat(coverage.table(faults).lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "0 faults planned, 0 injected",
                        "during create delete replace ring bell injected",
                        "the whole run 1 - 1 -",
                        "asleep a 1 a b 0 of 0",
                        "drowsy - - - b 0 of 0",
                        "watches silent 3 - - - 0 of 0",
                        "grow - - - 1",
                        "a: a sleeping operator sends no requests",
                        "b: " + ASLEEP,
                        "-: did not occur with these seeds");
        assertThat(coverage.missing(faults))
                .containsExactly(
                        "watches silent × delete",
                        "watches silent × replace",
                        "watches silent × ring bell",
                        "drowsy × create",
                        "drowsy × delete",
                        "drowsy × replace");
    }
}
