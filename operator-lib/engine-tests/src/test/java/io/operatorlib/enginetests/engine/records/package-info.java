/** The records on a resource that keep a Job or an action from running twice. */
package io.operatorlib.enginetests.engine.records;
