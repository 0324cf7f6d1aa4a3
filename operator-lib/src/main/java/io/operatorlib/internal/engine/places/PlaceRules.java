package io.operatorlib.internal.engine.places;

import java.util.Optional;

/**
 * How the reconciles or the polls of one controller use their places.
 *
 * @param places how many there are
 * @param extras the memory for calls beside the places; empty if the author has stated the number of places as a hard limit
 */
public record PlaceRules(int places, Optional<ExtraMemory> extras) {}
