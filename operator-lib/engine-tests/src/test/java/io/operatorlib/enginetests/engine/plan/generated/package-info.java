/** Generated sequences of plans, compared with direct applies. */
package io.operatorlib.enginetests.engine.plan.generated;
