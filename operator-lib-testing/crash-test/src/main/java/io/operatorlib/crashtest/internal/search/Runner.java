package io.operatorlib.crashtest.internal.search;

import io.operatorlib.crashtest.internal.run.RunPlan;
import io.operatorlib.crashtest.internal.run.RunResult;
import java.io.IOException;

/** Plays one run. */
public interface Runner {
    RunResult play(RunPlan plan) throws IOException, InterruptedException;
}
