package io.operatorlib.testing;

/**
 * The earlier name of {@link InjectionPoint}.
 *
 * @deprecated use {@link InjectionPoint}
 */
@Deprecated(since = "0.1.0")
public sealed interface HarmPoint extends InjectionPoint permits CrashPoint, CrashPair, BlindSpot {}
