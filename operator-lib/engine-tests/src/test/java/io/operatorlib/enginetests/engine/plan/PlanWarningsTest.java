package io.operatorlib.enginetests.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** A plan that may be a mistake is carried out, and the log names it once. */
@Isolated
@SuppressWarnings("JUnitMethodInvoked") // runs cases of another class again, to read their log
class PlanWarningsTest {
    private final PlanCasesTest cases = new PlanCasesTest();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.operatorlib");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        logger.setLevel(null);
        cases.close();
    }

    private void assertLoggedOnce(String problem, String subject) {
        assertThat(log.list)
                .map(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains(problem))
                .singleElement()
                .asString()
                .contains(subject);
    }

    @Test
    void aSuppliedSecretThatStaysIsLogged() {
        cases.aPlanThatDeletesFormerSecretsSparesTheSuppliedOne();
        assertLoggedOnce("a user has supplied it", "a-login");
    }

    @Test
    void aPatchOfAGeneratedValueIsLogged() {
        cases.aPatchChangesAGeneratedValue();
        assertLoggedOnce("a patch changes", "[password]");
    }

    @Test
    void aDetachedChildIsLogged() {
        cases.aChildWhoseOwnerReferenceAPlanRemovesStays();
        assertLoggedOnce("its owner reference was removed", "a-may");
    }

    @Test
    void aFieldThatTheCrdLacksIsLogged() {
        cases.anOperatorWorksWhileTheCrdLacksAFieldOfItsStatusAndWritesItLater();
        assertLoggedOnce("drops them from each write", "status.allPeers[].port");
    }
}
