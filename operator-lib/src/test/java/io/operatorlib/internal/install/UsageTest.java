package io.operatorlib.internal.install;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UsageTest {
    @Test
    void theHelpNamesEachOption() {
        assertThat(Usage.describe("web")).contains(InstallOptions.OF_MANIFEST).contains(InstallOptions.OF_CHART);
    }
}
