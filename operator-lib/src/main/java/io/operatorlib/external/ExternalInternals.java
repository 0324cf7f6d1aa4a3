package io.operatorlib.external;

import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.declarations.SystemSettings;
import java.util.Optional;

/**
 * What the engine needs of the types in this package. It is not meant for users.
 *
 * @hidden
 */
@InternalApi
public final class ExternalInternals {
    private ExternalInternals() {}

    /** What a system declares. */
    public static <S, T> SystemSettings<S, T> settingsOf(ExternalSystem<S, T> system) {
        return system.settings();
    }

    /** Finds what a listed value needs. */
    public static <D> Comparison compare(ExternalKind<D> kind, D found, D wanted) {
        return kind.compare(found, wanted);
    }

    /** Tells whether the object needs time, and no update. */
    public static boolean waits(Comparison result) {
        return result.need() == Comparison.Need.WAIT;
    }

    /** Tells whether the object needs an update. */
    public static boolean needsUpdate(Comparison result) {
        return result.need() == Comparison.Need.UPDATE;
    }

    /** Tells whether no rule would wait. */
    public static boolean isUsable(Comparison result) {
        return result.isUsable();
    }

    /** Completes "waiting until the queue orders"; empty if the object is as wanted. */
    public static Optional<String> describeAwaited(Comparison result) {
        return result.need() == Comparison.Need.NOTHING ? Optional.empty() : Optional.of(result.text());
    }

    /** See {@link ExternalKind#holdsData}. */
    public static boolean holdsData(ExternalKind<?> kind) {
        return kind.hasData();
    }

    /** Tells whether the author has called {@link ExternalKind#holdsData} or {@link ExternalKind#holdsNoData}. */
    public static boolean statesContent(ExternalKind<?> kind) {
        return kind.statesContent();
    }

    /** Tells whether a kind holds data, and has neither {@link ExternalKind#identifiedBy} nor {@link ExternalKind#withoutIds}. */
    public static boolean lacksStatementOnIds(ExternalKind<?> kind) {
        return kind.lacksStatementOnIds();
    }

    /** The ID of a listed value; empty without {@link ExternalKind#identifiedBy}, or if the ID is not known yet. */
    public static Optional<String> findId(ExternalKind<?> kind, Object listed) {
        return kind.findId(listed);
    }

    /** See {@link ExternalKind#continuesAfterRefusedDeletion}. */
    public static boolean continuesAfterRefusal(ExternalKind<?> kind) {
        return kind.continuesAfterRefusal();
    }
}
