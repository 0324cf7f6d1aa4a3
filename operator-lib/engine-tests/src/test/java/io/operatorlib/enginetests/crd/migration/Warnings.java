package io.operatorlib.enginetests.crd.migration;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** The warnings that a class logs about one API group, until this is closed. */
final class Warnings extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger logger;
    private final String group;

    Warnings(String loggerName, String group) {
        this.group = group;
        logger = (Logger) LoggerFactory.getLogger(loggerName);
        logger.setLevel(Level.WARN); // it stays, because concurrent cases share the logger
        start();
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getFormattedMessage().contains("notes." + group)) {
            lines.add(event.getFormattedMessage());
        }
    }

    String text() {
        return String.join("\n", lines);
    }

    @Override
    public void close() {
        logger.detachAppender(this);
    }
}
