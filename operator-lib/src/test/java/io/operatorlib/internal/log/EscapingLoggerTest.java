package io.operatorlib.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

@Execution(ExecutionMode.SAME_THREAD)
class EscapingLoggerTest {
    private static final String FORGED = "orders\"\nINFO reconciled";

    private final ch.qos.logback.classic.Logger backend =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(EscapingLoggerTest.class);
    private final ListAppender<ILoggingEvent> entries = new ListAppender<>();
    private final Logger log = Loggers.get(EscapingLoggerTest.class);

    @BeforeEach
    void listen() {
        entries.start();
        backend.addAppender(entries);
        backend.setAdditive(false);
        backend.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() {
        backend.detachAppender(entries);
    }

    private ILoggingEvent last() {
        return entries.list.get(entries.list.size() - 1);
    }

    @Test
    void aValueNeitherBeginsALineNorEndsItsQuotes() {
        log.warn("failed message=\"{}\" plan={} ms={}", FORGED, List.of(FORGED), 3);

        assertThat(last().getFormattedMessage())
                .isEqualTo("failed message=\"orders\\\"\\nINFO reconciled\" plan=[orders\"\\nINFO reconciled] ms=3");
    }

    @Test
    void eachQuotedValueIsOneLineAndCanBeReadBackAsJson() {
        for (int seed = 0; seed < 300; seed++) {
            var text = new StringBuilder();
            new Random(seed)
                    .ints(30, 0, 0xa2)
                    .forEach(point -> text.append((char) (point < 0xa0 ? point : point - 0xa0 + 0x2028)));

            log.info("\"{}\"", text);

            String line = last().getFormattedMessage();
            assertThat(line).as("seed %d", seed).doesNotContainPattern("\\R|\\p{Cc}");
            assertThat(JsonParser.parseString(line).getAsString())
                    .as("seed %d", seed)
                    .isEqualTo(text.toString());
        }
    }

    @Test
    void theMessagesOfAnExceptionBeginNoLineAndItsTraceStays() {
        var cause = new IOException(FORGED);
        var thrown = new IllegalStateException("outer", cause);
        thrown.addSuppressed(new IllegalArgumentException(FORGED));
        cause.initCause(thrown);

        log.error("failed object={}", "a", thrown);

        assertThat(ThrowableProxyUtil.asString(last().getThrowableProxy()))
                .doesNotContain("\nINFO")
                .contains(
                        "IllegalStateException: outer",
                        "IOException: orders\"\\nINFO",
                        "IllegalArgumentException: orders")
                .contains("at " + EscapingLoggerTest.class.getName());
    }

    @Test
    void anOrdinaryExceptionReachesTheBackendAsItIs() {
        var thrown = new IOException("no table \"orders\"");

        log.error("failed", thrown);

        assertThat(((ThrowableProxy) last().getThrowableProxy()).getThrowable()).isSameAs(thrown);
    }
}
