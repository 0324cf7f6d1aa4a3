package io.operatorlib.internal.engine.markers;

import io.operatorlib.ExternalAction;
import io.operatorlib.Step;
import java.util.List;
import java.util.Optional;

/**
 * The statement of {@link io.operatorlib.Plan#runOnceOn}.
 *
 * @param key that of the mark, and of the record on the resource
 * @param steps what is left to do now: the action, and the writes of its mark
 * @param obstacle why the action cannot run yet
 */
public record ActionOnClaims(
        ExternalAction action, String key, Facts facts, List<Step> steps, Optional<String> obstacle)
        implements ExternalAction {}
