package io.operatorlib.external;

import io.operatorlib.Controller;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.engine.systems.DeclaredSystems;
import io.operatorlib.internal.engine.systems.Difference;
import java.util.Optional;

/**
 * What the engine needs of the types in this package. It is not meant for users.
 *
 * @hidden
 */
@InternalApi(stable = false)
public final class ExternalInternals {
    private ExternalInternals() {}

    /** Implements {@link Controller#manages}. */
    public static <S, T> Controller<S, T> addSystem(Controller<S, T> controller, ExternalSystem<S, T> system) {
        return DeclaredSystems.add(controller, system.settings());
    }

    /** Empty if a listed value is as wanted. */
    public static <D> Optional<Difference> compare(ExternalKind<D> kind, D found, D wanted) {
        return kind.compare(found, wanted);
    }

    /** See {@link ExternalKind#holdsData}. */
    public static boolean holdsData(ExternalKind<?> kind) {
        return kind.hasData();
    }

    /** See {@link ExternalKind#continuesAfterRefusedDeletion}. */
    public static boolean continuesAfterRefusal(ExternalKind<?> kind) {
        return kind.continuesAfterRefusal();
    }
}
