package compatibility.gate;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Programs that users have written against an earlier version compile and run with today's classes. */
class PublicApiTest {
    @ParameterizedTest
    @EnumSource
    void all_recorded_signatures_hold_and_all_new_ones_are_recorded(Artifact artifact) {
        PublicApi api = PublicApi.of(artifact.classes());
        artifact.recorded("").check(api.holding, api.lines, api.demands);
    }
}
