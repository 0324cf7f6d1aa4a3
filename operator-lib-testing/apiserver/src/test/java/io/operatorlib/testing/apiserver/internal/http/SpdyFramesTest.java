package io.operatorlib.testing.apiserver.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpdyFramesTest {
    @ParameterizedTest
    @ValueSource(strings = {"a\nb\n", "a\r\nb\r\n"})
    void theDictionaryDoesNotDependOnLineEnds(String file) {
        assertThat(SpdyFrames.parseDictionary(file)).containsExactly(0, 0, 0, 1, 'a', 'b');
    }
}
