package io.operatorlib.external;

import io.operatorlib.Controller;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.engine.systems.DeclaredSystems;
import java.util.Objects;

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

    /** Tells whether a listed value needs no update. */
    public static <D> boolean matches(ExternalKind<D> kind, D found, D wanted) {
        return Objects.equals(kind.compared().apply(found), kind.compared().apply(wanted));
    }
}
