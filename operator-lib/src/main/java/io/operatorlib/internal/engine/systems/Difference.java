package io.operatorlib.internal.engine.systems;

/**
 * Why a listed object is not as wanted.
 *
 * @param waits whether the object needs time, and no update
 * @param awaited completes "waiting until the queue orders"
 */
public record Difference(boolean waits, String awaited) {}
