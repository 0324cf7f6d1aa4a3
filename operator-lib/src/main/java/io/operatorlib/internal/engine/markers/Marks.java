package io.operatorlib.internal.engine.markers;

import io.operatorlib.Step;
import java.util.List;

/**
 * The marks on claims that a statement writes.
 *
 * @param names one text for each claim
 * @param facts those of its steps that only store what has happened. They run even if the plan stops before the statement
 */
public record Marks(List<String> names, List<Step> facts) {
    public static final Marks NONE = new Marks(List.of(), List.of());
}
