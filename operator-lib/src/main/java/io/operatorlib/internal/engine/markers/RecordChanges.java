package io.operatorlib.internal.engine.markers;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The statement that stores the library's records of external objects, all in one write.
 *
 * @param changes a null value removes its key
 */
public record RecordChanges(Map<String, @Nullable String> changes, boolean prunes) implements PruningAction {
    public static final String NAME = "the recording of the external objects";

    @Override
    public String toString() {
        return NAME;
    }
}
