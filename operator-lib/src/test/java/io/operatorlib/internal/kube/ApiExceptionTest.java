package io.operatorlib.internal.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ApiExceptionTest {
    /** Newer servers, and the test kit's, say "field is immutable" in both cases. */
    @Test
    void anImmutableFieldIsRecognizedInTheWordsOfOlderServers() {
        assertThat(List.of(
                        "spec: Forbidden: updates to statefulset spec for fields other than 'replicas' are forbidden",
                        "roleRef: Invalid value: cannot change roleRef"))
                .allMatch(ApiException::namesImmutableField);
        assertThat(ApiException.namesImmutableField("spec.selector: Required value"))
                .isFalse();
    }
}
