package io.operatorlib.internal.engine.plan;

import io.operatorlib.Meta;
import io.operatorlib.internal.declarations.DeclaredCleanup;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.formats.Remembered;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a deleted resource still needs its conditional cleanups. A user may have turned one off just before the deletion.
 *
 * <p><b>Format.</b> The resource remembers one verdict for each such finalizer: its own UID, followed by {@link #WITHDRAWN} if the cleanup is skipped.
 *
 * <p><b>Guarantees.</b> All verdicts are stored before the first cleanup of the controller runs. So the status that a cleanup reports withdraws no cleanup.
 */
record WithdrawnCleanups<S, T>(List<DeclaredCleanup<S, T>> cleanups, ObjectWriter objects) {
    private static final String WITHDRAWN = " withdrawn";

    /**
     * Tells whether a cleanup is skipped.
     *
     * @throws StaleObservationException if verdicts had to be stored first
     */
    boolean include(DeclaredCleanup<S, T> due, ReconcileAttempt attempt, Snapshot<S, T> from) {
        Meta resource = from.meta();
        var verdicts = new LinkedHashMap<String, @Nullable String>();
        for (DeclaredCleanup<S, T> cleanup : cleanups) {
            if (cleanup.conditional()
                    && resource.finalizers().contains(cleanup.finalizer())
                    && !readVerdict(cleanup, attempt, from).startsWith(resource.uid())) {
                verdicts.put(keyOf(cleanup), resource.uid() + (isNeeded(cleanup, from) ? "" : WITHDRAWN));
            }
        }
        if (!verdicts.isEmpty()) {
            attempt.checkMayWrite();
            objects.memory().rememberAll(attempt, verdicts, from);
            throw new StaleObservationException("the cleanups of the resource were chosen");
        }
        return readVerdict(due, attempt, from).equals(resource.uid() + WITHDRAWN);
    }

    /** The predicate would take an unreadable status for an absent one. */
    private boolean isNeeded(DeclaredCleanup<S, T> cleanup, Snapshot<S, T> from) {
        boolean needed = cleanup.needed().test(from.seen());
        if (!needed) {
            StepRefusedException.checkObserved(
                    "the finalizer stays", from.gaps().status().stream().toList());
        }
        return needed;
    }

    private String readVerdict(DeclaredCleanup<S, T> cleanup, ReconcileAttempt attempt, Snapshot<S, T> from) {
        return objects.remembered(attempt, keyOf(cleanup), from).orElse("");
    }

    private static String keyOf(DeclaredCleanup<?, ?> cleanup) {
        return Remembered.hashed("child.cleanup", cleanup.finalizer());
    }
}
