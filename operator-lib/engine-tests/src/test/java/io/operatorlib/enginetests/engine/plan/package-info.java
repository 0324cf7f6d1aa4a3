/** What a plan does to the cluster: children, pruning, adoption, rollouts and cleanups, beside other writers. */
package io.operatorlib.enginetests.engine.plan;
