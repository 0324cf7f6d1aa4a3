package io.operatorlib.internal.engine.objects;

import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.log.Loggers;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/** Logs what the plans of one controller may do by mistake, once for each kind of mistake. The plans are carried out all the same. */
public final class PlanWarnings {
    private static final Logger LOG = Loggers.get(PlanWarnings.class);

    private final KindRef kind;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    PlanWarnings(KindRef kind) {
        this.kind = kind;
    }

    /**
     * Logs a problem, unless that was done before.
     *
     * @param problem a constant text
     * @param subject the step or the object that has the problem
     */
    public void warnOnce(String problem, String subject) {
        if (logged.add(problem)) {
            LOG.warn("a plan needs attention kind={} subject=\"{}\" problem=\"{}\"", kind.kind(), subject, problem);
        }
    }
}
