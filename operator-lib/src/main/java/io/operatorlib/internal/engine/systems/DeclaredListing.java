package io.operatorlib.internal.engine.systems;

import io.operatorlib.Controller;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.internal.compat.DeprecatedTypes;
import java.util.ArrayList;
import java.util.List;

/** Stands for a kind of external objects among the polls of a controller. A running operator makes a {@link ManagedKind} from it. */
public record DeclaredListing<S, T, D>(SystemSettings<S, T> system, SystemSettings.KindWithClient<D> declared)
        implements ExternalStateSource<S, T, D> {
    /** Those of a controller. */
    public static <S, T> List<DeclaredListing<S, T, ?>> findAll(Controller<S, T> controller) {
        var all = new ArrayList<DeclaredListing<S, T, ?>>();
        for (Controller.Observation<S, T, ?> poll : controller.observations()) {
            ExternalStateSource<S, T, ?> source = DeprecatedTypes.sourceOf(poll);
            if (source instanceof DeclaredListing<S, T, ?> listing) {
                all.add(listing);
            }
        }
        return all;
    }

    @Override
    public D poll(Observed<S, T> seen) {
        throw new UnsupportedOperationException("only an operator can list external objects");
    }
}
