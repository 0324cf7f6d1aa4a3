package io.operatorlib.crashtest.internal.scenario;

import java.util.Set;

/**
 * How an operator is started in this JVM.
 *
 * @param start returns what stops the operator
 * @param warnings a thread-safe set, to which runs add sentences for the report
 */
public record JvmLaunch(JavaCode<AutoCloseable> start, Set<String> warnings) {}
