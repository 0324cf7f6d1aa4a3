package io.operatorlib.internal.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Defaults;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RulesTest {
    private static final Map<String, String> WITH_VARIABLE = Map.of(FormerBehavior.VARIABLE, "765abb2c");

    @Test
    void theVariableCountsBesideSelectedDefaultsAndIsReported() {
        var rules = Rules.resolve(Defaults.V0_3, WITH_VARIABLE);

        assertThat(rules.keeps(FormerBehavior.CONDITIONS_REPLACE_THE_STATUS)).isTrue();
        assertThat(rules.keeps(FormerBehavior.OWNERLESS_OBJECTS_ARE_SHARED)).isFalse();
        assertThat(rules.findOverride().orElseThrow()).contains(FormerBehavior.VARIABLE, "Defaults.V0_3");
    }

    @Test
    void eitherAloneIsNotReported() {
        assertThat(Rules.resolve(Defaults.V0_2, WITH_VARIABLE).findOverride()).isEmpty();
        assertThat(Rules.resolve(Defaults.V0_3, Map.of(FormerBehavior.VARIABLE, " "))
                        .findOverride())
                .isEmpty();
    }

    @Test
    void theLatestDefaultsIgnoreTheVariable() {
        var rules = Rules.resolve(Defaults.V0_4, Map.of(FormerBehavior.VARIABLE, "765abb2c,f42bc985,0.2.0"));

        assertThat(FormerBehavior.values()).noneMatch(rules::keeps);
        assertThat(rules.findOverride().orElseThrow()).contains("Java names");
    }
}
