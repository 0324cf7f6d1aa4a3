package io.operatorlib.testing.internal.neighbours;

import java.util.function.Consumer;

/**
 * One run of a scenario beside one neighbour, or with one action of a user.
 *
 * @param description what the neighbour or the user does, for reports
 * @param play runs the scenario, and throws if a check fails
 */
public record Trial(String description, Consumer<Stage> play) {}
