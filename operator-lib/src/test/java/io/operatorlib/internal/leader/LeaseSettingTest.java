package io.operatorlib.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseSettingTest {
    @Test
    void theVariableHasSecondsAndMayBeEmpty() {
        assertThat(LeaseSetting.read(Map.of())).isEmpty();
        assertThat(LeaseSetting.read(Map.of("OPERATORLIB_LEASE_SECONDS", ""))).isEmpty();
        assertThat(LeaseSetting.read(Map.of("OPERATORLIB_LEASE_SECONDS", "45"))).contains(Duration.ofSeconds(45));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "4", "601", "15000", "45s", "-45", "99999999999"})
    void anotherValueIsRefusedWithTheRange(String value) {
        assertThatThrownBy(() -> LeaseSetting.read(Map.of("OPERATORLIB_LEASE_SECONDS", value)))
                .hasMessage("OPERATORLIB_LEASE_SECONDS needs a number from 5 to 600, not \"" + value + "\"");
    }
}
