package io.operatorlib.internal.engine.dryrun;

import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.log.Loggers;
import java.util.List;
import org.slf4j.Logger;

/** Keeps the training run for a class archive from changing external systems. */
public final class Training {
    /** Marks the JVM of a training run. Unlike an environment variable, a system property is not inherited. */
    public static final String PROPERTY = "operatorlib.internal.training";

    private static final Logger LOG = Loggers.get(Training.class);

    private Training() {}

    /** In a training run, actions succeed without their handlers, so that the later steps load their classes too. */
    public static List<Declarations<?, ?>> skipActionsIfTraining(List<Declarations<?, ?>> controllers) {
        if (!Boolean.getBoolean(PROPERTY)) {
            return controllers;
        }
        LOG.warn("external actions are skipped in this training run");
        return controllers.stream()
                .<Declarations<?, ?>>map(each -> each.redirectActions((_, _, _) -> {}))
                .toList();
    }
}
