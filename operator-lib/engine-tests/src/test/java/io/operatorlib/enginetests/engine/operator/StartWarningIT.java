package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Outside a simulation, {@code Operator.start} says what it leaves out. */
class StartWarningIT {
    @Test
    void startWarnsOnlyIfTheOperatorHasAPartThatItOmits() throws InterruptedException {
        var plain = Operator.named("warned")
                .crd(Crd.hub(World.GREETING))
                .controller(Controller.of(World.GREETING).reconcile(_ -> Plan.withoutStatus()));
        var withSource = plain.options(ControllerOptions.of(World.GREETING).eventSource(_ -> {}));

        assertThat(startAndReadWarnings(plain)).isEmpty();
        assertThat(startAndReadWarnings(withSource)).singleElement().asString().contains("call serve()");
    }

    private static List<String> startAndReadWarnings(Operator operator) throws InterruptedException {
        var logger = (Logger) LoggerFactory.getLogger(Operator.class);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
        try {
            var scheduler = new RealScheduler();
            var running = operator.start(
                    OperatorEnvironment.of(ApiServer.create(scheduler).as(Caller.ADMIN), scheduler));
            assertThat(running.stop(Duration.ofMinutes(1))).isTrue();
        } finally {
            logger.setLevel(null);
            logger.detachAppender(log);
        }
        return log.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.contains("operator=warned"))
                .toList();
    }
}
