package io.operatorlib.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/** The page on conditions against the code. */
final class ConditionsPageTest {
    @Test
    void thePageHasEachReasonOnce() throws IOException {
        var page = Files.readString(Checkout.file("docs/etcd-operator/conditions.md"));
        for (Reason reason : Reason.values()) {
            assertThat(page.split("\n\\| `" + reason.code() + "` \\|", -1))
                    .as(reason.code())
                    .hasSize(2);
        }
    }
}
