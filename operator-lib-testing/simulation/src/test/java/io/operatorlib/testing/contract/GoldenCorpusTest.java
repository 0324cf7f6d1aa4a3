package io.operatorlib.testing.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoldenCorpusTest {
    private static final String LF = "a: 1\nb: 2\n";
    private static final String CRLF = "a: 1\r\nb: 2\r\n";
    private static final String MIXED = "a: 1\r\nb: 2\n";

    @TempDir
    Path folder;

    private void check(String whenListed, String now) throws Exception {
        byte[] sum = MessageDigest.getInstance("SHA-256").digest(whenListed.getBytes(StandardCharsets.UTF_8));
        Files.writeString(folder.resolve("SHA256SUMS"), HexFormat.of().formatHex(sum) + "  a.yaml\r\n");
        Files.writeString(folder.resolve("a.yaml"), now);
        new GoldenCorpus(folder).onlyGrows();
    }

    @Test
    void convertedLineEndsAreNoChange() throws Exception {
        check(LF, CRLF);
        check(CRLF, LF);
    }

    @Test
    void checksumsOfTheBytesStayValid() throws Exception {
        check(CRLF, CRLF);
        check(MIXED, MIXED);
    }

    @Test
    void anotherValueIsAChange() {
        assertThatThrownBy(() -> check(LF, CRLF.replace('2', '3'))).hasMessageContaining("was changed");
    }
}
