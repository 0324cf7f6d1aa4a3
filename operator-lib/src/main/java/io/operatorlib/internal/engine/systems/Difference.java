package io.operatorlib.internal.engine.systems;

/**
 * Why a listed object is not as wanted.
 *
 * @param waits whether the object needs time, and no update
 * @param isUsable false if any rule would wait, even after the one that asks for an update
 * @param awaited completes "waiting until the queue orders"
 */
public record Difference(boolean waits, boolean isUsable, String awaited) {}
