package io.operatorlib.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.internal.VirtualScheduler;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.ApiRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RetriesTest {
    @Test
    void aServerThatAsksToWaitAtTheStartCausesAWarningOnlyIfItAsksAgain() throws InterruptedException {
        var retries =
                new Retries(new VirtualScheduler(), ListQuery.all(BuiltInKinds.of(V1ConfigMap.class)), new Relists());
        var request = ApiRequest.of(ApiRequest.Method.GET, "/api/v1/configmaps");
        var busy = ApiException.of(request, 429, Map.of(), "{\"details\":{\"retryAfterSeconds\":1}}");
        var log = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(Retries.class);
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
        try {
            retries.failed("list", busy);
            retries.failed("list", busy);
        } finally {
            logger.setLevel(null);
            logger.detachAppender(log);
        }

        assertThat(log.list).extracting(ILoggingEvent::getLevel).containsExactly(Level.INFO, Level.WARN);
    }
}
