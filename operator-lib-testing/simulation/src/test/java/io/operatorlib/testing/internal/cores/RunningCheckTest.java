package io.operatorlib.testing.internal.cores;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.operatorlib.testing.chaos.Checks;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RunningCheckTest {
    @Test
    void aLongCheckLogsItsProgressEveryTenSeconds() {
        var logger = (Logger) LoggerFactory.getLogger(Checks.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            String summary = new RunningCheck(
                            "ShopTest", "shop", "outages", Cores.forOneCheck().request())
                    .run(() -> {
                        var nanos = new AtomicLong();
                        Runnable progress = RunningCheck.countRuns(
                                5, () -> nanos.getAndAdd(Duration.ofSeconds(6).toNanos()));
                        IntStream.range(0, 5).forEach(_ -> progress.run());
                        return "5 runs";
                    });
            RunningCheck.logPassed("shop", "outages", summary);
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "running scenario=shop check=outages runs=2/5",
                        "running scenario=shop check=outages runs=4/5",
                        "passed scenario=shop check=outages result=\"5 runs\"");
    }
}
