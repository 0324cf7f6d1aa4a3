package io.operatorlib.crashtest.internal.scenario;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * What a JUnit test adds to the launch of its operator.
 *
 * @param fixtures each is called once for each run
 * @param variables those of a process that are computed from the fixtures of a run
 */
public record TestLaunch(List<Callable<?>> fixtures, Map<String, JavaCode<String>> variables) {}
