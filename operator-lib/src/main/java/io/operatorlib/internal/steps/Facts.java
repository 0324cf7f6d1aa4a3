package io.operatorlib.internal.steps;

import java.util.List;

/**
 * What a statement records on other objects than the resource.
 *
 * @param marks one text for each mark on a claim that it may write
 * @param steps those that only follow from what has happened already. They run even if the plan stops before the statement
 */
public record Facts(List<String> marks, List<Step> steps) {
    public static final Facts NONE = new Facts(List.of(), List.of());
}
